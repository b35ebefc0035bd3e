import type { Stage, Trouble } from '../stage.ts';
import { extensionsFail, loginServicesFail, serverWorks } from './api-server.ts';
import { controllersWork, dependenciesAreMissing, nodeIsSilent } from './controllers.ts';
import {
  extendersFail,
  pluginsRefuse,
  podFits,
  podPreempts,
  volumeIsNotProvided,
  writesAreRefused,
} from './scheduler.ts';

export type Scenario = (stage: Stage) => Promise<void>;

const withEach = (
  name: string,
  troubles: readonly Trouble[],
  play: (stage: Stage, trouble: Trouble) => Promise<void>,
) => Object.fromEntries(troubles.map((trouble) => [`${name}-${trouble}`, (stage: Stage) => play(stage, trouble)]));

/** A name begins with the daemon under test. Each daemon has one scenario in which nothing fails. */
export const scenarios: Readonly<Record<string, Scenario>> = {
  'controller-manager/healthy': (stage) => controllersWork(stage, []),
  'controller-manager/writes-refused': (stage) => controllersWork(stage, ['CREATE', 'UPDATE', 'DELETE']),
  'controller-manager/only-updates-allowed': (stage) => controllersWork(stage, ['CREATE', 'DELETE']),
  'controller-manager/dependencies-missing': dependenciesAreMissing,
  'controller-manager/node-silent': nodeIsSilent,
  'scheduler/healthy': podFits,
  'scheduler/preemption': podPreempts,
  'scheduler/plugins-refuse': pluginsRefuse,
  'scheduler/volume-not-provided': volumeIsNotProvided,
  'scheduler/writes-refused': writesAreRefused,
  ...withEach('scheduler/extenders', ['down', 'slow', 'nonsense'], extendersFail),
  'apiserver/healthy': serverWorks,
  ...withEach('apiserver/extensions', ['down', 'slow', 'nonsense'], extensionsFail),
  ...withEach('apiserver/login-services', ['down', 'nonsense'], loginServicesFail),
};

export const healthyOf = (scenario: string): string => scenario.replace(/\/.*/, '/healthy');
