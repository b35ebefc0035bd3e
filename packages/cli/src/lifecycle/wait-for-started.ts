import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { holdOf } from '../daemons/holds.ts';
import { findDaemon, observeDaemons } from '../daemons/records.ts';
import { isStoreAlarm, waitForHealth } from './wait.ts';

/** Short, because a daemon may be unable to get healthy until the user has started the next one. */
const IDLE_MS_MAX = 5_000;

/**
 * Waits until daemons that were just started are healthy, except those that a fault keeps down or paused.
 * @param isClusterWhole nothing that they depend on is known to be down, so they must get healthy
 * @returns a sentence for each that runs and is not healthy
 * @throws Failure if one has ended, or is not healthy in a whole cluster
 */
export async function waitForStarted(
  context: Context,
  layout: ClusterLayout,
  names: readonly string[],
  isClusterWhole = false,
): Promise<readonly string[]> {
  const daemons = observeDaemons(layout).map(({ record }) => record.spec);
  const held = daemons.filter((spec) => holdOf(context, layout, spec) !== undefined).map(({ name }) => name);
  const wait = {
    select: (name: string) => names.includes(name) && !held.includes(name),
    ...(!isClusterWhole && { idleMsMax: IDLE_MS_MAX }),
  };
  const problems = await waitForHealth(context, layout, wait);
  for (const each of problems) {
    const { name, problem } = each;
    if (findDaemon(layout, name)?.state === 'gone') {
      throw new Failure(`${name} ${problem}`);
    }
    if (isClusterWhole && !isStoreAlarm(each)) {
      throw new Failure(`${name} is not healthy: ${problem}`);
    }
  }
  return problems.map(({ name, problem }) => `${name} runs, but is not healthy: ${problem}`);
}
