// docs/operate/cloud-controllers.md on real nodes. The official kubelet is node-2, and belongs to another provider.
import { rmSync } from 'node:fs';
import { getCondition, PROVIDED_NODE_IP, resources } from '@wherry/api';
import { unlessNotFound } from '@wherry/client';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { succeed } from '../../harness/run.ts';
import { makeImages, removeImages } from './images.ts';
import { canRun, scratch } from './nodes.ts';
import { removeOfficialNode, startOfficialNode } from './official-node.ts';

const flags = ['--kubelet-arg=cloud-provider=external', '--kube-controller-manager-arg=cloud-provider=external'];
const cluster = new Cluster({ name: 'cloud-provider', nodes: 1, port: 17_795, flags });
const UNINITIALIZED = 'node.cloudprovider.kubernetes.io/uninitialized';

const node = (name) => cluster.withClient((client) => unlessNotFound(client.get(resources.nodes, name)));
const taintsOf = async (name) => ((await node(name)).spec.taints ?? []).map(({ key }) => key);
const patchStatus = (name, status) =>
  cluster.withClient((client) => client.patch(resources.nodes, name, { status }, { subresource: 'status' }));
const balancerOf = async () => (await cluster.get(['service', 'web'])).status.loadBalancer.ingress;

/** What a cloud controller reads, with the node's name and address masked. */
async function registration(name) {
  const { metadata, spec, status } = await node(name);
  const seen = JSON.stringify({ taints: spec.taints, addresses: status.addresses });
  return JSON.parse(seen.replaceAll(metadata.annotations[PROVIDED_NODE_IP], 'IP').replaceAll(name, 'NAME'));
}

async function removeAll() {
  await removeOfficialNode();
  await cluster.down();
  await removeImages();
  for (const folder of [scratch, cluster.home]) {
    rmSync(folder, { recursive: true, force: true });
  }
}

describe.skipIf(!(await canRun()))('kubelets with --cloud-provider=external (cgroup v1 only)', () => {
  beforeAll(async () => {
    await removeOfficialNode();
    await cluster.up();
    await makeImages(scratch);
    const address = (await node('node-1')).metadata.annotations[PROVIDED_NODE_IP];
    await startOfficialNode(cluster, address, false, ['--cloud-provider=external', '--provider-id=acme://m-2']);
    await cluster.kubectlOk(['create', 'service', 'loadbalancer', 'web', '--tcp=80']);
  });
  afterAll(removeAll);

  it('register as the official one does', async () => {
    await eventually('only the cloud taint is left', async () =>
      expect(await taintsOf('node-2')).toEqual([UNINITIALIZED]),
    );
    expect(await registration('node-1')).toEqual(await registration('node-2'));
    expect((await node('node-2')).spec.providerID).toBe('acme://m-2');
    expect(await balancerOf()).toBeUndefined();
  });

  it.each(['node-1', 'node-2'])(
    '%s keeps the addresses of a controller, and fills in its own if there are none',
    async (name) => {
      const own = (await node(name)).status.addresses;
      const addresses = [own[0], { type: 'ExternalIP', address: '198.51.100.7' }];
      // The wrong condition makes the kubelet report.
      await patchStatus(name, { addresses, conditions: [{ type: 'Ready', status: 'Unknown' }] });
      await eventually('the kubelet has reported', async () =>
        expect(getCondition((await node(name)).status.conditions, 'Ready').status).toBe('True'),
      );
      expect((await node(name)).status.addresses).toEqual(addresses);
      await patchStatus(name, { addresses: null });
      await eventually('its own are back', async () => expect((await node(name)).status.addresses).toEqual(own));
    },
  );

  it('are initialized once the local provider is on, if they are its own', async () => {
    await cluster.wherryOk(['up', '--kube-controller-manager-arg=cloud-provider-']);
    await eventually('node-1 takes pods', async () => expect(await taintsOf('node-1')).toEqual([]));
    expect((await node('node-1')).spec.providerID).toBe('wherry://cloud-provider/node-1');
    await eventually('the Service has an address', async () => expect(await balancerOf()).toHaveLength(1));
    expect(await taintsOf('node-2')).toEqual([UNINITIALIZED]);
  });

  it('are tainted when their machine stops, and deleted when it is gone', async () => {
    await removeOfficialNode();
    await cluster.wherryOk(['node', 'kill', 'node-1']);
    await eventually('node-1 counts as shut down', async () =>
      expect(await taintsOf('node-1')).toContain('node.cloudprovider.kubernetes.io/shutdown'),
    );
    await succeed('docker', ['rm', 'wherry-cloud-provider-node-1']);
    await eventually('node-1 is deleted', async () => expect(await node('node-1')).toBeUndefined());
    await cluster.wherryOk(['node', 'start', 'node-1']);
    await eventually('the new node-1 takes pods', async () => expect(await taintsOf('node-1')).toEqual([]));
    // Whether it also has the NoExecute taint depends on which of the two nodes failed first.
    expect([...new Set(await taintsOf('node-2'))]).toEqual([UNINITIALIZED, 'node.kubernetes.io/unreachable']);
  });
});
