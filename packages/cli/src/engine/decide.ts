import type { EngineInfo, EngineState } from './docker.ts';
import { DEFAULT_DOCKER_HOST, describeEndpoint, type Endpoint } from './endpoint.ts';
import { type HostFacts, nodePrograms } from './host-facts.ts';
import { isRootless, productOf, productProblem } from './products.ts';

/** How nodes get their containers on this machine. */
export type EngineDecision =
  /**
   * Run on this host, with a running engine (`use`) or one to be started (`start`), after installing these packages.
   */
  | { readonly kind: 'use' | 'start'; readonly install: readonly string[] }
  /** An engine is running, but its namespaces cannot be entered from here: run the cluster inside a container on it. */
  | { readonly kind: 'container'; readonly reason: string }
  /** No engine is available: nodes can only be simulated. */
  | { readonly kind: 'unavailable'; readonly reason: string }
  /** The engine that the user selected is unusable, and there is no fallback. */
  | { readonly kind: 'refused'; readonly reason: string };

/** The oldest kernel with the netfilter and overlayfs features that nodes need. */
const KERNEL_MIN = [5, 4] as const;

/** Needed to enter a network namespace and to set up pod networking. */
const neededCapabilities = ['SYS_ADMIN', 'NET_ADMIN'] as const;

export function decideEngine(facts: HostFacts, endpoint: Endpoint, engine: EngineState): EngineDecision {
  if (engine.kind === 'answers') {
    return withEngine(facts, endpoint, engine.info);
  }
  const unavailable = (reason: string): EngineDecision => ({ kind: 'unavailable', reason });
  const where = describeEndpoint(endpoint);
  if (engine.kind === 'denied') {
    return unavailable(`this user may not use the Docker engine at ${where}. ${accessAdvice(facts)}`);
  }
  if (endpoint.host !== DEFAULT_DOCKER_HOST) {
    const reason = `no Docker engine answers at ${where} (${engine.why}). Start it, or choose another`;
    return facts.isRoot || endpoint.context !== undefined ? { kind: 'refused', reason } : unavailable(reason);
  }
  if (facts.platform !== 'linux') {
    return unavailable('no Docker engine runs. Start Docker Desktop or Colima');
  }
  // A second engine from apt would fight the snap for the socket.
  if (facts.hasDockerSnap) {
    return unavailable('no Docker engine runs. Run "sudo snap start docker"');
  }
  const cannotGetDocker = facts.missingPrograms.includes('dockerd') && !(facts.isRoot && facts.hasApt);
  if (facts.hasPodman && cannotGetDocker) {
    return unavailable(
      `Podman is installed, but its socket is off. Run "systemctl ${facts.isRoot ? '' : '--user '}enable --now podman.socket"`,
    );
  }
  if (!facts.isRoot) {
    return unavailable('no Docker engine runs. Start Docker and join the group "docker", or run wherry with sudo');
  }
  const problem = oldKernel(facts.kernel) ?? hostProblem(facts, ['dockerd']);
  return problem === undefined ? { kind: 'start', install: packagesFor(facts, true) } : unavailable(problem);
}

function accessAdvice({ hasDockerSnap, hasPodman, missingPrograms }: HostFacts): string {
  if (hasDockerSnap) {
    return 'Run wherry with sudo, or run "sudo addgroup --system docker; sudo adduser $USER docker; sudo snap disable docker; sudo snap enable docker" and log in again';
  }
  if (hasPodman && missingPrograms.includes('dockerd')) {
    return 'Run wherry with sudo, or start your own Podman with "systemctl --user enable --now podman.socket"';
  }
  return 'Run "sudo usermod -aG docker $USER" and log in again';
}

function withEngine(facts: HostFacts, endpoint: Endpoint, info: EngineInfo): EngineDecision {
  if (info.OSType !== 'linux') {
    return { kind: 'refused', reason: `the Docker engine runs ${info.OSType} containers. Switch it to Linux` };
  }
  const old = oldKernel(info.KernelVersion);
  if (old !== undefined) {
    return { kind: 'unavailable', reason: old };
  }
  if (isRootless(info) && info.CgroupVersion === '1') {
    const reason = `rootless ${productOf(info)} cannot give a container cgroups under cgroup v1. Use an engine that runs as root, or boot with cgroup v2`;
    return { kind: 'unavailable', reason };
  }
  const reason = productProblem(info) ?? engineProblem(facts, endpoint, info) ?? hostProblem(facts, []);
  return reason === undefined ? { kind: 'use', install: packagesFor(facts, false) } : { kind: 'container', reason };
}

export function oldKernel(kernel: string): string | undefined {
  const [major = 0, minor = 0] = kernel.split('.').map((part) => Number.parseInt(part, 10));
  if (major > KERNEL_MIN[0] || (major === KERNEL_MIN[0] && minor >= KERNEL_MIN[1])) {
    return undefined;
  }
  return `Linux ${kernel} is too old: nodes need ${KERNEL_MIN.join('.')} or newer`;
}

/** Why root on this host cannot enter the engine's containers; undefined if it can. */
function engineProblem(facts: HostFacts, { host }: Endpoint, info: EngineInfo): string | undefined {
  const isHere = facts.platform === 'linux' && info.KernelVersion === facts.kernel && info.Name === facts.hostname;
  if (!isHere || !host.startsWith('unix://')) {
    return 'the Docker engine is not on this host';
  }
  if (!facts.isRoot) {
    return 'wherry does not run as root';
  }
  return isRootless(info) ? 'the Docker engine is rootless' : undefined;
}

/** Why root cannot run nodes on this host; undefined if it can. */
function hostProblem(facts: HostFacts, alsoNeeded: readonly string[]): string | undefined {
  const lacking = neededCapabilities.find((name) => facts.missingCapabilities.includes(name));
  if (lacking !== undefined) {
    return `this process lacks CAP_${lacking}, which pod networking needs`;
  }
  const missing = facts.hasApt ? [] : missingRequiredPrograms(facts, alsoNeeded);
  if (missing.length === 0) {
    return undefined;
  }
  return `${missing.join(', ')} not found, and wherry installs packages on Debian and Ubuntu only`;
}

/** The missing programs that nodes require. Either nft or iptables is enough, except that dockerd needs iptables. */
export function missingRequiredPrograms(
  { missingPrograms }: HostFacts,
  alsoNeeded: readonly string[],
): readonly string[] {
  const needsIptables = alsoNeeded.includes('dockerd') || missingPrograms.includes('nft');
  const needed = ['ip', 'nsenter', ...(needsIptables ? ['iptables'] : []), ...alsoNeeded];
  return missingPrograms.filter((name) => needed.includes(name));
}

function packagesFor({ hasApt, missingPrograms }: HostFacts, withEngine: boolean): readonly string[] {
  const missing = missingPrograms.filter((name) => withEngine || name !== 'dockerd');
  return hasApt ? missing.map((name) => nodePrograms[name] ?? name) : [];
}
