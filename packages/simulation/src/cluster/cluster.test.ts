import { resources } from '@wherry/api';
import { expect, it } from 'vitest';
import { SimulatedCluster } from './cluster.ts';

const labels = { app: 'web' };
const deployment = {
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    replicas: 3,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web' }] } },
  },
};

async function deploy(seed) {
  const cluster = new SimulatedCluster({ seed, nextTurn: setImmediate, stores: 3 });
  await cluster.run(cluster.up());
  await cluster.run(cluster.client.create(resources.deployments, deployment));
  await cluster.advance(5_000);
  const { items } = await cluster.run(cluster.client.list(resources.pods, { namespace: 'default' }));
  const audited = cluster
    .process('apiserver-1')
    .log.lines()
    .map((line) => JSON.parse(line))
    .filter(({ kind, objectRef }) => kind === 'Event' && objectRef.resource === 'pods');
  return { pods: items.map(({ metadata }) => metadata.name), audited, hash: cluster.world.trace.hash };
}

it('gives a Deployment its pods, the same way each time', async () => {
  const first = await deploy(1);
  expect(first.pods).toHaveLength(3);
  expect(first.audited.filter(({ verb }) => verb === 'create')).toHaveLength(3);
  expect(await deploy(1)).toEqual(first);
});

it('an idle node writes no status between two reports', async () => {
  const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, nodes: 1 });
  const versionAfter = async (ms) => {
    await cluster.advance(ms);
    return (await cluster.run(cluster.client.get(resources.nodes, 'node-1'))).metadata.resourceVersion;
  };
  await cluster.run(cluster.up());
  expect(await versionAfter(15_000)).toBe(await versionAfter(25_000));
});
