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
  for (const member of members) member.start();
  const client = createStoreClient({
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
  for (const member of members) member.kill();
  for (const member of members) member.start();
  const { kvs } = await cluster.run(client.range({ key: 'a' }));
  expect(kvs.map(({ value }) => String(value))).toEqual(['a']);
});
