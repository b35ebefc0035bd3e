// The ranges of addresses that others than a cluster use on its host.
import { join } from 'node:path';
import { type ClusterLayout, type Context, isSameFolder, readVersionedIfExists } from '@wherry/clusters/home';
import { familyOf } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { type ClusterConfig, clusterCidrFlag, nodeNetwork, REPLICAS_MAX } from '../state/config.ts';
import { layoutsIn } from '../state/kubeconfig-cluster.ts';
import { migrateRangeLabels } from '../state/migrate.ts';
import type { TakenRange } from '../state/ranges/ranges.ts';
import { ipv6PodNetwork, type Subnet, serverAddress } from '../state/ranges/subnet.ts';
import { readConfig } from '../state/stored-config.ts';
import { readHostRoutes } from './host-routes.ts';
import { bridgeOf, CLUSTER_LABEL, HOME_LABEL, networkName, PODS_LABEL, SERVICES_LABEL } from './network.ts';

export type Ranges = Pick<ClusterConfig, 'subnet' | 'clusterCidr' | 'serviceCidr' | 'ipv6'>;

export interface Surroundings {
  /** Routes, Docker networks, and the pods of the clusters that have one. */
  readonly inUse: readonly TakenRange[];
  /** What the other clusters in $WHERRY_HOME have recorded. One that is down may have left no trace on the host. */
  readonly recorded: readonly TakenRange[];
  /** What the cluster's own Docker network says, if it has one. */
  readonly own?: Ranges;
}

/**
 * @param docker undefined for a cluster that needs no engine
 * @param subnet the cluster's, in which its API servers may have addresses
 */
export async function readSurroundings(
  context: Context,
  layout: ClusterLayout,
  docker: Docker | undefined,
  subnet?: Subnet,
): Promise<Surroundings> {
  // Without an engine a cluster has no network that could overlap another.
  const warn = (text: string) => docker && context.terminal.err(text);
  const [routes, networks = []] = await Promise.all([readHostRoutes(context, warn), docker?.listNetworks()]);
  const own = networks.find(
    ({ Name, Labels }) => Name === networkName(layout.name) && isSameFolder(Labels?.[HOME_LABEL], layout.folder),
  );
  const bridges = networks.map(bridgeOf);
  const servers = Array.from({ length: REPLICAS_MAX }, (_, index) => subnet && `${serverAddress(subnet, index)}/32`);
  const ofRoutes = routes
    .filter(({ cidr, device }) => !(device === 'lo' && servers.includes(cidr)))
    // What leads to a bridge belongs to its network. Only a cluster's routes may lie outside of what that says.
    .filter(({ device, isOfCluster }) => (isOfCluster ? device !== (own && bridgeOf(own)) : !bridges.includes(device)))
    .map(({ cidr, device, isOfCluster }): TakenRange => {
      return isOfCluster
        ? { cidr, owner: 'another cluster', isCluster: true }
        : { cidr, owner: `a route through ${device}` };
    });
  const others = layoutsIn(context.home).filter(({ folder }) => folder !== layout.folder);
  return {
    inUse: [...networks.filter((network) => network !== own).flatMap(takenByNetwork), ...ofRoutes],
    recorded: others.flatMap(takenByRecord),
    ...(own && { own: rangesOfNetwork(own) }),
  };
}

/** The ranges that a newly chosen subnet must avoid. */
export const takenCidrs = ({ inUse, recorded }: Surroundings): readonly string[] =>
  [...inUse, ...recorded].map(({ cidr }) => cidr);

/** What this host reaches through links of its own, such as a VPN's, and not through Docker. */
export async function readOuterRanges(context: Context): Promise<readonly TakenRange[]> {
  const routes = await readHostRoutes(context, (text) => context.terminal.err(text));
  return routes
    .filter(({ device }) => !/^(lo|docker\d+|br-[\da-f]{12}|veth.*)$/.test(device))
    .map(({ cidr, device }) => ({ cidr, owner: `a route through ${device}` }));
}

function takenByCluster(name: string, ranges: Ranges, hasPods: boolean): readonly TakenRange[] {
  const subnets = [ranges.subnet, ranges.ipv6?.subnet].flatMap((subnet) => subnet?.cidr ?? []);
  const pods = hasPods ? clusterCidrFlag(ranges).split(',') : [];
  return [...subnets, ...pods].map((cidr) => ({ cidr, owner: `the cluster "${name}"`, isCluster: true }));
}

function takenByNetwork(network: Docker.NetworkInspectInfo): readonly TakenRange[] {
  const cluster = network.Labels?.[CLUSTER_LABEL];
  if (cluster !== undefined) {
    return takenByCluster(cluster, rangesOfNetwork(network), true);
  }
  return subnetsOf(network).map(({ cidr }) => ({ cidr, owner: `the Docker network "${network.Name}"` }));
}

function takenByRecord(layout: ClusterLayout): readonly TakenRange[] {
  try {
    const config = readConfig(layout);
    const ranges = config ?? readVersionedIfExists<Ranges>(join(layout.folder, 'machines.json'), {}, '');
    return takenByCluster(layout.name, ranges ?? {}, config !== undefined && nodeNetwork(config) !== undefined);
  } catch (error) {
    // A folder that is damaged, of a later release or another user's must not keep this cluster from starting.
    if (error instanceof Failure) {
      return [];
    }
    throw error;
  }
}

const subnetsOf = ({ IPAM }: Docker.NetworkInspectInfo): readonly Subnet[] =>
  (IPAM?.Config ?? []).map(({ Subnet: cidr = '', Gateway: gateway = '' }) => ({ cidr, gateway }));

function rangesOfNetwork(network: Docker.NetworkInspectInfo): Ranges {
  const subnet = subnetsOf(network).find(({ cidr }) => familyOf(cidr) === 'IPv4');
  const ipv6Subnet = subnetsOf(network).find(({ cidr }) => familyOf(cidr) === 'IPv6');
  const stored = { pods: network.Labels?.[PODS_LABEL], services: network.Labels?.[SERVICES_LABEL] };
  const labels = migrateRangeLabels(stored, subnet);
  const [pods = '', ipv6Pods = ipv6PodNetwork(pods)] = labels.pods.split(',');
  const [services = '', ipv6Services] = labels.services.split(',');
  return {
    ...(subnet && { subnet }),
    clusterCidr: pods,
    serviceCidr: services,
    ...(ipv6Subnet && {
      ipv6: { subnet: ipv6Subnet, clusterCidr: ipv6Pods, ...(ipv6Services && { serviceCidr: ipv6Services }) },
    }),
  };
}
