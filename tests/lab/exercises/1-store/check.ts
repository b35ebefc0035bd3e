import { expect, test } from 'vitest';
import { TestCluster } from '../../../../packages/store/src/testing/raft-cluster.ts';

/** Three members. The first times out first, and the second last. */
function start() {
  const store = new TestCluster([1, 2, 3], [11, 19, 15]);
  /** Lets time pass on these members until one of them leads. */
  function elect(...members) {
    const leader = () => members.find((id) => store.member(id).role === 'leader');
    for (let round = 0; round < 200 && leader() === undefined; round++) {
      for (const id of members) {
        store.tick(id);
      }
      // Under a wrong rule the members can refuse each other without end.
      for (let hop = 0; hop < 16; hop++) {
        store.deliver();
      }
      if (store.wires.length > 0) {
        break;
      }
    }
    expect(leader(), `a leader, after\n${store.trace.slice(-12).join('\n')}\n`).toBeDefined();
    return leader();
  }
  return { store, elect };
}

test('a committed write survives the return of an old leader', () => {
  const { store, elect } = start();
  expect(elect(1)).toBe(1);

  // Member 1 is cut off, and accepts writes that it cannot commit, until it steps down.
  store.cut.add(1);
  store.propose(1, 'lost-1', 'lost-2', 'lost-3', 'lost-4');
  store.tick(1, 20);
  store.settle();

  // The other two elect member 3, and commit a write.
  expect(elect(2, 3)).toBe(3);
  store.propose(3, 'acknowledged');
  store.settle();
  expect(store.appliedText(3)).toBe('acknowledged');

  // Member 3 dies, and member 1 returns.
  store.cut.add(3);
  store.cut.delete(1);
  store.transcript();
  const leader = elect(1, 2);
  const log = store.disk(leader).entries.map(({ data }) => data.toString());
  expect(log, `the log of the new leader, member ${leader}, after\n${store.transcript().join('\n')}\n`).toContain(
    'acknowledged',
  );
});

test('a member that has missed a committed write is not elected', () => {
  const { store, elect } = start();
  expect(elect(1)).toBe(1);
  store.cut.add(3);
  store.propose(1, 'acknowledged');
  store.settle();
  store.cut.add(1);
  store.cut.delete(3);
  expect(elect(2, 3)).toBe(2);
});
