import type { EngineInfo, EngineState } from './docker.ts';
import { describeEndpoint, type Endpoint, usualDockerHost } from './endpoint.ts';
import { type HostFacts, nodePrograms } from './host-facts.ts';

/** How nodes get their containers on this machine. */
export type EngineDecision =
  /** The cluster runs on this host, beside an engine that answers or that we start, after installing these packages. */
  | { readonly kind: 'use' | 'start'; readonly install: readonly string[] }
  /** An engine answers, but nodes cannot be entered from here: the cluster runs inside a container on it. */
  | { readonly kind: 'container'; readonly reason: string }
  /** There is no engine, and none can be had: nodes can only be simulated. */
  | { readonly kind: 'unavailable'; readonly reason: string }
  /** The user named an engine that cannot be used. No other takes its place. */
  | { readonly kind: 'refused'; readonly reason: string };

/** The oldest kernel whose netfilter and overlay file system do what nodes need. */
const KERNEL_MIN = [5, 4] as const;

/** Without these nobody can enter a network namespace or wire pods. */
const neededCapabilities = ['SYS_ADMIN', 'NET_ADMIN'] as const;

export function decideEngine(facts: HostFacts, endpoint: Endpoint, engine: EngineState): EngineDecision {
  if (engine.kind === 'answers') return withEngine(facts, endpoint, engine.info);
  const unavailable = (reason: string): EngineDecision => ({ kind: 'unavailable', reason });
  const where = describeEndpoint(endpoint);
  if (engine.kind === 'denied')
    return unavailable(
      `this user may not use the Docker engine at ${where}. Run "sudo usermod -aG docker $USER" and log in again`,
    );
  if (endpoint.host !== usualDockerHost) {
    const reason = `no Docker engine answers at ${where} (${engine.why}). Start it, or choose another`;
    return facts.isRoot || endpoint.context !== undefined ? { kind: 'refused', reason } : unavailable(reason);
  }
  if (facts.platform !== 'linux') return unavailable('no Docker engine runs. Start Docker Desktop or Colima');
  if (!facts.isRoot)
    return unavailable('no Docker engine runs. Start Docker and join the group "docker", or run wherry with sudo');
  const problem = oldKernel(facts.kernel) ?? hostProblem(facts, ['dockerd']);
  return problem === undefined ? { kind: 'start', install: packagesFor(facts, true) } : unavailable(problem);
}

function withEngine(facts: HostFacts, endpoint: Endpoint, info: EngineInfo): EngineDecision {
  if (info.OSType !== 'linux')
    return { kind: 'refused', reason: `the Docker engine runs ${info.OSType} containers. Switch it to Linux` };
  const old = oldKernel(info.KernelVersion);
  if (old !== undefined) return { kind: 'unavailable', reason: old };
  const reason = engineProblem(facts, endpoint, info) ?? hostProblem(facts, []);
  return reason === undefined ? { kind: 'use', install: packagesFor(facts, false) } : { kind: 'container', reason };
}

export function oldKernel(kernel: string): string | undefined {
  const [major = 0, minor = 0] = kernel.split('.').map((part) => Number.parseInt(part, 10));
  if (major > KERNEL_MIN[0] || (major === KERNEL_MIN[0] && minor >= KERNEL_MIN[1])) return undefined;
  return `Linux ${kernel} is too old: nodes need ${KERNEL_MIN.join('.')} or newer`;
}

/** Why the engine's containers are not processes of this host that root can enter. */
function engineProblem(facts: HostFacts, { host }: Endpoint, info: EngineInfo): string | undefined {
  const isHere = facts.platform === 'linux' && info.KernelVersion === facts.kernel && info.Name === facts.hostname;
  if (!isHere || !host.startsWith('unix://')) return 'the Docker engine is not on this host';
  if (!facts.isRoot) return 'wherry does not run as root';
  return info.SecurityOptions?.includes('name=rootless') ? 'the Docker engine is rootless' : undefined;
}

/** Why root cannot run nodes on this host. */
function hostProblem(facts: HostFacts, alsoNeeded: readonly string[]): string | undefined {
  const lacking = neededCapabilities.find((name) => facts.missingCapabilities.includes(name));
  if (lacking !== undefined) return `this process lacks CAP_${lacking}, which wiring pods needs`;
  const missing = facts.hasApt ? [] : indispensable(facts, alsoNeeded);
  if (missing.length === 0) return undefined;
  return `${missing.join(', ')} not found, and wherry installs packages on Debian and Ubuntu only`;
}

/** The missing programs that nodes cannot do without. One of nft and iptables is enough; dockerd needs iptables. */
export function indispensable({ missingPrograms }: HostFacts, alsoNeeded: readonly string[]): readonly string[] {
  const needsIptables = alsoNeeded.includes('dockerd') || missingPrograms.includes('nft');
  const needed = ['ip', 'nsenter', ...(needsIptables ? ['iptables'] : []), ...alsoNeeded];
  return missingPrograms.filter((name) => needed.includes(name));
}

function packagesFor({ hasApt, missingPrograms }: HostFacts, withEngine: boolean): readonly string[] {
  const missing = missingPrograms.filter((name) => withEngine || name !== 'dockerd');
  return hasApt ? missing.map((name) => nodePrograms[name] ?? name) : [];
}
