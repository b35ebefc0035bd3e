import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { leaveOut } from '../../harness/left-out.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { officialFolder } from '../../harness/official-programs.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { testRuntime } from '../../harness/test-runtime.ts';
import { ApiClient } from '../apiserver/api-client.ts';
import { images, makeImages, removeImages } from './images.ts';
import { create, makeNamespace, type Side, send } from './observe.ts';
import { removeOfficialNode, startOfficialNode } from './official-node.ts';
import { fixtures } from './pod-case.ts';
import { detachLoopDevices, startDrivers } from './storage.ts';

/** Holds the files of images and of `hostPath` volumes. */
export const scratch = testFolder('kubelet-oracle-files');
const registryPort = 17_792;
/** Has no images. On the official node, whose loopback is its own, it does not answer. */
export const emptyRegistry = `127.0.0.1:${registryPort}`;

export const hasCgroupV1 = existsSync('/sys/fs/cgroup/cpuset/cpuset.cpus');
if (!hasCgroupV1) {
  leaveOut('the official node is set up for cgroup v1, and this machine has none');
}
export const canRun = async (): Promise<boolean> => hasCgroupV1 && (await officialFolder(['kubelet'])) !== undefined;

const onContainerd = testRuntime === 'containerd';
// Like the official node, it has the files of this machine.
const flags = [...longTimers, '--mount=/', ...(onContainerd ? ['--runtime=containerd'] : [])];
const cluster = new Cluster({ name: 'kubelet-oracle', nodes: 1, port: 17_791, flags });

interface NodeStatus {
  readonly addresses: readonly { readonly type: string; readonly address: string }[];
  readonly conditions: readonly { readonly type: string; readonly status: string }[];
}

interface ReadNode {
  readonly spec: { readonly taints?: readonly object[] };
  readonly status: NodeStatus;
}

interface Needs {
  readonly official: boolean;
  readonly containerd2?: boolean;
  readonly csi?: boolean;
}

/** Starts a cluster with Wherry's node and what else is needed. Removes them after `use`. */
export async function withNodes(
  needs: Needs,
  use: (sides: Readonly<Record<'wherry' | 'official', Side>>) => Promise<void>,
): Promise<void> {
  await removeNodes();
  const registry = createServer((_, response) => response.writeHead(404).end()).listen(registryPort, '127.0.0.1');
  let stopDrivers = (): void => {};
  try {
    await Promise.all([once(registry, 'listening'), upWithStrictUmask()]);
    await makeImages(scratch);
    if (onContainerd) {
      for (const image of images) {
        await cluster.wherryOk(['image', 'load', image]);
      }
    }
    const api = new ApiClient(cluster.credentials().server, cluster.credentials());
    const side = (n: number, root: string, enter: readonly string[]): Side => ({
      cluster,
      api,
      node: `node-${n}`,
      namespace: `pods-${n}`,
      root,
      enter,
    });
    const wherry = side(1, cluster.path('data/node-1'), []);
    const { addresses } = await prepare(wherry);
    const address = addresses.find(({ type }) => type === 'InternalIP')?.address ?? '';
    const enter = needs.official ? await startOfficialNode(cluster, address, needs.containerd2 === true) : [];
    const official = side(2, '/var/lib/kubelet', enter);
    if (needs.official) {
      await prepare(official);
    }
    if (needs.csi) {
      stopDrivers = await startDrivers(needs.official ? [wherry, official] : [wherry]);
    }
    await use({ wherry, official }).finally(() => api.close());
  } finally {
    registry.close();
    stopDrivers();
    await removeNodes();
  }
}

/** The modes that pods see must not depend on the umask of the user who starts their node. */
async function upWithStrictUmask(): Promise<void> {
  const own = process.umask(0o077);
  await cluster.up().finally(() => process.umask(own));
}

async function removeNodes(): Promise<void> {
  await removeOfficialNode();
  await cluster.down();
  await removeImages();
  await detachLoopDevices(scratch);
  for (const folder of [scratch, cluster.home]) {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Makes the side's namespace, and waits until it and the node can take pods. */
async function prepare(side: Side): Promise<NodeStatus> {
  await makeNamespace(side);
  for (const object of fixtures) {
    await create(side, object);
  }
  const isUsable = async (): Promise<NodeStatus> => {
    const node = (await send(side, { method: 'GET', path: `/api/v1/nodes/${side.node}` })) as ReadNode;
    const ready = node.status.conditions.find(({ type }) => type === 'Ready');
    if (ready?.status !== 'True') {
      throw new Error(JSON.stringify(ready));
    }
    // The NoExecute taint of a node that was not Ready stays until the next check of the nodes.
    if (node.spec.taints !== undefined) {
      throw new Error(JSON.stringify(node.spec.taints));
    }
    return node.status;
  };
  return eventually(`${side.node} is Ready`, isUsable);
}
