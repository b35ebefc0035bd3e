// The directories in import/testdata are restores of one etcd 3.5.16, with the zeros at the end of each WAL cut off:
//   bumped         etcdutl, with its default member and --bump-revision 1000 --mark-compacted
//   used           the same, after etcd has run in it
//   alarm, auth    etcdutl, of backups with the NOSPACE alarm and with authentication
//   three-members  etcdctl 3.4, for member b. It leaves the backup's members in the database
// `refused` is the database that etcd 3.4.23 leaves in a directory of the store.
// The expected revisions, IDs and alarms are those that etcd reports for them.
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  promises,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { crc32 } from 'node:zlib';
import { silentLogger } from '@wherry/daemon';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { range } from '../mvcc/range.ts';
import { nodeMachine } from '../operator/node-machine.ts';
import { operate } from '../operator/operate.ts';
import { bootstrapFromFlags, checkDirectory, parseInitialCluster } from '../replica/identity.ts';
import { recoverMember } from '../replica/recovery.ts';
import { openData } from './open-data.ts';

/** Calls `before` before each operation that may change the disk, until `stopWatching`. */
function watchWrites(before) {
  const watch = (object, names) => {
    for (const name of names) {
      const call = object[name].bind(object);
      vi.spyOn(object, name).mockImplementation(async (...args) => {
        before(name);
        const result = await call(...args);
        return name === 'open' ? watch(result, ['write', 'truncate', 'sync']) : result;
      });
    }
    return object;
  };
  watch(promises, ['mkdir', 'open', 'rename', 'rm', 'unlink']);
  syncBuiltinESMExports();
}

function stopWatching() {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
}

const etcdWal = 'member/wal/0000000000000000-0000000000000000.wal';
const ownWal = 'member/0000000000000001.wal';
const parts = { pid: process.pid, logger: silentLogger, onFatal: expect.unreachable };
let folder: string;
let dataDir: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-data-'));
  dataDir = join(folder, 'data');
  mkdirSync(dataDir, { mode: 0o700 });
});
afterEach(() => {
  stopWatching();
  rmSync(folder, { recursive: true });
});

const at = (path) => join(dataDir, path);
const remove = (path) => rmSync(at(path), { recursive: true });
const isGuarded = () => statSync(at('member/.touch'), { throwIfNoEntry: false })?.isDirectory() === true;
const testdata = (name) => join(import.meta.dirname, '../import/testdata', name);
const restore = (name, to = 'member') => cpSync(testdata(name), at(to), { recursive: true });

function write(path) {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), 'text');
}

function flip(path, offset) {
  const bytes = readFileSync(at(path));
  bytes[offset] ^= 1;
  writeFileSync(at(path), bytes);
}

function checksums() {
  const paths = readdirSync(dataDir, { recursive: true }).sort();
  return paths.map((path) => [path, statSync(at(path)).isFile() && crc32(readFileSync(at(path)))]);
}

function flagsOf({ name = 'other', cluster = `${name}=https://127.0.0.1:2380` } = {}) {
  return { name, dataDir, initialCluster: parseInitialCluster(cluster), initialClusterToken: 'another' };
}

/** What a member would serve. */
async function start(options?) {
  const flags = flagsOf(options);
  const data = await openData(flags, parts);
  try {
    const { wal, mvcc, cluster, identity } = await recoverMember(
      data.disk,
      (known) => (known === undefined ? bootstrapFromFlags(flags) : data.migrateLog(known)),
      silentLogger,
      undefined,
      (owner) => checkDirectory(flags, owner),
    );
    await wal.close();
    return {
      revision: mvcc.revision,
      compactRevision: mvcc.compactRevision,
      keys: range(mvcc, { key: '\0', rangeEnd: '\0' }).kvs.map((kv) => `${kv.key}=${kv.value}@${kv.modRevision}`),
      leases: [...mvcc.leases.all()].map(({ id, ttlSeconds }) => [id, ttlSeconds, mvcc.leases.keysOf(id)]),
      identity,
      members: cluster.members.map(({ name, peerUrls }) => `${name}=${peerUrls}`).sort(),
      alarms: cluster.alarms,
    };
  } finally {
    await data.close();
  }
}

async function expectRefusal(text, options?) {
  const before = checksums();
  await expect(start(options)).rejects.toThrow(text);
  expect(checksums()).toEqual(before);
}

const keys = ['a=2@4', 'l=1@3'];
const bumped = {
  revision: 1004,
  compactRevision: 1004,
  keys,
  leases: [[3114136682225532423n, 600, ['l']]],
  // etcd's are 8e9e05c52164694d and cdf818194e3a8c32.
  identity: { memberId: 0x8e9e05c521646, clusterId: 0xcdf818194e3a8 },
  members: ['other=https://127.0.0.1:2380'],
  alarms: [],
};

describe('a directory that etcdutl restored', () => {
  it('is served with its keys, leases and bumped revision, under the name in the flags', async () => {
    restore('bumped');
    expect(await start()).toEqual(bumped);
    expect(readdirSync(at('member')).sort()).toEqual([
      '.touch',
      '0000000000000001.snap',
      '0000000000000001.wal',
      'log-end',
    ]);
    expect(await start()).toEqual(bumped);
  });

  it('has the members of the restore, not those of the flags or the backup', async () => {
    restore('three-members');
    await expectRefusal('restored it for member "b", but --name says "a"', { name: 'a' });
    await expectRefusal('https URL for member "c"', { name: 'b' });
    expect(await start({ name: 'b', cluster: 'c=https://127.0.0.1:3,d=https://127.0.0.1:4' })).toMatchObject({
      keys,
      revision: 4,
      compactRevision: 0,
      members: ['a=https://127.0.0.1:2381', 'b=https://127.0.0.1:2382', 'c=https://127.0.0.1:3'],
    });
  });

  it('keeps its alarms', async () => {
    restore('alarm');
    expect((await start()).alarms).toEqual([{ memberId: 0xd089474c5bc52, alarm: 'NOSPACE' }]);
  });

  it('has the members of the flags if its WAL went to --wal-dir', async () => {
    restore('bumped');
    remove('member/wal');
    expect(await start()).toEqual({ ...bumped, identity: bootstrapFromFlags(flagsOf()).identity });
  });

  it.each([
    ['after etcd has run', 'used', () => undefined, 'etcd has run in it'],
    ['after etcd has run with --wal-dir', 'used', () => remove('member/wal'), 'etcd has run in it'],
    ['while etcd waits for its peers', 'bumped', () => write('member/wal/0.tmp'), 'etcd has run in it'],
    ['with authentication', 'auth', () => undefined, 'has no users'],
    ['without its database', 'bumped', () => remove('member/snap/db'), 'only a part'],
    ['without snap', 'bumped', () => remove('member/snap'), 'only a part'],
    ['with an unfinished WAL', 'bumped', () => truncateSync(at(etcdWal), 248), 'only a part'],
    ['with a damaged WAL', 'bumped', () => flip(etcdWal, 170), 'wrong checksum'],
    ['with an empty database', 'bumped', () => truncateSync(at('member/snap/db'), 0), 'no bbolt file'],
    ['with a truncated database', 'bumped', () => truncateSync(at('member/snap/db'), 9000), 'is cut off'],
    ['with a further file in snap', 'bumped', () => write('member/snap/db.bak'), '"db.bak"'],
  ])('is refused %s', async (_, name, change, text) => {
    restore(name);
    change();
    await expectRefusal(text);
  });

  it('is refused beside the store’s data, and served in its place', async () => {
    restore('alarm');
    await start();
    restore('bumped');
    await expectRefusal('has both');
    renameSync(at('member'), at('member.old'));
    restore('bumped');
    expect(await start()).toEqual(bumped);
  });

  it('is left alone by a member that ran during the restore', async () => {
    const running = await openData(flagsOf(), parts);
    renameSync(at('member'), join(folder, 'old'));
    expect(readdirSync(dataDir)).toEqual([]);
    restore('bumped');
    await expect(running.disk.open('snapshot.tmp')).rejects.toThrow('it was replaced');
    await running.close();
    expect(await start()).toEqual(bumped);
  });

  it('loses nothing when the import is killed before any of its writes, nor when the next one is', async () => {
    let copies = 0;
    const statesDuringStart = async () => {
      const states = new Map();
      watchWrites(() => {
        const state = checksums().join();
        if (states.has(state)) {
          return;
        }
        states.set(state, join(folder, `killed-${copies++}`));
        cpSync(dataDir, states.get(state), { recursive: true, filter: (path) => !path.includes('/member/lock-') });
      });
      expect(await start()).toEqual(bumped);
      stopWatching();
      return [...states.values()];
    };
    restore('bumped');
    const first = await statesDuringStart();
    expect(first.length).toBeGreaterThan(12);
    // The last state before the commit has the most to undo.
    dataDir = first.findLast((path) => existsSync(join(path, 'member/snap')));
    for (dataDir of [...first, ...(await statesDuringStart())]) {
      // etcd either finds its data or refuses.
      expect(existsSync(at('member/snap/db')) || isGuarded(), dataDir).toBe(true);
      expect(await start(), dataDir).toEqual(bumped);
      expect(readdirSync(at('member')), dataDir).toHaveLength(4);
    }
  }, 120_000);

  it('is unchanged after an import on a full disk', async () => {
    restore('bumped');
    watchWrites((name) => {
      if (name === 'write' && existsSync(at('member/new.tmp'))) {
        throw Object.assign(new Error('full'), { code: 'ENOSPC' });
      }
    });
    await expectRefusal('Cannot import');
  });

  it('is not reported as empty to "store recover"', async () => {
    restore('bumped');
    expect((await operate(nodeMachine, { kind: 'inspect', dataDir })).error).toContain("it has etcd's files");
  });
});

describe('a directory without a log', () => {
  it.each([
    ['backup.db', '"backup.db"'],
    ['default.etcd/member/snap/db', '"default.etcd"'],
    ['member/member/snap/db', '"member/member"'],
    ['snap/db', '"snap"'],
    ['0000000000000001.wal', '"0000000000000001.wal"'],
    ['member/notes.tmp', '"member/notes.tmp"'],
    ['lost+found/#12/db', '"lost+found"'],
    ['member/snap/db', 'only a part'],
    ['member/0000000000000009.snap', 'the log is missing'],
    ['member/database-size', 'the log is missing'],
    ['member/log-end', 'the log is missing'],
    ['member/spare.tmp', 'the log is missing'],
    ['member', 'not a directory'],
  ])('is refused with %s', async (path, text) => {
    write(path);
    await expectRefusal(text);
  });

  it('becomes a new store with only what a file system or a killed first start leaves', async () => {
    mkdirSync(at('lost+found'));
    for (const path of ['.DS_Store', 'LOCK', 'slabs/1', 'member/new.tmp']) {
      write(path);
    }
    expect(await start()).toMatchObject({ revision: 1, keys: [] });
  });

  it('takes a backup of a bumped etcd at the root of a file system', async () => {
    mkdirSync(at('lost+found'));
    const result = await operate(nodeMachine, {
      kind: 'snapshotRestore',
      file: testdata('bumped/snap/db'),
      skipHashCheck: true,
      bumpRevisions: 0,
      members: [{ name: 'other', dataDir }],
      initialCluster: bumped.members[0],
      initialClusterToken: 'another',
    });
    expect(result).toMatchObject({ revision: 1004 });
    expect(isGuarded()).toBe(true);
    expect(await start()).toMatchObject({ revision: 1004, keys });
  });
});

describe('a directory with the store’s data', () => {
  beforeEach(async () => {
    restore('bumped');
    await start();
  });

  it('is served beside unknown files, which stay', async () => {
    const paths = ['backup.db', 'member/notes.tmp'];
    for (const path of paths) {
      write(path);
    }
    expect(await start()).toEqual(bumped);
    expect(paths.filter((path) => existsSync(at(path)))).toEqual(paths);
  });

  it.each([
    ['without the guard', () => undefined],
    ['in which etcd was killed during its test for write access', () => write('member/.touch')],
  ])('%s is guarded against etcd by a start', async (_, change) => {
    remove('member/.touch');
    change();
    expect(await start()).toEqual(bumped);
    expect(isGuarded()).toBe(true);
  });

  it.each([[['LOCK', 'slabs/1', 'slabs/2']], [['slabs/1', 'slabs/2']], [['slabs/2']]])(
    'is served whole when a killed migration has left %j, which goes',
    async (paths) => {
      for (const path of paths) {
        write(path);
      }
      expect(await start()).toEqual(bumped);
      expect(['LOCK', 'slabs'].filter((path) => existsSync(at(path)))).toEqual([]);
    },
  );

  it('is served on a disk that is too full for the guard', async () => {
    remove('member/.touch');
    const { mkdir } = promises;
    vi.spyOn(promises, 'mkdir').mockImplementation(async (path, options) => {
      if (path === at('member/.touch')) {
        throw Object.assign(new Error('full'), { code: 'ENOSPC' });
      }
      return mkdir(path, options);
    });
    syncBuiltinESMExports();
    expect(await start()).toEqual(bumped);
    expect(isGuarded()).toBe(false);
  });

  it.each([
    ['that has refused it', () => write(etcdWal)],
    ['that was killed while it made its WAL', () => write('member/wal.tmp/0.wal')],
    ['that was killed while it made its database', () => truncateSync(at('member/snap/db'), 0)],
    ['that was killed before it made its database', () => remove('member/snap/db')],
  ])('is served beside the files of an etcd %s, which stay', async (_, change) => {
    restore('refused');
    change();
    const names = readdirSync(at('member'));
    expect(await operate(nodeMachine, { kind: 'inspect', dataDir })).toMatchObject({ revision: 1004 });
    expect(await start()).toEqual(bumped);
    expect(readdirSync(at('member'))).toEqual(names);
  });

  it.each([
    ['has keys', () => cpSync(testdata('used/snap/db'), at('member/snap/db'))],
    ['is damaged', () => write('member/snap/db')],
    ['may have served, since there was no guard', () => remove('member/.touch')],
  ])('is refused beside a database of etcd that %s', async (_, change) => {
    restore('refused');
    change();
    await expectRefusal('has both');
  });

  it('is not repaired by a start that is refused', async () => {
    write('member/spare.tmp');
    flip(ownWal, 2000);
    await expectRefusal('--name says "wrong"', { name: 'wrong' });
    remove('member/0000000000000001.snap');
    await expectRefusal('is missing');
  });
});

// The words are those of etcd 3.5.
it.each([
  [0o700, []],
  [0o755, ['drwxr-xr-x']],
])('warns of a data directory that others may read: mode %i', async (mode, texts) => {
  chmodSync(dataDir, mode);
  const warn = vi.fn();
  await (await openData(flagsOf(), { ...parts, logger: { ...silentLogger, warn } })).close();
  const advice = 'The recommended permission is "-rwx------" to prevent possible unprivileged access to the data';
  const errors = texts.map((text) => `directory "${dataDir}" exist, but the permission is "${text}". ${advice}`);
  expect(warn.mock.calls).toEqual(errors.map((err) => [{ err }, 'check file permission']));
});
