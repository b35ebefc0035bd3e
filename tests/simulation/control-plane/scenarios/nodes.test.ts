// The timings are the defaults of kube-controller-manager: a grace period of 50 s that is checked every 5 s, against a
// Lease that is renewed every 10 s.
import { resources } from '@wherry/api';
import { expect, it } from 'vitest';
import { service } from '../load/objects.ts';
import { identityOf, nodeOf, readiness, scenario } from './scenario.ts';

const taintsOf = (node) => (node.spec.taints ?? []).map(({ key, effect }) => `${key}:${effect}`);
const UNREACHABLE = 'node.kubernetes.io/unreachable';
const ZONE = 'topology.kubernetes.io/zone';

it('the pods of a dead node leave their Service after 50 s, and are replaced 300 s later', async () => {
  const { cluster, client, stored, until, deploy, pods, ready } = await scenario({ nodes: 2 });
  const node = () => stored.get('Node', 'node-2');
  const serving = () =>
    stored
      .list('EndpointSlice')
      .flatMap(({ endpoints }) => endpoints ?? [])
      .flatMap(({ targetRef, nodeName, conditions }) =>
        targetRef?.name.startsWith('web') && conditions.ready ? nodeName : [],
      );
  await client.create(resources.services, service('default', 'web'));
  await deploy('web', 4);
  await until(() => serving().length === 4);

  await cluster.faults.target.killNode('node-2');
  expect(await until(() => readiness(node()) === 'Unknown', 60)).toBeGreaterThanOrEqual(40);
  await until(() => taintsOf(node()).length === 2, 0.1);
  expect(taintsOf(node())).toEqual([`${UNREACHABLE}:NoSchedule`, `${UNREACHABLE}:NoExecute`]);
  const evicted = () => pods('web').filter(({ metadata }) => metadata.deletionTimestamp);
  const leftSeconds = await until(() => serving().join() === 'node-1,node-1', 1);
  expect(leftSeconds + (await until(() => evicted().length === 2, 301))).toBeGreaterThan(299.5);
  await until(() => ready('web').length === 4, 5);
  expect(evicted().map(nodeOf)).toEqual(['node-2', 'node-2']);

  await cluster.faults.target.startNode('node-2');
  await until(() => evicted().length === 0 && taintsOf(node()).length === 0);
});

it.each([
  ['killed', 'kill', 'start'],
  ['paused', 'pause', 'resume'],
])('when all nodes are %s at once, none gets a NoExecute taint, and no pod restarts', async (_, begin, end) => {
  const { stored, until, advance, deploy, ready, ...daemons } = await scenario({ hollowNodes: 3 });
  const all = (status) => stored.list('Node').every((node) => readiness(node) === status);
  await deploy('web', 3, {
    tolerations: [{ key: UNREACHABLE, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 30 }],
  });
  const before = ready('web').map(identityOf);
  daemons[begin]('hollow-nodes');
  await until(() => all('Unknown'), 60);
  await advance(35);
  expect(stored.list('Node').flatMap(taintsOf)).toEqual(Array(3).fill(`${UNREACHABLE}:NoSchedule`));
  daemons[end]('hollow-nodes');
  await until(() => all('True') && ready('web').length === 3);
  expect(ready('web').map(identityOf)).toEqual(before);
});

it('the pods of a lost zone are replaced in the other', async () => {
  const { cluster, client, until, deploy, ready } = await scenario({ nodes: 3 });
  for (const [name, zone] of Object.entries({ 'node-1': 'a', 'node-2': 'a', 'node-3': 'b' })) {
    await client.patch(resources.nodes, name, { metadata: { labels: { [ZONE]: zone } } });
  }
  const spread = { maxSkew: 1, topologyKey: ZONE, whenUnsatisfiable: 'ScheduleAnyway' };
  await deploy('web', 4, {
    topologySpreadConstraints: [{ ...spread, labelSelector: { matchLabels: { app: 'web' } } }],
    tolerations: [{ key: UNREACHABLE, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 }],
  });
  const inB = () => ready('web').filter((pod) => nodeOf(pod) === 'node-3').length;
  expect(inB()).toBe(2);
  await cluster.faults.target.killNode('node-3');
  await until(() => inB() === 0 && ready('web').length === 4, 70);
});

it('the pods of a deleted Node are removed after 40 s, which is checked every 20 s', async () => {
  const { cluster, client, until, deploy, pods, ready } = await scenario({ nodes: 2 });
  await deploy('web', 2);
  await cluster.faults.target.killNode('node-2');
  await client.delete(resources.nodes, 'node-2');
  expect(await until(() => !pods('web').map(nodeOf).includes('node-2'), 81)).toBeGreaterThanOrEqual(40);
  await until(() => ready('web').length === 2);
});
