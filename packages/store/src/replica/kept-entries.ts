import type { RaftLog } from '../raft/log.ts';
import type { LogIndex } from '../raft/types.ts';

/** Size limit of the entries kept before a snapshot. */
const KEPT_BYTES_MAX = 64 << 20;

/**
 * Where the log begins after a snapshot at `applied`. Up to `countMax` entries that the snapshot covers stay, so that a
 * slightly slow follower does not need the snapshot. As in etcd the first entry never stays, so a new member does.
 */
export function firstEntryToKeep(
  log: Pick<RaftLog, 'firstIndex' | 'sizeAt'>,
  applied: LogIndex,
  countMax: number,
): LogIndex {
  const earliest = Math.max(log.firstIndex, applied - countMax + 1, 2);
  let keepFrom = applied + 1;
  let sizeBytes = 0;
  while (keepFrom > earliest) {
    sizeBytes += log.sizeAt(keepFrom - 1) ?? 0;
    if (sizeBytes > KEPT_BYTES_MAX) {
      break;
    }
    keepFrom--;
  }
  return keepFrom as LogIndex;
}
