import { expect, it } from 'vitest';
import { hashKv } from '../etcd/bolt/kv-hash.ts';
import type { LeaseId } from '../schema/messages.ts';
import { Mvcc } from './mvcc.ts';
import { isRefusal } from './refusal.ts';
import { SnapshotSink, SnapshotSource } from './snapshot.ts';
import { deleteRange, grantLease, put, txn } from './txn.ts';
import type { Watcher } from './watch-hub.ts';

/** Regression tests for bugs that etcd has had, named by etcd's issue number. */

const everything = { key: '\0', rangeEnd: '\0' };

function copied(mvcc: Mvcc, bytesMax = 64): Mvcc {
  using source = new SnapshotSource(mvcc);
  const sink = new SnapshotSink();
  for (let chunk = source.next(bytesMax); chunk !== undefined; chunk = source.next(bytesMax)) {
    sink.add(chunk);
  }
  while (!sink.settle()) {}
  return sink.mvcc;
}

function pruned(mvcc: Mvcc): Mvcc {
  while (!mvcc.prune(1)) {}
  return mvcc;
}

function seen(mvcc: Mvcc, watcher: Watcher): string[] {
  const events: string[] = [];
  for (let taken = mvcc.watches.take(watcher); taken !== undefined; taken = mvcc.watches.take(watcher)) {
    if (isRefusal(taken)) {
      return [...events, taken.refused];
    }
    events.push(...taken.events.map(({ kind, kv }) => `${kv.modRevision} ${kind}`));
  }
  return events;
}

it('17780: the revision does not go back when the newest change, a deletion, is compacted', () => {
  const mvcc = new Mvcc();
  put(mvcc, { key: 'a', value: '' });
  put(mvcc, { key: 'b', value: '' });
  deleteRange(mvcc, { key: 'b' });
  mvcc.compact(4);
  const restarted = copied(pruned(mvcc));
  expect(restarted.revision).toBe(4);
  expect(put(restarted, { key: 'c', value: '' })).toEqual({ revision: 5 });
});

it('18089: a watch that starts at a compacted deletion still gets it, also after a restart', () => {
  const mvcc = new Mvcc();
  put(mvcc, { key: 'a', value: '' });
  deleteRange(mvcc, { key: 'a' });
  mvcc.compact(3);
  for (const store of [mvcc, pruned(mvcc), copied(mvcc)]) {
    const watcher = store.watches.add({ key: 'a', startRevision: 3 }, () => undefined);
    expect(seen(store, watcher)).toEqual(['3 delete']);
  }
});

it('17529: a watcher that falls behind a compaction gets an error, and skips nothing silently', () => {
  const mvcc = new Mvcc();
  const watcher = mvcc.watches.add(everything, () => undefined);
  for (let i = 0; i < 10_000; i++) {
    put(mvcc, { key: `${i % 7}`, value: '' });
  }
  expect(watcher.state).toBe('behind');
  mvcc.compact(9_000);
  pruned(mvcc);
  expect(seen(mvcc, watcher)).toEqual(['compacted']);
});

it('18274: members hash alike whether a compaction is due, done, or was done before a restart', async () => {
  const mvcc = new Mvcc();
  grantLease(mvcc, 7 as LeaseId, 10);
  for (let i = 0; i < 9; i++) {
    put(mvcc, { key: `${i % 3}`, value: `${i}`, lease: 7 });
  }
  deleteRange(mvcc, { key: '1' });
  put(mvcc, { key: '2', value: 'last' });
  const turn = async () => undefined;
  for (const compactTo of [11, 12]) {
    mvcc.compact(compactTo);
    const due = await hashKv(mvcc, 0, turn);
    const restarted = copied(mvcc);
    expect(await hashKv(restarted, 0, turn)).toEqual(due);
    expect(await hashKv(pruned(mvcc), 0, turn)).toEqual(due);
    expect(await hashKv(pruned(restarted), 0, turn)).toEqual(due);
    while (!mvcc.defragment(1)) {}
    expect(await hashKv(mvcc, 0, turn)).toEqual(due);
  }
});

it('a frequently changed key is split across a snapshot’s parts, and keeps its lease', () => {
  const mvcc = new Mvcc();
  for (const id of [1, 2]) {
    grantLease(mvcc, id as LeaseId, 10);
  }
  for (let i = 0; i < 50; i++) {
    put(mvcc, { key: 'a', value: 'x'.repeat(30), lease: i < 49 ? 1 : 2 });
  }
  using source = new SnapshotSource(mvcc);
  let largest = 0;
  for (let chunk = source.next(100); chunk !== undefined; chunk = source.next(100)) {
    largest = Math.max(largest, chunk.length);
  }
  expect(largest).toBeLessThan(200);
  const twin = copied(mvcc, 100);
  expect([...twin.leases.all()].map(({ id }) => twin.leases.keysOf(id).length)).toEqual([0, 1]);
  const watcher = twin.watches.add({ key: 'a', startRevision: 2 }, () => undefined);
  expect(seen(twin, watcher).length).toBe(50);
  expect(txn(twin, { compare: [{ key: 'a', target: 'version', result: 'equal', version: 50 }] })).toMatchObject({
    succeeded: true,
  });
});
