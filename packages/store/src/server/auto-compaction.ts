// Upstream: etcd, server/etcdserver/api/v3compactor.
import { type Host, pause } from '@wherry/daemon';
import { parseDuration } from '@wherry/formats';
import { isRefusal } from '../mvcc/refusal.ts';
import type { Replica } from '../replica/replica.ts';

const HOUR_MS = 3_600_000;
const BY_REVISION_EVERY_MS = 300_000;
const SAMPLES_PER_COMPACTION = 10;

export interface CompactionSchedule {
  readonly everyMs: number;
  /** Given the current revision at the start and then at that interval, returns the one to compact; 0 or less for none. */
  next(revision: number): number;
}

/**
 * @returns undefined for a retention of 0
 * @throws Error with etcd's message
 */
export function compactionSchedule(mode: string, retention: string): CompactionSchedule | undefined {
  const count = /^\d+$/.test(retention) ? Number(retention) : undefined;
  if (count === 0 || retention === '') {
    return undefined;
  }
  if (mode === 'revision' && count !== undefined) {
    return { everyMs: BY_REVISION_EVERY_MS, next: (revision) => revision - count };
  }
  const periodMs = count === undefined ? parseDuration(retention) : count * HOUR_MS;
  if (periodMs === undefined) {
    throw new Error(`error parsing CompactionRetention: time: invalid duration "${retention}"`);
  }
  // For revisions etcd takes a duration's nanoseconds, which no store reaches.
  return periodMs > 0 && mode === 'periodic' ? periodic(periodMs) : undefined;
}

/** Once a period, and at least hourly, it compacts the revision of one period ago. */
function periodic(periodMs: number): CompactionSchedule {
  const everyMs = Math.min(periodMs, HOUR_MS) / SAMPLES_PER_COMPACTION;
  const samples: number[] = [];
  return {
    everyMs,
    next(revision) {
      samples.push(revision);
      if ((samples.length - 1) * everyMs < periodMs) {
        return 0;
      }
      const [oldest = 0] = samples.splice(0, SAMPLES_PER_COMPACTION);
      return oldest;
    },
  };
}

/** Every member follows the schedule, and the leader acts on it. */
export async function compactOnSchedule(
  schedule: CompactionSchedule,
  replica: Replica,
  { clock, logger }: Pick<Host, 'clock' | 'logger'>,
  signal: AbortSignal,
): Promise<void> {
  do {
    const revision = schedule.next(replica.mvcc.revision);
    if (!replica.isLeader || revision <= replica.mvcc.compactRevision) {
      continue;
    }
    replica.propose({ kind: 'compact', request: { revision } }, undefined, (outcome) => {
      if (!isRefusal(outcome)) {
        logger.info({ revision }, 'completed auto compaction');
      } else if (outcome.refused !== 'compacted') {
        logger.warn({ revision, reason: outcome.refused }, 'failed auto compaction');
      }
    });
  } while (await pause(clock, schedule.everyMs, signal));
}
