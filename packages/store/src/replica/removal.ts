import type { Clock } from '@wherry/daemon';
import type { Raft } from '../raft/raft.ts';
import { NO_MEMBER } from '../raft/types.ts';

/** A removed member waits this long before it exits, so that its last messages are sent. */
const EXIT_DELAY_MS = 1_000;
/** How many times the exit is postponed while no leader is known. */
const EXIT_DELAYS_MAX = 60;

/**
 * Exits a removed member. If it was the leader, the others may not know that the removal is committed, and in a
 * two-member cluster the survivor then needs its vote. So it stays until a new leader is known or a peer rejects it.
 */
export function exitAfterRemoval(clock: Clock, raft: Raft, exit: () => void): void {
  let delays = 0;
  const tryExit = () => {
    if (raft.leader === NO_MEMBER && delays++ < EXIT_DELAYS_MAX) {
      clock.setTimer(EXIT_DELAY_MS, tryExit);
    } else {
      exit();
    }
  };
  clock.setTimer(EXIT_DELAY_MS, tryExit);
}
