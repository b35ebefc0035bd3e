import type { Node } from '@wherry/api';
import { counted } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { hollowNodeNames } from '@wherry/presets';
import { FileWarnings } from '../../daemons/file-warnings.ts';
import { type ClusterConfig, nodeNames } from '../../state/config.ts';
import type { DaemonSpec } from '../../state/daemon-spec.ts';
import { removeSurplusNodes, waitForHollowNodes } from '../hollow-nodes.ts';
import type { StartedLeaders } from '../leaders.ts';
import { endBackoffs } from '../start-daemons.ts';
import { isStoreAlarm, Unhealthy, waitForHealth, waitForNodes, withAdminClient } from '../wait.ts';
import { waitForLeaders } from '../wait-for-leaders.ts';

import { isAwaited, type Plan, type Startup, specsOf } from './startup.ts';

export async function awaitNodes(startup: Startup, config: ClusterConfig): Promise<readonly Node[]> {
  const { context, layout, progress } = startup;
  const names = nodeNames(config).filter((node) => isAwaited(startup, `kubelet-${node}`));
  if (names.length === 0) {
    return [];
  }
  const report = (detail: string): void => progress.detail(detail);
  return progress.step(
    'waiting for nodes',
    () => withAdminClient(layout, (client) => waitForNodes(context, layout, client, names, report)),
    (nodes) => areReady(nodes.length, 'node'),
  );
}

/** Before it waits, this function removes the hollow nodes that the configuration no longer has. */
export async function awaitHollowNodes(startup: Startup, config: ClusterConfig): Promise<void> {
  const { context, layout, progress } = startup;
  if (config.ports.hollowProcess === undefined) {
    return;
  }
  await progress.step(
    'removing hollow nodes',
    () => removeSurplusNodes(layout, config, context.signal),
    (count) => (count === 0 ? undefined : `${counted(count, 'hollow node')} removed`),
  );
  const names = hollowNodeNames(config);
  if (names.length === 0 || !isAwaited(startup, 'hollow-nodes')) {
    return;
  }
  await progress.step(
    'waiting for hollow nodes',
    () => waitForHollowNodes(context, layout, names.length, (detail) => progress.detail(detail)),
    () => areReady(names.length, 'hollow node'),
  );
}

/** Call this before the daemons start, because the result reads what they log from then on. */
export function watchFileWarnings(startup: Startup, config: ClusterConfig): FileWarnings {
  // Only a daemon with flags of the user's can have a file of the user's.
  const withFlags = specsOf(startup, config).filter(({ kind }) => config.extraFlags?.[kind] !== undefined);
  return new FileWarnings(
    startup.layout,
    withFlags.map(({ name }) => name),
  );
}

interface Started extends StartedLeaders {
  readonly warnings: FileWarnings;
  /** The daemons whose flags have changed. */
  readonly changed: readonly DaemonSpec[];
}

/**
 * Waits until all daemons are healthy and the leaders are elected.
 * @throws Failure if a daemon with new flags is not healthy, and Unhealthy for any other daemon
 */
export async function awaitHealth(
  startup: Startup,
  { config, wasRunning }: Plan,
  { leading, warnings, changed }: Started,
): Promise<void> {
  const { context, layout, progress, hasFaults } = startup;
  const unhealthy = await waitForHealth(context, layout, { select: (name) => isAwaited(startup, name) });
  for (const warning of await warnings.read()) {
    progress.note(warning);
  }
  const broken = unhealthy.find((each) => !isStoreAlarm(each) && changed.some(({ name }) => name === each.name));
  if (broken !== undefined) {
    throw new Failure(`${broken.name} does not work with its new flags: ${broken.problem}`);
  }
  const problems = unhealthy.length > 0 ? unhealthy : await waitForLeaders(context, layout, config, leading);
  if (problems.length > 0) {
    throw new Unhealthy(layout.name, problems);
  }
  // A request that was under way when the back-offs were first ended may have failed since.
  if (wasRunning && !hasFaults) {
    endBackoffs(context, layout);
  }
}

function areReady(count: number, noun: string): string {
  return `${counted(count, noun)} ${count === 1 ? 'is' : 'are'} Ready`;
}
