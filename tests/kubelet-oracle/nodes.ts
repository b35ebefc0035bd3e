import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { Cluster } from '../harness/cluster.ts';
import { eventually } from '../harness/eventually.ts';
import { testFolder } from '../harness/test-folder.ts';
import { ApiClient } from '../oracle/api-client.ts';
import { makeImages, removeImages } from './images.ts';
import { create, type Side, send } from './observe.ts';
import { removeOfficialNode, startOfficialNode } from './official-node.ts';
import { fixtures } from './pod-case.ts';

/** Holds the files of images and of `hostPath` volumes. */
export const scratch = testFolder('kubelet-oracle-files');
const registryPort = 17_792;
/** Has no images. On the official node, whose loopback is its own, it does not answer. */
export const emptyRegistry = `127.0.0.1:${registryPort}`;

const cluster = new Cluster({ name: 'kubelet-oracle', nodes: 1, port: 17_791 });

interface NodeStatus {
  readonly addresses: readonly { readonly type: string; readonly address: string }[];
  readonly conditions: readonly { readonly type: string; readonly status: string }[];
}

/** Starts a cluster with a node of ours and, if it is needed, the official one. Removes them after `use`. */
export async function withNodes(
  needsOfficial: boolean,
  use: (sides: Readonly<Record<'wherry' | 'official', Side>>) => Promise<void>,
): Promise<void> {
  await removeNodes();
  const registry = createServer((_, response) => response.writeHead(404).end()).listen(registryPort, '127.0.0.1');
  try {
    await Promise.all([once(registry, 'listening'), cluster.up()]);
    await makeImages(scratch);
    const api = new ApiClient(cluster.credentials().server, cluster.credentials());
    const sideOf = (n: number): Side => ({ cluster, api, node: `node-${n}`, namespace: `pods-${n}` });
    const [wherry, official] = [sideOf(1), sideOf(2)];
    const { addresses } = await prepare(wherry);
    if (needsOfficial) {
      await startOfficialNode(cluster, addresses.find(({ type }) => type === 'InternalIP')?.address ?? '');
      await prepare(official);
    }
    await use({ wherry, official }).finally(() => api.close());
  } finally {
    registry.close();
    await removeNodes();
  }
}

async function removeNodes(): Promise<void> {
  await removeOfficialNode();
  await cluster.down();
  await removeImages();
  for (const folder of [scratch, cluster.home]) rmSync(folder, { recursive: true, force: true });
}

/** Makes the side's namespace, and waits until it and the node can take pods. */
async function prepare(side: Side): Promise<NodeStatus> {
  await send(side, { method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name: side.namespace } } });
  for (const object of fixtures) await create(side, object);
  const isUsable = async (): Promise<NodeStatus> => {
    await send(side, { method: 'GET', path: `/api/v1/namespaces/${side.namespace}/serviceaccounts/default` });
    const node = (await send(side, { method: 'GET', path: `/api/v1/nodes/${side.node}` })) as { status: NodeStatus };
    const ready = node.status.conditions.find(({ type }) => type === 'Ready');
    if (ready?.status !== 'True') throw new Error(JSON.stringify(ready));
    return node.status;
  };
  return eventually(`${side.node} is Ready`, isUsable, { timeoutMs: 120_000 });
}
