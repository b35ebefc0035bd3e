import { resources } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { expect, it } from 'vitest';
import { identityOf, inDefault, scenario } from '../scenarios/scenario.ts';

const STORES = ['store-1', 'store-2', 'store-3'];
const configMap = (name) => ({ metadata: { name, ...inDefault } });

it.each([
  ['killed', 'kill', 1],
  // The API server sends it a third of the requests until a keepalive fails: after 30 s, with a timeout of 10 s.
  ['paused', 'pause', 40],
])('when the store leader is %s, writes go on and a watch misses none', async (_, fault, droppedSeconds) => {
  const { cluster, client, until, ...daemons } = await scenario({ stores: 3 });
  const { metadata } = await client.create(resources.configmaps, configMap('before'));
  const seen = [];
  const watch = new ApiClient(cluster.transport()).watch(resources.configmaps, {
    ...inDefault,
    ...metadata,
    name: undefined,
  });
  void (async () => {
    for await (const { type, object } of watch) {
      if (object.metadata.name === 'after') {
        seen.push(type);
      }
    }
  })().catch((error) => seen.push(error));
  const leader = STORES.find((name) => cluster.store.leads(name));
  daemons[fault](leader);
  // The followers wait for their election timeout of 1 to 2 s, also if the connections have closed.
  const hasSuccessor = () => STORES.some((name) => name !== leader && cluster.store.leads(name));
  expect(await until(hasSuccessor, 3)).toBeGreaterThan(0.8);
  await daemons.advance(droppedSeconds);
  await client.create(resources.configmaps, configMap('after'));
  await client.get(resources.configmaps, 'before', inDefault);
  await until(() => seen.length > 0, 1);
  expect(seen).toEqual(['ADDED']);
});

it.each([
  [2, 'etcdserver: request timed out'],
  [3, 'Timeout: request did not complete within the allotted timeout'],
])('without %i of three store members writes fail; then all is there, and no pod restarted', async (count, message) => {
  const { cluster, client, kill, advance, deploy, ready } = await scenario({ stores: 3, hollowNodes: 1 });
  await deploy('web', 1);
  await client.create(resources.configmaps, configMap('before'));
  const before = ready('web').map(identityOf);
  const followersFirst = STORES.toSorted((one, other) => cluster.store.leads(one) - cluster.store.leads(other));
  for (const name of followersFirst.slice(0, count)) {
    kill(name);
  }
  // The last member holds a write for 7 s. Without any member, it waits for the request's own timeout.
  await advance(1);
  await expect(client.create(resources.configmaps, configMap('refused'))).rejects.toThrow(message);
  await cluster.run(cluster.up());
  await advance(5);
  await client.create(resources.configmaps, configMap('after'));
  await client.get(resources.configmaps, 'before', inDefault);
  expect(ready('web').map(identityOf)).toEqual(before);
});

it('a dead API server leaves the endpoints when its lease of 15 s ends, which is checked every 10 s', async () => {
  const { cluster, client, stored, until, kill, start } = await scenario({ apiservers: 2 });
  const endpoints = () =>
    stored.get('EndpointSlice', 'default/kubernetes').endpoints.flatMap(({ addresses }) => addresses);
  await until(() => endpoints().length === 2);
  kill('apiserver-1');
  await client.create(resources.configmaps, configMap('through-the-other'));
  expect(await until(() => endpoints().join() === '10.0.1.2', 25)).toBeGreaterThanOrEqual(5);
  start('apiserver-1');
  // A server adds itself as soon as it is ready.
  await cluster.run(cluster.untilReady());
  await until(() => endpoints().length === 2, 1);
});
