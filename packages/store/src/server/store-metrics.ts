import type { Metrics } from '@wherry/daemon';
import { type DiagnosticsParts, tookFields } from '../diagnostics/warnings.ts';
import { NO_MEMBER } from '../raft/types.ts';
import type { Replica } from '../replica/replica.ts';
import { STORE_VERSION } from '../service/requests.ts';
import type { Disk, DiskFile } from '../wal/disk.ts';

const FSYNC_MS_MAX = 1_000;
/** etcd's buckets for a disk write. */
const FSYNC_BUCKETS_SECONDS = Array.from({ length: 14 }, (_, i) => 0.001 * 2 ** i);

/** Registers metrics under etcd's names, so that its dashboards and alerts work. Values are read at scrape time. */
export function addStoreMetrics(metrics: Metrics, replica: Replica): void {
  const gauge = (name: string, help: string, read: () => number) => {
    const metric = metrics.gauge(name, help);
    Object.assign(metric, { collect: () => metric.set(read()) });
  };
  const counter = (name: string, help: string, read: () => number) => {
    const metric = metrics.counter(name, help);
    Object.assign(metric, {
      collect() {
        metric.reset();
        metric.inc(read());
      },
    });
  };
  const { counts } = replica;
  gauge('etcd_server_has_leader', 'Whether or not a leader exists. 1 is existence, 0 is not.', () =>
    Number(replica.raft.leader !== NO_MEMBER),
  );
  gauge('etcd_server_is_leader', 'Whether or not this member is a leader. 1 if is, 0 otherwise.', () =>
    Number(replica.isLeader),
  );
  counter('etcd_server_leader_changes_seen_total', 'The number of leader changes seen.', () => counts.leaderChanges);
  gauge('etcd_server_proposals_committed_total', 'Consensus proposals committed.', () => replica.raft.committed);
  gauge('etcd_server_proposals_applied_total', 'Consensus proposals applied.', () => replica.applied);
  gauge('etcd_server_proposals_pending', 'Proposals waiting to commit.', () => replica.pendingProposals);
  counter('etcd_server_proposals_failed_total', 'Failed proposals seen.', () => counts.failedProposals);
  gauge('etcd_server_is_learner', 'Whether this member is a learner.', () => Number(replica.isLearner));
  const id = { server_id: replica.options.memberId.toString(16) };
  metrics.gauge('etcd_server_id', "This member's ID.", ['server_id']).set(id, 1);
  gauge(
    'etcd_server_quota_backend_bytes',
    'Current backend storage quota size in bytes.',
    () => replica.options.quotaBytes,
  );
  gauge('etcd_mvcc_db_total_size_in_bytes', 'Size that the quota counts, in bytes.', () => replica.database.bytes);
  gauge('etcd_mvcc_db_total_size_in_use_in_bytes', 'Size of the state in use in bytes.', () => replica.mvcc.sizeBytes);
  gauge('etcd_debugging_mvcc_keys_total', 'Total number of keys.', () => replica.mvcc.index.size);
  gauge('etcd_debugging_mvcc_watcher_total', 'Total number of watchers.', () => replica.mvcc.watches.size);
  gauge('etcd_debugging_mvcc_current_revision', 'Current revision.', () => replica.mvcc.revision);
  gauge('etcd_debugging_mvcc_compact_revision', 'Last compacted revision.', () => replica.mvcc.compactRevision);
  metrics
    .gauge('etcd_server_version', 'Which version is running.', ['server_version'])
    .set({ server_version: STORE_VERSION }, 1);
}

/** Wraps a disk to record the duration of each durable write. */
export function measuredDisk(disk: Disk, { metrics, clock, logger }: DiagnosticsParts): Disk {
  const fsync = metrics.histogram(
    'etcd_disk_wal_fsync_duration_seconds',
    'The latency distributions of fsync called by WAL.',
    FSYNC_BUCKETS_SECONDS,
  );
  // etcd commits to its log and then to bbolt. Here one write does both.
  const commit = metrics.histogram(
    'etcd_disk_backend_commit_duration_seconds',
    'The same writes as those of the WAL, since the store has no separate backend.',
    FSYNC_BUCKETS_SECONDS,
  );
  const measured = (file: DiskFile): DiskFile => ({
    ...file,
    async writeDurably(bytes, position, mayBlock) {
      const startedMs = clock.monotonicMs();
      await file.writeDurably(bytes, position, mayBlock);
      const tookMs = clock.monotonicMs() - startedMs;
      fsync.observe(tookMs / 1000);
      commit.observe(tookMs / 1000);
      if (tookMs > FSYNC_MS_MAX) {
        logger.warn(tookFields(tookMs, FSYNC_MS_MAX), 'slow fdatasync');
      }
    },
  });
  return {
    path: disk.path,
    list: () => disk.list(),
    read: (name) => disk.read(name),
    open: async (name) => measured(await disk.open(name)),
    rename: (from, to) => disk.rename(from, to),
    remove: (name) => disk.remove(name),
    syncDirectory: () => disk.syncDirectory(),
    freeBytes: () => disk.freeBytes(),
  };
}
