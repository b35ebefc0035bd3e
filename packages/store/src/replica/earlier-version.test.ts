import { seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { range } from '../mvcc/range.ts';
import type { NodeId } from '../raft/types.ts';
import type { LeaseId } from '../schema/messages.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { startReplica } from '../testing/start-replica.ts';
import { replicaDefaults } from './options.ts';
import { noPeers } from './peers.ts';

/**
 * A directory as the program wrote it before snapshots had format 3, without the zeros at the end of the log: lease 7,
 * "a" written three times, "b" written and deleted, compacted at 3, a snapshot, then "c".
 */
const files: Readonly<Record<string, { readonly sizeBytes: number; readonly base64: string }>> = {
  '0000000000000001.wal': {
    sizeBytes: 1 << 20,
    base64:
      'AAAAAy30/pQAAAABAQEBAQAAAAPWG1QfAAAAAQMAAAAAAAAeANDGGwAAAAGFAQABAQhtZW1iZXItMQAAAQEIbWVtYmVyLTEAAAAAAAAAAqr/AJUA' +
      'AAACAgEBAAAAA3prJ90AAAACgwEBAAAAAA8jLL2gAAAAA4ICAQUBgYDM1/6QKAg8EAcAAAAREyop4AAAAAQCAwEBAYKAzNf+kCgKAWESATAAAAAD' +
      'Czc2wgAAAASDAQECAAAAEfL6vQ0AAAAFAgQBAQGDgMzX/pAoCgFhEgExAAAAA8FN2m0AAAAFgwEBAwAAABM9NFimAAAABgIFAQEBhIDM1/6QKAoB' +
      'YRIBMhgHAAAAA120DnIAAAAGgwEBBAAAABTd7YSGAAAABwIGAQEBhYDM1/6QKAoBYhIEZ29uZQAAAAOXzuLdAAAAB4MBAQUAAAAOysKSwQAAAAgC' +
      'BwECAYaAzNf+kCgKAWIAAAAD6Y8U/AAAAAiDAQEGAAAADQobAb8AAAAJAggBBAGHgMzX/pAoCAMAAAADI/X4UwAAAAmDAQEHAAAAIka27E4AAAAK' +
      'AgkBAQGIgMzX/pAoCgFjEhJhZnRlciB0aGUgc25hcHNob3QAAAADNdV0gwAAAAqDAQEI',
  },
  '0000000000000008.snap': {
    sizeBytes: 123,
    base64:
      'AAAACnm6iz8CAQgBAQEAAAAAAAAAH4nKu3IDAQABAQhtZW1iZXItMQAAAQEIbWVtYmVyLTEAAAAAAAAABVTFhLwBBgMHPAAAACWReemKAgFhAgMA' +
      'AgIAATEEAAIDBwEyAWICBQAFAQAEZ29uZQY=',
  },
};

it('opens a directory that an earlier version wrote', async () => {
  const disk = new SimulatedDisk({ random: () => 0 });
  for (const [name, { sizeBytes, base64 }] of Object.entries(files)) {
    const file = await disk.open(name);
    await file.writeDurably(Buffer.concat([Buffer.from(base64, 'base64')], sizeBytes), 0);
  }
  await disk.syncDirectory();
  const onFatal = (error: unknown) => {
    throw error;
  };
  const memberId = 1 as NodeId;
  const replica = await startReplica(
    { ...replicaDefaults, clusterId: 1, memberId, voters: [memberId] },
    { disk, clock: new VirtualClock(), peers: noPeers, random: seededRandom(1), logger: silentLogger, onFatal },
  );
  await new Promise((resolve) => replica.read(resolve));
  const { kvs } = range(replica.mvcc, { key: '\0', rangeEnd: '\0' }) as { readonly kvs: readonly object[] };
  expect(kvs.map((kv) => `${(kv as { key: Buffer }).key}=${(kv as { value: Buffer }).value}`)).toEqual([
    'a=2',
    'c=after the snapshot',
  ]);
  expect(replica.mvcc.revision).toBe(7);
  expect(replica.mvcc.compactRevision).toBe(3);
  expect(replica.mvcc.leases.keysOf(7 as LeaseId)).toEqual(['a']);
  const past = range(replica.mvcc, { key: 'a', revision: 3 });
  expect(past).toMatchObject({ kvs: [{ modRevision: 3 }] });
});
