// A member of the store and one of etcd 3.5 start with the same damage. They must end alike, unless a reason is listed.
import { cpSync, globSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { etcdProgram } from '../../bench/peers.ts';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import { eventually } from '../../harness/eventually.ts';
import { StoreProcesses } from '../../harness/store-processes.ts';
import { damages, EARLY, filesOf, LATE } from './damages.ts';

const KEYS = 60;
const SNAPSHOT = 'failed to recover v3 backend from snapshot';
const LOST = 'Was the raft log corrupted, truncated, or lost?';
const CHECKSUM = 'walpb: crc mismatch';
const EMPTY = 'cannot use none as id';
const BOOTSTRAPPED = 'has already been bootstrapped';
const signs = [SNAPSHOT, LOST, CHECKSUM, EMPTY, BOOTSTRAPPED];

const exits = (code: number, ...found: readonly string[]) => ({ code, signs: found });
const serves = (keys: number) => ({ keys });
const oneCopy = 'The log is the only copy of its last writes, so the member would serve less than it has acknowledged';

interface Case {
  readonly damage: keyof typeof damages;
  readonly etcd: object;
  readonly differs?: { readonly store: object; readonly why: string };
}

const alone: readonly Case[] = [
  { damage: 'the log is emptied', etcd: exits(2, EMPTY) },
  {
    damage: 'the log is cut before the snapshot',
    etcd: serves(KEYS),
    differs: { store: exits(2, LOST), why: oneCopy },
  },
  { damage: 'the log is cut in its last write', etcd: serves(KEYS), differs: { store: exits(2, LOST), why: oneCopy } },
  { damage: 'the log loses half of its zeros', etcd: serves(KEYS) },
  { damage: 'a bit of the log changes', etcd: exits(1, CHECKSUM) },
  { damage: 'the log is removed', etcd: serves(KEYS), differs: { store: exits(1), why: oneCopy } },
  { damage: 'the state is emptied', etcd: exits(2, SNAPSHOT) },
  { damage: 'the state is removed', etcd: exits(2, SNAPSHOT) },
  {
    damage: 'a bit of the state changes',
    etcd: serves(KEYS),
    differs: { store: exits(2, SNAPSHOT), why: "etcd's database has no checksums, so it serves the changed value" },
  },
  { damage: 'all files are removed', etcd: serves(0) },
];

const oneOfThree: readonly Case[] = [
  { damage: 'the log is emptied', etcd: exits(2, EMPTY) },
  { damage: 'the log is cut before the snapshot', etcd: exits(2, LOST) },
  { damage: 'the log is cut in its last write', etcd: exits(2, LOST) },
  { damage: 'a bit of the log changes', etcd: exits(1, CHECKSUM) },
  {
    damage: 'the log is removed',
    etcd: exits(1, BOOTSTRAPPED),
    differs: { store: exits(1), why: 'The member refuses its directory before it asks a peer' },
  },
  { damage: 'the state is emptied', etcd: exits(2, SNAPSHOT) },
  { damage: 'all files are removed', etcd: exits(1, BOOTSTRAPPED) },
  {
    damage: "the files are another member's",
    etcd: exits(2, LOST),
    differs: { store: exits(1), why: 'Two processes would vote and acknowledge as one member' },
  },
];

describe.each([
  ['a sole member of etcd', 1, true, alone],
  ['a sole member of the store', 1, false, alone],
  ['one of three members of etcd', 3, true, oneOfThree],
  ['one of three members of the store', 3, false, oneOfThree],
])('%s', (_what, count, isEtcd, cases) => {
  let store: StoreProcesses;
  let victim = 0;
  const memberOf = (index: number): string => join(store.folder, `store-${index + 1}`, 'member');
  const copy = (from: string, to: string) => cpSync(from, to, { recursive: true });

  beforeAll(async () => {
    // No election may replace the leader, which remembers what the member has acknowledged.
    const flags = ['--snapshot-count=25', ...(count === 1 ? [] : ['--election-timeout=5000'])];
    store = isEtcd
      ? await StoreProcesses.make(count, flags, [await etcdProgram()])
      : await StoreProcesses.make(count, [...flags, '--failures=upstream']);
    store.startAll();
    victim = ((await store.leader()) + 1) % count;
    await fill(store, victim);
    await store.stop(victim, 'SIGTERM');
    copy(memberOf(victim), join(store.folder, 'whole'));
  });
  afterAll(() => store.close());

  test.each(cases)('$damage', async ({ damage, etcd, differs }) => {
    const member = memberOf(victim);
    rmSync(member, { recursive: true, force: true });
    copy(join(store.folder, 'whole'), member);
    damages[damage](filesOf(member, memberOf((victim + 1) % count)));
    // The cluster goes on meanwhile, so a copy of a peer is behind that peer.
    if (count > 1) {
      await (await store.client(undefined, DEADLINE_MS)).put({ key: 'later', value: '' });
    }
    const logged = store.output.length;
    store.start(victim);
    try {
      const outcome = await outcomeOf(store, victim, logged);
      expect(outcome, differs?.why).toEqual(isEtcd ? etcd : (differs?.store ?? etcd));
    } finally {
      await store.stop(victim, 'SIGKILL');
    }
  });
});

/** The large values take the store beyond its first segment, which its snapshot then replaces. */
async function fill(store: StoreProcesses, victim: number): Promise<void> {
  const client = await store.client(undefined, DEADLINE_MS);
  await eventually('a read', () => client.range({ key: 'key-' }));
  const put = (index: number, value: string) => client.put({ key: `key-${index}`, value });
  const values = ['x'.repeat(600_000), 'x'.repeat(600_000), EARLY];
  for (let i = 0; i < KEYS - 1; i++) {
    await put(i, values[i] ?? 'a value');
  }
  const folder = join(store.folder, `store-${victim + 1}`);
  await eventually('a snapshot that replaces the first segment', async () => {
    expect(globSync('**/*.snap', { cwd: folder })).not.toEqual([]);
    expect(globSync('member/*1.wal', { cwd: folder })).toEqual([]);
  });
  await put(KEYS - 1, LATE);
  await eventually('the member has every key', async () => expect(await keysOf(store, victim)).toBe(KEYS));
  await client.close();
}

async function keysOf({ members }: StoreProcesses, index: number): Promise<number> {
  const page = await (await fetch(`${members[index]?.metricsUrl}/metrics`)).text();
  return Number(/^etcd_debugging_mvcc_keys_total (\d+)$/m.exec(page)?.[1]);
}

/** Waits until the member exits or, if it is the only one, serves. */
async function outcomeOf(store: StoreProcesses, index: number, logged: number): Promise<object> {
  let code: number | null | undefined;
  void store.ended(index).then((ended) => {
    code = ended;
  });
  const client = await store.client(undefined, 1_000);
  try {
    return await eventually('the member exits or serves', async () => {
      if (code === undefined && store.members.length > 1) {
        throw new Error('it runs');
      }
      if (code === undefined) {
        const { count } = await client.range({ key: 'key-', rangeEnd: 'key.', countOnly: true, serializable: true });
        return serves(count);
      }
      return { code, signs: signs.filter((sign) => store.output.includes(sign, logged)) };
    });
  } finally {
    await client.close();
  }
}
