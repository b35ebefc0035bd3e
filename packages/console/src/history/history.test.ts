import { expect, test } from 'vitest';
import { ActivityLog } from './activity-log.ts';
import { DaemonSamples } from './daemon-samples.ts';
import { News } from './news.ts';
import { OutageLog } from './outage-log.ts';
import { RevisionTimes } from './revision-times.ts';

test('gives each revision the earliest time known, whatever the order of the notes', () => {
  const times = new RevisionTimes();
  for (const [revision, atMs] of [
    [15, 600],
    [30, 900],
    [10, 900],
    [20, 200],
    [10, 100],
    [20, 500],
  ]) {
    times.note(revision, atMs);
  }
  expect([9, 10, 15, 20, 30].map((revision) => times.timeOf(revision))).toEqual([undefined, 100, 200, 200, 900]);
  expect([99, 100, 899, 900].map((atMs) => times.revisionAt(atMs))).toEqual([0, 10, 20, 30]);
  // A restore.
  times.noteNewest(15, 1_000);
  times.note(15, 1_001);
  expect([times.revisionAt(900), times.revisionAt(2_000)]).toEqual([0, 15]);
});

test('gives no time to a revision between marks that are far apart, unless the store was seen not to have it', () => {
  const times = new RevisionTimes();
  times.note(10, 1_000);
  times.note(20, 31_000);
  times.noteNewest(20, 60_000);
  times.note(30, 61_000);
  expect([10, 15, 20, 25].map((revision) => times.timeOf(revision))).toEqual([1_000, undefined, 31_000, 61_000]);
});

test('Activity has no row for a read of a compacted revision, but for other calls that fail', () => {
  const log = new ActivityLog(100);
  const failure = { atMs: 1, lane: 'apiserver-1', kind: 'problem', text: 'retrying of unary invoker failed' };
  log.add({ ...failure, details: ['err: etcdserver: mvcc: required revision has been compacted'] });
  expect([log.rows(9), log.between(0, 9)]).toEqual([[], []]);
  log.add({ ...failure, details: ['err: etcdserver: request timed out'] });
  expect(log.rows(9)).toMatchObject([{ text: expect.stringContaining('timed out') }]);
});

test('keeps of old samples the changes of state, without figures that were true only then', () => {
  const samples = new DaemonSamples(20);
  const store = (second) => ({
    name: 's',
    state: second < 5 ? 'gone' : 'running',
    raft: { role: 'leader', committed: second },
  });
  for (let second = 0; second < 1_000; second++) {
    samples.add(second * 1_000, [store(second)]);
  }
  expect(samples.at(4_000)[0].state).toBe('gone');
  expect(samples.at(500_000)).toEqual([{ name: 's', state: 'running', raft: { role: 'leader' } }]);
  expect(samples.at(998_000)[0].raft.committed).toBe(998);
});

test("reports only the first of several warnings, and keeps a person's change behind any number of rows", () => {
  const log = new ActivityLog(1_000);
  const add = (kind, text, atMs, request?) => log.add({ atMs, lane: 'a', kind, text, request }) !== undefined;
  const plan = (atMs) => add('plan', 'scales', atMs);
  expect([plan(1), plan(2), add('request', 'alice: patch', 3, { user: 'alice' }), plan(4)]).toEqual([
    true,
    false,
    true,
    true,
  ]);
  expect([add('problem', 'x', 5), add('problem', 'y', 6), add('problem', 'x', 7)]).toEqual([true, false, false]);
  for (let atMs = 10; atMs < 300; atMs++) {
    add('plan', `plan ${atMs}`, atMs);
  }
  expect(log.rows(Infinity).at(-1).text).toBe('alice: patch');
  expect(log.rows(7)[1]).toMatchObject({ text: 'x', repeats: { total: 1, lastMs: 7 } });
  expect(log.rows(6)[1]).not.toHaveProperty('repeats');
});

test('servers that the cluster no longer lists are down, unless others of their kind are left', () => {
  const log = new OutageLog(() => undefined);
  const sample = (atMs, ...names) => {
    const daemons = names.map((name) => ({ name, kind: name.replace(/-\d$/, ''), state: 'running' }));
    log.noteDaemons(atMs, daemons);
  };
  sample(1, 'store-1', 'store-2', 'apiserver-1', 'dns');
  sample(2, 'store-1', 'apiserver-1');
  sample(3, 'store-1');
  sample(4);
  sample(5, 'store-1', 'apiserver-1');
  expect(log.all).toMatchObject([
    { what: 'apiserver-1 down', fromMs: 3, toMs: 5 },
    { what: 'store-1 down', fromMs: 4, toMs: 5 },
  ]);
});

test('news has the last state of each subject, and a detail only if there is nothing else', () => {
  const news = new News();
  news.add({ text: 'A log line', isDetail: true });
  expect(news.since(0)).toBe('A log line.');
  for (const text of ['a is Pending', 'b is gone', 'a is Running']) {
    news.add({ text, subject: text[0] });
  }
  news.add({ text: 'The endpoints have changed', isDetail: true });
  expect(news.since(0)).toBe('a is Running. b is gone.');
  expect(news.since(4)).toBe('The endpoints have changed.');
});
