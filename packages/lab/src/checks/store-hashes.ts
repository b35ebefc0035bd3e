import type { Clock } from '@wherry/daemon';

/** One member's result of `wherry store hashkv`. */
export interface StoreHash {
  readonly endpoint: string;
  /** Hash of all versions of all keys from `compactRevision` to `revision`. */
  readonly hash: number;
  readonly compactRevision: number;
  readonly revision: number;
}

const TRIES = 30;
const PAUSE_MS = 500;

/**
 * Waits until all members have applied `revision`, then checks that their hashes are equal.
 * @param fetchHashes returns the hashes of the members that respond
 * @param revision the highest revision that a client has seen
 */
export async function hashProblems(
  fetchHashes: () => Promise<readonly StoreHash[]>,
  revision: bigint,
  clock: Pick<Clock, 'sleep'>,
): Promise<readonly string[]> {
  for (let tries = 1; ; tries++) {
    const hashes = await fetchHashes();
    const summary = hashes.map((each) => `${each.endpoint} has ${each.hash} at ${each.revision}`).join(', ');
    if (areComparable(hashes, revision)) return agreeOn(hashes, 'hash') ? [] : [`their hashes differ: ${summary}`];
    if (tries === TRIES) return [`not all have come to revision ${revision}: ${summary || 'none answers'}`];
    await clock.sleep(PAUSE_MS);
  }
}

/** Whether some members answer, and all of them have applied `revision` and the same compaction. */
export const areComparable = (hashes: readonly StoreHash[], revision: bigint): boolean =>
  agreeOn(hashes, 'compactRevision') && hashes.every((each) => each.revision >= revision);

const agreeOn = (hashes: readonly StoreHash[], field: keyof StoreHash): boolean =>
  new Set(hashes.map((each) => each[field])).size === 1;
