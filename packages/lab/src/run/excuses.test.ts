import { expect, test } from 'vitest';
import { crashes, knowsOwnWrites } from './excuses.ts';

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

test('a daemon has crashed if an error is its last word, and no fault or command explains it', () => {
  const events = [{ lane: 'store-1', kind: 'problem', text: 'apply failed', details: ['assertion'], isError: true }];
  const found = (state, ...outages) => crashes([{ name: 'store-1', state }], outages, events);
  expect(found('gone', outage('kill', 'store-1'))).toEqual(['store-1 exited: apply failed: assertion']);
  expect(found('running')).toEqual([]);
  expect(found('gone', outage('corrupt-disk', 'store-1'))).toEqual([]);
  expect(found('gone', outage('kill', 'store-1', 'wherry daemon kill store-1'))).toEqual([]);
});

test('a daemon that is restarted has crashed only if an error came before its exit', () => {
  const logged = (text, isError) => ({ lane: 'scheduler-1', kind: 'problem', text, isError });
  const found = (state, before) =>
    crashes([{ name: 'scheduler-1', state }], [], [before, logged('exited by itself', true)]);
  expect(found('gone', logged('stopped'))).toEqual([]);
  expect(found('running', logged('binding failed', true))).toEqual(['scheduler-1 exited: binding failed']);
});
