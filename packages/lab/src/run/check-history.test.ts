import { expect, test } from 'vitest';
import { ABSENT, History, OPERATIONS_MAX } from '../load/history.ts';
import { checkHistory, type HistoryCheck } from './check-history.ts';

/**
 * Checks consecutive operations on one object. `w1/10@11` writes 1 if the revision is 10 and is acknowledged at 11,
 * `w1/10` gets no answer, `r1@11` reads 1 at revision 11, and `r` finds nothing.
 * @param final the store's value, as `1@11`
 */
async function check(steps: string, final: string, more: Partial<HistoryCheck> = {}) {
  let nowMs = 0;
  const clock = { monotonicMs: () => nowMs++ };
  const history = new History(clock);
  for (const step of steps.split(' ')) {
    const [, kind, digits, ifRevision = '', revision] = /^(.)(\d*)(?:\/(\d+))?(?:@(\d+))?$/.exec(step) ?? [];
    const number = Number(digits);
    const output = revision === undefined ? undefined : { number, revision };
    if (kind === 'r') {
      history.begin('reader', 'a', { kind: 'read' })(output ?? ABSENT);
    } else {
      history.begin('writer', 'a', { kind: 'write', number, ifRevision })(output);
    }
  }
  const [number, resourceVersion] = final.split('@');
  const read = async () => (final === '' ? [] : [{ metadata: { name: 'a', resourceVersion }, data: { number } }]);
  return checkHistory({ history, clock, read, readsStore: true, isForgotten: () => false, ...more });
}

const verdicts = (found) =>
  [found['no-lost-write'], found.linearizable]
    .map(({ problems, unchecked }) => (problems.length > 0 ? 'violated' : unchecked ? 'not-checked' : 'held'))
    .join(' ');

test.each([
  ['acknowledged writes', 'w0@10 r0@10 w1/10@11', '1@11', 'held held'],
  ['an unanswered write that never happens', 'w0@10 w1/10 r0@10 w1/10@15', '1@15', 'held held'],
  ['an unanswered write that happens late', 'w0@10 w1/10 r0@10 w1/10 r0@10 r1@12 w2/12@13', '2@13', 'held held'],
  ['an unanswered write that only the store shows', 'w0@10 w1/10 r0@10', '1@12', 'held held'],
  ['an unanswered create', 'w0 r w0 r0@10 w1/10@11', '1@11', 'held held'],
  ['a refused stale update', 'w0@10 w1/10@11 w2/11@12 w1/10', '2@12', 'held held'],
  ['a write that only the cache has', 'w0@10 w1/10@11 r1@11', '0@10', 'violated violated'],
  ['an object that only the cache has', 'w0@10 r0@10', '', 'violated violated'],
  ['a lost write that is made again', 'w0@10 w1/10@19 w2/19 r0@10 w1/10@12 w2/12@13', '2@13', 'violated violated'],
  ['an accepted stale update', 'w0@10 w1/10@11 w2/11@12 w1/10@13', '1@13', 'violated violated'],
  ['a stale read', 'w0@10 w1/10@11 r0@10', '1@11', 'held violated'],
  ['a read that misses the object', 'w0@10 r', '0@10', 'held violated'],
  ['a write that shows, and then does not', 'w0@10 w1/10 r1@11 r0@10', '1@11', 'held violated'],
  ['a value that was never written', 'w0@10 r5@11', '0@10', 'held violated'],
  ['no acknowledged write', 'w0 r', '', 'not-checked not-checked'],
])('%s', async (_, steps, final, expected) => {
  expect(verdicts(await check(steps, final))).toBe(expected);
});

test('a lost write is named with what the store has', async () => {
  expect((await check('w0@10 w1/10@11', '0@10'))['no-lost-write'].problems).toEqual([
    'a: 1 at 11 was acknowledged, and in the end there is 0 at 10',
  ]);
});

test('thousands of refused writes do not exhaust the search', async () => {
  expect(verdicts(await check(`w0@10${' w1/10 r0@10'.repeat(3000)}`, '0@10'))).toBe('held held');
});

test('without the store nothing is known to be kept, but violations still count', async () => {
  const read = () => Promise.reject(new Error('no leader'));
  expect(verdicts(await check('w0@10', '0@10', { readsStore: false }))).toBe('not-checked held');
  expect(verdicts(await check('w0@10', '', { readsStore: false }))).toBe('violated violated');
  expect(verdicts(await check('w0@10', '', { read }))).toBe('not-checked not-checked');
  expect(verdicts(await check('w0@10 r', '', { read }))).toBe('not-checked violated');
});

test('objects that a restore forgets are left out', async () => {
  expect(verdicts(await check('w0@10', '', { isForgotten: () => true }))).toBe('not-checked not-checked');
});

test('beyond the limits of time and size the verdict is not-checked', async () => {
  let nowMs = 0;
  const clock = { monotonicMs: () => (nowMs += 60_000) };
  expect(verdicts(await check('w0@10', '0@10', { clock }))).toBe('held not-checked');
  expect(verdicts(await check(`w0@10${' r0@10'.repeat(OPERATIONS_MAX)}`, '0@10'))).toBe('not-checked not-checked');
});
