import { Failure } from '@wherry/kubectl/failure';
import type { EtcdFlags, ExternalEtcd } from './external-etcd.ts';
import type { ExtraFlagChanges, ExtraFlags } from './extra-flags.ts';
import { nodeAddress, type Subnet } from './subnet.ts';

export type Runtime = 'docker' | 'hollow';
export type Profile = 'upstream' | 'fast';
export type IpFamily = 'ipv4' | 'dual';

/** What a cluster consists of. Decided by the first `up`, kept in cluster.json, changed only by flags given later. */
export interface ClusterConfig {
  readonly name: string;
  /** Members of the store; decided for good by the first `up`. */
  readonly stores: number;
  /** Who of them is one now, since one was removed, added or lost; absent: all, as the cluster was made. */
  readonly storeMembers?: readonly string[];
  /** Where the objects are kept instead; the store's members are not started then. */
  readonly etcd?: ExternalEtcd;
  /** With more than one, each has an address of its own and a balancer stands in front. */
  readonly apiservers: number;
  readonly schedulers: number;
  readonly controllerManagers: number;
  /** Name servers; one when absent. */
  readonly dns?: number;
  readonly nodes: number;
  readonly runtime: Runtime;
  /** Simulated nodes beside the others, all in one process; none when absent. */
  readonly hollowNodes?: number;
  /** Network of all pods, where it is not the usual one; once wider, it stays so. */
  readonly clusterCidr?: string;
  /** Why nodes are hollow although nobody asked for it. */
  readonly hollowReason?: string;
  /** How fast failures are noticed; see `timings`. */
  readonly profile: Profile;
  /** Daemons can be told to fail: docs/lab. */
  readonly faultInjection?: boolean;
  /** Whether pods get their requests by what they use; see docs/vertical-pod-autoscaling.md. */
  readonly verticalPodAutoscaler?: boolean;
  /** They override those that `up` derives. */
  readonly extraFlags?: ExtraFlags;
  /** The one address that the API listens on beside loopback and the nodes' bridge; absent: all of this host's. */
  readonly bindAddress?: string;
  readonly ports: Ports;
  /** Addresses of the cluster's own, for its virtual nodes and several API servers; absent without either. */
  readonly subnet?: Subnet;
  /** What a dual-stack cluster has besides its IPv4 networks; decided for good by the first `up`. */
  readonly ipv6?: Ipv6Networks;
}

export interface Ipv6Networks {
  /** Network of all pods. */
  readonly clusterCidr: string;
  /** Of the virtual nodes; absent without any. */
  readonly subnet?: Subnet;
}

/** Ports of the daemons on this host; virtual nodes have addresses and so all ports of their own. */
export interface Ports {
  /** Where everybody reaches the API: the API server, or the balancer in front of several. */
  readonly apiserver: number;
  /** Of each API server behind a balancer, at its own address: endpoints of one Service share one port. */
  readonly balanced: number;
  readonly balancerHealth: number;
  readonly stores: readonly StorePorts[];
  readonly schedulers: readonly number[];
  readonly controllerManagers: readonly number[];
  readonly dns: number;
  readonly dnsHealth: number;
  /** Of the second name server and those after it; absent as long as there was one. */
  readonly moreDns?: readonly DnsPorts[];
  /** Absent in clusters made before there was one. */
  readonly metricsServer?: number;
  /** Absent in clusters that were made before there was one. */
  readonly localPath?: number;
  /** Absent in clusters that were made before there was one. */
  readonly ingress?: IngressPorts;
  /** Absent as long as there was none. */
  readonly verticalPodAutoscaler?: number;
  /** First of two ports for each hollow node, which all share this host's address. */
  readonly hollowNodes: number;
  /** First of two ports of the process that holds many hollow nodes; absent as long as there was none. */
  readonly hollowProcess?: number;
  /** Of `up --publish`, each with the port of its balancer's health check. */
  readonly published?: readonly (PublishedPort & { readonly health: number })[];
}

/** A port of 127.0.0.1 that leads to a NodePort, or to a port of the ingress controller. */
export interface PublishedPort {
  readonly port: number;
  readonly target: number;
}

/** The first two are at the address of the cluster's own network. */
export interface IngressPorts {
  readonly http: number;
  readonly https: number;
  readonly health: number;
}

export interface DnsPorts {
  readonly port: number;
  readonly health: number;
}

export interface StorePorts {
  readonly client: number;
  readonly peer: number;
  readonly metrics: number;
}

/** Upstream's ports, taken when they are free. */
export const usualPorts: Ports = {
  apiserver: 6443,
  balanced: 6444,
  balancerHealth: 10261,
  stores: [{ client: 2379, peer: 2380, metrics: 2381 }],
  schedulers: [10259],
  controllerManagers: [10257],
  dns: 10053,
  dnsHealth: 10054,
  metricsServer: 4443,
  localPath: 10262,
  ingress: { http: 80, https: 443, health: 10254 },
  hollowNodes: 11250,
};

/** `up`'s flags; what is not given stays as it was, or takes its default on the first `up`. */
export interface UpFlags extends EtcdFlags, ExtraFlagChanges {
  readonly stores?: number;
  readonly apiservers?: number;
  readonly schedulers?: number;
  readonly controllerManagers?: number;
  readonly dns?: number;
  readonly nodes?: number;
  readonly hollowNodes?: number;
  readonly runtime?: Runtime;
  readonly profile?: Profile;
  readonly ipFamily?: IpFamily;
  readonly enableFaultInjection?: boolean;
  readonly verticalPodAutoscaler?: boolean;
  readonly port?: number;
  readonly bindAddress?: string;
  /** `[PORT:]TARGET`, or `PORT-` to take one back. */
  readonly publish?: readonly string[];
  /** Run inside a container even where the cluster could run on the host. */
  readonly inContainer?: boolean;
  /** Install missing packages without asking. */
  readonly yes?: boolean;
}

export const NODES_DEFAULT = 3;
/** More would not fit the addresses that a cluster's network has below the API server's and above the anchors'. */
export const NODES_MAX = 100;
/** What the wide cluster network has room for, with some to spare. */
export const HOLLOW_NODES_MAX = 10_000;

/** Of API servers, schedulers, controller-managers and name servers each; more would only wait. */
export const SEVERAL_MAX = 9;
const storeCounts: readonly number[] = [1, 3, 5];

/** @throws Failure for what cannot be */
export function checkFlags(flags: UpFlags, recorded: ClusterConfig | undefined): void {
  const several = [
    ['API server', 'apiservers', flags.apiservers],
    ['scheduler', 'schedulers', flags.schedulers],
    ['controller-manager', 'controller-managers', flags.controllerManagers],
    ['name server', 'dns', flags.dns],
  ] as const;
  for (const [what, flag, count] of several) {
    if (count === undefined) continue;
    if (count < 1) throw new Failure(`Cannot start ${count} ${what}s: a cluster needs one (--${flag} 1)`);
    if (count > SEVERAL_MAX)
      throw new Failure(`Cannot start ${count} ${what}s: at most ${SEVERAL_MAX} (--${flag} ${SEVERAL_MAX})`);
  }
  checkStores(flags.stores, recorded);
  const { nodes, hollowNodes } = flags;
  if (hollowNodes !== undefined && hollowNodes > HOLLOW_NODES_MAX)
    throw new Failure(`Cannot start ${hollowNodes} hollow nodes: at most ${HOLLOW_NODES_MAX}`);
  if (nodes !== undefined && nodes > NODES_MAX)
    throw new Failure(`Cannot start ${nodes} nodes: at most ${NODES_MAX} on one machine`);
  if (recorded === undefined) return;
  if (nodes !== undefined && nodes < recorded.nodes) {
    throw new Failure(
      `Cannot shrink cluster "${recorded.name}" from ${recorded.nodes} nodes to ${nodes}: stop one with "wherry node kill", or start over with "wherry down --delete"`,
    );
  }
  const family: IpFamily = recorded.ipv6 === undefined ? 'ipv4' : 'dual';
  if (flags.ipFamily !== undefined && flags.ipFamily !== family) {
    throw new Failure(
      `Cannot change the IP family of cluster "${recorded.name}" from ${family} to ${flags.ipFamily}: it is fixed when the cluster is made. Use another --name, or start over with "wherry down --delete"`,
    );
  }
  if (flags.runtime !== undefined && flags.runtime !== recorded.runtime && recorded.nodes > 0) {
    throw new Failure(
      `Cannot change the runtime of cluster "${recorded.name}" from ${recorded.runtime} to ${flags.runtime}: take it down with "wherry down --delete" first, or use another --name`,
    );
  }
}

/** An even number of members bears no more losses than the odd one below it; more than five only make writes slower. */
function checkStores(stores: number | undefined, recorded: ClusterConfig | undefined): void {
  if (stores === undefined) return;
  if (!storeCounts.includes(stores))
    throw new Failure(
      `Cannot start ${stores} store${stores === 1 ? '' : 's'}: a store has 1, 3 or 5 members (--stores 3)`,
    );
  if (recorded === undefined || stores === recorded.stores) return;
  throw new Failure(
    `Cannot change the store of cluster "${recorded.name}" from ${recorded.stores} to ${stores} members: its members are fixed when it is made. Use another --name, or start over with "wherry down --delete"`,
  );
}

/** The Docker network in which the nodes live; undefined when they do not live in one. */
export function nodeNetwork({ nodes, runtime, subnet }: ClusterConfig): Subnet | undefined {
  return nodes > 0 && runtime === 'docker' ? subnet : undefined;
}

/** All networks in which the nodes live, IPv4 first. */
export function nodeNetworks(config: ClusterConfig): readonly Subnet[] {
  const first = nodeNetwork(config);
  return first === undefined ? [] : [first, config.ipv6?.subnet].filter((subnet) => subnet !== undefined);
}

/** Addresses of a node in those networks. @param index from 0 */
export const nodeAddresses = (config: ClusterConfig, index: number): readonly string[] =>
  nodeNetworks(config).map((subnet) => nodeAddress(subnet, index));

export const nodeNames = (config: Pick<ClusterConfig, 'nodes'>): readonly string[] =>
  Array.from({ length: config.nodes }, (_, index) => `node-${index + 1}`);

const serviceCidr = '10.96.0.0/12';
const ipv6ServiceCidr = 'fd00:10:96::/112';
export const serviceIp = '10.96.0.1';
export const dnsIp = '10.96.0.10';
/** Room for 256 nodes. */
export const clusterCidr = '10.244.0.0/16';
/** Room for 16,384, the usual network included. */
export const wideClusterCidr = '10.192.0.0/10';

/** As daemons' flags take them: one range, or one of each family. */
export const clusterCidrsOf = (config: Pick<ClusterConfig, 'clusterCidr' | 'ipv6'>): string =>
  [config.clusterCidr ?? clusterCidr, config.ipv6?.clusterCidr].filter((cidr) => cidr !== undefined).join();
export const serviceCidrsOf = ({ ipv6 }: Pick<ClusterConfig, 'ipv6'>): string =>
  [serviceCidr, ...(ipv6 === undefined ? [] : [ipv6ServiceCidr])].join();
export const clusterDomain = 'cluster.local';
