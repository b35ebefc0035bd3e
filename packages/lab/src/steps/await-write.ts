// An experiment may leave its cluster broken, so the wait for a write after its last step ends without an error.
import type { Cluster } from '../cluster/cluster.ts';
import type { Member } from '../members/member.ts';
import { type PollOptions, pollMs } from './polling.ts';

/** Longer than a request that began during a fault can hang. */
const RECOVERY_MS_MAX = 90_000;
/** After this time, a daemon that has exited by itself is known to wait for its restart. */
const SETTLED_MS = 5_000;

/** @returns whether a write came */
export async function awaitWrite(
  hasWritten: () => boolean,
  options: PollOptions & { readonly cluster: Pick<Cluster, 'members'> },
): Promise<boolean> {
  const { clock, signal, cluster } = options;
  const startedMs = clock.now();
  const waitUpTo = async (msMax: number): Promise<boolean> => {
    while (!hasWritten() && clock.now() <= startedMs + msMax) {
      await clock.sleep(pollMs(clock.now() - startedMs, options), signal);
    }
    return hasWritten();
  };
  if (await waitUpTo(SETTLED_MS)) {
    return true;
  }
  return !lacksDaemon(await cluster.members()) && waitUpTo(RECOVERY_MS_MAX);
}

/** Whether no store or no API server is left, and none will be restarted. */
function lacksDaemon(members: readonly Member[]): boolean {
  return ['store', 'apiserver'].some((kind) => {
    const own = members.filter((member) => member.kind === kind);
    return own.length > 0 && own.every(({ state, backingOff }) => state === 'gone' && !backingOff);
  });
}
