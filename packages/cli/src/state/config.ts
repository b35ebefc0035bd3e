import { counted } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { ExtraFlagChanges, ExtraFlags, FailureChanges, FailureSettings, Profile } from '@wherry/presets';
import { hintFor } from '@wherry/presets';
import { changeDisabled, type OptionalAddon } from './disabled-addons.ts';
import type { EtcdFlags, ExternalEtcd } from './external-etcd.ts';
import type { OfficialFlags, OfficialPrograms } from './official.ts';
import { parseRangeFlags, type RangeFlags } from './ranges/range-flags.ts';
import { addressIn, IPV6_SERVICE_CIDR, SERVICE_CIDR, type TakenRange } from './ranges/ranges.ts';
import { nodeAddress, type Subnet } from './ranges/subnet.ts';

export type Runtime = 'docker' | 'containerd' | 'hollow';
export type { Profile };
export type IpFamily = 'ipv4' | 'dual';

/** The desired state of a cluster. The first `up` writes it to cluster.json, and flags of later ones change it. */
export interface ClusterConfig extends FailureSettings {
  readonly name: string;
  /** Number of store members; fixed by the first `up`. */
  readonly stores: number;
  /** The current members, once one has been added, removed or lost. Absent: all original members. */
  readonly storeMembers?: readonly string[];
  /** The store's quota, if not the default. Once raised, it stays: the store may hold more than the default allows. */
  readonly storeQuotaBytes?: number;
  /** An external etcd to use instead of the store, whose members are then not started. */
  readonly etcd?: ExternalEtcd;
  /** With more than one API server, each has its own address and a balancer runs in front of them. */
  readonly apiservers: number;
  readonly schedulers: number;
  readonly controllerManagers: number;
  /** Number of DNS servers; 1 if absent. */
  readonly dns?: number;
  readonly nodes: number;
  readonly runtime: Runtime;
  /** Additional hollow nodes, all in one process; 0 if absent. */
  readonly hollowNodes?: number;
  /** The pod CIDR, if not the default. Once widened, it never shrinks. */
  readonly clusterCidr?: string;
  /** The Service CIDR, if not the default; fixed by the first `up`. */
  readonly serviceCidr?: string;
  /** Why the nodes fell back to the hollow runtime, if the user did not ask for it. */
  readonly hollowReason?: string;
  /** How quickly failures are detected; see `timings`. */
  readonly profile: Profile;
  /** Whether daemons accept injected faults; see docs/learn/lab. */
  readonly faultInjection?: boolean;
  readonly bugs?: readonly string[];
  /** Upstream's programs that run in the place of Wherry's; see docs/learn/official-programs.md. */
  readonly official?: OfficialPrograms;
  /** Add-ons that have neither a daemon nor objects; see docs/use/add-ons.md. */
  readonly disabled?: readonly OptionalAddon[];
  /** Whether the vertical pod autoscaler runs; see docs/use/vertical-pod-autoscaling.md. */
  readonly verticalPodAutoscaler?: boolean;
  /** Whether Secrets are encrypted at rest; see docs/operate/encryption.md. */
  readonly secretsEncryption?: boolean;
  /** Whether each controller acts as its own ServiceAccount. The first `up` sets it. */
  readonly controllerAccounts: boolean;
  /** Daemon flags that override those that `up` generates. */
  readonly extraFlags?: ExtraFlags;
  /** The user's folders that the nodes have. All other paths of a node are its own. */
  readonly mounts?: readonly Mount[];
  /**
   * The address that the API listens on in addition to loopback and the nodes' bridge, or 0.0.0.0 for all. If it is
   * absent, it counts as loopback until `up` has asked the API for `migrateBindAddress`.
   */
  readonly bindAddress?: string;
  /** Further names and addresses in the API servers' certificate. */
  readonly tlsSans?: readonly string[];
  readonly ports: Ports;
  /** The cluster's own subnet, for virtual nodes and multiple API servers; absent if it has neither. */
  readonly subnet?: Subnet;
  /** The IPv6 networks of a dual-stack cluster; fixed by the first `up`. */
  readonly ipv6?: Ipv6Networks;
}

export interface Mount {
  /** The folder's path on this computer. */
  readonly folder: string;
  /** The folder's path on the nodes. */
  readonly path: string;
}

export interface Ipv6Networks {
  /** The IPv6 pod CIDR. */
  readonly clusterCidr: string;
  /** The IPv6 Service CIDR, if not the default. */
  readonly serviceCidr?: string;
  /** The subnet of the virtual nodes; absent if there are none. */
  readonly subnet?: Subnet;
}

/** Ports of the daemons on this host. Virtual nodes have their own addresses, and so use the default ports. */
export interface Ports {
  /** The port that clients use: that of the API server, or of the balancer in front of several. */
  readonly apiserver: number;
  /** The port of each API server behind a balancer. It is the same for all, as the endpoints of a Service require. */
  readonly balanced: number;
  readonly balancerHealth: number;
  readonly stores: readonly StorePorts[];
  readonly schedulers: readonly number[];
  readonly controllerManagers: readonly number[];
  readonly dns: number;
  readonly dnsHealth: number;
  /** Ports of the DNS servers after the first; absent if there has never been more than one. */
  readonly moreDns?: readonly DnsPorts[];
  readonly metricsServer: number;
  readonly localPath: number;
  readonly ingress: IngressPorts;
  /** Absent until the autoscaler is first enabled. */
  readonly verticalPodAutoscaler?: number;
  /** Start of a range with two ports per node of the hollow runtime; these nodes share this host's address. */
  readonly hollowNodes: number;
  /** First of the two ports of the `hollow-nodes` daemon; absent until it first runs. */
  readonly hollowProcess?: number;
  /** The ports of `up --publish`, each with the health port of its balancer. */
  readonly published?: readonly (PublishedPort & { readonly health: number })[];
}

/** A port on 127.0.0.1 that is forwarded to a NodePort or to the ingress controller. */
export interface PublishedPort {
  readonly port: number;
  readonly target: number;
}

/** `http` and `https` are bound on the gateway address of the cluster's subnet. */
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

/** Upstream's default ports, used when they are free. */
export const defaultPorts: Ports = {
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

/** Flags of `up` that stand for an extra flag of the same name, of each kubelet or proxy. */
export interface Shorthands {
  readonly podNetwork?: string;
  readonly proxyMode?: string;
  readonly ipvsScheduler?: string;
}

/** The flags of `up`. An omitted flag keeps its previous value, or takes its default on the first `up`. */
export interface UpFlags extends EtcdFlags, ExtraFlagChanges, FailureChanges, Shorthands, OfficialFlags, RangeFlags {
  readonly stores?: number;
  readonly apiservers?: number;
  readonly schedulers?: number;
  readonly controllerManagers?: number;
  readonly dns?: number;
  readonly nodes?: number;
  readonly hollowNodes?: number;
  readonly runtime?: Runtime;
  /** Writes or removes a CNI configuration; that file is the only record of it. */
  readonly cni?: 'bridge' | 'ptp' | 'none';
  readonly profile?: Profile;
  readonly ipFamily?: IpFamily;
  readonly enableFaultInjection?: boolean;
  readonly bug?: readonly string[];
  /** Lists of add-ons; `name-` enables one again. */
  readonly disable?: readonly string[];
  readonly verticalPodAutoscaler?: boolean;
  readonly secretsEncryption?: boolean;
  readonly port?: number;
  readonly bindAddress?: string;
  readonly tlsSan?: readonly string[];
  /** `[PORT:]TARGET`, or `PORT-` to stop publishing a port. */
  readonly publish?: readonly string[];
  /** `FOLDER[:PATH]`, or `PATH-` to remove a mount. */
  readonly mount?: readonly string[];
  /** Run inside a container even where the cluster could run on the host. */
  readonly inContainer?: boolean;
  /** No flag: for the `up` inside a container, what the user's host routes. */
  readonly outerRanges?: readonly TakenRange[];
  /** Install missing packages without asking. */
  readonly yes?: boolean;
}

export const NODES_DEFAULT = 3;
/** Node addresses must fit between `.11` and the LoadBalancer range of the cluster's /24. */
export const NODES_MAX = 100;
/** Fits into `WIDE_CLUSTER_CIDR` with room to spare. */
export const HOLLOW_NODES_MAX = 10_000;

/** The most API servers, schedulers, controller-managers or DNS servers. */
export const REPLICAS_MAX = 9;
const storeCounts: readonly number[] = [1, 3, 5, 7];

/** @throws Failure for a value that is out of range, or that an existing cluster cannot change to */
export function checkFlags(flags: UpFlags, recorded: ClusterConfig | undefined): void {
  const replicaFlags = [
    ['API server', 'apiservers', flags.apiservers, 1],
    ['scheduler', 'schedulers', flags.schedulers, 0],
    ['controller-manager', 'controller-managers', flags.controllerManagers, 0],
    ['name server', 'dns', flags.dns, 1],
  ] as const;
  for (const [component, flag, count, min] of replicaFlags) {
    if (count === undefined) {
      continue;
    }
    if (count < min) {
      throw new Failure(`Cannot start ${count} ${component}s: a cluster needs one (--${flag} 1)`);
    }
    if (count > REPLICAS_MAX) {
      throw new Failure(`Cannot start ${count} ${component}s: at most ${REPLICAS_MAX} (--${flag} ${REPLICAS_MAX})`);
    }
  }
  if (changeDisabled(recorded?.disabled, flags.disable).includes('dns') && flags.dns !== undefined) {
    throw new Failure('Cannot use --dns while the add-on is disabled: "--disable dns-" enables it');
  }
  checkStores(flags.stores, recorded);
  parseRangeFlags(flags);
  const { nodes, hollowNodes } = flags;
  if (hollowNodes !== undefined && hollowNodes > HOLLOW_NODES_MAX) {
    throw new Failure(`Cannot start ${hollowNodes} hollow nodes: at most ${HOLLOW_NODES_MAX}`);
  }
  if (nodes !== undefined && nodes > NODES_MAX) {
    throw new Failure(`Cannot start ${nodes} nodes: at most ${NODES_MAX} on one machine`);
  }
  if (recorded === undefined) {
    return;
  }
  if (nodes !== undefined && nodes < recorded.nodes) {
    throw new Failure(
      `Cannot shrink cluster "${recorded.name}" from ${counted(recorded.nodes, 'node')} to ${nodes}: stop one with ${hintFor(recorded, 'node kill')}, or start over with ${hintFor(recorded, 'down --delete')}`,
    );
  }
  const family: IpFamily = recorded.ipv6 === undefined ? 'ipv4' : 'dual';
  if (flags.ipFamily !== undefined && flags.ipFamily !== family) {
    throw new Failure(
      `Cannot change the IP family of cluster "${recorded.name}" from ${family} to ${flags.ipFamily}: it is fixed when the cluster is made. Use another --name, or start over with ${hintFor(recorded, 'down --delete')}`,
    );
  }
  const hasChosenRuntime = recorded.nodes > 0 && recorded.hollowReason === undefined;
  if (flags.runtime !== undefined && flags.runtime !== recorded.runtime && hasChosenRuntime) {
    throw new Failure(
      `Cannot change the runtime of cluster "${recorded.name}" from ${recorded.runtime} to ${flags.runtime}: take it down with ${hintFor(recorded, 'down --delete')} first, or use another --name`,
    );
  }
}

/** An even number of members tolerates no more failures than one fewer; more than seven only slow down writes. */
function checkStores(stores: number | undefined, recorded: ClusterConfig | undefined): void {
  if (stores === undefined) {
    return;
  }
  if (!storeCounts.includes(stores)) {
    throw new Failure(`Cannot start ${counted(stores, 'store')}: a store has 1, 3, 5 or 7 members (--stores 3)`);
  }
  if (recorded === undefined || stores === recorded.stores) {
    return;
  }
  throw new Failure(
    `Cannot change the store of cluster "${recorded.name}" from ${recorded.stores} to ${counted(stores, 'member')}: its members are fixed when it is made. Use another --name, or start over with ${hintFor(recorded, 'down --delete')}`,
  );
}

/** The Docker network of the virtual nodes; undefined if the cluster has none. */
export function nodeNetwork({ nodes, runtime, subnet }: ClusterConfig): Subnet | undefined {
  return nodes > 0 && runtime !== 'hollow' ? subnet : undefined;
}

/** The subnets of the virtual nodes, IPv4 first. */
export function nodeNetworks(config: ClusterConfig): readonly Subnet[] {
  const first = nodeNetwork(config);
  return first === undefined ? [] : [first, config.ipv6?.subnet].filter((subnet) => subnet !== undefined);
}

/**
 * A node's addresses in those subnets.
 * @param index 0-based
 */
export const nodeAddresses = (config: ClusterConfig, index: number): readonly string[] =>
  nodeNetworks(config).map((subnet) => nodeAddress(subnet, index));

export const nodeNames = (config: Pick<ClusterConfig, 'nodes'>): readonly string[] =>
  Array.from({ length: config.nodes }, (_, index) => `node-${index + 1}`);

type HasServices = Pick<ClusterConfig, 'serviceCidr'>;
/** The address of the Service `kubernetes`. */
export const serviceIp = ({ serviceCidr = SERVICE_CIDR }: HasServices): string => addressIn(serviceCidr, 1);
/** The address of the Service `kube-dns`, as kubeadm chooses it. */
export const dnsIp = ({ serviceCidr = SERVICE_CIDR }: HasServices): string => addressIn(serviceCidr, 10);
/** The address of the Service `kube-dns` in the default range. */
export const DNS_IP = dnsIp({});

/** Room for 256 nodes with a /24 each. */
export const CLUSTER_CIDR = '10.244.0.0/16';
/** Room for 16,384 nodes; it contains `CLUSTER_CIDR`. */
export const WIDE_CLUSTER_CIDR = '10.192.0.0/10';

/** The value of `--cluster-cidr`: one range, or one per IP family. */
export const clusterCidrFlag = (config: Pick<ClusterConfig, 'clusterCidr' | 'ipv6'>): string =>
  [config.clusterCidr ?? CLUSTER_CIDR, config.ipv6?.clusterCidr].filter((cidr) => cidr !== undefined).join();
export const serviceCidrFlag = ({ serviceCidr, ipv6 }: Pick<ClusterConfig, 'serviceCidr' | 'ipv6'>): string =>
  [serviceCidr ?? SERVICE_CIDR, ...(ipv6 === undefined ? [] : [ipv6.serviceCidr ?? IPV6_SERVICE_CIDR])].join();
export const CLUSTER_DOMAIN = 'cluster.local';

export function hollowWarning(reason: string): string {
  return `Warning: nodes are hollow, no container really runs: ${reason}`;
}
