// The container runtime interface, in the role of upstream's CRI. runtime/docker, runtime/cri and hollow/runtime
// implement it, and all pass the cases in testing/runtime-cases.ts.

import type { Readable, Writable } from 'node:stream';
import type { BoundPod, Container, SELinuxOptions } from '@wherry/api';
import type { PodSource } from '../apiclient/pod-source.ts';
import type { CgroupLimits, CgroupSettings } from '../cgroups/plan/container-cgroup.ts';
import type { PodCgroup } from '../cgroups/plan/pod-cgroup.ts';
import type { MemoryUsage, ResourceUsage } from '../cgroups/plan/resource-usage.ts';
import type { EffectiveSecurity } from '../podspec/security.ts';
import type { RuntimePod } from './plan/runtime-state.ts';

export interface PodIdentity {
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
}

export function identityOf({ metadata: { uid, name, namespace } }: BoundPod): PodIdentity {
  return { uid, name, namespace };
}

export interface SandboxSpec {
  readonly pod: PodIdentity;
  readonly attempt: number;
  readonly hostname: string;
  readonly domain: string;
  readonly hostNetwork: boolean;
  readonly hostPid: boolean;
  readonly hostIpc: boolean;
  /** The pod's addresses. The runtime stores them, so that a restarted kubelet can recover them. */
  readonly ips: readonly string[] | undefined;
  readonly sysctls: Readonly<Record<string, string>>;
  /** One of the engine's runtimes; undefined for its default. */
  readonly runtimeHandler: string | undefined;
  readonly graceSeconds: number;
  readonly seLinux?: SELinuxOptions | undefined;
  /** The limits of the pod as a whole. */
  readonly cgroup: PodCgroup;
  /** Whether any of its containers is privileged. CRI needs this and the following fields; Docker does not. */
  readonly privileged?: boolean;
  readonly sharesProcesses?: boolean;
  readonly hostPorts?: readonly { protocol: string; hostIp: string; hostPort: number; containerPort: number }[];
  readonly annotations?: Readonly<Record<string, string>> | undefined;
  readonly labels?: Readonly<Record<string, string>> | undefined;
  /** What /etc/resolv.conf says. */
  readonly resolver?: Readonly<Record<'nameservers' | 'searches' | 'options', readonly string[]>> | undefined;
}

export interface Mount {
  readonly hostPath: string;
  readonly containerPath: string;
  readonly readOnly: boolean;
  readonly propagation: 'private' | 'rslave' | 'rshared';
  /**
   * Whether its files get the container's SELinux label.
   * @default false
   */
  readonly relabel?: boolean;
}

/** A block device of the node. */
export interface Device {
  readonly hostPath: string;
  readonly containerPath: string;
  readonly readOnly: boolean;
}

/** The container's PID namespace. `container` joins that of a debug target. */
export type ProcessNamespace = 'own' | 'pod' | 'host' | { readonly container: string };

export interface ContainerSpec {
  readonly pod: PodIdentity;
  readonly sandboxId: string;
  readonly name: string;
  readonly attempt: number;
  readonly specHash: string;
  /** The hash as the official kubelet computes it, which a CRI runtime keeps for that kubelet. */
  readonly officialSpecHash?: string;
  /** A CRI runtime keeps these for a kubelet that meets the container without its pod. */
  readonly recorded?: Pick<Container, 'terminationMessagePath' | 'terminationMessagePolicy' | 'ports' | 'lifecycle'>;
  /** The annotations that device plugins ask for. Only a CRI runtime takes them. */
  readonly annotations?: Readonly<Record<string, string>>;
  readonly graceSeconds: number;
  readonly image: string;
  readonly imageId: string;
  readonly imageInfo: Pick<ImageInfo, 'id' | 'user'>;
  /** Replaces the image's entrypoint, and then its default arguments too. */
  readonly command: readonly string[] | undefined;
  readonly args: readonly string[] | undefined;
  readonly environment: ReadonlyMap<string, string>;
  readonly workingDir: string | undefined;
  readonly mounts: readonly Mount[];
  readonly devices: readonly Device[];
  /** Container Device Interface (CDI) names, which the engine resolves. */
  readonly cdiDevices?: readonly string[];
  readonly cgroup: CgroupSettings;
  readonly security: EffectiveSecurity;
  /** The profile's text when `security.seccomp` names a file. */
  readonly seccompProfile?: string;
  readonly seccompPath?: string;
  readonly tty: boolean;
  readonly stdin: boolean;
  readonly stdinOnce: boolean;
  readonly stopSignal: string | undefined;
  readonly runtimeHandler: string | undefined;
  readonly processes: ProcessNamespace;
  readonly hostIpc: boolean;
  /** A CRI runtime may pass them on to the OCI runtime. */
  readonly podAnnotations?: Readonly<Record<string, string>> | undefined;
}

export interface ImageInfo {
  readonly id: string;
  /** What a status shows as imageID: a digest of the registry if there is one, else the local id. */
  readonly reference: string;
  readonly names: readonly string[];
  readonly sizeBytes: number;
  /** The image's `USER`; empty for root. */
  readonly user: string;
}

/** Access to an image's files, as layers or as an archive. */
export interface HeldImage {
  /** Directories of its layers on this machine, topmost first; undefined if the engine does not expose them. */
  readonly layers: readonly string[] | undefined;
  /** All files as a tar archive. */
  archive(): Promise<AsyncIterable<Buffer>>;
}

/** Which container an image is pulled for. */
export interface PullPurpose {
  readonly pod: PodIdentity;
  /** Undefined for an image volume. */
  readonly container: string | undefined;
}

export interface RegistryAuth {
  readonly username: string;
  readonly password: string;
  readonly serveraddress: string;
}

/** Upstream's default containerLogMonitorInterval. */
export const LOG_CHECK_MS = 10_000;

export interface LogLimits {
  /** Negative for no rotation. */
  readonly bytesMax: number;
  /** The current file included; at least 2. */
  readonly filesMax: number;
}

export interface LogOptions {
  readonly follow: boolean;
  readonly timestamps: boolean;
  readonly tailLines: number | undefined;
  readonly sinceMs: number | undefined;
}

export interface ExecOptions {
  readonly command: readonly string[];
  readonly tty: boolean;
  readonly stdin: boolean;
}

/** An interactive process, or the main one of a container when attached. */
export interface Session {
  readonly stdin: Writable;
  /** Ends when the process has ended. With a tty everything comes here. */
  readonly stdout: Readable;
  readonly stderr: Readable;
  resize(columns: number, rows: number): Promise<void>;
  /** Call only after both outputs have ended. */
  exitCode(): Promise<number>;
  close(): void;
}

export interface ExecResult {
  readonly exitCode: number;
  /** Standard output and error together, cut to a limit. */
  readonly output: string;
}

/** Where a container writes on the node's disk. A field is absent if the runtime does not know it. */
export interface ContainerDisk {
  /** The layer's directory or, if the runtime exposes none, a slow call that returns its size in bytes. */
  readonly writableLayer?: string | (() => Promise<number>);
  readonly log?: string;
  /** CRI's, or that of Docker's driver `local`. */
  readonly logFormat?: 'cri' | 'local';
}

/** Something happened to a pod of this node. A hint only: read the state to learn what. */
export type RuntimeHint =
  | {
      readonly kind: 'container';
      readonly podUid: string;
      readonly id: string;
      readonly action: 'start' | 'die' | 'destroy' | 'oom';
    }
  /** Events may have been missed, so all pods must be read again. */
  | { readonly kind: 'resync' };

export interface Runtime {
  /** The prefix of container IDs: `docker`, `hollow`, or the name that a CRI runtime reports. */
  readonly name: string;
  /**
   * Whether it knows `supplementalGroupsPolicy: Strict`.
   * @default true
   */
  readonly hasGroupsPolicy?: boolean;
  /** Why the runtime cannot start sandboxes with a network; shown in the node's Ready condition. */
  readonly networkProblem?: string | undefined;
  /** Brings `networkProblem` up to date. */
  checkNetwork?(): Promise<void>;
  /** Tells the runtime the node's pod CIDRs. containerd fills the template of its CNI configuration with them. */
  setPodCidrs?(cidrs: readonly string[]): Promise<void>;
  /**
   * Called once after the API server has listed the pods, before the first `list`. A runtime without persistent state
   * rebuilds it from their statuses.
   */
  follow?(pods: PodSource): void;
  /**
   * Returns the version for nodeInfo, such as `docker://20.10.24`.
   * @throws when the runtime does not answer
   */
  version(): Promise<string>;
  /** All pods on this node, including those that the API does not have. */
  list(): Promise<readonly RuntimePod[]>;
  pod(identity: PodIdentity): Promise<RuntimePod>;
  /** Calls `onHint` until the signal aborts, and reconnects when needed. */
  watch(onHint: (hint: RuntimeHint) => void, signal: AbortSignal): Promise<void>;
  /** What `watch` does besides finding hints, for a runtime that would have to poll for those. */
  maintain?(signal: AbortSignal): Promise<void>;

  /**
   * @param signal here and in the other create and start calls: cancels a call that is still queued
   * @returns the sandbox's ID. Containers can be created for it at once, and started once it runs.
   */
  createSandbox(spec: SandboxSpec, signal?: AbortSignal): Promise<string>;
  /** @returns the PID of the process whose namespaces the containers join */
  startSandbox(id: string, signal?: AbortSignal): Promise<number>;
  /** The addresses of a sandbox that the runtime has connected with its own CNI plugins; undefined if it has not. */
  wiredAddresses?(id: string): Promise<readonly string[] | undefined>;
  /** Whether the runtime gives containers their /etc/resolv.conf. Otherwise the kubelet mounts a file. */
  readonly providesResolvConf?: boolean;
  /** Kills what still runs in it. The sandbox stays listed until removed. */
  stopSandbox(id: string): Promise<void>;
  createContainer(spec: ContainerSpec, signal?: AbortSignal): Promise<string>;
  /** @throws RuntimeError `start` when the runtime refuses, for example because the command does not exist */
  startContainer(id: string, signal?: AbortSignal): Promise<void>;
  /**
   * Changes a running container's limits.
   * @throws RuntimeError when the kernel rejects them, such as a memory limit below usage
   */
  updateContainer(id: string, cgroup: CgroupSettings): Promise<void>;
  /**
   * Changes a pod's limits.
   * @throws RuntimeError when the kernel rejects them
   */
  resizePod(sandboxId: string, limits: CgroupLimits): Promise<void>;
  /** Sends the stop signal, and SIGKILL after the grace period; with 0, only SIGKILL. Resolves when the container has exited. */
  stopContainer(id: string, graceMs: number): Promise<void>;
  /**
   * Removes a container or sandbox, and kills it if it runs. Succeeds if it does not exist. A CRI runtime only stops a
   * sandbox that still has containers.
   */
  remove(id: string): Promise<void>;

  image(reference: string): Promise<ImageInfo | undefined>;
  images(): Promise<readonly ImageInfo[]>;
  /** Names or ids of images that the node itself needs, or volumes of its pods. */
  readonly pinnedImages: readonly string[];
  /** Pins an image while a pod uses it as a volume. */
  holdImage(podUid: string, volume: string, imageId: string): Promise<HeldImage>;
  /** Unpins the images of a pod's volumes. */
  releaseImages(podUid: string): Promise<void>;
  /** @throws RuntimeError when a container uses it */
  removeImage(id: string): Promise<void>;
  pullImage(reference: string, auth: RegistryAuth | undefined, signal: AbortSignal, wanted: PullPurpose): Promise<void>;

  /**
   * Runs a command to completion.
   * @throws RuntimeError `timeout`
   */
  exec(containerId: string, command: readonly string[], timeoutMs: number): Promise<ExecResult>;
  openExec(containerId: string, options: ExecOptions): Promise<Session>;
  attach(containerId: string, options: { readonly tty: boolean; readonly stdin: boolean }): Promise<Session>;
  /** Standard output and error in the order they were written. */
  logs(containerId: string, options: LogOptions, signal: AbortSignal): Promise<AsyncIterable<Buffer>>;
  /** Whether this node is alone on its machine, so that the machine's usage is the node's. */
  readonly ownsMachine: boolean;
  /** The cumulative usage of a running container or sandbox. Cheap enough to call for all of them every few seconds. */
  usage(id: string): ResourceUsage | undefined;
  /** The usage of a whole pod, including exited containers; undefined without pod cgroups. */
  podUsage(sandboxId: string): Omit<ResourceUsage, 'processes'> | undefined;
  /** The memory usage and limit of all pods of the node; undefined without pod cgroups. */
  podsMemory(): MemoryUsage | undefined;
  disk(containerId: string): ContainerDisk;
}

export type RuntimeFailure = 'start' | 'timeout' | 'not-found' | 'refused';

/** A runtime call failed. The message is the runtime's own. */
export class RuntimeError extends Error {
  readonly failure: RuntimeFailure;
  constructor(failure: RuntimeFailure, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'RuntimeError';
    this.failure = failure;
  }
}

/** The name of a pod's directory in /var/log/pods. */
export function podLogsName({ namespace, name, uid }: PodIdentity): string {
  return `${namespace}_${name}_${uid}`;
}
