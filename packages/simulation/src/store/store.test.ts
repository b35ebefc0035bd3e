import { seededRandom, silentLogger } from '@wherry/daemon';
import { createStoreClient } from '@wherry/store/client';
import { expect, it } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';
import { simulatedConnector, storeEndpoints } from './connector.ts';

/** The members alone, and a client of them. */
function startStore(stores, more = {}) {
  const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, stores, ...more });
  const { world } = cluster;
  const members = [...cluster.processes.values()].filter(({ spec }) => spec.kind === 'store');
  for (const member of members) {
    member.start();
  }
  const client = createStoreClient({
    balancing: 'leaderOnly',
    endpoints: storeEndpoints(cluster.settings),
    connector: simulatedConnector({ ...cluster.outside, world }),
    clock: world.clock,
    random: seededRandom(1),
    logger: silentLogger,
  });
  const put = (key, value = key) => cluster.run(client.put({ key, value: Buffer.from(value) }));
  return { cluster, members, client, put };
}

it.each([1, 3])('keeps the writes of %i members that are all killed', async (stores) => {
  const { cluster, members, client, put } = startStore(stores);
  await put('a');
  for (const member of members) {
    member.kill();
  }
  for (const member of members) {
    member.start();
  }
  const { kvs } = await cluster.run(client.range({ key: 'a' }));
  expect(kvs.map(({ value }) => String(value))).toEqual(['a']);
});

it('follows every write once, through a power loss of the leader and a compaction', async () => {
  const { cluster, members, client, put } = startStore(3);
  const { store, world } = cluster;
  await put('a');
  const writes = [];
  store.followWrites(({ key, value, revision }) => writes.push(`${revision} ${key}=${value}`));
  await put('b');
  const leader = members.find(({ name }) => store.leads(name));
  leader.kill();
  store.powerOff(leader.name);
  await cluster.advance(3000);
  await cluster.run(client.deleteRange({ key: 'a', rangeEnd: 'c' }));
  await cluster.run(client.compact((await put('c')).revision));
  leader.start();
  await cluster.run(world.clock.sleep(3000));
  expect(writes).toEqual(['2 a=a', '3 b=b', '4 a=undefined', '4 b=undefined', '5 c=c']);
  const hashes = await cluster.run(store.hashes());
  expect(hashes.map(({ hash, revision }) => [hash, revision])).toEqual(Array(3).fill([hashes[0].hash, 5]));
});

it('finds members at new addresses, and refuses one that has lost its data', async () => {
  const { cluster, members, put } = startStore(3);
  await put('/registry/things/default/a', '{"metadata":{"name":"a"}}');
  await cluster.advance(1000);
  for (const member of members.slice(1)) {
    member.kill();
    cluster.store.readdress(member.name);
    member.start();
  }
  await cluster.advance(3000);
  members[0].kill();
  cluster.store.loseData('store-1');
  members[0].start();
  await cluster.advance(3000);
  expect(members.map(({ spec }) => spec.addresses[1])).toEqual(['10.0.0.1:2380', '10.0.0.2:2381', '10.0.0.3:2381']);
  expect(members[0].log.lines().at(-1)).toMatch(/has already been bootstrapped, but its data directory is empty/);
  expect(await cluster.run(cluster.store.storedObjects('things/default'))).toEqual([
    { metadata: { name: 'a', resourceVersion: '2' } },
  ]);
});

it('serves no client until a starting member has reached a quorum', async () => {
  const { cluster, members, client, put } = startStore(3);
  await put('a');
  for (const member of members) {
    member.kill();
  }
  members[0].start();
  const read = () => cluster.run(client.range({ key: 'a', serializable: true }));
  await expect(read()).rejects.toMatchObject({ kind: 'unavailable' });
  members[1].start();
  expect((await read()).count).toBe(1);
});
