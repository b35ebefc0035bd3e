import { join } from 'node:path';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { allSettledOrThrow } from '@wherry/daemon';
import { architectureOf, ensureImages, sandboxImage } from '@wherry/images';
import { holdOnNode, isUnplugged } from '@wherry/presets';
import type Docker from 'dockerode';
import { ensureAnchor } from '../nodes/anchors.ts';
import { removeControlGroups } from '../nodes/cgroups.ts';
import { removeContainersAndNetwork } from '../nodes/containers.ts';
import { admitNeighbours, keepOutNeighbours } from '../nodes/neighbours.ts';
import { bridgeOf, claimIpv6Gateway, ensureNetwork, networkName } from '../nodes/network.ts';
import { plugNode } from '../nodes/node-link.ts';
import { isPrivate } from '../specs/addresses.ts';
import { type ClusterConfig, clusterCidrFlag, nodeAddresses, nodeNames, nodeNetworks } from '../state/config.ts';
import { faultsInForce } from '../state/fault-records.ts';
import { containerdNodes, powerOff } from './containerd.ts';
import { unmountBelow } from './remove-folder.ts';
import type { Undo } from './undo.ts';

/** The PID of each virtual node's anchor container, by node name. */
export type AnchorPids = ReadonlyMap<string, number>;

/** Creates the cluster's Docker network, if missing. */
export async function startNetwork(
  context: Context,
  docker: Docker,
  config: ClusterConfig,
  layout: ClusterLayout,
  undo: Undo,
): Promise<void> {
  const created = await ensureNetwork(context, docker, layout, config, !isPrivate(config));
  if (created) {
    undo.add('containers, network and cgroups', () => removeNodes(context, docker, layout));
  }
  if (nodeNetworks(config).length > 1) {
    await claimIpv6Gateway(docker, layout.name);
  }
}

/**
 * Creates the nodes' anchor containers, if missing and no fault keeps the node down. No neighbour reaches those of a private cluster.
 * @param network resolves when the network exists
 */
export async function startNodes(
  context: Context,
  docker: Docker,
  config: ClusterConfig,
  layout: ClusterLayout,
  network: Promise<void>,
): Promise<AnchorPids> {
  const prepareFilter = async (): Promise<void> => {
    await network;
    await filterNeighbours(context, docker, config, layout);
  };
  const prepareImage = async (): Promise<void> => {
    await ensureImages(docker, [sandboxImage(architectureOf((await docker.version()).Arch))]);
  };
  await allSettledOrThrow([prepareFilter(), prepareImage()]);
  const startAnchor = async (node: string, index: number) =>
    [node, await bootNode(context, docker, layout, node, nodeAddresses(config, index))] as const;
  const faults = faultsInForce(layout, context.clock.now());
  const anchors = nodeNames(config).flatMap((node, index) =>
    holdOnNode(faults, node) ? [] : startAnchor(node, index),
  );
  return new Map(await allSettledOrThrow(anchors));
}

/** Call it before a node boots: `down` and a reboot of this host remove the rules, and Docker may have none of its own. */
export async function filterNeighbours(
  context: Context,
  docker: Docker,
  config: ClusterConfig,
  layout: ClusterLayout,
): Promise<void> {
  if (!isPrivate(config)) {
    return admitNeighbours(context, layout.name);
  }
  const bridge = bridgeOf(await docker.getNetwork(networkName(layout.name)).inspect());
  const ranges = [...nodeNetworks(config).map(({ cidr }) => cidr), ...clusterCidrFlag(config).split(',')];
  await keepOutNeighbours(context, layout.name, bridge, ranges);
}

/**
 * Works like `ensureAnchor`. A node that a fault has disconnected stays disconnected, although it gets a new link.
 * @returns the anchor's PID
 */
export async function bootNode(
  context: Context,
  docker: Docker,
  layout: ClusterLayout,
  node: string,
  addresses: readonly string[],
): Promise<number> {
  const pid = await ensureAnchor(docker, layout, node, addresses);
  if (isUnplugged(faultsInForce(layout, context.clock.now()), node)) {
    await plugNode(context, layout.name, node, false);
  }
  return pid;
}

/**
 * Removes what a virtual node has left in this host's kernel, and a reboot would clear: its cgroups, and the mounts of
 * its volumes with all that was kept in memory. The official kubelet waits 6 s for each cgroup of a dead container.
 * End the node's daemons and containers first.
 */
export async function clearKernelState(context: Context, layout: ClusterLayout, node: string): Promise<void> {
  await unmountBelow(context, join(layout.data, node));
  await removeControlGroups(context, layout.name, node);
}

/** The nodes' daemons have been stopped. */
async function removeNodes(context: Context, docker: Docker, layout: ClusterLayout): Promise<void> {
  await Promise.all(containerdNodes(layout).map((node) => powerOff(context, layout, node, 0)));
  await removeContainersAndNetwork(docker, layout.name);
  await admitNeighbours(context, layout.name);
  await removeControlGroups(context, layout.name);
}
