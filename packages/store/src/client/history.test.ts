import { systemClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { readHistory } from './history.ts';
import { createMemoryStore } from './memory-store.ts';

test('the history has the changes below its prefixes, from where it is not compacted', async () => {
  await using store = createMemoryStore({ clock: systemClock });
  const { revision: first } = await store.put({ key: '/a/1', value: 'old' });
  await store.put({ key: '/a/1', value: 'new' });
  await store.deleteRange({ key: '/a/1' });
  await store.put({ key: '/b/1', value: 'other' });
  const deleted = { key: '/a/1', revision: first + 2, before: 'new' };
  expect(await readHistory(store, ['/a/'], first)).toEqual({
    afterRevision: first,
    untilRevision: first + 3,
    changes: [{ key: '/a/1', revision: first + 1, value: 'new', before: 'old' }, deleted],
  });
  await store.compact(first + 1);
  expect(await readHistory(store, ['/a/'], 0)).toMatchObject({ afterRevision: first + 1, changes: [deleted] });
  expect((await readHistory(store, ['/a/'], first + 3)).changes).toEqual([]);
});
