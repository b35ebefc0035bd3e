// What the kubelet wants, in the words of Docker's create call.
import { isIpv6 } from '@wherry/formats';
import type { ContainerCreateOptions, MountSettings } from 'dockerode';
import type { CgroupNumbers } from '../../cgroups/plan/container-cgroup.ts';
import type { ProcessUser } from '../../podspec/process-user.ts';
import type { ContainerSpec, Mount, SandboxSpec } from '../runtime.ts';
import { containerLabels, type Ownership, sandboxLabels } from './labels.ts';
import { logConfig } from './logs.ts';
import { labelOptions, securityOptions } from './security-options.ts';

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
  /** Masked in containers besides the usual paths: each CPU's `thermal_throttle`, where the machine has it. */
  readonly hostMaskedPaths: readonly string[];
  /** The engine's folder, as the engine sees it. */
  readonly dataRoot: string;
}

/** A sandbox is the last process of its pod that the kernel should kill (upstream's number). */
const sandboxOomScoreAdj = -998;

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
  const hasIpv6 = spec.ips?.some(isIpv6);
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
  spec: ContainerSpec & { readonly user: ProcessUser },
  group: string | undefined,
): ContainerCreateOptions {
  const { user, cgroup } = spec;
  const pidMode = processNamespace(spec);
  return {
    name: containerName(spec.name, spec),
    Image: spec.image,
    ...(spec.command !== undefined && { Entrypoint: [...spec.command] }),
    ...(spec.args !== undefined && { Cmd: [...spec.args] }),
    Env: [...spec.environment].map(([name, value]) => `${name}=${value}`),
    ...(spec.workingDir !== undefined && { WorkingDir: spec.workingDir }),
    User: `${user.uid}:${user.gid}`,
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
      ...securityOptions(spec, settings.hostMaskedPaths),
      // The engine adds the primary group itself; given a group, it adds none of the image's.
      GroupAdd: user.supplementalGroups.filter((id) => id !== user.gid).map(String),
      ...(group !== undefined && { CgroupParent: group }),
      // The best that can be done for a pod that has no group.
      ...(group === undefined && settings.podPidsMax > 0 && { PidsLimit: settings.podPidsMax }),
      LogConfig: logConfig,
      RestartPolicy: { Name: 'no' },
    },
  };
}
