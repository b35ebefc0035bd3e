import { expect, it } from 'vitest';
import { Mvcc } from './mvcc.ts';
import { deleteRange, put } from './txn.ts';

/** Key `a` is put at revisions 2 and 3, and deleted at 4. */
function written() {
  const mvcc = new Mvcc();
  put(mvcc, { key: 'a', value: '1' });
  put(mvcc, { key: 'a', value: '2' });
  deleteRange(mvcc, { key: 'a' });
  return mvcc;
}

it.each([
  ['is deleted, but has no value', (mvcc) => mvcc.delete(mvcc.index.find('a'))],
  [
    'Compaction within the change set of revision 5',
    (mvcc) => {
      mvcc.put('a', Buffer.alloc(0), 0);
      mvcc.compact(3);
    },
  ],
  [
    'A key of revision 4 is changed at 3',
    (mvcc) => {
      mvcc.restoreCounters(2, 0);
      put(mvcc, { key: 'a', value: '3' });
    },
  ],
  [
    'bytes more than were stored',
    (mvcc) => {
      mvcc.sizeOf = () => 1 << 20;
      mvcc.bumpRevision(1);
    },
  ],
  [
    'The history has revision 2 after 4',
    (mvcc) => {
      mvcc.history.push(mvcc.history.at(0));
      mvcc.watches.take(mvcc.watches.add({ key: 'a', startRevision: 2 }, () => undefined));
    },
  ],
])('asserts: %s', (message, corrupt) => {
  expect(() => corrupt(written())).toThrow(new RegExp(`^Invariant broken: .*${message}`));
});
