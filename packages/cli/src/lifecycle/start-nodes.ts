import { allSettledOrThrow } from '@wherry/daemon';
import { architectureOf, ensureImages, sandboxImage } from '@wherry/images';
import type Docker from 'dockerode';
import type { Context } from '../context/context.ts';
import { ensureAnchor } from '../nodes/anchors.ts';
import { removeControlGroups } from '../nodes/cgroups.ts';
import { removeContainersAndNetwork } from '../nodes/containers.ts';
import { claimIpv6Gateway, ensureNetwork } from '../nodes/network.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import { type ClusterConfig, nodeAddresses, nodeNames, nodeNetworks } from '../state/config.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { containerdNodes, powerOff } from './containerd.ts';
import type { Undo } from './undo.ts';

/** The PID of each virtual node's anchor container, by node name. */
export type AnchorPids = ReadonlyMap<string, number>;

/** Creates the cluster's Docker network and the nodes' anchor containers, if missing. */
export async function startNodes(
  context: Context,
  docker: Docker,
  config: ClusterConfig,
  layout: ClusterLayout,
  undo: Undo,
): Promise<AnchorPids> {
  const prepareNetwork = async (): Promise<void> => {
    const created = await ensureNetwork(context, docker, layout, config, config.bindAddress !== LOOPBACK);
    if (created) undo.add('containers, network and cgroups', () => removeNodes(context, docker, layout));
    if (nodeNetworks(config).length > 1) await claimIpv6Gateway(docker, layout.name);
  };
  const prepareImage = async (): Promise<void> => {
    await ensureImages(docker, [sandboxImage(architectureOf((await docker.version()).Arch))]);
  };
  await allSettledOrThrow([prepareNetwork(), prepareImage()]);
  const startAnchor = async (node: string, index: number) =>
    [node, await ensureAnchor(docker, layout, node, nodeAddresses(config, index))] as const;
  return new Map(await allSettledOrThrow(nodeNames(config).map(startAnchor)));
}

/** The nodes' daemons have been stopped. */
async function removeNodes(context: Context, docker: Docker, layout: ClusterLayout): Promise<void> {
  await Promise.all(containerdNodes(layout).map((node) => powerOff(context, layout, node, 0)));
  await removeContainersAndNetwork(docker, layout.name);
  await removeControlGroups(context, layout.name);
}
