import type { Logger } from '@wherry/daemon';
import { Mvcc } from '../mvcc/mvcc.ts';
import {
  type Entry,
  type LogIndex,
  NO_MEMBER,
  type Persisted,
  type SnapshotMeta,
  type Term,
  votersOnly,
} from '../raft/types.ts';
import type { SlabFiles } from '../slabs/slab.ts';
import { CorruptFile, corruptSnapshot, type Disk } from '../wal/disk.ts';
import { LOG_END } from '../wal/log-end.ts';
import { LOST_ENTRIES, type Recovered, readLog, type WalIdentity } from '../wal/recovery.ts';
import { removeTemporaryFiles, snapshotName } from '../wal/snapshot-file.ts';
import { SnapshotReader } from '../wal/snapshot-reader.ts';
import { Wal } from '../wal/wal.ts';
import { ClusterState } from './cluster-state.ts';
import { StateSink } from './state-chunks.ts';

export interface RecoveredMember {
  readonly identity: WalIdentity;
  readonly wal: Wal;
  readonly mvcc: Mvcc;
  readonly cluster: ClusterState;
  readonly persisted: Persisted;
}

/** The identity and cluster state with which a new log starts. */
export interface Bootstrap {
  readonly identity: WalIdentity;
  readonly cluster: ClusterState;
}

/**
 * Loads a member's directory: the newest snapshot, then the WAL after it. It writes nothing before all checks
 * have passed.
 * @param bootstrap called for an empty directory, or with the owner of a directory that has no cluster state
 * @param files where values go once there are many
 * @param checkOwner throws if the directory is another member's
 * @throws CorruptFile
 * @throws ForeignData
 */
export async function recoverMember(
  disk: Disk,
  bootstrap: (known: WalIdentity | undefined) => Bootstrap | Promise<Bootstrap>,
  logger: Logger,
  files?: SlabFiles,
  checkOwner?: (owner: Bootstrap) => void,
): Promise<RecoveredMember> {
  const { recovered, repair } = await readLog(disk);
  const stored = await readSnapshot(disk, recovered.identity, files);
  if (stored !== undefined && recovered.identity === undefined) {
    throw new CorruptFile(`${disk.path}/*.wal`, undefined, 'the log is missing, with what this member has voted');
  }
  if (stored === undefined && (recovered.segments[0]?.sequence ?? 1) > 1) {
    throw corruptSnapshot(
      `${disk.path}/*.snap`,
      undefined,
      'the log does not begin at its beginning, and the snapshot before it is missing',
    );
  }
  if (recovered.installed !== undefined && recovered.installed.index > (stored?.meta.index ?? 0)) {
    const { index } = recovered.installed;
    throw corruptSnapshot(
      `${disk.path}/${snapshotName(index)}`,
      undefined,
      `the log follows the snapshot of index ${index}`,
    );
  }
  const genesis =
    stored?.cluster ?? (recovered.genesis === undefined ? undefined : ClusterState.decode(recovered.genesis));
  const known = genesis !== undefined && recovered.identity !== undefined;
  const initial = known ? { identity: recovered.identity, cluster: genesis } : await bootstrap(recovered.identity);
  const { identity, cluster } = initial;
  const configuration = votersOnly(cluster.initialMembers.map(({ id }) => id));
  const snapshot = stored?.meta ?? { index: 0 as LogIndex, term: 0 as Term, configuration };
  checkEntries(disk, snapshot, recovered);
  checkReachesSnapshot(disk, snapshot, recovered);
  checkOwner?.(initial);
  await removeTemporaryFiles(disk);
  await repair();
  if (recovered.torn !== undefined) {
    logger.warn(recovered.torn, 'cut off the torn end of the last write');
  }
  const wal = await Wal.open(disk, identity, recovered, stored?.cluster === undefined ? cluster.encode() : undefined);
  reportLogEnd(disk, recovered, wal, logger);
  const entries = entriesAfter(snapshot, recovered);
  // The next entries follow the snapshot, not the old log. Record that, or the next recovery would join the two.
  if (entries === undefined) {
    await wal.append({ install: snapshot, entries: [], hardState: undefined });
  }
  const persisted = { hardState: recovered.hardState, snapshot, entries: entries ?? [] };
  return { identity, wal, cluster, mvcc: stored?.mvcc ?? new Mvcc(files), persisted };
}

function reportLogEnd(disk: Disk, { unverified }: Recovered, wal: Wal, logger: Logger): void {
  const file = `${disk.path}/${LOG_END}`;
  if (unverified !== undefined) {
    // A start that was killed, or a full disk, leaves none.
    const level = unverified === 'missing' ? 'info' : 'warn';
    logger[level]({ file, problem: unverified }, 'cannot verify where the log ended; going on from its last record');
  }
  if (!wal.recordsEnd) {
    logger.warn({ file }, 'no space to record where the log ends, until the next start');
  }
}

export async function readSnapshot(disk: Disk, identity: WalIdentity | undefined, files: SlabFiles | undefined) {
  const newest = await SnapshotReader.openNewest(disk, identity);
  if (newest === undefined) {
    return undefined;
  }
  try {
    const sink = new StateSink(files);
    for await (const chunk of newest) {
      sink.add(chunk);
    }
    while (!sink.settle()) {}
    return { meta: newest.meta, mvcc: sink.mvcc, cluster: sink.cluster };
  } finally {
    await newest.close();
  }
}

/** @throws CorruptFile if entries are missing after the snapshot, or before the commit index */
function checkEntries(disk: Disk, snapshot: SnapshotMeta, { entries, hardState }: Recovered): void {
  const [first] = entries;
  const last = Math.max(snapshot.index, entries.at(-1)?.index ?? 0);
  if (hardState.commit > last) {
    throw new CorruptFile(disk.path, 0, `entries ${last + 1} to ${hardState.commit} are missing`);
  }
  if (first !== undefined && first.index > snapshot.index + 1) {
    const problem = `entries ${snapshot.index + 1} to ${first.index - 1} are missing`;
    throw corruptSnapshot(`${disk.path}/*.snap`, undefined, problem);
  }
}

/**
 * The only voter takes its snapshots from its own log. The exception is the snapshot of --force-new-cluster, whose term
 * begins without a vote.
 * @throws CorruptFile if the log of such a member ends before its snapshot
 */
function checkReachesSnapshot(disk: Disk, snapshot: SnapshotMeta, recovered: Recovered): void {
  const { identity, hardState, lastIndex, segments, position } = recovered;
  const { voters, outgoing } = snapshot.configuration;
  const isOnlyVoter = voters.length === 1 && voters[0] === identity?.memberId && outgoing.length === 0;
  const mayBeForced =
    hardState.term > snapshot.term || (hardState.term === snapshot.term && hardState.vote === NO_MEMBER);
  // The snapshot may have made all segments with entries unnecessary.
  const isEndKnown = lastIndex > 0 || segments[0]?.sequence === 1;
  if (!isOnlyVoter || mayBeForced || !isEndKnown || lastIndex >= snapshot.index) {
    return;
  }
  const problem = `it ends with entry ${lastIndex}, before its snapshot of index ${snapshot.index}`;
  throw new CorruptFile(`${disk.path}/${segments.at(-1)?.name}`, position, problem, LOST_ENTRIES);
}

/**
 * Returns the log's entries, or undefined if the snapshot does not belong to their history. That happens after a crash
 * between storing a leader's snapshot and recording it in the WAL: the log then ends before the snapshot or conflicts
 * with it.
 */
export function entriesAfter(
  snapshot: Pick<SnapshotMeta, 'index' | 'term'>,
  { entries }: Recovered,
): readonly Entry[] | undefined {
  const [first] = entries;
  if (first === undefined) {
    return entries;
  }
  const isJoined = first.index === snapshot.index + 1 || entries[snapshot.index - first.index]?.term === snapshot.term;
  return isJoined ? entries : undefined;
}
