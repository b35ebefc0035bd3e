import { expect, it } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';
import { runCommand } from './run-command.ts';

/** Three members, and no other daemon. */
async function startStore() {
  const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, stores: 3 });
  for (const { name } of cluster.store.slots) {
    cluster.process(name).start();
  }
  await cluster.advance(1000);
  const wherry = async (line) =>
    (await cluster.run(runCommand(cluster, line.split(' '), new AbortController().signal))).output;
  return { cluster, wherry };
}

it('shows the members, also one that is paused and one that is gone', async () => {
  const { cluster, wherry } = await startStore();
  expect(await wherry('store move-leader store-1')).toBe('store-1 leads the store\n');
  expect(await wherry('store status')).toMatch(/store-1 +https:\/\/10.0.0.1:2379 +leader.*store-3 .* follower/s);
  cluster.process('store-2').pause();
  cluster.process('store-3').kill();
  expect(await wherry('store status')).toMatch(/2:2379: no answer in 5000 ms\n.*3:2379: connect ECONNREFUSED/);
});

it('recovers from one survivor, which the others join', async () => {
  const { cluster, wherry } = await startStore();
  expect(await wherry('store recover --yes')).toMatch(/Nothing to recover/);
  for (const name of ['store-2', 'store-3']) {
    await wherry(`daemon kill ${name} --lose-data`);
  }
  await cluster.advance(3000);
  expect(await wherry('store recover --yes')).toMatch(/at revision 1000000001\nstore-1 runs alone/);
  expect(await wherry('store member add https://10.0.0.2:2380 --learner')).toMatch(/daemon start store-2/);
  await wherry('daemon start store-2');
  await cluster.advance(1000);
  expect(await wherry('store member promote store-2')).toMatch(/store-2 +started +voter/);
  expect((await cluster.run(cluster.store.hashes())).map(({ revision }) => revision)).toEqual([1000000001, 1000000001]);
});

it('restores a backup, but only into a stopped store', async () => {
  const { wherry } = await startStore();
  expect(await wherry('store snapshot save a.db')).toMatch(/^Saved revision 1 in a.db/);
  expect(await wherry('store snapshot restore a.db')).toMatch(/while it runs/);
  await wherry('down');
  expect(await wherry('store snapshot restore b.db')).toMatch(/Cannot read b.db/);
  expect(await wherry('store snapshot restore a.db --bump-revision 7')).toMatch(/continues at revision 8/);
});

it.each([
  ['store env', 'etcdctl cannot reach a simulated store'],
  ['store recover --data-dir x', 'Cannot use --data-dir: a simulated store has no real files'],
  ['store member remove store-9', 'There is no member "store-9"'],
  ['store status --endpoints nonsense', 'No member of the store answers'],
])('refuses "%s"', async (line, message) => {
  expect(await (await startStore()).wherry(line)).toContain(message);
});
