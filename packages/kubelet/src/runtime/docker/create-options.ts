// Translates sandbox and container specs into the options of Docker's create call.
import { isIpv6 } from '@wherry/formats';
import type { ContainerCreateOptions, MountSettings } from 'dockerode';
import type { CgroupSettings } from '../../cgroups/plan/container-cgroup.ts';
import type { ProcessUser } from '../../podspec/process-user.ts';
import type { ContainerSpec, LogLimits, Mount, SandboxSpec } from '../runtime.ts';
import { containerLabels, type Ownership, sandboxLabels } from './labels.ts';
import { logConfig } from './logs.ts';
import { labelOptions, securityOptions } from './security-options.ts';

export interface NodeSettings {
  readonly owner: Ownership;
  /** Container whose network namespace is the node's; undefined when the node is the host itself. */
  readonly anchor: string | undefined;
  readonly sandboxImage: string;
  /** False without CAP_SYS_RESOURCE. Negative OOM scores are then raised to 0. */
  readonly negativeOomScores: boolean;
  /** Maximum of processes in a pod; 0 or less for the node's limit. */
  readonly podPidsMax: number;
  /** From Docker 25 on a read-only bind makes the mounts below it read-only too, unless told otherwise. */
  readonly readOnlyIsRecursive: boolean;
  /** Masked in containers besides the usual paths: each CPU's `thermal_throttle`, where the machine has it. */
  readonly hostMaskedPaths: readonly string[];
  /** The engine's data directory, as the engine sees it. */
  readonly dataRoot: string;
  readonly logLimits: LogLimits;
}

/** A sandbox is the last process of its pod that the kernel should kill (upstream's number). */
const SANDBOX_OOM_SCORE_ADJ = -998;

function oomScore(settings: NodeSettings, wanted: number): number {
  return settings.negativeOomScores ? wanted : Math.max(0, wanted);
}

/** The dockershim's naming scheme. Docker accepts all characters that Kubernetes names can have. */
export function containerName(name: string, spec: SandboxSpec | ContainerSpec): string {
  return `k8s_${name}_${spec.pod.name}_${spec.pod.namespace}_${spec.pod.uid}_${spec.attempt}`;
}

/** The engine disables IPv6 wherever it has not assigned an IPv6 address itself. */
const enableIpv6 = { 'net.ipv6.conf.all.disable_ipv6': '0' };

/** @param group the pod's cgroup; undefined if it has none */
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
    // A container that joins another's network namespace inherits its host name and may not set one.
    ...(!spec.hostNetwork && { Hostname: spec.hostname, ...(spec.domain !== '' && { Domainname: spec.domain }) }),
    Labels: { ...sandboxLabels(settings.owner, spec) },
    // The kubelet sets up the pod network itself. Letting the engine manage the namespace doubles a sandbox's start
    // time.
    NetworkDisabled: !spec.hostNetwork,
    HostConfig: {
      ...(spec.runtimeHandler !== undefined && { Runtime: spec.runtimeHandler }),
      NetworkMode: spec.hostNetwork ? nodeNetwork : 'none',
      IpcMode: spec.hostIpc ? 'host' : 'shareable',
      ...(spec.hostPid && { PidMode: 'host' }),
      ...(group !== undefined && { CgroupParent: group }),
      OomScoreAdj: oomScore(settings, SANDBOX_OOM_SCORE_ADJ),
      CpuShares: 2,
      LogConfig: { Type: 'none', Config: {} },
      RestartPolicy: { Name: 'no' },
      SecurityOpt: ['no-new-privileges', 'seccomp=unconfined', ...labelOptions(spec.seLinux)],
      ...(!joinsAnchor && { Sysctls: { ...(hasIpv6 && enableIpv6), ...spec.sysctls } }),
    },
  };
}

/**
 * Only the text form of a bind can request SELinux relabelling, and only the structured form accepts all paths and
 * options.
 */
function mountOptions(settings: NodeSettings, spec: ContainerSpec): { Binds: string[]; Mounts: MountSettings[] } {
  // A privileged container can read any label, and relabelling for it would lock the other containers out.
  const mounts = spec.security.privileged ? spec.mounts.map((mount) => ({ ...mount, relabel: false })) : spec.mounts;
  const isStructured = ({ hostPath, containerPath, readOnly, relabel }: Mount): boolean =>
    // Paths can contain colons, as in /dev/disk/by-path/pci-0000:00:…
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
  // Matches the text form: a missing source is created, and the engine chooses `rslave` for a path that contains its
  // data root.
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
  if (spec.processes === 'host') {
    return 'host';
  }
  if (spec.processes === 'own') {
    return '';
  }
  return `container:${spec.processes === 'pod' ? spec.sandboxId : spec.processes.container}`;
}

/** Docker's update call takes the same options. */
export function limitOptions(cgroup: CgroupSettings): object {
  return {
    CpuShares: cgroup.cpuShares,
    ...(cgroup.cpuQuotaMicros > 0 && { CpuQuota: cgroup.cpuQuotaMicros, CpuPeriod: cgroup.cpuPeriodMicros }),
    // Equal values disable swap.
    ...(cgroup.memoryBytes > 0 && { Memory: cgroup.memoryBytes, MemorySwap: cgroup.memoryBytes }),
  };
}

/** @param group the pod's cgroup; undefined if it has none */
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
    // Kubernetes uses probes and ignores the image's health check.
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
      // The engine adds the primary group itself. When a group is given, it adds none from the image.
      GroupAdd: user.supplementalGroups.filter((id) => id !== user.gid).map(String),
      ...(group !== undefined && { CgroupParent: group }),
      // Without a pod cgroup the limit can only apply to each container.
      ...(group === undefined && settings.podPidsMax > 0 && { PidsLimit: settings.podPidsMax }),
      LogConfig: logConfig(settings.logLimits),
      RestartPolicy: { Name: 'no' },
    },
  };
}
