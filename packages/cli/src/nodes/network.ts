import { writeFile } from 'node:fs/promises';
import { type ClusterLayout, type Context, isSameFolder } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type Docker from 'dockerode';
import { unlessMissing } from '../engine/docker.ts';
import { runProgram } from '../host/run-program.ts';
import { type ClusterConfig, clusterCidrFlag, nodeNetworks, serviceCidrFlag } from '../state/config.ts';

export const CLUSTER_LABEL = 'io.wherry.cluster';
export const NODE_LABEL = 'io.wherry.node';
export const ROLE_LABEL = 'io.wherry.role';
/** The cluster's folder. It tells apart two users' clusters of the same name on one engine. */
export const HOME_LABEL = 'io.wherry.home';
/** The ranges of a network's cluster: for the clusters of other homes to avoid, and for one whose cluster.json is lost. */
export const PODS_LABEL = 'io.wherry.pods';
export const SERVICES_LABEL = 'io.wherry.services';

const MTU_OPTION = 'com.docker.network.driver.mtu';
const ETHERNET_MTU = 1500;
const IPV6_MTU_MIN = 1280;
const GATEWAY_MODE = 'com.docker.network.bridge.gateway_mode';

export const networkName = (cluster: string): string => `wherry-${cluster}`;

/** The name of a network's device on the host. */
export const bridgeOf = ({ Id, Options }: Docker.NetworkInspectInfo): string =>
  Options?.['com.docker.network.bridge.name'] ?? `br-${Id.slice(0, 12)}`;

/**
 * Creates the cluster's Docker network if it is missing, and replaces one that keeps out the hosts of a public cluster.
 * @param isPublic whether other machines with a route to it may reach it
 * @returns whether it was missing
 * @throws Failure if a network of that name belongs to something else
 */
export async function ensureNetwork(
  context: Context,
  docker: Docker,
  layout: ClusterLayout,
  config: ClusterConfig,
  isPublic: boolean,
): Promise<boolean> {
  const name = networkName(layout.name);
  const subnets = nodeNetworks(config);
  const owner = await ownerOfName(docker, layout.name);
  if (owner !== undefined && !isSameFolder(owner || undefined, layout.folder)) {
    const other = owner === '' ? 'something else' : `the cluster in ${owner}`;
    throw new Failure(`Docker network "${name}" belongs to ${other}: choose another --name`);
  }
  const found = await unlessMissing(docker.getNetwork(name).inspect());
  if (found !== undefined) {
    if (!isPublic || !(await dropsRoutedPackets(docker, found))) {
      return false;
    }
    // Docker cannot change a network's options. `checkNetworkOpens` has found it unused.
    await docker.getNetwork(found.Id).remove();
  }
  const routed = await hasGatewayModes(docker);
  await docker
    .createNetwork({
      Name: name,
      Driver: 'bridge',
      EnableIPv6: subnets.length > 1,
      IPAM: {
        Driver: 'default',
        Config: subnets.map(({ cidr, gateway }) => ({ Subnet: cidr, Gateway: gateway })),
      },
      Labels: {
        [CLUSTER_LABEL]: layout.name,
        [HOME_LABEL]: layout.folder,
        [PODS_LABEL]: clusterCidrFlag(config),
        [SERVICES_LABEL]: serviceCidrFlag(config),
      },
      Options: {
        ...(await mtuOption(context, docker)),
        // In any other mode, Docker 28 and later drop packets that other machines route to the bridge. A private
        // cluster gets it too, so that it can be opened while it runs: neighbours.ts keeps it closed until then.
        ...(routed && { [`${GATEWAY_MODE}_ipv4`]: 'nat-unprotected', [`${GATEWAY_MODE}_ipv6`]: 'nat-unprotected' }),
      },
      CheckDuplicate: true,
    })
    .catch((cause: unknown) => {
      throw new Failure(
        `Cannot create the Docker network "${name}" on ${subnets.map(({ cidr }) => cidr).join(' and ')}`,
        { cause },
      );
    });
  return found === undefined;
}

const hasGatewayModes = async (docker: Docker): Promise<boolean> =>
  Number.parseInt((await docker.version()).Version, 10) >= 28;

/**
 * A network that drops routed packets was made by an earlier release for a private cluster, or on an earlier Docker.
 */
const dropsRoutedPackets = async (docker: Docker, { Options }: Docker.NetworkInspectInfo): Promise<boolean> =>
  Options?.[`${GATEWAY_MODE}_ipv4`] !== 'nat-unprotected' && (await hasGatewayModes(docker));

/**
 * Call this for a public cluster, before anything is changed.
 * @throws Failure if its network must be replaced, and containers run on it
 */
export async function checkNetworkOpens(docker: Docker, layout: ClusterLayout, bindAddress: string): Promise<void> {
  const network = await unlessMissing(docker.getNetwork(networkName(layout.name)).inspect());
  const isOwn = network !== undefined && isSameFolder(network.Labels?.[HOME_LABEL], layout.folder);
  if (!isOwn || !(await dropsRoutedPackets(docker, network))) {
    return;
  }
  const running = await docker.listContainers({ filters: { network: [network.Id] } });
  if (running.length === 0) {
    return;
  }
  const others = running.filter(({ Labels }) => Labels[CLUSTER_LABEL] !== layout.name);
  const names = others.map(({ Names }) => Names[0]?.slice(1)).join(', ');
  const steps = `${hintFor(layout, 'down')} and then ${hintFor(layout, `up --bind-address ${bindAddress}`)}`;
  throw new Failure(
    `Cannot open cluster "${layout.name}" to other hosts: Docker 28 and later drop what they send to its network, which lacks the gateway mode nat-unprotected. ${others.length === 0 ? 'Run' : `Disconnect ${names} from "${network.Name}", and run`} ${steps}, which replaces the network. Pods then restart, and data stay`,
  );
}

/**
 * Docker gives a new network an MTU of 1500, whatever its default bridge or the machine's link has. Where a VPN drops
 * larger packets silently, pods' connections would hang, so take the lower of those two.
 */
export async function mtuOption(context: Context, docker: Docker): Promise<Record<string, string>> {
  const configured = (await unlessMissing(docker.getNetwork('bridge').inspect()))?.Options?.[MTU_OPTION];
  const uplink = Math.max(IPV6_MTU_MIN, await uplinkMtu(context));
  return { [MTU_OPTION]: String(Math.min(Number(configured ?? ETHERNET_MTU), uplink)) };
}

/** The MTU of the link to the Internet; infinite if there is none, or no `ip` to ask. */
async function uplinkMtu(context: Context): Promise<number> {
  const ip = context.platform === 'linux' ? findSystemProgram('ip', context.environment) : undefined;
  if (ip === undefined) {
    return Infinity;
  }
  try {
    // A lookup also follows the policy rules of WireGuard. It sends nothing; the address is one of RFC 5737.
    const route = await runProgram(ip, ['route', 'get', '198.51.100.1'], context);
    const device = / dev (\S+)/.exec(route)?.[1] ?? 'lo';
    const link = await runProgram(ip, ['link', 'show', 'dev', device], context);
    const mtu = / mtu (\d+)/.exec(link)?.[1];
    return mtu === undefined ? Infinity : Number(mtu);
  } catch (error) {
    // "Network is unreachable".
    if (error instanceof Failure) {
      return Infinity;
    }
    throw error;
  }
}

/**
 * Disables duplicate address detection on the bridge, which would delay binding its IPv6 address by two seconds. Call
 * it before the first container joins the network.
 */
export async function claimIpv6Gateway(docker: Docker, cluster: string): Promise<void> {
  const bridge = bridgeOf(await docker.getNetwork(networkName(cluster)).inspect());
  for (const setting of ['dad_transmits', 'router_solicitation_delay']) {
    await writeFile(`/proc/sys/net/ipv6/conf/${bridge}/${setting}`, '0');
  }
}

/**
 * The folder of the cluster whose network or nodes have this name on the engine. `docker network prune` leaves the nodes.
 * @returns undefined if there are neither, and '' if the network is no cluster's
 */
export async function ownerOfName(docker: Docker, cluster: string): Promise<string | undefined> {
  const network = await unlessMissing(docker.getNetwork(networkName(cluster)).inspect());
  if (network !== undefined) {
    return network.Labels?.[HOME_LABEL] ?? '';
  }
  const label = [`${CLUSTER_LABEL}=${cluster}`, `${ROLE_LABEL}=anchor`];
  const [anchor] = await docker.listContainers({ all: true, filters: { label } });
  return anchor?.Labels[HOME_LABEL];
}
