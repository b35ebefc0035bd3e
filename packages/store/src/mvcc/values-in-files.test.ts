import { expect, it } from 'vitest';
import { SimulatedSlabFiles } from '../testing/simulated-slab-files.ts';
import { Mvcc } from './mvcc.ts';
import { range } from './range.ts';
import { RevisionWalk } from './revision-walk.ts';
import { SnapshotSource } from './snapshot.ts';
import { put } from './txn.ts';

const everything = { key: '\0', rangeEnd: '\0' };
const nthValue = (i) => `${i}`.padEnd(100, '.');
const valuesAt = (mvcc, revision) => range(mvcc, { ...everything, revision }).kvs.map(({ value }) => `${value}`);

/** Five values fill a slab. The first of each five has its own key, and the others overwrite `z`. */
async function filled() {
  const files = new SimulatedSlabFiles();
  const mvcc = new Mvcc(files);
  for (let i = 0; i < 50; i++) {
    await put(mvcc, { key: i % 5 === 0 ? `${i / 5}` : 'z', value: nthValue(i) });
  }
  return { files, mvcc };
}

async function compact(mvcc) {
  mvcc.compact(mvcc.revision);
  while (!mvcc.prune(100)) {}
  while (!mvcc.defragment(100)) {}
  await undefined;
}

it('reads old revisions from files, and frees the files after a compaction', async () => {
  const { files, mvcc } = await filled();
  expect(files.contents.size).toBe(9);
  expect(valuesAt(mvcc, 9)).toEqual([0, 5, 7].map(nthValue));
  const current = valuesAt(mvcc, 0);
  await compact(mvcc);
  expect(files.contents.size).toBe(2);
  expect(valuesAt(mvcc, 0)).toEqual(current);
});

it('keeps the values of an event that is not taken yet when their file is removed', async () => {
  const { mvcc } = await filled();
  const watcher = mvcc.watches.add({ key: '0', prevKv: true }, () => undefined);
  put(mvcc, { key: '0', value: 'new' });
  await compact(mvcc);
  const [{ kv, prevKv }] = mvcc.watches.take(watcher).events;
  expect([`${prevKv.value}`, `${kv.value}`]).toEqual([nthValue(0), 'new']);
});

it('removes the files of a replaced state only after a backup has read them', async () => {
  const { files, mvcc } = await filled();
  {
    using walk = new RevisionWalk(mvcc);
    while (!walk.collect(100)) {}
    mvcc.discard();
    expect([...walk.versions()].map(({ value }) => `${value}`)).toEqual(
      Array.from({ length: 50 }, (_, i) => nthValue(i)),
    );
  }
  expect(files.contents.size).toBe(0);
});

it('writes a snapshot in the order of the files, not of the keys', async () => {
  const { mvcc } = await filled();
  using source = new SnapshotSource(mvcc);
  let text = '';
  for (let chunk = source.next(300); chunk !== undefined; chunk = source.next(300)) {
    text += chunk.toString('latin1');
  }
  const places = Array.from({ length: 50 }, (_, i) => text.indexOf(nthValue(i)));
  expect(places).not.toContain(-1);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});
