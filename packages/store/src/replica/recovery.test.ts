import { silentLogger } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { Mvcc } from '../mvcc/mvcc.ts';
import { SnapshotSource } from '../mvcc/snapshot.ts';
import { type Entry, type LogIndex, type NodeId, type Term, votersOnly } from '../raft/types.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { LOG_END } from '../wal/log-end.ts';
import { SnapshotWriter } from '../wal/snapshot-file.ts';
import { ClusterState } from './cluster-state.ts';
import { recoverMember } from './recovery.ts';
import { clusterChunk } from './state-chunks.ts';

const identity = { clusterId: 7, memberId: 1 };
const initialMembers = [{ id: 1 as NodeId, name: 'm1', peerUrls: [], clientUrls: [] }];
const entry = (index: number, term: number): Entry => ({
  index: index as LogIndex,
  term: term as Term,
  data: Buffer.from(`${term}/${index}`),
});
const recovered = (disk: SimulatedDisk) =>
  recoverMember(disk, () => ({ identity, cluster: new ClusterState('', initialMembers) }), silentLogger);
const log = async (disk: SimulatedDisk, ...entries: readonly Entry[]) => {
  const { wal, persisted } = await recovered(disk);
  if (entries.length > 0) {
    await wal.append({ entries, hardState: undefined, install: undefined });
  }
  await wal.close();
  return persisted.entries.filter(({ index }) => index > persisted.snapshot.index).map(({ data }) => data.toString());
};

/** A snapshot from a leader that is durable, but not yet recorded in the log. */
async function receive(disk: SimulatedDisk, index: number, term: number, voters = [1, 2]): Promise<void> {
  const meta = { index: index as LogIndex, term: term as Term, configuration: votersOnly(voters as NodeId[]) };
  const writer = new SnapshotWriter(disk, identity, meta);
  await writer.write(clusterChunk(new ClusterState('', initialMembers)));
  using source = new SnapshotSource(new Mvcc());
  for (let chunk = source.next(1000); chunk !== undefined; chunk = source.next(1000)) {
    await writer.write(chunk);
  }
  await writer.finish();
}

it('refuses the log of the only voter if it ends before the snapshot, also without a recorded end', async () => {
  const disk = new SimulatedDisk({ random: () => 0 });
  await log(disk, entry(1, 1), entry(2, 1));
  await receive(disk, 10, 1, [1]);
  disk.lose(LOG_END);
  await expect(recovered(disk)).rejects.toThrow(/0001\.wal is corrupt .* before its snapshot of index 10/);
});

describe('a member that died between storing a snapshot and recording it in its log', () => {
  it.each([
    ['ends before the snapshot', 5],
    ['has another history', 12],
  ])('resumes from the snapshot when the log %s, also after further restarts', async (_what, length) => {
    const disk = new SimulatedDisk({ random: () => 0 });
    await log(disk, ...Array.from({ length }, (_, i) => entry(i + 1, 1)));
    await receive(disk, 10, 2);
    expect(await log(disk, entry(11, 2))).toEqual([]);
    expect(await log(disk, entry(12, 2))).toEqual(['2/11']);
    expect(await log(disk)).toEqual(['2/11', '2/12']);
  });

  it('keeps the entries after the snapshot if the log has the same history', async () => {
    const disk = new SimulatedDisk({ random: () => 0 });
    await log(disk, ...Array.from({ length: 12 }, (_, i) => entry(i + 1, 1)));
    await receive(disk, 10, 1);
    expect(await log(disk)).toEqual(['1/11', '1/12']);
  });
});
