import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ByteWriter } from '@wherry/formats';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { Backup } from '../etcd/bolt/backup.ts';
import { CallFailed } from '../etcd/client/errors.ts';
import { snapshotResponse } from '../etcd/protocol/codecs.ts';
import { Mvcc } from '../mvcc/mvcc.ts';
import { deleteRange, put } from '../mvcc/txn.ts';
import { nodeMachine } from './node-machine.ts';
import { operate } from './operate.ts';

const mvcc = new Mvcc();
for (const name of ['kept', 'deleted']) {
  put(mvcc, { key: name, value: Buffer.from(`k8s:enc:${name}:`) });
}
deleteRange(mvcc, { key: 'deleted' });
const backup = await Backup.take(mvcc, { raftIndex: 7, raftTerm: 2, members: [] }, async () => undefined);
const bytes = Buffer.concat(Array.from(backup.chunks(), (chunk) => Buffer.from(chunk)));

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-save-'));
  file = join(folder, 'backup.db');
  onTestFinished(() => rmSync(folder, { recursive: true }));
});

/** The last two parts of the snapshot share its checksum. */
function save({ sent = bytes, revision = 9, readError, timeout = new AbortController().signal } = {}) {
  const channel = {
    url: 'm1',
    async unary(method) {
      if (method === 'KV/Range' && readError !== undefined) {
        throw readError;
      }
      return { revision: 4, errors: [], members: [] };
    },
    async stream(_method, _codec, _request, onMessage) {
      for (const blob of [sent.subarray(0, 20), sent.subarray(20, -10), sent.subarray(-10)]) {
        const writer = new ByteWriter();
        snapshotResponse.write(writer, { revision, remainingBytes: 0, blob }, { clusterId: 1, memberId: 1, term: 1 });
        await onMessage(writer.finish());
      }
    },
    timeout: () => timeout,
    close() {},
  };
  return operate({ ...nodeMachine, connect: async () => [channel] }, { kind: 'snapshotSave', file });
}

describe('a snapshot', () => {
  it.each([
    ['the member tells', 9, 9],
    ['the file has, if the member tells none', 0, 4],
  ])('is saved with the revision that %s', async (_, told, revision) => {
    expect(await save({ revision: told })).toEqual({ file, revision, sizeBytes: bytes.length, mayBeStale: false });
    expect(readFileSync(file).equals(bytes)).toBe(true);
  });

  it.each([
    ['fails', { readError: new CallFailed(14, 'etcdserver: no leader') }],
    ['times out', { readError: new Error('aborted'), timeout: AbortSignal.abort() }],
  ])('is saved as one that may be stale if a linearizable read %s', async (_, member) => {
    expect(await save(member)).toMatchObject({ file, mayBeStale: true });
  });

  it('that arrives damaged leaves no file', async () => {
    const sent = Buffer.from(bytes).fill(7, 5_000, 5_001);
    expect(await save({ sent })).toEqual({ error: expect.stringContaining('not what its checksum says') });
    expect(readdirSync(folder)).toEqual([]);
  });
});

describe('a data directory', () => {
  const inspect = (dataDir, acceptsDataLoss?) => operate(nodeMachine, { kind: 'inspect', dataDir, acceptsDataLoss });

  async function restore(valuePattern?: string) {
    const dataDir = join(folder, 'data');
    writeFileSync(file, bytes);
    const cluster = {
      initialCluster: 'm1=https://m1:2380',
      initialClusterToken: 't',
      members: [{ name: 'm1', dataDir }],
    };
    const result = await operate(nodeMachine, {
      kind: 'snapshotRestore',
      file,
      bumpRevisions: 0,
      valuePattern,
      ...cluster,
    });
    return { dataDir, result };
  }

  it('is restored from a snapshot, and the result tells what the current values begin with', async () => {
    const { dataDir, result } = await restore('^k8s:enc:(\\w+):');
    expect(result).toMatchObject({ revision: 4, keys: 1, matches: ['kept'] });
    expect(await inspect(dataDir)).toMatchObject({ member: 'm1', revision: 4, keys: 1 });
  });

  it('that has lost its log still gives its snapshot, and reading it creates no file', async () => {
    const { dataDir } = await restore();
    const member = join(dataDir, 'member');
    for (const name of readdirSync(member).filter((each) => each.endsWith('.wal') || each === 'log-end')) {
      rmSync(join(member, name));
    }
    const before = readdirSync(member);
    expect(await inspect(dataDir, true)).toMatchObject({ keys: 1, damage: expect.any(String) });
    expect(readdirSync(member)).toEqual(before);
  });

  it("is told from an empty one, and from one of etcd's", async () => {
    expect(await inspect(folder)).toEqual({ empty: true });
    expect(readdirSync(folder)).toEqual([]);
    mkdirSync(join(folder, 'member/wal'), { recursive: true });
    expect(await inspect(folder)).toEqual({ error: expect.stringContaining("it has etcd's files") });
  });
});
