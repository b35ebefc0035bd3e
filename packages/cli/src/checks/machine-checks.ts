// Pure checks on the facts that machine-facts.ts reads.

import { DEFAULT_CLUSTER, hintFor } from '@wherry/presets';
import type { DataPlane } from '../daemons/data-plane.ts';
import { type EngineDecision, oldKernel } from '../engine/decide.ts';
import type { EngineInfo } from '../engine/docker.ts';
import { exposesLoopbackPorts } from '../engine/loopback-ports.ts';
import { findOverlap, type TakenRange } from '../state/ranges/ranges.ts';
import { type Check, fail, ok, warn } from './check.ts';

/** @param engine its name, version and address, if it responds */
export function checkEngine(
  decision: EngineDecision,
  engine: string,
  isNeeded: boolean,
  cluster = DEFAULT_CLUSTER,
): Check {
  switch (decision.kind) {
    case 'use':
      return ok('engine', `${engine}; nodes run on this host`);
    case 'container':
      return ok('engine', `${engine}; clusters run inside a container, as ${decision.reason}`);
    case 'start': {
      const install = decision.install.length === 0 ? '' : `, after installing ${decision.install.join(', ')}`;
      return (isNeeded ? fail : warn)(
        'engine',
        'no Docker engine runs',
        `${hintFor(cluster, 'up')} starts one${install}`,
      );
    }
    case 'unavailable':
    case 'refused': {
      const [finding = '', ...cure] = decision.reason.split(/\. (?=[A-Z])/);
      const verdict = isNeeded || decision.kind === 'refused' ? fail : warn;
      return verdict(
        'engine',
        `no real nodes: ${finding}`,
        cure.join('. ') || 'use --runtime hollow, or another machine',
      );
    }
  }
}

export function checkKernel(kernel: string): Check {
  const problem = oldKernel(kernel);
  return problem === undefined ? ok('kernel', `Linux ${kernel}`) : fail('kernel', problem, 'upgrade the kernel');
}

export interface PacketFilters {
  /** The output of `--version`; undefined if the program is missing. */
  readonly nft: string | undefined;
  readonly iptables: string | undefined;
  readonly hasConntrack: boolean;
}

/** @param plane the mode reported by a running proxy */
export function checkPacketFilters(
  { nft, iptables, hasConntrack }: PacketFilters,
  plane: DataPlane | undefined,
): Check {
  const found = [nft ?? 'no nft', iptables ?? 'no iptables', ...(plane ? [`proxy mode ${plane.proxyMode}`] : [])].join(
    ', ',
  );
  const install = 'install the package nftables, then restart the cluster';
  if (nft === undefined && iptables === undefined) {
    return warn('nft', `${found}: no NetworkPolicies, host ports or traffic out of the cluster`, install);
  }
  if (nft === undefined) {
    return warn('nft', `${found}: NetworkPolicies are not enforced`, install);
  }
  if (plane?.networkPolicy.enforced === false) {
    return warn(
      'nft',
      `${found}: NetworkPolicies are not enforced (${plane.networkPolicy.reason})`,
      'use a kernel with nf_tables',
    );
  }
  if (!hasConntrack) {
    return warn('nft', `${found}, no conntrack: UDP flows outlast their endpoints`, 'install the package conntrack');
  }
  return ok('nft', found);
}

export interface Cgroups {
  readonly version: 1 | 2;
  readonly controllers: readonly string[];
}

export function checkCgroups({ version, controllers }: Cgroups): Check {
  const missing = ['cpu', 'memory', 'pids'].filter((name) => !controllers.includes(name));
  if (missing.length === 0) {
    return ok('cgroups', `v${version} with the controllers cpu, memory and pids`);
  }
  const cure = missing.includes('memory')
    ? "add cgroup_enable=memory to the kernel's command line, or delegate the controllers to the engine"
    : 'delegate the controllers to the engine (systemd: Delegate=yes)';
  return warn('cgroups', `v${version} without ${missing.join(', ')}: such limits of pods do not hold`, cure);
}

/** @param problem the error code with which a watch failed */
export function checkInotify(problem: 'EMFILE' | 'ENOSPC' | undefined, whose = "this user's"): Check {
  if (problem === undefined) {
    return ok('inotify', 'files can be watched');
  }
  const limit = problem === 'EMFILE' ? 'instances' : 'watches';
  return warn(
    'inotify',
    `${whose} ${limit} are used up: kubelets poll, but containerd and pods that watch files may fail`,
    `raise the limit with "sysctl fs.inotify.max_user_${limit}=${problem === 'EMFILE' ? 512 : 524_288}"`,
  );
}

/** kind's manual recommends as many. Under cgroup v2, containerd takes one for each container and sandbox. */
const INOTIFY_INSTANCES_MIN = 512;

/** All machines run as root, and share that user's limit. */
export function checkMachinesInotify(problem: 'EMFILE' | 'ENOSPC' | undefined, instancesMax: number): Check {
  if (problem !== undefined) {
    return checkInotify(problem, "root's");
  }
  if (instancesMax >= INOTIFY_INSTANCES_MIN) {
    return checkInotify(undefined);
  }
  return warn(
    'inotify',
    `all machines share ${instancesMax} instances, so pods may fail with "too many open files"`,
    `on the engine's host, run "sysctl fs.inotify.max_user_instances=${INOTIFY_INSTANCES_MIN}"`,
  );
}

export interface Firewall {
  readonly hasUfw: boolean;
  /** Whether a chain on the input hook drops by default; undefined when the rules were not read. */
  readonly dropsInput: boolean | undefined;
}

/**
 * Nodes reach the API server and DNS at their bridge's gateway, so their traffic passes the host's input chain.
 * @param networks the ranges of the cluster's nodes and pods
 * @param outer what the host reaches through other links. A rule for such a range would let their hosts in
 */
export function firewallFix(hasUfw: boolean, networks: readonly string[], outer: readonly TakenRange[]): string {
  const inContainer = 'make the cluster with "wherry up --in-container"';
  const clash = networks.map((cidr) => findOverlap(cidr, outer)).find((range) => range !== undefined);
  if (clash !== undefined) {
    return `${inContainer}, or with other ranges: a rule for its own would also open this host to ${clash.owner}`;
  }
  const rules = networks.map((cidr) => (hasUfw ? `ufw allow from ${cidr}` : `iptables -I INPUT -s ${cidr} -j ACCEPT`));
  return `accept input from nodes and pods ("${rules.join('; ')}"), or ${inContainer}`;
}

/** The advice names no address range, since only a running cluster is sure to have its own. */
export function checkFirewall({ hasUfw, dropsInput }: Firewall, cluster = DEFAULT_CLUSTER): Check {
  if (!hasUfw && dropsInput !== true) {
    return ok('firewall', 'none found that drops what nodes send to this host');
  }
  const finding = hasUfw ? 'ufw is enabled' : 'input is dropped by default';
  const cure = `run ${hintFor(cluster, 'up')}, which tries it and prints the rules that its nodes need`;
  return warn('firewall', `${finding}, which may keep nodes from the API server`, cure);
}

/** Room for three control planes of the official programs, or for a cluster on machines. */
const ENGINE_MEMORY_BYTES_GOOD = 3 * 2 ** 30;

/** @returns undefined for an engine that has enough, or does not tell */
export function checkEngineMemory(memoryBytes: number | undefined): Check | undefined {
  if (!memoryBytes || memoryBytes >= ENGINE_MEMORY_BYTES_GOOD) {
    return undefined;
  }
  return warn(
    'memory',
    `the engine has ${(memoryBytes / 2 ** 30).toFixed(1)} GiB, and one control plane takes 0.5 GiB, or 0.9 GiB with the official programs`,
    'for several control planes or for machines, give the engine or its virtual machine 4 GiB',
  );
}

/**
 * Adds to the check of the ports whether other hosts can reach them.
 * @param isOpen whether the cluster has a container that publishes ports and accepts any client
 */
export function checkLoopback(
  ports: Check,
  info: EngineInfo | undefined,
  isOpen: boolean,
  cluster = DEFAULT_CLUSTER,
): Check {
  if (ports.verdict !== 'ok' || info === undefined || !exposesLoopbackPorts(info)) {
    return ports;
  }
  const flaw = 'Docker before 28 lets neighbours on its network reach ports that it publishes on 127.0.0.1';
  if (isOpen) {
    const cure = `run ${hintFor(cluster, 'up')}, which closes them, or upgrade Docker`;
    return warn(ports.name, `${ports.finding}. ${flaw}, also these`, cure);
  }
  return ok(ports.name, `${ports.finding}. ${flaw}: Wherry closes those of "up", but cannot close docker-compose's`);
}

export interface Resolver {
  readonly servers: readonly string[];
  /** The servers that systemd-resolved forwards to. */
  readonly uplinks: readonly string[];
}

export function checkResolver({ servers, uplinks }: Resolver): Check {
  if (servers.length === 0) {
    return warn('resolver', 'no name server: pods resolve only names of the cluster', 'name one in /etc/resolv.conf');
  }
  const behind =
    servers.includes('127.0.0.53') && uplinks.length > 0 ? `, systemd-resolved for ${uplinks.join(', ')}` : '';
  return ok('resolver', `${servers.join(', ')}${behind}`);
}

export interface Disk {
  readonly folder: string;
  readonly freeBytes: number;
  readonly sizeBytes: number;
  readonly isWritable: boolean;
}

/** Enough for the store's log and one snapshot. */
const DISK_BYTES_MIN = 100 << 20;
/** This much disk space is enough for images too. */
const DISK_BYTES_GOOD = 2 * 2 ** 30;
/** The kubelet's --eviction-hard threshold in clusters created by `up`. */
const EVICTION_SHARE = 0.01;

export function checkDisk({ folder, freeBytes, sizeBytes, isWritable }: Disk): Check {
  const elsewhere = 'set WHERRY_HOME to another folder';
  if (!isWritable) {
    return fail('disk', `${folder} is not writable`, `change its owner, or ${elsewhere}`);
  }
  const free = `${(freeBytes / 2 ** 30).toFixed(1)} GiB free in ${folder}`;
  const cure = `free some space, or ${elsewhere}`;
  if (freeBytes < DISK_BYTES_MIN) {
    return fail('disk', `${free}: too little for the store`, cure);
  }
  if (freeBytes < sizeBytes * EVICTION_SHARE) {
    return warn('disk', `${free}, under 1 %: kubelets evict pods`, cure);
  }
  return freeBytes < DISK_BYTES_GOOD ? warn('disk', `${free}: little room for images`, cure) : ok('disk', free);
}

/** @param pinned the newest Node.js 26 that this release knows of */
export function checkNodeJs(version: string, pinned: string, cluster = DEFAULT_CLUSTER): Check {
  if (!version.startsWith('26.')) {
    return ok('node.js', `${version}; Wherry is tested with ${pinned}`);
  }
  if (version.localeCompare(pinned, 'en', { numeric: true }) >= 0) {
    return ok('node.js', version);
  }
  return warn(
    'node.js',
    `${version} is older than ${pinned}, and may lack security fixes`,
    `install the latest Node.js 26 (https://nodejs.org), put it first on PATH, and run ${hintFor(cluster, 'up')} again`,
  );
}
