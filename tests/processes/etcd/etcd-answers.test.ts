import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { EtcdClient } from '../../harness/etcd/client.ts';
import type { Message, Value } from '../../harness/etcd/messages.ts';
import type { Method } from '../../harness/etcd/methods.ts';
import { eventually } from '../../harness/eventually.ts';
import { RealEtcd } from '../../harness/real-etcd.ts';
import { StoreProcesses } from '../../harness/store-processes.ts';

/**
 * Sends the same requests in the same order to Debian's etcd and to Wherry's store, both empty at first. The responses
 * must be equal, including revisions, codes and messages.
 */

let folder: string;
let theirs: EtcdClient;
let ours: EtcdClient;
const opened: (() => unknown)[] = [];

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-answers-'));
  opened.push(() => rm(folder, { recursive: true }));
  const [etcd, store] = await Promise.all([RealEtcd.start(join(folder, 'etcd')), StoreProcesses.make(1)]);
  opened.push(
    () => etcd.close(),
    () => store.close(),
  );
  store.start(0);
  theirs = new EtcdClient(etcd.url);
  opened.push(() => theirs.close());
  ours = await EtcdClient.serving(store.members[0]?.clientUrl ?? '', await store.tls());
  opened.push(() => ours.close());
});
afterAll(async () => {
  for (const close of opened.splice(0).reverse()) {
    await close();
  }
});

/** Fields that differ between any two clusters; only their presence is compared. */
const owned = new Set(['clusterId', 'memberId', 'raftTerm']);

function comparable(value: Value): Value {
  if (Array.isArray(value)) {
    return value.map(comparable);
  }
  if (typeof value !== 'object' || value === null) {
    return value;
  }
  return Object.fromEntries(
    Object.entries(value as Message).map(([name, each]) => [name, owned.has(name) ? 'its own' : comparable(each)]),
  );
}

/** Fields that Wherry's store and newer etcd versions have, but Debian's lacks. */
const newer: Partial<Record<Method, string>> = {
  'Maintenance/Alarm': 'header',
  'Maintenance/Defragment': 'header',
  'Maintenance/HashKV': 'hashRevision',
};

/** Sends requests in sequence and returns the responses. */
async function answers(etcd: EtcdClient, method: Method, requests: readonly Message[]): Promise<object[]> {
  const outcomes: object[] = [];
  for (const request of requests) {
    // etcd answers a membership change before its Raft node counts it as applied, and until then silently drops the
    // next one (etcd-io/etcd#14040). A linearizable read passes through that node, and so waits for it.
    if (method.startsWith('Cluster/')) {
      await etcd.call('KV/Range', { key: 'a' });
    }
    const { code, text, messages } = await etcd.call(method, request);
    const { [method]: later } = newer;
    const known = messages.map((message) => (later === undefined ? message : { ...message, [later]: undefined }));
    outcomes.push({ request, code, text, messages: known.map(comparable) });
  }
  return outcomes;
}

async function same(method: Method, requests: readonly Message[]): Promise<void> {
  const [wanted, got] = await Promise.all([answers(theirs, method, requests), answers(ours, method, requests)]);
  expect(got).toEqual(wanted);
}

const big = 2n ** 62n;
const all = { key: '\0', rangeEnd: '\0' };
const put = (key: string, value: string, more: Message = {}): Message => ({ put: { key, value, ...more } });
const get = (key: string, more: Message = {}): Message => ({ range: { key, ...more } });
const del = (key: string, more: Message = {}): Message => ({ deleteRange: { key, ...more } });
const orders = [0, 1, 2].flatMap((sortOrder) => [0, 1, 2, 3, 4].map((sortTarget) => ({ sortOrder, sortTarget })));

const steps: readonly (readonly [string, Method, readonly Message[]])[] = [
  ['ranges of nothing', 'KV/Range', [{ key: 'a' }, all, { ...all, countOnly: true }, {}, { key: 'b', rangeEnd: 'a' }]],
  [
    'puts',
    'KV/Put',
    [
      { key: 'a', value: '1' },
      { key: 'a', value: '2', prevKv: true },
      { key: 'c', value: 'z', prevKv: true },
      { key: 'b', value: 'y' },
      { key: 'b', value: 'x' },
      { key: 'b', value: '' },
      { key: 'e\xff', value: '\x00\xff' },
      { key: 'e', value: 'e' },
      { key: 'a', ignoreValue: true },
      { key: 'a', value: 'x', ignoreValue: true },
      { key: 'none', ignoreValue: true },
      { key: 'none', value: 'x', ignoreLease: true },
      { key: 'a', value: 'x', ignoreLease: true, lease: 5 },
      { key: 'a', value: 'x', lease: 5 },
      { key: 'a', value: 'x', lease: -5 },
      { value: 'x' },
      {},
    ],
  ],
  [
    'orders',
    'KV/Range',
    orders.flatMap((order) => [
      { ...all, ...order },
      { ...all, ...order, limit: 2 },
    ]),
  ],
  [
    'limits, bounds and counts',
    'KV/Range',
    [
      { ...all, limit: 1 },
      { ...all, limit: 5 },
      { ...all, limit: -1 },
      { ...all, limit: big },
      { ...all, limit: 2, countOnly: true },
      { ...all, keysOnly: true },
      { ...all, keysOnly: true, countOnly: true },
      { key: 'b', countOnly: true },
      { key: 'b', limit: 1, keysOnly: true },
      ...[3, 5, 100].flatMap((revision) => [
        { ...all, minModRevision: revision },
        { ...all, maxModRevision: revision },
        { ...all, minCreateRevision: revision },
        { ...all, maxCreateRevision: revision },
        { ...all, maxModRevision: revision, limit: 1 },
        { ...all, minModRevision: revision, countOnly: true },
      ]),
      { ...all, maxModRevision: big },
      { ...all, minModRevision: -1 },
      { key: 'a', rangeEnd: 'c' },
      { key: 'a', rangeEnd: 'a' },
      { key: 'a', rangeEnd: '\0' },
      { key: 'c', rangeEnd: 'a' },
      { ...all, serializable: true },
    ],
  ],
  [
    'the past and the future',
    'KV/Range',
    [-1, 1, 2, 3, 4, 5, 8, 9, 10, 1000, big].flatMap((revision) => [
      { ...all, revision },
      { key: 'a', revision, serializable: true },
      { ...all, revision, limit: 1 },
      { ...all, revision, countOnly: true },
    ]),
  ],
  [
    'deletions',
    'KV/DeleteRange',
    [{ key: 'none' }, { key: 'c', prevKv: true }, { key: 'c' }, { key: 'e', rangeEnd: 'f', prevKv: true }, {}],
  ],
  [
    'transactions',
    'KV/Txn',
    [
      {},
      { success: [put('t', '1'), get('t'), put('t2', '2'), get('t', { rangeEnd: 'u' })] },
      { success: [get('t')], failure: [put('t', 'never')] },
      { compare: [{ key: 't', target: 3, value: '1' }], success: [put('t', '2', { prevKv: true }), del('t2')] },
      { compare: [{ key: 't', target: 3, value: '1' }], success: [put('t', '3')], failure: [get('t')] },
      { success: [put('t', '1'), put('t', '2')] },
      { success: [put('t', '1'), del('t')] },
      { success: [put('t', '1'), del('s', { rangeEnd: 'z' })] },
      { success: [del('t'), del('t'), del('t', { rangeEnd: 'u' })] },
      { success: [put('t', '1')], failure: [put('t', '2')] },
      { success: [get('')] },
      { success: [{}] },
      { failure: [{}] },
      { success: [{ txn: {} }] },
      { success: [put('', '1')] },
      { success: [del('')] },
      { compare: [{}] },
      { success: [put('n', '1'), get('t', { revision: 999 })] },
      { success: [get('n')] },
      { success: [put('n', '1'), put('m', '1', { lease: 77 })] },
      { success: [put('n', '1'), put('nn', '1', { ignoreValue: true })] },
      { success: [get('n')] },
      { success: [{ txn: { success: [put('n', '1'), { txn: { success: [get('n'), put('n2', '2')] } }] } }, get('n2')] },
      { success: [put('n', '1'), { txn: { success: [put('n', '2')] } }] },
      { success: [{ txn: { success: [put('n', '1')] } }, { txn: { success: [put('n', '2')] } }] },
      { success: [{ txn: { success: [put('n', '1')], failure: [put('n', '2')] } }] },
      { success: [{ txn: { success: [del('n')] } }, put('n', '3')] },
      {
        success: [
          put('n', '9'),
          { txn: { compare: [{ key: 'n', target: 3, value: '9' }], success: [put('n4', '4')] } },
        ],
      },
      { success: Array.from({ length: 128 }, (_, i) => put(`many/${i}`, 'x')) },
      { success: Array.from({ length: 129 }, (_, i) => put(`many/${i}`, 'x')) },
      { compare: Array.from({ length: 129 }, (_, i) => ({ key: `${i}` })) },
      { success: [{ txn: { success: Array.from({ length: 129 }, (_, i) => put(`many/${i}`, 'x')) } }] },
      { success: [del('many/', { rangeEnd: 'many0' })] },
    ],
  ],
  [
    'comparisons',
    'KV/Txn',
    [0, 1, 2, 3].flatMap((result) =>
      [
        { key: 'a', target: 0, version: 3 },
        { key: 'a', target: 1, createRevision: 2 },
        { key: 'a', target: 2, modRevision: 9 },
        { key: 'a', target: 3, value: '2' },
        { key: 'a', target: 4, lease: 0 },
        { key: 'a', target: 4, lease: 7 },
        { key: 'none', target: 0 },
        { key: 'none', target: 1 },
        { key: 'none', target: 2, modRevision: 1 },
        { key: 'none', target: 3 },
        { key: 'none', target: 4 },
        { key: 'a', target: 0, version: -1 },
        { key: 'a', target: 2, modRevision: big },
        { key: 'a', rangeEnd: 'c', target: 2, modRevision: 7 },
        { key: 'a', rangeEnd: '\0', target: 0, version: 1 },
        { key: 'x', rangeEnd: 'y', target: 1 },
        { key: 'x', rangeEnd: 'y', target: 3 },
        // The value is set for another target than the one named, so it counts as zero.
        { key: 'a', target: 2, version: 3 },
      ].map((compare) => ({ compare: [{ ...compare, result }] })),
    ),
  ],
  [
    'grants of leases',
    'Lease/LeaseGrant',
    [
      { ttl: 100, id: 77 },
      { ttl: 100, id: 77 },
      { ttl: 500, id: big },
      { ttl: 200, id: -3 },
      { ttl: 0, id: 78 },
      { ttl: -1, id: 79 },
      { ttl: 1, id: 80 },
      { ttl: 9_000_000_000, id: 81 },
      { ttl: 9_000_000_001, id: 82 },
    ],
  ],
  [
    'keys with leases',
    'KV/Put',
    [
      { key: 'l1', value: '1', lease: 77 },
      { key: 'l2', value: '2', lease: 77 },
      { key: 'l3', value: '3', lease: big, prevKv: true },
      { key: 'l3', value: '4', ignoreLease: true, prevKv: true },
      { key: 'l2', ignoreValue: true, lease: -3 },
      { key: 'l4', value: 'x', lease: 1234 },
    ],
  ],
  [
    'comparisons with leases',
    'KV/Txn',
    [77, big, 0].flatMap((lease) =>
      [0, 1, 2, 3].map((result) => ({ compare: [{ key: 'l1', rangeEnd: 'l4', target: 4, lease, result }] })),
    ),
  ],
  ['revocations', 'Lease/LeaseRevoke', [{ id: 77 }, { id: 77 }, {}, { id: -3 }, { id: big }]],
  ['times of leases that are gone', 'Lease/LeaseTimeToLive', [{ id: 77 }, { id: 77, keys: true }, {}]],
  ['renewals of leases that are gone', 'Lease/LeaseKeepAlive', [{ id: 77 }, {}]],
  [
    'compactions',
    'KV/Compact',
    [{ revision: 5 }, { revision: 5 }, { revision: 4 }, {}, { revision: -1 }, { revision: 7, physical: true }],
  ],
  ['compactions of the future', 'KV/Compact', [{ revision: 100_000 }, { revision: big }]],
  ['the past after a compaction', 'KV/Range', [1, 4, 6, 7, 8].map((revision) => ({ ...all, revision }))],
  [
    'the past after a compaction, in transactions',
    'KV/Txn',
    [{ success: [get('a', { revision: 2 })] }, { success: [put('a', '1'), get('a', { revision: 2 })] }],
  ],
  ['hashes', 'Maintenance/HashKV', [{}, { revision: 10 }, { revision: 3 }, { revision: 100_000 }]],
  ['members', 'Cluster/MemberRemove', [{ id: 5 }, {}]],
  [
    'updates of members',
    'Cluster/MemberUpdate',
    [
      { id: 5, peerUrls: ['http://127.0.0.1:1'] },
      { id: 5, peerUrls: ['x'] },
    ],
  ],
  ['promotions', 'Cluster/MemberPromote', [{ id: 5 }]],
  ['new members', 'Cluster/MemberAdd', [{ peerUrls: ['nowhere'] }, {}]],
  ['leadership', 'Maintenance/MoveLeader', [{ id: 5 }, {}]],
  [
    'alarms',
    'Maintenance/Alarm',
    [
      {},
      { action: 1, memberId: 5, alarm: 1 },
      {},
      { action: 0, alarm: 1 },
      { action: 0, memberId: 5 },
      { action: 2, memberId: 5, alarm: 1 },
      { action: 2, memberId: 5, alarm: 1 },
      { action: 2, alarm: 1 },
      {},
    ],
  ],
  ['defragmentation', 'Maintenance/Defragment', [{}]],
  ['everything in the end', 'KV/Range', [all, { ...all, sortOrder: 2, sortTarget: 2, limit: 4 }]],
];

describe('etcd and Wherry’s store return the same responses', () => {
  it.each(steps)('%s', (_, method, requests) => same(method, requests));

  // The other methods of Auth say that the store has no users.
  it.each<Method>(['Auth/AuthDisable', 'Auth/Authenticate'])('%s', (method) => same(method, [{}]));

  it('watches', async () => {
    const [wanted, got] = await Promise.all([watchTranscript(theirs), watchTranscript(ours)]);
    expect(got).toEqual(wanted);
  });
});

/** Sends every kind of watch request in sequence, and records the responses. */
async function watchTranscript(etcd: EtcdClient): Promise<Value[]> {
  const transcript: Value[] = [];
  const call = etcd.open('Watch/Watch');
  const compact = await etcd.call('KV/Range', { key: 'a' });
  const now = Number((compact.messages[0].header as Message).revision);
  const heard = async (count: number, ...requests: readonly Message[]) => {
    const from = call.messages.length;
    for (const request of requests) {
      call.send(request);
    }
    await eventually(
      JSON.stringify([requests, call.messages], (_, value) => (typeof value === 'bigint' ? `${value}` : value)),
      () => expect(call.messages.length).toBeGreaterThanOrEqual(from + count),
      { timeoutMs: 10_000, everyMs: 20 },
    );
    transcript.push(call.messages.slice(from).map(comparable));
  };
  const write = async (count: number, method: Method, request: Message) => {
    const from = call.messages.length;
    await etcd.call(method, request);
    await eventually('events come', () => expect(call.messages.length).toBeGreaterThanOrEqual(from + count), {
      timeoutMs: 10_000,
      everyMs: 20,
    });
    // Different watches of one stream have no defined order.
    const byId = (a: Message, b: Message) => Number(a.watchId ?? 0) - Number(b.watchId ?? 0);
    transcript.push(call.messages.slice(from).toSorted(byId).map(comparable));
  };
  const under = { key: 'w/', rangeEnd: 'w0' };
  await heard(1, { create: under });
  await heard(1, { create: { ...under, prevKv: true, watchId: 7 } });
  await heard(1, { create: { ...under, filters: [0], watchId: 8 } });
  await heard(1, { create: { ...under, filters: [1], fragment: true } });
  await write(3, 'KV/Put', { key: 'w/a', value: '1' });
  await write(3, 'KV/Put', { key: 'w/a', value: '2' });
  await write(3, 'KV/Txn', { success: [put('w/b', '1'), put('w/c', '1'), put('v', '1')] });
  await write(3, 'KV/DeleteRange', { key: 'w/a', rangeEnd: 'w/c' });
  await heard(1, { create: { ...under, watchId: 7 } });
  await heard(1, { cancel: { watchId: 7 } });
  await heard(1, { cancel: { watchId: 99 } }, { cancel: { watchId: 8 } });
  await heard(1, { create: { key: 'b', rangeEnd: 'a' } });
  await heard(1, { create: { key: 'b', rangeEnd: 'b' } });
  await heard(2, { create: { ...under, startRevision: now + 1, watchId: 20 } });
  await heard(2, { create: { key: 'w/a', startRevision: now + 2, watchId: 21, prevKv: true } });
  await heard(2, { create: { ...under, startRevision: 2, watchId: 22 } });
  await heard(1, { create: { key: 'future', startRevision: now + 6, watchId: 23 } });
  await write(0, 'KV/Put', { key: 'future', value: 'too early' });
  await write(1, 'KV/Put', { key: 'future', value: 'now' });
  await heard(1, { create: { watchId: 24 } });
  await heard(1, { create: { rangeEnd: '\0', watchId: 25 } });
  await write(2, 'KV/Put', { key: 'future', value: 'seen twice' });
  await heard(1, { progress: {} });
  call.cancel();
  return transcript;
}

/** The requests of k8s.io/apiserver's etcd3 storage, in order. The run against etcd validates the test itself. */
describe.each([
  ['real etcd', () => theirs, /^3\.4\./],
  // kube-apiserver uses progress requests from etcd 3.5.13 on.
  ['a member of ours', () => ours, /^3\.5\.(1[3-9]|[2-9]\d)(\+|$)/],
] as const)('an official API server with %s', (_, etcdOf, version) => {
  const prefix = '/registry/pods/';
  const everyPod = { key: prefix, rangeEnd: '/registry/pods0' };
  const key = `${prefix}default/web`;
  let etcd: EtcdClient;
  beforeAll(() => {
    etcd = etcdOf();
  });

  const answer = async (method: Method, request: Message): Promise<Message> => {
    const { code, text, messages } = await etcd.call(method, request);
    expect([code, text]).toEqual([0, '']);
    return messages[0] ?? {};
  };
  const revisionOf = ({ header }: Message) => Number((header as Message).revision);
  /** An optimistic transaction: writes or deletes if the key is still at `modRevision`, otherwise reads it. */
  const optimistic = (modRevision: number, then: Message, otherwise: readonly Message[] = [get(key)]) =>
    answer('KV/Txn', { compare: [{ key, target: 2, modRevision }], success: [then], failure: otherwise });

  it('reports its version and health', async () => {
    expect((await answer('Maintenance/Status', {})).version).toMatch(version);
    expect(await answer('KV/Range', { key: '/registry/health' })).not.toHaveProperty('kvs');
  });

  it('creates, updates and deletes on revisions, and watches', async () => {
    const watch = etcd.open('Watch/Watch', { hasleader: 'true' });
    const start = revisionOf(await answer('KV/Range', { ...everyPod, limit: 1, keysOnly: true }));
    watch.send({ create: { ...everyPod, startRevision: start + 1, prevKv: true, progressNotify: true } });

    const created = await optimistic(0, put(key, 'one'), []);
    expect(created.succeeded).toBe(1);
    const revision = revisionOf((created.responses as readonly Message[])[0]?.put as Message);
    expect(revision).toBe(start + 1);
    expect(await optimistic(0, put(key, 'again'), [])).not.toHaveProperty('succeeded');
    expect((await optimistic(revision, put(key, 'two'))).succeeded).toBe(1);
    const conflict = await optimistic(revision, put(key, 'three'));
    const [found] = conflict.responses as readonly { readonly range: Message }[];
    expect(found?.range.kvs).toMatchObject([{ value: 'two', modRevision: revision + 1, createRevision: revision }]);
    const deleted = await optimistic(revision + 1, del(key));
    expect(revisionOf((deleted.responses as readonly Message[])[0]?.deleteRange as Message)).toBe(revision + 2);

    const events = () => watch.messages.flatMap((message) => (message.events ?? []) as readonly Message[]);
    await eventually('the watch has told it', () => expect(events()).toHaveLength(3), { everyMs: 20 });
    expect(events()).toMatchObject([
      { kv: { key, value: 'one', modRevision: revision, createRevision: revision } },
      { kv: { value: 'two' }, prevKv: { value: 'one' } },
      { type: 1, kv: { key, modRevision: revision + 2 }, prevKv: { value: 'two' } },
    ]);
    watch.send({ progress: {} });
    await eventually('it says how far it is', () => {
      expect(watch.messages.at(-1)).toMatchObject({ watchId: -1, header: { revision: revision + 2 } });
    });
    watch.cancel();
  });

  it('lists in pages of one revision', async () => {
    for (let i = 0; i < 5; i++) {
      await answer('KV/Put', { key: `${prefix}p/${i}`, value: `${i}` });
    }
    const first = await answer('KV/Range', { ...everyPod, limit: 2 });
    const revision = revisionOf(first);
    expect(first).toMatchObject({ more: 1, count: 5 });
    await answer('KV/Put', { key: `${prefix}p/3`, value: 'later' });
    await answer('KV/DeleteRange', { key: `${prefix}p/4` });
    const rest = await answer('KV/Range', { ...everyPod, key: `${prefix}p/1\0`, limit: 500, revision });
    expect(rest).toMatchObject({ count: 3, kvs: [{ value: '2' }, { value: '3' }, { value: '4' }] });
    expect(await answer('KV/Range', { ...everyPod, countOnly: true })).toMatchObject({ count: 4 });
  });

  it('puts events of a minute under one lease', async () => {
    const { id } = await answer('Lease/LeaseGrant', { ttl: 3660 });
    for (const name of ['a', 'b']) {
      const event = `/registry/events/default/${name}`;
      const create = { compare: [{ key: event, target: 2 }], success: [put(event, 'x', { lease: id })] };
      expect((await answer('KV/Txn', create)).succeeded).toBe(1);
    }
    const { keys, grantedTtl } = await answer('Lease/LeaseTimeToLive', { id, keys: true });
    expect([grantedTtl, (keys as readonly string[]).toSorted()]).toEqual([
      3660,
      ['/registry/events/default/a', '/registry/events/default/b'],
    ]);
  });

  it('compacts as one of several API servers, and gets errors for compacted revisions', async () => {
    const compactor = (version: number, revision: number) =>
      answer('KV/Txn', {
        compare: [{ key: 'compact_rev_key', target: 0, version }],
        success: [put('compact_rev_key', String(revision))],
        failure: [get('compact_rev_key')],
      });
    const revision = revisionOf(await compactor(0, 0));
    const [other] = (await compactor(0, 0)).responses as readonly { readonly range: Message }[];
    expect(other?.range.kvs).toMatchObject([{ version: 1, value: '0' }]);
    expect((await compactor(1, revision)).succeeded).toBe(1);
    await answer('KV/Compact', { revision });
    const gone = { code: 11, text: 'etcdserver: mvcc: required revision has been compacted' };
    expect(await etcd.call('KV/Range', { ...everyPod, revision: revision - 1 })).toMatchObject(gone);
    const watch = etcd.open('Watch/Watch', { hasleader: 'true' });
    watch.send({ create: { ...everyPod, startRevision: revision - 1 } });
    await eventually('the watch hears it', () => {
      expect(watch.messages).toMatchObject([{ created: 1 }, { canceled: 1, compactRevision: revision }]);
    });
    watch.cancel();
  });
});
