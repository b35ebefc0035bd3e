import { expect, test } from 'vitest';
import { crashes, knowsOwnWrites } from './explained-by-faults.ts';

const outage = (kind, member, what = kind) => ({ what, kind, members: [member], fromMs: 1000, toMs: 2000 });

test('a writer is in doubt from a fault on its way until its requests have timed out', () => {
  const knows = (fault, events = []) =>
    [999, 1000, 100_000, 200_000].map(knowsOwnWrites('scheduler', [fault], events, 0));
  expect(knows(outage('kill', 'store-1'))).toEqual([true, false, false, true]);
  expect(knows(outage('pause', 'scheduler-2'))).toEqual([true, false, false, true]);
  expect(knows(outage('stale-cache', 'apiserver-1'))).not.toContain(false);
  expect(knows(outage('kill', 'dns'), [{ kind: 'leader', lane: 'scheduler-2', atMs: 70_000 }])).toEqual([
    true,
    true,
    false,
    true,
  ]);
});

const logged = (text, more = {}) => ({ lane: 'store-1', kind: 'problem', text, atMs: 5000, ...more });
const failed = logged('apply failed', { details: ['assertion'], isError: true });
const exit = { daemon: 'store-1', kind: 'store', atMs: 5400 };
const member = (state) => [{ name: 'store-1', state }];

test('an exit after an error is a crash, unless a fault explains it', () => {
  const found = (...outages) => crashes([exit], member('running'), outages, [failed, logged('exited by itself')]);
  expect(found()).toEqual(['store-1 exited: apply failed: assertion']);
  expect(found(outage('corrupt-disk', 'store-1'))).toEqual([]);
});

test('an error without an exit is no crash, whatever it says', () => {
  expect(crashes([], member('running'), [], [logged('unhandled error', { isError: true })])).toEqual([]);
});

test('a daemon that stops in order has not crashed', () => {
  expect(crashes([exit], member('gone'), [], [logged('stopping', { kind: 'life' }), failed])).toEqual([]);
});

test('a member that refuses to start because it was removed has not crashed', () => {
  const details = ['Member 71f901f793bef has been permanently removed from the cluster: to take it back, add it'];
  expect(crashes([exit], member('gone'), [], [logged('cannot go on', { isError: true, details })])).toEqual([]);
});

test('a daemon that cannot start after a kill has crashed', () => {
  const found = (cause) => crashes([], member('gone'), [cause], [failed]);
  expect(found(outage('kill', 'store-1'))).toEqual(['store-1 exited: apply failed: assertion']);
  expect(found(outage('kill', 'store-1', 'wherry daemon kill store-1'))).toEqual([]);
});
