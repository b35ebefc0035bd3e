import { expect, test } from 'vitest';
import { dueEvents, watchGaps } from './watch-gaps.ts';

const version = (number) => ({ metadata: { name: 'a' }, data: { number } });
const text = (number) => number && JSON.stringify(version(number));
/** Versions 1 to 5 at the revisions 11 to 15, and then the deletion. The watcher does not select version 3. */
const changes = [1, 2, 3, 4, 5, undefined].map((number, index) => ({
  revision: 11 + index,
  value: text(number),
  before: text(index || undefined),
}));
const due = dueEvents(changes, ({ data }) => data.number !== 3);
const gaps = (events, afterRevision = 10, periods = [{ after: 10n, until: 20n }]) =>
  watchGaps({ name: 'w', events, periods }, due, { afterRevision, untilRevision: 20 });

test('an object that leaves and enters a selection is deleted and added', () => {
  expect(due.map(({ type }) => type).join()).toBe('ADDED,MODIFIED,DELETED,ADDED,MODIFIED,DELETED');
  expect(gaps(due)).toEqual([]);
});

test('lost, invented and altered events are found, although the final state is right', () => {
  expect(gaps(due.filter(({ type }) => type !== 'MODIFIED'))).toEqual([
    "w missed changes of the store's history, 2 in all: MODIFIED a at 12, MODIFIED a at 15",
  ]);
  expect(gaps([...due, { ...due[5], revision: 17n }])).toEqual([
    expect.stringMatching(/not in the store's .*: DELETED a at 17$/),
  ]);
  expect(gaps(due.with(1, { ...due[1], object: version(1) }))).toEqual([
    expect.stringMatching(/differ .*: MODIFIED a at 12$/),
  ]);
});

test('what was compacted, or skipped by a new list, is not compared', () => {
  expect(gaps(due.slice(2), 12)).toEqual([]);
  expect(
    gaps([due[0], { ...due[1], isListed: true }, ...due.slice(3)], 10, [
      { after: 10n, until: 11n },
      { after: 13n, until: 20n },
    ]),
  ).toEqual([]);
});
