import type { Clock } from '@wherry/daemon';
import type { LabCluster, Member } from '../cluster/lab-cluster.ts';

/** How long a daemon may take to exit after a fatal fault. */
const EXIT_DELAY_MS = 3_000;

/**
 * Restarts the daemons that exited during an experiment, such as a store member whose disk failed. One that waits for its
 * restart after a back-off, as in `upstream` mode, is left to that.
 * @param before the members before the experiment
 */
export async function restartExitedDaemons(
  cluster: LabCluster,
  before: readonly Member[],
  clock: Clock,
): Promise<void> {
  await clock.sleep(EXIT_DELAY_MS);
  const gone = (await cluster.members()).filter(({ state, backingOff }) => state === 'gone' && backingOff !== true);
  const exited = new Set(gone.map(({ name }) => name));
  for (const { name, state } of before) if (state === 'running' && exited.has(name)) await cluster.start(name);
}
