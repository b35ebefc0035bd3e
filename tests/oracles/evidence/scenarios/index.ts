import { onStage, type Player } from '../play.ts';
import type { Stage, Trouble } from '../stage.ts';
import { extensionsFail, loginServicesFail, rangesRunOut, serverWorks } from './api-server.ts';
import {
  controllersWork,
  dependenciesAreMissing,
  discoveryFails,
  nodeIsSilent,
  rareWritesAreRefused,
} from './controllers.ts';
import { builtInExperiments, ownExperiments } from './experiments.ts';
import { apiCases, apiStart, controllerCases, kubeletCases } from './oracles.ts';
import {
  extendersFail,
  pluginsRefuse,
  podFits,
  podPreempts,
  preemptingExtenderIsDown,
  volumeIsNotProvided,
  volumePluginsRefuse,
  writesAreRefused,
} from './scheduler.ts';

const withEach = (
  name: string,
  troubles: readonly Trouble[],
  play: (stage: Stage, trouble: Trouble) => Promise<void>,
) => Object.fromEntries(troubles.map((trouble) => [`${name}-${trouble}`, (stage: Stage) => play(stage, trouble)]));

/** A name begins with the daemon under test. Each daemon has one scenario in which nothing fails. */
const setUps: Readonly<Record<string, (stage: Stage) => Promise<void>>> = {
  'controller-manager/healthy': (stage) => controllersWork(stage, []),
  'controller-manager/writes-refused': (stage) => controllersWork(stage, ['CREATE', 'UPDATE', 'DELETE']),
  'controller-manager/only-updates-allowed': (stage) => controllersWork(stage, ['CREATE', 'DELETE']),
  'controller-manager/dependencies-missing': dependenciesAreMissing,
  'controller-manager/node-silent': nodeIsSilent,
  'controller-manager/discovery-fails': discoveryFails,
  'controller-manager/rare-writes-refused': rareWritesAreRefused,
  'scheduler/healthy': podFits,
  'scheduler/preemption': podPreempts,
  'scheduler/plugins-refuse': pluginsRefuse,
  'scheduler/volume-not-provided': volumeIsNotProvided,
  'scheduler/writes-refused': writesAreRefused,
  ...withEach('scheduler/extenders', ['down', 'slow', 'nonsense'], extendersFail),
  'scheduler/volume-plugins-refuse': volumePluginsRefuse,
  'scheduler/preempting-extender-down': preemptingExtenderIsDown,
  'apiserver/healthy': serverWorks,
  'apiserver/ranges-run-out': rangesRunOut,
  ...withEach('apiserver/extensions', ['down', 'slow', 'nonsense'], extensionsFail),
  ...withEach('apiserver/login-services', ['down', 'nonsense'], loginServicesFail),
};

export const daemonScenarios = Object.fromEntries(
  Object.entries(setUps).map(([name, setUp]) => [name, onStage(setUp)]),
);

/** The healthy run of `oracle/apiserver` alone. */
const API_START = 'oracle/apiserver/healthy';

export const scenarios: Readonly<Record<string, Player>> = {
  ...daemonScenarios,
  ...ownExperiments,
  'oracle/apiserver': apiCases,
  [API_START]: apiStart,
  'oracle/controllers': controllerCases,
  'oracle/kubelet': kubeletCases,
  ...builtInExperiments,
};

export const isHealthy = (scenario: string): boolean => scenario.endsWith('/healthy');

/** The scenarios that show what is no sign of this one's failure. */
export function healthyOf(scenario: string): readonly string[] {
  if (scenario in daemonScenarios) {
    return [scenario.replace(/\/.*/, '/healthy')];
  }
  const healthy = Object.keys(scenarios).filter(isHealthy);
  return scenario === 'oracle/apiserver' ? healthy : healthy.filter((name) => name !== API_START);
}
