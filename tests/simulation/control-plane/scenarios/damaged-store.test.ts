import { resources } from '@wherry/api';
import { seededRandom, silentLogger } from '@wherry/daemon';
import { createStoreClient } from '@wherry/store/client';
import { expect, it } from 'vitest';
import { simulatedConnector, storeEndpoints } from '../../../../packages/simulation/src/store/connector.ts';
import { inDefault, scenario } from './scenario.ts';

function storeOf(cluster) {
  const { world } = cluster;
  return createStoreClient({
    balancing: 'leaderOnly',
    endpoints: storeEndpoints(cluster.settings),
    connector: simulatedConnector({ ...cluster.outside, world }),
    clock: world.clock,
    random: seededRandom(1),
    logger: silentLogger,
  });
}

it.each(['mitigated', 'upstream'])(
  'with %s failures, an unreadable ConfigMap and Secret stop no other controller',
  async (failures) => {
    const { cluster, client, stored, until, deploy, kill, start, pods } = await scenario({ hollowNodes: 1, failures });
    const store = storeOf(cluster);
    const keys = ['/registry/configmaps/kube-public/broken', '/registry/secrets/kube-public/broken'];
    for (const key of keys) {
      await cluster.run(store.put({ key, value: Buffer.from('garbage') }));
    }
    await deploy('before', 1);

    for (const name of ['apiserver-1', 'controller-manager-1']) {
      kill(name);
      start(name);
    }
    const ready = cluster.run(cluster.untilReady());
    // kube-apiserver has an informer of Secrets, so it serves without becoming ready.
    if (failures === 'upstream') {
      await expect(ready).rejects.toThrow('1 informers not started yet: [*v1.Secret]');
    } else {
      await ready;
    }
    await client.delete(resources.deployments, 'before', inDefault);
    // The new manager waits for the Lease, and its garbage collector 30 s for the two resources.
    await until(() => pods('before').length === 0, 90);
    await deploy('after', 1);
    const spec = { hard: { pods: '5', configmaps: '5' } };
    await client.create(resources.resourcequotas, { metadata: { name: 'all', ...inDefault }, spec });
    const used = () => stored.get('ResourceQuota', 'default/all').status?.used ?? {};
    await until(() => used().pods === '1');
    await expect(client.list(resources.configmaps)).rejects.toThrow(keys[0]);

    for (const key of keys) {
      await cluster.run(store.deleteRange({ key }));
    }
    await cluster.run(cluster.untilReady());
    expect((await client.list(resources.configmaps)).items).not.toEqual([]);
    // The manager's informer has backed off.
    await until(() => used().configmaps === '1', 70);
  },
);

it('a stored pod that has lost its containers does not keep its kubelet from other pods', async () => {
  const { cluster, deploy, ready } = await scenario({ nodes: 1 });
  const metadata = { name: 'empty', namespace: 'default', uid: 'u', creationTimestamp: '2020-01-01T00:00:00Z' };
  const value = Buffer.from(
    JSON.stringify({ kind: 'Pod', apiVersion: 'v1', metadata, spec: { nodeName: 'node-1', containers: [] } }),
  );
  await cluster.run(storeOf(cluster).put({ key: '/registry/pods/default/empty', value }));
  await deploy('web', 1);
  expect(ready('web')).toHaveLength(1);
});
