import { PROVIDED_NODE_IP, resources, uninitializedTaint } from '@wherry/api';
import { expect, it } from 'vitest';
import { readiness, scenario } from './scenario.ts';

const external = '--cloud-provider=external';
const taintsOf = (node) => (node.spec.taints ?? []).map(({ key }) => key);
const SHUTDOWN = 'node.cloudprovider.kubernetes.io/shutdown';

it('the local provider initializes nodes, taints a stopped one, and deletes one without a machine', async () => {
  const { cluster, client, stored, until, deploy } = await scenario({ nodes: 2, args: { kubelet: [external] } });
  const node = (name) => stored.get('Node', name);
  await deploy('web', 1);
  expect(node('node-2').spec).toMatchObject({ providerID: 'wherry://default/node-2' });

  await cluster.faults.target.killNode('node-2');
  await until(() => readiness(node('node-2')) === 'Unknown', 60);
  await until(() => taintsOf(node('node-2')).includes(SHUTDOWN), 1);
  await cluster.faults.target.startNode('node-2');
  await until(() => taintsOf(node('node-2')).length === 0);

  await client.create(resources.nodes, {
    metadata: { name: 'node-3' },
    spec: { providerID: 'wherry://default/node-3' },
  });
  await until(() => node('node-3') === undefined, 1);
});

it('with the local provider turned off, a node waits for another, and keeps the addresses that this gives it', async () => {
  const args = { kubelet: [external], 'controller-manager': [external] };
  const { client, stored, until, advance, kill, start } = await scenario({ nodes: 1, args });
  const node = () => stored.get('Node', 'node-1');
  const own = [
    { type: 'InternalIP', address: node().metadata.annotations[PROVIDED_NODE_IP] },
    { type: 'Hostname', address: 'node-1' },
  ];
  await advance(5);
  expect(node().spec).toEqual({ podCIDR: '10.244.0.0/24', podCIDRs: ['10.244.0.0/24'], taints: [uninitializedTaint] });
  expect(node().status.addresses).toEqual(own);

  const setAddresses = (addresses) =>
    client.patch(resources.nodes, 'node-1', { status: { addresses } }, { subresource: 'status' });
  const addresses = [own[0], { type: 'ExternalIP', address: '198.51.100.7' }];
  await setAddresses(addresses);
  await client.patch(resources.nodes, 'node-1', { metadata: { annotations: null }, spec: { taints: null } });
  kill('kubelet-node-1');
  start('kubelet-node-1');
  await until(() => node().metadata.annotations?.[PROVIDED_NODE_IP] !== undefined);
  expect([node().status.addresses, taintsOf(node())]).toEqual([addresses, []]);

  await setAddresses(null);
  await until(() => node().status.addresses !== undefined);
  expect(node().status.addresses).toEqual(own);
});

it('a kubelet registers with its --provider-id, and the local provider leaves that node alone', async () => {
  const { stored, advance } = await scenario({ nodes: 1, args: { kubelet: [external, '--provider-id=acme://m-1'] } });
  await advance(5);
  expect(stored.get('Node', 'node-1').spec).toMatchObject({ providerID: 'acme://m-1', taints: [uninitializedTaint] });
});
