// New flags reach the members of a running store one at a time, so that it keeps its quorum.
import { isDeepStrictEqual } from 'node:util';
import { Failure } from '@wherry/kubectl/failure';
import type { DaemonAction } from '../../daemons/plan.ts';
import { findDaemon } from '../../daemons/records.ts';
import type { DaemonSpec } from '../../state/daemon-spec.ts';
import { startDaemons } from '../start-daemons.ts';
import { isStoreAlarm, waitForHealth } from '../wait.ts';
import type { Plan, Startup } from './startup.ts';

/**
 * Restarts each member and waits until it is healthy. It does nothing unless the user's flags for the store have changed
 * and all members run without a fault, since a member is healthy only with a quorum.
 * @throws Failure if a member does not work with its new flags. The later members then still have their old ones.
 */
export async function rollStore(
  { context, layout, undo, hasFaults }: Startup,
  { config, recorded }: Plan,
  specs: readonly DaemonSpec[],
): Promise<readonly DaemonAction[]> {
  const members = specs.filter(({ kind }) => kind === 'store');
  const hasNewFlags =
    recorded !== undefined && !isDeepStrictEqual(recorded.extraFlags?.store, config.extraFlags?.store);
  const allRun = members.every(({ name }) => findDaemon(layout, name)?.state === 'running');
  if (!hasNewFlags || !allRun || hasFaults || members.length < 3) {
    return [];
  }
  const actions: DaemonAction[] = [];
  for (const member of members) {
    actions.push(...(await startDaemons(context, layout, [member], new Map(), undo)));
    const [problem] = await waitForHealth(context, layout, { select: (name) => name === member.name });
    if (problem !== undefined && !isStoreAlarm(problem)) {
      throw new Failure(`${problem.name} does not work with its new flags: ${problem.problem}`);
    }
  }
  return actions;
}
