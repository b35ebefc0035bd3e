import { resolve } from 'node:path';
import type { Random } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { changeBugs, changeExtraFlags, changeFailures, hintFor, bugs as knownBugs } from '@wherry/presets';
import type Docker from 'dockerode';
import { dockerAt } from '../engine/docker.ts';
import type { EngineOutcome } from '../engine/provider.ts';
import { hasIpv6 } from '../host/ipv6.ts';
import { chooseRanges } from '../nodes/choose-ranges.ts';
import type { Surroundings } from '../nodes/taken-ranges.ts';
import { isPrivate, LOOPBACK } from '../specs/addresses.ts';
import { changeMounts } from '../specs/mounts.ts';
import { choosePorts, type PortRequest } from '../specs/ports.ts';
import { changePublished } from '../specs/published-ports.ts';
import {
  type ClusterConfig,
  checkFlags,
  NODES_DEFAULT,
  nodeNetwork,
  type Runtime,
  type UpFlags,
} from '../state/config.ts';
import { changeDisabled } from '../state/disabled-addons.ts';
import { chooseEtcd } from '../state/external-etcd.ts';
import { parseRangeFlags } from '../state/ranges/range-flags.ts';
import { addServerNames } from '../state/server-names.ts';

const NO_SURROUNDINGS: Surroundings = { inUse: [], recorded: [] };

/**
 * The store keeps up to ten minutes of history, and filling 5,000 nodes with pods writes more than the default quota of
 * 2 GiB in that time.
 */
const LARGE_QUOTA = { aboveHollowNodes: 1_000, bytes: 8 * 2 ** 30 };

/**
 * Computes the cluster's configuration from the recorded one, the flags, defaults, and the ports and addresses that are
 * free on this machine.
 * @param known `held`: names of running daemons; `hasIpv6`: whether this machine has IPv6; `isRoot`: whether addresses
 * can be added to it; `survey`: reads which ranges others use; `hasNodes`: whether the recorded cluster has a Node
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
    survey?(docker: Docker | undefined): Promise<Surroundings>;
    hasNodes?(): Promise<boolean>;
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
  if (bugs.length > 0 && !faultInjection) {
    throw new Failure('--bug needs --enable-fault-injection');
  }
  if (etcd !== undefined && knownBugs.some(({ name, daemon }) => daemon === 'store' && bugs.includes(name))) {
    throw new Failure('Cannot switch on a bug of the store: this cluster uses an external etcd');
  }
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
  const mounts = changeMounts(recorded?.mounts, flags.mount);
  const hadNodes = recorded !== undefined && recorded.nodes > 0;
  const { runtime, hollowReason } =
    nodes === 0
      ? { runtime: 'docker' as const, hollowReason: undefined }
      : await chooseRuntime(name, flags.runtime ?? (hadNodes ? recorded.runtime : undefined), engine);
  const reason =
    hollowReason ?? (flags.runtime === undefined && runtime === 'hollow' ? recorded?.hollowReason : undefined);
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
  if (ports.published !== undefined && !inDocker) {
    throw new Failure(`Cannot publish ports: no node of cluster "${name}" runs containers`);
  }
  const bindAddress = flags.bindAddress ?? (recorded === undefined ? LOOPBACK : recorded.bindAddress);
  const ownsAddresses = known.isRoot !== false && !isPrivate({ bindAddress });
  const surroundings = (await known.survey?.(inDocker ? await dockerOf(engine) : undefined)) ?? NO_SURROUNDINGS;
  // The network outlives a lost cluster.json.
  const before = recorded ?? surroundings.own;
  const isDual = flags.ipFamily === 'dual' || before?.ipv6 !== undefined;
  if (isDual && !(known.hasIpv6 ?? hasIpv6())) {
    throw noIpv6(name);
  }
  const hasServerAddresses = ownsAddresses && counts.apiservers > 1;
  const ranges = await chooseRanges({
    name,
    given: parseRangeFlags(flags),
    before,
    taken: [...surroundings.inUse, ...surroundings.recorded, ...(flags.outerRanges ?? [])],
    isDual,
    isRouted: inDocker,
    wasRouted: recorded === undefined ? before !== undefined : nodeNetwork(recorded) !== undefined,
    needsSubnet: inDocker || hasServerAddresses,
    holdsSubnet: surroundings.own !== undefined || (!inDocker && hasServerAddresses && known.held.has('apiserver-1')),
    nodes: nodes + hollowNodes,
    hollowNodes,
    reserves: known.isFree === undefined,
    hasNodes: async () => recorded === undefined || hadNodes || ((await known.hasNodes?.()) ?? false),
  });
  return {
    name,
    ...counts,
    ...(etcd === undefined ? {} : { etcd }),
    ...(dns === 1 ? {} : { dns }),
    nodes,
    runtime,
    ...(hollowNodes === 0 ? {} : { hollowNodes }),
    ...(recorded?.storeMembers === undefined ? {} : { storeMembers: recorded.storeMembers }),
    ...(storeQuotaBytes === undefined ? {} : { storeQuotaBytes }),
    ...(reason === undefined ? {} : { hollowReason: reason }),
    profile: flags.profile ?? recorded?.profile ?? 'upstream',
    ...failures,
    controllerAccounts: recorded?.controllerAccounts ?? true,
    ...(faultInjection ? { faultInjection } : {}),
    ...(bugs.length === 0 ? {} : { bugs }),
    ...(disabled.length === 0 ? {} : { disabled }),
    ...(verticalPodAutoscaler ? { verticalPodAutoscaler } : {}),
    ...(extraFlags === undefined ? {} : { extraFlags }),
    ...(mounts.length === 0 ? {} : { mounts }),
    ...(bindAddress === undefined ? {} : { bindAddress }),
    ...(tlsSans.length === 0 ? {} : { tlsSans }),
    ports,
    ...ranges,
  };
}

const noIpv6 = (name: string): Failure =>
  new Failure(
    `Cannot start the dual-stack cluster "${name}": this machine has no IPv6. Use --ip-family ipv4, or switch it on ("sysctl -w net.ipv6.conf.all.disable_ipv6=0")`,
  );

async function chooseRuntime(
  name: string,
  wanted: Runtime | undefined,
  engine: () => Promise<EngineOutcome>,
): Promise<Pick<ClusterConfig, 'runtime' | 'hollowReason'>> {
  if (wanted === 'hollow') {
    return { runtime: 'hollow' };
  }
  const outcome = await engine();
  if (outcome.kind === 'ready') {
    return { runtime: wanted ?? 'docker' };
  }
  if (outcome.kind === 'container') {
    throw new Failure(
      `Cannot run this cluster's nodes on this host, as ${outcome.reason}. A new cluster runs inside a container: use another --name, or start over with ${hintFor({ name }, 'down --delete')}`,
    );
  }
  if (wanted === 'containerd') {
    throw new Failure(`Cannot run nodes on containerd, as their network needs Docker: ${outcome.reason}`);
  }
  if (wanted === 'docker') {
    throw new Failure(`Cannot run nodes on Docker: ${outcome.reason}`);
  }
  return { runtime: 'hollow', hollowReason: outcome.reason };
}

async function dockerOf(engine: () => Promise<EngineOutcome>): Promise<Docker> {
  const outcome = await engine();
  if (outcome.kind !== 'ready') {
    throw new Failure(`Cannot run nodes on Docker: ${outcome.reason}`);
  }
  return dockerAt(outcome.engine.host);
}
