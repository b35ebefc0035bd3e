import { ByteWriter } from '@wherry/formats';
import { describe, expect, it } from 'vitest';
import { votersOnly } from '../raft/types.ts';
import { watchedDisk } from '../testing/watched-disk.ts';
import { decodeMeta, SnapshotWriter, snapshotName } from './snapshot-file.ts';
import { SnapshotReader } from './snapshot-reader.ts';

const identity = { clusterId: 7, memberId: 1 };
const meta = { index: 5, term: 2, configuration: { ...votersOnly([1, 2]), learners: [3] } };

async function write(disk, ...chunks) {
  const writer = new SnapshotWriter(disk, identity, meta);
  for (const chunk of chunks) {
    await writer.write(Buffer.from(chunk));
  }
  await writer.finish();
}

async function read(disk, owner = identity) {
  const reader = await SnapshotReader.openNewest(disk, owner);
  if (reader === undefined) {
    return undefined;
  }
  const chunks = await Array.fromAsync(reader, String);
  await reader.close();
  return { meta: reader.meta, chunks };
}

describe('a snapshot', () => {
  it('that is finished survives a power loss, and leaves no file open', async () => {
    const { disk, simulated, openFiles } = watchedDisk();
    expect(await read(disk)).toBeUndefined();
    await write(disk, 'one', 'two');
    simulated.crash();
    expect(await read(disk)).toEqual({ meta, chunks: ['one', 'two'] });
    expect(openFiles()).toEqual([]);
  });

  it('replaces what an interrupted one has left', async () => {
    const { disk } = watchedDisk();
    await new SnapshotWriter(disk, identity, meta).write(Buffer.alloc(1_000, 1));
    await write(disk, 'short');
    expect(await disk.list()).toEqual([snapshotName(5)]);
    expect((await read(disk)).chunks).toEqual(['short']);
  });

  it.each([0, 1])('that is abandoned after %i chunks leaves nothing', async (count) => {
    const { disk, openFiles } = watchedDisk();
    const writer = new SnapshotWriter(disk, identity, meta);
    if (count > 0) {
      await writer.write(Buffer.from('one'));
    }
    await writer.abandon();
    expect([await disk.list(), openFiles()]).toEqual([[], []]);
  });

  it('is synced after each 32 MiB, so that it does not delay the syncs of the log', async () => {
    const syncs: number[] = [];
    let writes = 0;
    const file = { truncate: async () => {}, write: async () => writes++, sync: async () => syncs.push(writes) };
    const writer = new SnapshotWriter({ open: async () => file }, identity, meta);
    const chunk = Buffer.alloc(16 << 20);
    for (let count = 0; count < 3; count++) {
      await writer.write(chunk);
    }
    // The first write is that of the metadata.
    expect(syncs).toEqual([3]);
  });

  it('of another cluster is refused, and closed', async () => {
    const { disk, openFiles } = watchedDisk();
    await write(disk);
    await expect(read(disk, { clusterId: 8 })).rejects.toThrow('it belongs to cluster 7, not 8');
    expect(openFiles()).toEqual([]);
  });
});

describe('the metadata', () => {
  function encoded(...numbers) {
    const writer = new ByteWriter();
    for (const number of numbers) {
      writer.varint(number);
    }
    return writer.finish();
  }

  it('of version 1 has only voters', () => {
    const found = decodeMeta('a.snap', encoded(1, 7, 5, 2, 2, 1, 2), undefined);
    expect(found.meta).toEqual({ ...meta, configuration: votersOnly([1, 2]) });
  });

  it.each([0, 4])('of version %i is refused', (version) => {
    expect(() => decodeMeta('a.snap', encoded(version), undefined)).toThrow(
      `format version ${version}, this program knows 3`,
    );
  });
});
