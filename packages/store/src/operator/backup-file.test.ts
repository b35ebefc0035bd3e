import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { Backup } from '../etcd/bolt/backup.ts';
import { revisionKey, uint64 } from '../etcd/bolt/etcd-layout.ts';
import { hashKv } from '../etcd/bolt/kv-hash.ts';
import { BoltWriter } from '../etcd/bolt/writer.ts';
import { Mvcc } from '../mvcc/mvcc.ts';
import { isRefusal } from '../mvcc/refusal.ts';
import { deleteRange, grantLease, put } from '../mvcc/txn.ts';
import type { LeaseId } from '../schema/messages.ts';
import { BackupFile } from './backup-file.ts';
import { nodeMachine } from './node-machine.ts';

const folder = mkdtempSync(join(tmpdir(), 'wherry-backup-'));
afterAll(() => rmSync(folder, { recursive: true }));

const turn = async () => undefined;
const facts = {
  raftIndex: 7,
  raftTerm: 2,
  members: [{ id: 0xabc, name: 'm', peerUrls: ['https://m:2380'], clientUrls: [], isLearner: false }],
};

async function saved(mvcc: Mvcc): Promise<string> {
  using backup = await Backup.take(mvcc, facts, turn);
  const bytes = Buffer.concat(Array.from(backup.chunks(), (chunk) => Buffer.from(chunk)));
  expect(bytes.length).toBe(backup.sizeBytes);
  const file = join(folder, `${mvcc.revision}.db`);
  writeFileSync(file, bytes);
  return file;
}

async function restored(file: string, bump = 0, skipHashCheck = false): Promise<Mvcc> {
  await using backup = await BackupFile.open(nodeMachine, file, skipHashCheck);
  return await backup.restore(bump);
}

async function hashOf(mvcc: Mvcc, revision = 0): Promise<number> {
  const hashed = await hashKv(mvcc, revision, turn);
  if (isRefusal(hashed)) {
    throw new Error(hashed.refused);
  }
  return hashed.hash;
}

function sample(): Mvcc {
  const mvcc = new Mvcc();
  const lease = 0x694d_71dd_acfd_a227n as LeaseId;
  grantLease(mvcc, lease, 100);
  for (let i = 0; i < 300; i++) {
    put(mvcc, { key: `key-${i % 50}`, value: Buffer.alloc(i * 20, i), lease: i % 7 === 0 ? lease : 0 });
  }
  deleteRange(mvcc, { key: 'key-1', rangeEnd: 'key-2' });
  mvcc.compact(150);
  put(mvcc, { key: 'last', value: '' });
  return mvcc;
}

describe('a backup', () => {
  it('holds the whole state: revisions, leases, history since the compaction', async () => {
    const before = sample();
    const after = await restored(await saved(before));
    expect(after.revision).toBe(before.revision);
    expect(after.compactRevision).toBe(150);
    for (const revision of [0, 151, 200, before.revision]) {
      expect(await hashOf(after, revision)).toBe(await hashOf(before, revision));
    }
    const leasesOf = ({ leases }: Mvcc) =>
      [...leases.all()].map(({ id, ttlSeconds }) => [id, ttlSeconds, leases.keysOf(id)]);
    expect(leasesOf(after)).toEqual(leasesOf(before));
  });

  it("is described in etcd's terms", async () => {
    await using backup = await BackupFile.open(nodeMachine, await saved(sample()), false);
    const status = await backup.status();
    expect(status.revision).toBe(303);
    expect(status.totalSize % 4096).toBe(0);
    expect(status.totalKey).toBeGreaterThan(150);
  });

  it.each([0, 1, 5000, 10_000, 50_000])('is refused when byte %i of it has changed', async (at) => {
    const file = await saved(sample());
    const bytes = readFileSync(file);
    bytes[at] = (bytes[at] ?? 0) ^ 1;
    writeFileSync(file, bytes);
    await expect(restored(file)).rejects.toThrow(/Cannot trust .*damaged/);
  });

  it('is refused without a checksum, unless the check is skipped', async () => {
    const file = await saved(sample());
    const bytes = readFileSync(file);
    writeFileSync(file, bytes.subarray(0, bytes.length - 32));
    await expect(restored(file)).rejects.toThrow(/--skip-hash-check/);
    expect((await restored(file, 0, true)).revision).toBe(303);
  });

  it('never crashes a restore, however damaged', async () => {
    const file = await saved(sample());
    const whole = readFileSync(file);
    const damage = fc.array(fc.tuple(fc.nat(whole.length - 1), fc.nat(255)), { minLength: 1, maxLength: 200 });
    await fc.assert(
      fc.property(damage, async (places) => {
        const bytes = Buffer.from(whole);
        for (const [at, value] of places) {
          bytes[at] = value;
        }
        const broken = join(folder, 'broken.db');
        writeFileSync(broken, bytes);
        try {
          await restored(broken, 0, true);
        } catch (error) {
          expect((error as Error).message).toMatch(/^Cannot read /);
        }
      }),
      { numRuns: 100 },
    );
  });
});

/** A machine with one file. `seen` counts what is read of it, and whether it is open. */
function machineWith(bytes: Buffer) {
  const seen = { readBytes: 0, isOpen: true };
  const file = {
    async read(position, length) {
      const read = bytes.subarray(position, position + length);
      seen.readBytes += read.length;
      return read;
    },
    size: async () => bytes.length,
    async close() {
      seen.isOpen = false;
    },
  };
  return { seen, openFile: async () => file };
}

describe('a backup of etcd', () => {
  const at = (main: number) => revisionKey({ main, sub: 0, tombstone: false });

  /** @param buckets in the order of their names, as are their items */
  function open(buckets: Record<string, [string | Buffer, Buffer][]>) {
    const writer = new BoltWriter(
      Object.entries(buckets).map(([name, given]) => {
        const items = given.map(([key, value]) => [Buffer.from(key), value]);
        return { name, items: () => items, sizes: () => items.map(([key, value]) => [key.length, value.length]) };
      }),
    );
    Array.from(writer.measure());
    const bytes = Buffer.concat(Array.from(writer.write(), (chunk) => Buffer.from(chunk)));
    return BackupFile.open(machineWith(bytes), 'db', true);
  }

  it('is refused if it is the database of another program', async () => {
    await expect((await open({ other: [] })).restore(0)).rejects.toThrow('it has no bucket "key": it is not etcd\'s');
  });

  it("has the revision to which etcdutl's --bump-revision has raised it", async () => {
    const meta = [
      ['finishedCompactRev', at(5)],
      ['scheduledCompactRev', at(1_000)],
    ];
    const backup = await open({ key: [[at(1_000), Buffer.alloc(0)]], meta });
    expect(await backup.restore(0)).toMatchObject({ revision: 1_000, compactRevision: 1_000 });
  });

  it.each([0, 1])('tells its last applied index, and whether authentication is on: %i', async (flag) => {
    const meta = [
      ['confState', Buffer.from('{}')],
      ['consistent_index', uint64(7)],
    ];
    const backup = await open({ auth: [['authEnabled', Buffer.of(flag)]], meta });
    expect(await backup.serverState()).toEqual({ consistentIndex: 7, isAuthEnabled: flag === 1, alarms: [] });
  });
});

describe('the file of a backup', () => {
  it('is read only once for a restore, and is closed afterwards', async () => {
    const bytes = readFileSync(await saved(sample()));
    const machine = machineWith(bytes);
    const backup = await BackupFile.open(machine, 'db', true);
    await backup.restore(0);
    await backup[Symbol.asyncDispose]();
    expect(machine.seen).toEqual({ readBytes: bytes.length, isOpen: false });
  });

  it('is closed when it is refused', async () => {
    const machine = machineWith(Buffer.alloc(100));
    await expect(BackupFile.open(machine, 'db', false)).rejects.toThrow('Cannot trust db');
    expect(machine.seen.isOpen).toBe(false);
  });
});

describe('hashKv', () => {
  it('does not depend on how far a compaction has got', async () => {
    const mvcc = sample();
    const before = await hashOf(mvcc);
    mvcc.prune(20);
    expect(await hashOf(mvcc)).toBe(before);
    while (!mvcc.prune(1000)) {}
    expect(await hashOf(mvcc)).toBe(before);
  });

  it('differs as soon as anything does', async () => {
    const mvcc = sample();
    const other = sample();
    put(mvcc, { key: 'x', value: 'a' });
    put(other, { key: 'x', value: 'b' });
    expect(await hashOf(mvcc)).not.toBe(await hashOf(other));
    expect(await hashOf(mvcc, mvcc.revision - 1)).toBe(await hashOf(other, other.revision - 1));
  });

  it('refuses compacted and future revisions', async () => {
    expect(await hashKv(sample(), 100, turn)).toMatchObject({ refused: 'compacted' });
    expect(await hashKv(sample(), 9999, turn)).toMatchObject({ refused: 'futureRevision' });
  });
});
