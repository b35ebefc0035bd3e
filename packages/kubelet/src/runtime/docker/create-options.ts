// What the kubelet wants, in the words of Docker's create call.
import type { SELinuxOptions } from '@wherry/api';
import type { ContainerCreateOptions, MountSettings } from 'dockerode';
import type { CgroupNumbers } from '../../plan/cgroup.ts';
import { familyOf, ipv6 } from '../../plan/ip-family.ts';
import type { ContainerSpec, Mount, SandboxSpec } from '../port.ts';
import { containerLabels, type Ownership, sandboxLabels } from './labels.ts';

export interface NodeSettings {
  readonly owner: Ownership;
  /** Container whose network namespace is the node's; undefined when the node is the host itself. */
  readonly anchor: string | undefined;
  readonly sandboxImage: string;
  /** False where the kernel forbids it (no CAP_SYS_RESOURCE): then no score below 0 is asked for. */
  readonly negativeOomScores: boolean;
  /** Processes that a pod may have; 0 or less: as many as the node. */
  readonly podPidsMax: number;
  /** From Docker 25 on a read-only bind makes the mounts below it read-only too, unless told otherwise. */
  readonly readOnlyIsRecursive: boolean;
}

/** A sandbox is the last process of its pod that the kernel should kill (upstream's number). */
const sandboxOomScoreAdj = -998;
/** Upstream's containerLogMaxSize and containerLogMaxFiles. */
const logConfig = { Type: 'json-file', Config: { 'max-size': '10m', 'max-file': '5' } };

function oomScore(settings: NodeSettings, wanted: number): number {
  return settings.negativeOomScores ? wanted : Math.max(0, wanted);
}

/** Docker's names allow fewer characters than a pod may have, but all of those that Kubernetes names have. */
export function containerName(name: string, spec: SandboxSpec | ContainerSpec): string {
  return `k8s_${name}_${spec.pod.name}_${spec.pod.namespace}_${spec.pod.uid}_${spec.attempt}`;
}

/** The engine switches it off wherever it has given no such address itself. */
const enableIpv6 = { 'net.ipv6.conf.all.disable_ipv6': '0' };

/** @param group the pod's own control group; undefined where it has none */
export function sandboxOptions(
  settings: NodeSettings,
  spec: SandboxSpec,
  group: string | undefined,
): ContainerCreateOptions {
  const nodeNetwork = settings.anchor === undefined ? 'host' : `container:${settings.anchor}`;
  const joinsAnchor = spec.hostNetwork && settings.anchor !== undefined;
  const hasIpv6 = spec.ips?.some((ip) => familyOf(ip) === ipv6);
  return {
    name: containerName('POD', spec),
    Image: settings.sandboxImage,
    // A container in another's network namespace takes that one's host name and may not have its own.
    ...(!spec.hostNetwork && { Hostname: spec.hostname, ...(spec.domain !== '' && { Domainname: spec.domain }) }),
    Labels: { ...sandboxLabels(settings.owner, spec) },
    // The pod network is the kubelet's affair. A network namespace that the engine manages takes it half of a sandbox's start.
    NetworkDisabled: !spec.hostNetwork,
    HostConfig: {
      ...(spec.runtimeHandler !== undefined && { Runtime: spec.runtimeHandler }),
      NetworkMode: spec.hostNetwork ? nodeNetwork : 'none',
      IpcMode: spec.hostIpc ? 'host' : 'shareable',
      ...(spec.hostPid && { PidMode: 'host' }),
      ...(group !== undefined && { CgroupParent: group }),
      OomScoreAdj: oomScore(settings, sandboxOomScoreAdj),
      CpuShares: 2,
      LogConfig: { Type: 'none', Config: {} },
      RestartPolicy: { Name: 'no' },
      SecurityOpt: ['no-new-privileges', 'seccomp=unconfined', ...labelOptions(spec.seLinux)],
      ...(!joinsAnchor && { Sysctls: { ...(hasIpv6 && enableIpv6), ...spec.sysctls } }),
    },
  };
}

/** Only the text form of a bind can ask for SELinux labels; only the structured one takes all paths and options. */
function mountOptions(settings: NodeSettings, spec: ContainerSpec): { Binds: string[]; Mounts: MountSettings[] } {
  // A privileged container reads any label, and its own would lock the others out.
  const mounts = spec.security.privileged ? spec.mounts.map((mount) => ({ ...mount, relabel: false })) : spec.mounts;
  const isStructured = ({ hostPath, containerPath, readOnly, relabel }: Mount): boolean =>
    // As in /dev/disk/by-path/pci-0000:00:…
    `${hostPath}${containerPath}`.includes(':') || (settings.readOnlyIsRecursive && readOnly && relabel !== true);
  return {
    Binds: mounts.filter((mount) => !isStructured(mount)).map(bindText),
    Mounts: mounts.filter(isStructured).map(bindMount),
  };
}

function bindText({ hostPath, containerPath, readOnly, propagation, relabel }: Mount): string {
  const options = [readOnly ? 'ro' : 'rw', relabel === true ? 'Z' : [], propagation === 'private' ? [] : propagation];
  return `${hostPath}:${containerPath}:${options.flat().join(',')}`;
}

function bindMount({ hostPath, containerPath, readOnly, propagation }: Mount): MountSettings {
  // As a bind in text form has it: a missing source is made, and the engine chooses `rslave` for what holds its data root.
  const options = {
    CreateMountpoint: true,
    ReadOnlyNonRecursive: readOnly,
    ...(propagation !== 'private' && { Propagation: propagation }),
  };
  // The library's types are older than these options.
  const BindOptions = options as unknown as NonNullable<MountSettings['BindOptions']>;
  return { Type: 'bind', Source: hostPath, Target: containerPath, ReadOnly: readOnly, BindOptions };
}

/** An engine without SELinux ignores them. */
function labelOptions(seLinux: SELinuxOptions | undefined): readonly string[] {
  const parts = ['user', 'role', 'type', 'level'] as const;
  return parts.flatMap((part) => (seLinux?.[part] ? `label=${part}:${seLinux[part]}` : []));
}

function userText(spec: ContainerSpec): string | undefined {
  const { user, group } = spec.security;
  if (user === undefined && group === undefined) return undefined;
  return group === undefined ? String(user) : `${user ?? 0}:${group}`;
}

function securityOptions(spec: ContainerSpec): string[] {
  const options: string[] = [];
  if (spec.security.noNewPrivileges) options.push('no-new-privileges');
  if (spec.seccompProfile !== undefined) options.push(`seccomp=${spec.seccompProfile}`);
  else if (spec.security.seccomp === 'unconfined') options.push('seccomp=unconfined');
  if (spec.security.appArmor !== undefined) options.push(`apparmor=${spec.security.appArmor}`);
  return [...options, ...labelOptions(spec.security.seLinux)];
}

/** Docker spells capabilities without the kernel's prefix. */
function capabilities(names: readonly string[]): string[] {
  return names.map((name) => name.replace(/^CAP_/, ''));
}

function processNamespace(spec: ContainerSpec): string {
  if (spec.processes === 'host') return 'host';
  if (spec.processes === 'own') return '';
  return `container:${spec.processes === 'pod' ? spec.sandboxId : spec.processes.container}`;
}

/** Also what an engine takes for a container that runs already. */
export function limitOptions(cgroup: CgroupNumbers): object {
  return {
    CpuShares: cgroup.cpuShares,
    ...(cgroup.cpuQuotaMicros > 0 && { CpuQuota: cgroup.cpuQuotaMicros, CpuPeriod: cgroup.cpuPeriodMicros }),
    // The same for memory with swap: none.
    ...(cgroup.memoryBytes > 0 && { Memory: cgroup.memoryBytes, MemorySwap: cgroup.memoryBytes }),
  };
}

/** @param group the pod's own control group; undefined where it has none */
export function containerOptions(
  settings: NodeSettings,
  spec: ContainerSpec,
  group: string | undefined,
): ContainerCreateOptions {
  const { security, cgroup } = spec;
  const user = userText(spec);
  const pidMode = processNamespace(spec);
  return {
    name: containerName(spec.name, spec),
    Image: spec.image,
    ...(spec.command !== undefined && { Entrypoint: [...spec.command] }),
    ...(spec.args !== undefined && { Cmd: [...spec.args] }),
    Env: [...spec.environment].map(([name, value]) => `${name}=${value}`),
    ...(spec.workingDir !== undefined && { WorkingDir: spec.workingDir }),
    ...(user !== undefined && { User: user }),
    Labels: { ...containerLabels(settings.owner, spec) },
    Tty: spec.tty,
    OpenStdin: spec.stdin,
    StdinOnce: spec.stdinOnce,
    ...(spec.stopSignal !== undefined && { StopSignal: spec.stopSignal }),
    // The image's own health check is Docker's affair; Kubernetes has probes.
    Healthcheck: { Test: ['NONE'] },
    HostConfig: {
      ...(spec.runtimeHandler !== undefined && { Runtime: spec.runtimeHandler }),
      NetworkMode: `container:${spec.sandboxId}`,
      IpcMode: spec.hostIpc ? 'host' : `container:${spec.sandboxId}`,
      ...(pidMode !== '' && { PidMode: pidMode }),
      ...mountOptions(settings, spec),
      Devices: spec.devices.map((device) => ({
        PathOnHost: device.hostPath,
        PathInContainer: device.containerPath,
        CgroupPermissions: device.readOnly ? 'rm' : 'rwm',
      })),
      ...((spec.cdiDevices ?? []).length > 0 && {
        DeviceRequests: [{ Driver: 'cdi', DeviceIDs: [...(spec.cdiDevices ?? [])] }],
      }),
      ...limitOptions(cgroup),
      OomScoreAdj: oomScore(settings, cgroup.oomScoreAdj),
      Privileged: security.privileged,
      ReadonlyRootfs: security.readOnlyRoot,
      CapAdd: capabilities(security.addCapabilities),
      CapDrop: capabilities(security.dropCapabilities),
      GroupAdd: security.supplementalGroups.map(String),
      SecurityOpt: securityOptions(spec),
      ...(security.isProcUnmasked && { MaskedPaths: [], ReadonlyPaths: [] }),
      ...(group !== undefined && { CgroupParent: group }),
      // The best that can be done for a pod that has no group.
      ...(group === undefined && settings.podPidsMax > 0 && { PidsLimit: settings.podPidsMax }),
      LogConfig: logConfig,
      RestartPolicy: { Name: 'no' },
    },
  };
}
