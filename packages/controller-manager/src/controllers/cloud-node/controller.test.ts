import { PROVIDED_NODE_IP, resources, uninitializedTaint } from '@wherry/api';
import { expect, onTestFinished, test } from 'vitest';
import { World } from '../../testing/world.ts';

const machine = { name: 'n1', addresses: ['10.0.0.1', 'fd00::1'], isStopped: false };
const own = { providerID: 'wherry://test/n1' };
const dedicated = { key: 'dedicated', effect: 'NoSchedule' };
const shutdown = { key: 'node.cloudprovider.kubernetes.io/shutdown', effect: 'NoSchedule' };
const readiness = (status) => ({ conditions: [{ type: 'Ready', status }] });

/** @returns the node after a minute */
async function outcome(node, machines) {
  const world = new World('cloud-node-controller', 'cloud-node-lifecycle-controller');
  onTestFinished(() => world.close());
  world.machines = machines;
  await world.client.create(resources.nodes, { ...node, metadata: { name: 'n1', ...node.metadata } });
  await world.run(60_000, 5_000);
  return world.api.list(resources.nodes)[0];
}

test.each([
  [{}, undefined, ['10.0.0.1', 'fd00::1', 'n1']],
  [{}, 'fd00::1', ['fd00::1', 'n1']],
  [own, 'fd00::1,10.0.0.1', ['fd00::1', '10.0.0.1', 'n1']],
])('a node with %j and the provided IP %s is initialized', async (spec, provided, addresses) => {
  const metadata = { annotations: provided && { [PROVIDED_NODE_IP]: provided } };
  const node = await outcome({ metadata, spec: { ...spec, taints: [uninitializedTaint, dedicated] } }, () => [machine]);
  expect(node.spec).toEqual({ ...own, taints: [dedicated] });
  expect(node.status.addresses.map(({ address }) => address)).toEqual(addresses);
  expect(node.metadata.labels['node.kubernetes.io/instance-type']).toBe('wherry');
});

test.each([
  ["another provider's", {}, { providerID: 'aws:///eu-west-1a/n1' }],
  ["another cluster's", {}, { providerID: 'wherry://test-2/n1' }],
  ['on another host', { name: 'host-4' }, {}],
  ["on another host, with a machine's name", { annotations: { [PROVIDED_NODE_IP]: '192.0.2.4' } }, {}],
])('a node that is %s is neither initialized, tainted nor deleted', async (_, metadata, id) => {
  const spec = { ...id, taints: [uninitializedTaint] };
  const node = await outcome({ metadata, spec, status: readiness('Unknown') }, () => [{ ...machine, isStopped: true }]);
  expect(node.spec).toEqual(spec);
});

const engineIsDown = () => {
  throw new Error('connect ECONNREFUSED');
};

test.each([
  ['runs', 'Unknown', own, () => [machine], own],
  ['is stopped', 'Unknown', own, () => [{ ...machine, isStopped: true }], { ...own, taints: [shutdown] }],
  ['cannot be looked up', 'Unknown', own, engineIsDown, own],
  ['cannot be looked up', 'True', { ...own, taints: [shutdown] }, engineIsDown, { ...own, taints: [] }],
  ['is gone', 'True', own, () => [], own],
  ['is gone', 'Unknown', own, () => [], undefined],
  ['is gone', 'False', own, () => [], undefined],
  ['was never known', 'Unknown', {}, () => [], {}],
])('the machine %s and Ready is %s: %j', async (_, ready, spec, machines, wanted) => {
  const node = await outcome({ spec, status: readiness(ready) }, machines);
  expect(node?.spec).toEqual(wanted);
});

test('a machine that goes long after its node has failed is noticed', async () => {
  let calls = 0;
  expect(
    await outcome({ spec: own, status: readiness('Unknown') }, () => (++calls < 8 ? [machine] : [])),
  ).toBeUndefined();
});

test('a node whose provided IP its machine does not have yet is tried again', async () => {
  let calls = 0;
  const metadata = { annotations: { [PROVIDED_NODE_IP]: '10.0.0.1' } };
  const machines = () => [++calls < 5 ? { ...machine, addresses: [] } : machine];
  const node = await outcome({ metadata, spec: { taints: [uninitializedTaint] } }, machines);
  expect(node.spec).toEqual({ ...own, taints: [] });
});
