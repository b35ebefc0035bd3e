import type { Clock } from '@wherry/daemon';
import type { Finding } from './invariants.ts';

/** One member's result of `wherry store hashkv`. */
export interface StoreHash {
  readonly endpoint: string;
  /** Hash of all versions of all keys from `compactRevision` to `revision`. */
  readonly hash: number;
  readonly compactRevision: number;
  readonly revision: number;
}

const PAUSE_MS = 500;
/** After a long partition a member hears nothing until TCP sends again, which it does every two minutes. */
export const CATCH_UP_MS_MAX = 135_000;
/** This shorter wait applies while a fault still breaks the store, since its members need not catch up then. */
export const BROKEN_MS_MAX = 15_000;

/**
 * Waits until all members have applied `revision`, then checks that their hashes are equal. Raft lets a member be behind,
 * so that is no violation. Hashes of one revision that differ are one, however early that revision is.
 * @param fetchHashes returns the hashes of the members that respond, at the latest revision that all of them have
 * @param revision the highest revision that a client has seen
 */
export async function compareHashes(
  fetchHashes: () => Promise<readonly StoreHash[]>,
  revision: bigint,
  clock: Pick<Clock, 'sleep' | 'monotonicMs'>,
  waitMs: number,
): Promise<Finding> {
  const endMs = clock.monotonicMs() + waitMs;
  for (;;) {
    const hashes = await fetchHashes();
    const areComparable = agreeOn(hashes, 'compactRevision') && agreeOn(hashes, 'revision');
    if (areComparable && !agreeOn(hashes, 'hash')) {
      const summary = hashes.map((each) => `${each.endpoint} has ${each.hash} at ${each.revision}`).join(', ');
      return { problems: [`their hashes differ: ${summary}`] };
    }
    if (areComparable && hashes.every((each) => each.revision >= revision)) {
      return { problems: [], ...(hashes.length === 1 && { unchecked: 'there is no second member to compare with' }) };
    }
    if (clock.monotonicMs() >= endMs) {
      const unchecked = hashes.length === 0 ? 'no member answers' : `a member is still behind revision ${revision}`;
      return { problems: [], unchecked };
    }
    await clock.sleep(PAUSE_MS);
  }
}

const agreeOn = (hashes: readonly StoreHash[], field: keyof StoreHash): boolean =>
  new Set(hashes.map((each) => each[field])).size === 1;
