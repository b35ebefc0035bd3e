import { resolve } from 'node:path';
import type { Random } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { changeBugs, changeExtraFlags, changeFailures, hintFor, bugs as knownBugs } from '@wherry/presets';
import type Docker from 'dockerode';
import { dockerAt } from '../engine/docker.ts';
import type { EngineOutcome } from '../engine/provider.ts';
import { hasIpv6 } from '../host/ipv6.ts';
import { networksInUse, ownSubnets } from '../nodes/network.ts';
import { ALL_ADDRESSES, LOOPBACK } from '../specs/addresses.ts';
import { choosePorts, type PortRequest } from '../specs/ports.ts';
import { changePublished } from '../specs/published-ports.ts';
import {
  type ClusterConfig,
  checkFlags,
  CLUSTER_CIDR as defaultPodNetwork,
  type Ipv6Networks,
  NODES_DEFAULT,
  REPLICAS_MAX,
  type Runtime,
  type UpFlags,
  WIDE_CLUSTER_CIDR,
} from '../state/config.ts';
import { changeDisabled } from '../state/disabled-addons.ts';
import { chooseEtcd } from '../state/external-etcd.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { addServerNames } from '../state/server-names.ts';
import {
  chooseIpv6Subnet,
  chooseSubnet,
  ipv6PodNetwork,
  isSubnetFree,
  podNetwork,
  reserveSubnet,
  type Subnet,
  serverAddress,
} from '../state/subnet.ts';

/**
 * The store keeps up to ten minutes of history, and filling 5,000 nodes with pods writes more than the default quota of
 * 2 GiB in that time.
 */
const LARGE_QUOTA = { aboveHollowNodes: 1_000, bytes: 8 * 2 ** 30 };

/**
 * Computes the cluster's configuration from the recorded one, the flags, defaults, and the ports and addresses that are
 * free on this machine.
 * @param known `held`: names of running daemons; `hasIpv6`: whether this machine has IPv6; `isRoot`: whether addresses
 * can be added to it; `layout`: to find a Docker network that the cluster already has
 * @param engine finds a Docker engine; called only when nodes need one
 */
export async function configure(
  name: string,
  flags: UpFlags,
  recorded: ClusterConfig | undefined,
  known: {
    readonly held: ReadonlySet<string>;
    readonly random: Random;
    readonly isFree?: PortRequest['isFree'];
    readonly hasIpv6?: boolean;
    readonly isRoot?: boolean;
    readonly layout?: ClusterLayout;
  },
  engine: () => Promise<EngineOutcome>,
): Promise<ClusterConfig> {
  checkFlags(flags, recorded);
  const count = (component: 'stores' | 'apiservers' | 'schedulers' | 'controllerManagers'): number =>
    flags[component] ?? recorded?.[component] ?? 1;
  const etcd = chooseEtcd(flags, recorded, known.held);
  const extraFlags = changeExtraFlags(recorded?.extraFlags, flags, resolve);
  const failures = changeFailures(recorded ?? {}, flags);
  const faultInjection = flags.enableFaultInjection ?? recorded?.faultInjection ?? false;
  const bugs = changeBugs(recorded?.bugs, flags.bug);
  if (bugs.length > 0 && !faultInjection) throw new Failure('--bug needs --enable-fault-injection');
  if (etcd !== undefined && knownBugs.some(({ name, daemon }) => daemon === 'store' && bugs.includes(name)))
    throw new Failure('Cannot switch on a bug of the store: this cluster uses an external etcd');
  const counts = {
    stores: count('stores'),
    apiservers: count('apiservers'),
    schedulers: count('schedulers'),
    controllerManagers: count('controllerManagers'),
  };
  const dns = flags.dns ?? recorded?.dns ?? 1;
  const nodes = flags.nodes ?? recorded?.nodes ?? NODES_DEFAULT;
  const hollowNodes = flags.hollowNodes ?? recorded?.hollowNodes ?? 0;
  const storeQuotaBytes = hollowNodes > LARGE_QUOTA.aboveHollowNodes ? LARGE_QUOTA.bytes : recorded?.storeQuotaBytes;
  const verticalPodAutoscaler = flags.verticalPodAutoscaler ?? recorded?.verticalPodAutoscaler ?? false;
  const disabled = changeDisabled(recorded?.disabled, flags.disable);
  const tlsSans = addServerNames(recorded?.tlsSans, flags.tlsSan);
  const hadNodes = recorded !== undefined && recorded.nodes > 0;
  const { runtime, hollowReason } =
    nodes === 0
      ? { runtime: 'docker' as const, hollowReason: undefined }
      : await chooseRuntime(name, flags.runtime ?? (hadNodes ? recorded.runtime : undefined), engine);
  const reason = hollowReason ?? (runtime === 'hollow' ? recorded?.hollowReason : undefined);
  const published = changePublished(recorded?.ports.published ?? [], flags.publish ?? []);
  const ports = await choosePorts({
    ...counts,
    dns,
    apiserver: flags.port,
    recorded: recorded?.ports,
    held: known.held,
    wereBalanced: (recorded?.apiservers ?? 1) > 1,
    hollowNodes: nodes,
    hollowProcess: hollowNodes > 0,
    verticalPodAutoscaler,
    // The same command must work on a machine without Docker, where `up` warns of this.
    published: reason === undefined ? published : [],
    isDefault: name === 'default',
    random: known.random,
    ...(known.isFree === undefined ? {} : { isFree: known.isFree }),
  });
  const inDocker = nodes > 0 && runtime !== 'hollow';
  if (ports.published !== undefined && !inDocker)
    throw new Failure(`Cannot publish ports: no node of cluster "${name}" runs containers`);
  const bindAddress = flags.bindAddress ?? recorded?.bindAddress ?? ALL_ADDRESSES;
  const ownsAddresses = known.isRoot !== false && bindAddress !== LOOPBACK;
  // The network outlives a lost cluster.json, and its subnets cannot change.
  const layoutToSearch = inDocker && recorded === undefined ? known.layout : undefined;
  const [ownIpv4, ownIpv6] = layoutToSearch ? await ownSubnets(await dockerOf(engine), layoutToSearch) : [];
  const choose = known.isFree === undefined ? reserveSubnet : async (taken: readonly string[]) => chooseSubnet(taken);
  const subnet = inDocker
    ? (recorded?.subnet ?? ownIpv4 ?? (await choose(await networksOfEngine(engine))))
    : await serverSubnet(recorded?.subnet, ownsAddresses ? counts.apiservers : 1, known.held, choose);
  // An existing cluster keeps its pod CIDR, unless hollow nodes need the wide one, which contains it.
  const ownPods = inDocker && recorded === undefined && subnet !== undefined ? podNetwork(subnet) : undefined;
  const clusterCidr = hollowNodes > 0 ? WIDE_CLUSTER_CIDR : (recorded?.clusterCidr ?? ownPods);
  const isDual = flags.ipFamily === 'dual' || (recorded?.ipv6 ?? ownIpv6) !== undefined;
  if (isDual && !(known.hasIpv6 ?? hasIpv6())) throw noIpv6(name);
  const knownIpv6 = recorded?.ipv6 ?? (ownIpv6 && { subnet: ownIpv6 });
  const ipv6 = isDual
    ? await ipv6Networks(knownIpv6, ownPods, hollowNodes > 0, inDocker ? subnet : undefined, engine)
    : undefined;
  return {
    name,
    ...counts,
    ...(etcd === undefined ? {} : { etcd }),
    ...(dns === 1 ? {} : { dns }),
    nodes,
    runtime,
    ...(hollowNodes === 0 ? {} : { hollowNodes }),
    ...(clusterCidr === undefined ? {} : { clusterCidr }),
    ...(recorded?.storeMembers === undefined ? {} : { storeMembers: recorded.storeMembers }),
    ...(storeQuotaBytes === undefined ? {} : { storeQuotaBytes }),
    ...(reason === undefined ? {} : { hollowReason: reason }),
    profile: flags.profile ?? recorded?.profile ?? 'upstream',
    ...failures,
    ...(recorded === undefined || recorded.controllerAccounts ? { controllerAccounts: true } : {}),
    ...(faultInjection ? { faultInjection } : {}),
    ...(bugs.length === 0 ? {} : { bugs }),
    ...(disabled.length === 0 ? {} : { disabled }),
    ...(verticalPodAutoscaler ? { verticalPodAutoscaler } : {}),
    ...(extraFlags === undefined ? {} : { extraFlags }),
    ...(bindAddress === ALL_ADDRESSES ? {} : { bindAddress }),
    ...(tlsSans.length === 0 ? {} : { tlsSans }),
    ports,
    ...(subnet === undefined ? {} : { subnet }),
    ...(ipv6 === undefined ? {} : { ipv6 }),
  };
}

const noIpv6 = (name: string): Failure =>
  new Failure(
    `Cannot start the dual-stack cluster "${name}": this machine has no IPv6. Use --ip-family ipv4, or switch it on ("sysctl -w net.ipv6.conf.all.disable_ipv6=0")`,
  );

/** @param nodes the IPv4 subnet of the virtual nodes; undefined if there are none */
async function ipv6Networks(
  recorded: Partial<Ipv6Networks> | undefined,
  ownPods: string | undefined,
  hasManyNodes: boolean,
  nodes: Subnet | undefined,
  engine: () => Promise<EngineOutcome>,
): Promise<Ipv6Networks> {
  const clusterCidr = recorded?.clusterCidr ?? ipv6PodNetwork(ownPods ?? defaultPodNetwork);
  const subnet =
    recorded?.subnet ?? (nodes === undefined ? undefined : chooseIpv6Subnet(await networksOfEngine(engine), nodes));
  return {
    // Each node takes a /64. The /48 has room for 65,536 of them, and contains the /56.
    clusterCidr: hasManyNodes ? clusterCidr.replace(/\/56$/, '/48') : clusterCidr,
    ...(subnet === undefined ? {} : { subnet }),
  };
}

async function chooseRuntime(
  name: string,
  wanted: Runtime | undefined,
  engine: () => Promise<EngineOutcome>,
): Promise<Pick<ClusterConfig, 'runtime' | 'hollowReason'>> {
  if (wanted === 'hollow') return { runtime: 'hollow' };
  const outcome = await engine();
  if (outcome.kind === 'ready') return { runtime: wanted ?? 'docker' };
  if (outcome.kind === 'container') {
    throw new Failure(
      `Cannot run this cluster's nodes on this host, as ${outcome.reason}. A new cluster runs inside a container: use another --name, or start over with ${hintFor({ name }, 'down --delete')}`,
    );
  }
  if (wanted === 'containerd')
    throw new Failure(`Cannot run nodes on containerd, as their network needs Docker: ${outcome.reason}`);
  if (wanted === 'docker') throw new Failure(`Cannot run nodes on Docker: ${outcome.reason}`);
  return { runtime: 'hollow', hollowReason: outcome.reason };
}

async function dockerOf(engine: () => Promise<EngineOutcome>): Promise<Docker> {
  const outcome = await engine();
  if (outcome.kind !== 'ready') throw new Failure(`Cannot run nodes on Docker: ${outcome.reason}`);
  return dockerAt(outcome.engine.host);
}

const networksOfEngine = async (engine: () => Promise<EngineOutcome>): Promise<readonly string[]> =>
  networksInUse(await dockerOf(engine));

/**
 * The subnet for multiple API servers in a cluster without a Docker network. Nothing reserves it while the cluster is
 * down, so the recorded one may be in use by now.
 */
async function serverSubnet(
  recorded: Subnet | undefined,
  apiservers: number,
  held: ReadonlySet<string>,
  choose: (taken: readonly string[]) => Promise<Subnet>,
): Promise<Subnet | undefined> {
  if (apiservers === 1 || (recorded !== undefined && held.has('apiserver-1'))) return recorded;
  const taken = await networksInUse(undefined);
  if (recorded === undefined) return choose(taken);
  const own = Array.from({ length: REPLICAS_MAX }, (_, index) => `${serverAddress(recorded, index)}/32`);
  const others = taken.filter((cidr) => !own.includes(cidr));
  return isSubnetFree(recorded, others) ? recorded : choose(others);
}
