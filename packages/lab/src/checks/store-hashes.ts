import type { Clock } from '@wherry/daemon';

/** What a member of the store says of its history, as `wherry store hashkv` shows it. */
export interface StoreHash {
  readonly endpoint: string;
  /** Of all versions of all keys, from `compactRevision` to `revision`. */
  readonly hash: number;
  readonly compactRevision: number;
  readonly revision: number;
}

const TRIES = 30;
const PAUSE_MS = 500;

/**
 * Whether all members have applied the same log, once they have come as far.
 * @param ask the members that answer
 * @param revision the last one that a client has seen
 */
export async function hashProblems(
  ask: () => Promise<readonly StoreHash[]>,
  revision: bigint,
  clock: Pick<Clock, 'sleep'>,
): Promise<readonly string[]> {
  for (let tries = 1; ; tries++) {
    const hashes = await ask();
    const agreeOn = (field: keyof StoreHash) => new Set(hashes.map((each) => each[field])).size === 1;
    const told = hashes.map((each) => `${each.endpoint} has ${each.hash} at ${each.revision}`).join(', ');
    if (agreeOn('compactRevision') && hashes.every((each) => each.revision >= revision))
      return agreeOn('hash') ? [] : [`their hashes differ: ${told}`];
    if (tries === TRIES) return [`not all have come to revision ${revision}: ${told || 'none answers'}`];
    await clock.sleep(PAUSE_MS);
  }
}
