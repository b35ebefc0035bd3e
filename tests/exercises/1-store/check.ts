import { expect, test } from 'vitest';
import { TestCluster } from '../../../packages/store/src/testing/raft-cluster.ts';

test('a committed write survives the return of an old leader', () => {
  const store = new TestCluster([1, 2, 3]);
  /** Lets time pass on these members until one of them leads. */
  function elect(...members) {
    const leader = () => members.find((id) => store.member(id).role === 'leader');
    for (let round = 0; round < 200 && leader() === undefined; round++) {
      for (const id of members) store.tick(id);
      store.settle();
    }
    return leader();
  }
  expect(elect(1)).toBe(1);

  // Member 1 is cut off, and accepts writes that it cannot commit, until it steps down.
  store.cut.add(1);
  store.propose(1, 'lost-1', 'lost-2', 'lost-3', 'lost-4');
  store.tick(1, 20);
  store.settle();

  // The other two elect member 2, and commit a write.
  expect(elect(2, 3)).toBe(2);
  store.propose(2, 'acknowledged');
  store.settle();
  expect(store.appliedText(2)).toBe('acknowledged');

  // Member 2 dies, and member 1 returns.
  store.cut.add(2);
  store.cut.delete(1);
  store.transcript();
  const leader = elect(1, 3);
  const log = store.disk(leader).entries.map(({ data }) => data.toString());
  expect(log, `the log of the new leader, member ${leader}, after\n${store.transcript().join('\n')}\n`).toContain(
    'acknowledged',
  );
});
