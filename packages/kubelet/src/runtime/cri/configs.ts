// Translates sandbox and container specs into CRI's PodSandboxConfig and ContainerConfig.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_sandbox.go, kuberuntime_container_linux.go and security_context.go.
import { join } from 'node:path';
import type { CgroupSettings } from '../../cgroups/plan/container-cgroup.ts';
import { numericId } from '../../podspec/security.ts';
import { containerLabels, type Ownership, podOf, sandboxLabels } from '../docker/labels.ts';
import { maskedPaths, readOnlyPaths } from '../docker/security-options.ts';
import { type ContainerSpec, type PodIdentity, podLogsName, type SandboxSpec } from '../runtime.ts';
import type { SandboxStatus } from './messages.ts';
import { NODE_NAMESPACE, officialAnnotations, type RequestedSandbox } from './official-pods.ts';

export interface CriSettings {
  readonly owner: Ownership;
  readonly podLogsDirectory: string;
  readonly isCgroupV2: boolean;
  /** Whether the kubelet also manages the pods that the official kubelet has left on this runtime. */
  readonly adoptsPods: boolean;
}

/** CreateContainer needs the sandbox's configuration again, also after a kubelet restart. */
export const CONFIG_ANNOTATION = 'io.wherry.sandbox-config';

const mode = { pod: 0, own: 1, host: NODE_NAMESPACE, target: 3 } as const;
const profile = { runtime: 0, unconfined: 1, localhost: 2 } as const;
const propagations = ['private', 'rslave', 'rshared'];
const protocols = ['tcp', 'udp', 'sctp'];
/** CRI's Signal enum, from 1. The real-time signals follow. */
const signals =
  `ABRT ALRM BUS CHLD CLD CONT FPE HUP ILL INT IO IOT KILL PIPE POLL PROF PWR QUIT SEGV STKFLT STOP SYS TERM TRAP
  TSTP TTIN TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ RTMIN`.split(/\s+/);

function signalNumber(name = ''): number {
  const [, base = '', offset = '0'] = /^SIG(\w+)([+-]\d+)?$/.exec(name) ?? [];
  return (base === 'RTMAX' ? signals.length + 30 : signals.indexOf(base) + 1) + Number(offset);
}

function podLogDirectory({ podLogsDirectory }: CriSettings, pod: PodIdentity): string {
  return join(podLogsDirectory, podLogsName(pod));
}

export type SandboxConfig = ReturnType<typeof baseConfig>;

type SandboxFacts = Pick<
  SandboxSpec,
  | 'pod'
  | 'attempt'
  | 'hostname'
  | 'hostNetwork'
  | 'hostPid'
  | 'hostIpc'
  | 'sharesProcesses'
  | 'seLinux'
  | 'privileged'
  | 'sysctls'
  | 'resolver'
>;

function baseConfig(settings: CriSettings, spec: SandboxFacts, cgroupParent: string | undefined) {
  const namespaces = {
    network: spec.hostNetwork ? mode.host : mode.pod,
    pid: spec.hostPid ? mode.host : spec.sharesProcesses === true ? mode.pod : mode.own,
    ipc: spec.hostIpc ? mode.host : mode.pod,
  };
  const security = {
    namespaces,
    seLinux: spec.seLinux,
    privileged: spec.privileged,
    seccomp: { type: profile.runtime },
  };
  return {
    metadata: { ...spec.pod, attempt: spec.attempt },
    hostname: spec.hostNetwork ? '' : spec.hostname,
    logDirectory: podLogDirectory(settings, spec.pod),
    resolver: spec.resolver,
    linux: { cgroupParent, security, sysctls: spec.sysctls },
  };
}

/** The configuration of a sandbox of the official kubelet, which lacks `CONFIG_ANNOTATION`. */
export function officialSandboxConfig(
  settings: CriSettings,
  { labels, metadata, linux }: SandboxStatus,
  requested: RequestedSandbox = {},
): SandboxConfig {
  const namespaces = linux?.namespaces?.options;
  const { servers = [], searches = [], options = [] } = requested.dns_config ?? {};
  const facts = {
    pod: podOf(labels),
    attempt: metadata?.attempt ?? 0,
    hostname: requested.hostname ?? '',
    hostNetwork: namespaces?.network === mode.host,
    hostPid: namespaces?.pid === mode.host,
    hostIpc: namespaces?.ipc === mode.host,
    sharesProcesses: namespaces?.pid === mode.pod,
    privileged: requested.linux?.security_context?.privileged === true,
    sysctls: requested.linux?.sysctls ?? {},
    resolver: { nameservers: servers, searches, options },
  };
  return baseConfig(settings, facts, requested.linux?.cgroup_parent);
}

/** @param cgroupParent undefined if the pod has no cgroup */
export function sandboxConfig(settings: CriSettings, spec: SandboxSpec, cgroupParent: string | undefined): object {
  const config = baseConfig(settings, spec, cgroupParent);
  // The pod's labels serve `crictl pods --label`. A pod must not be able to set those that hold the kubelet's state.
  const ofPod = Object.entries(spec.labels ?? {}).filter(([key]) => !/^io\.(?:wherry|kubernetes)\./.test(key));
  return {
    ...config,
    ports: spec.hostPorts?.map((port) => ({ ...port, protocol: protocols.indexOf(port.protocol) })),
    labels: { ...Object.fromEntries(ofPod), ...sandboxLabels(settings.owner, spec) },
    annotations: { ...spec.annotations, [CONFIG_ANNOTATION]: JSON.stringify(config) },
  };
}

/**
 * The sandbox's configuration for CreateContainer. Upstream derives it from the pod as it is now, and runtimes check a
 * container against that: so a privileged ephemeral container runs in a sandbox that was made without privileges.
 */
export function sandboxConfigFor(spec: ContainerSpec, created: SandboxConfig) {
  const { linux } = created;
  const security = { ...linux.security, privileged: linux.security.privileged === true || spec.security.privileged };
  return { ...created, annotations: spec.podAnnotations, linux: { ...linux, security } };
}

export function resourcesOf({ isCgroupV2 }: CriSettings, cgroup: CgroupSettings): object {
  // Equal values disable swap.
  return { ...cgroup, memorySwapBytes: cgroup.memoryBytes, unified: isCgroupV2 ? { 'memory.oom.group': '1' } : {} };
}

export function containerConfig(settings: CriSettings, spec: ContainerSpec, sandbox: SandboxConfig): object {
  return {
    metadata: { name: spec.name, attempt: spec.attempt },
    image: { image: spec.imageInfo.id, userSpecifiedImage: spec.image },
    command: spec.command,
    args: spec.args,
    workingDir: spec.workingDir,
    environment: [...spec.environment].map(([key, value]) => ({ key, value })),
    mounts: spec.mounts.map((mount) => ({ ...mount, propagation: propagations.indexOf(mount.propagation) })),
    devices: spec.devices.map((device) => ({ ...device, permissions: device.readOnly ? 'rm' : 'rwm' })),
    cdiDevices: spec.cdiDevices?.map((name) => ({ name })),
    labels: containerLabels(settings.owner, spec),
    annotations: officialAnnotations(spec),
    logPath: join(spec.name, `${spec.attempt}.log`),
    stdin: spec.stdin,
    stdinOnce: spec.stdinOnce,
    tty: spec.tty,
    stopSignal: signalNumber(spec.stopSignal),
    linux: { resources: resourcesOf(settings, spec.cgroup), security: securityOf(spec, sandbox) },
  };
}

function securityOf(spec: ContainerSpec, sandbox: SandboxConfig): object {
  const { security, processes } = spec;
  const { seccomp, appArmor, group } = security;
  const pid =
    typeof processes === 'string' ? { pid: mode[processes] } : { pid: mode.target, targetId: processes.container };
  // As upstream, the image's user is named too: containerd finds its groups only then.
  const imageUser = spec.imageInfo.user || '0';
  const user = security.user ?? numericId(imageUser) ?? imageUser;
  const bare = (names: readonly string[]) => names.map((name) => name.replace(/^CAP_(?!ALL$)/i, ''));
  const localhost = (localhostRef: string) => ({ type: profile.localhost, localhostRef });
  return {
    capabilities: { add: bare(security.addCapabilities), drop: bare(security.dropCapabilities) },
    privileged: security.privileged,
    namespaces: { ...sandbox.linux.security.namespaces, ...pid },
    seLinux: security.seLinux,
    ...(typeof user === 'number' ? { user: { value: user } } : { userName: user }),
    ...(group !== undefined && { group: { value: group } }),
    supplementalGroups: security.supplementalGroups,
    supplementalGroupsPolicy: security.strictGroups === true ? 1 : 0,
    readOnlyRoot: security.readOnlyRoot,
    noNewPrivileges: security.noNewPrivileges,
    ...(!security.isProcUnmasked && { maskedPaths, readOnlyPaths }),
    seccomp: typeof seccomp === 'string' ? { type: profile[seccomp] } : localhost(spec.seccompPath ?? ''),
    ...(appArmor !== undefined && {
      appArmor: appArmor === 'unconfined' ? { type: profile.unconfined } : localhost(appArmor),
    }),
  };
}
