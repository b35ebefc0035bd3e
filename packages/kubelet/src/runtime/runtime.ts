// The port to whatever runs containers. Two implementations: `docker/` for real ones, `hollow/` for simulated nodes.
// They answer the same table of test cases (runtime-cases.ts).
import type { Readable, Writable } from 'node:stream';
import type { SELinuxOptions } from '@wherry/api';
import type { PodSource } from '../apiclient/pod-source.ts';
import type { CgroupLimits, CgroupNumbers } from '../cgroups/plan/container-cgroup.ts';
import type { PodCgroup } from '../cgroups/plan/pod-cgroup.ts';
import type { MemoryUsage, ResourceUsage } from '../cgroups/plan/resource-usage.ts';
import type { EffectiveSecurity } from '../podspec/security.ts';
import type { RuntimePod } from './plan/runtime-state.ts';

export interface PodIdentity {
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
}

export interface SandboxSpec {
  readonly pod: PodIdentity;
  readonly attempt: number;
  readonly hostname: string;
  readonly domain: string;
  readonly hostNetwork: boolean;
  readonly hostPid: boolean;
  readonly hostIpc: boolean;
  /** Addresses the network will give it; remembered by the runtime, so that a restarted kubelet knows them. */
  readonly ips: readonly string[] | undefined;
  readonly sysctls: Readonly<Record<string, string>>;
  /** One of the engine's runtimes; undefined for its default. */
  readonly runtimeHandler: string | undefined;
  readonly graceSeconds: number;
  readonly seLinux?: SELinuxOptions | undefined;
  /** What its containers may use together. */
  readonly cgroup: PodCgroup;
}

export interface Mount {
  readonly hostPath: string;
  readonly containerPath: string;
  readonly readOnly: boolean;
  readonly propagation: 'private' | 'rslave' | 'rshared';
  /** Whether its files get the container's SELinux label. @default false */
  readonly relabel?: boolean;
}

/** A block device of the node. */
export interface Device {
  readonly hostPath: string;
  readonly containerPath: string;
  readonly readOnly: boolean;
}

/** Whose processes a container sees; `container`: those of another one, which it debugs. */
export type ProcessNamespace = 'own' | 'pod' | 'host' | { readonly container: string };

export interface ContainerSpec {
  readonly pod: PodIdentity;
  readonly sandboxId: string;
  readonly name: string;
  readonly attempt: number;
  readonly specHash: string;
  readonly backoffMs: number;
  readonly graceSeconds: number;
  readonly image: string;
  readonly imageId: string;
  readonly imageFacts: Pick<ImageFacts, 'id' | 'user'>;
  /** Replaces the image's entrypoint, and then its default arguments too. */
  readonly command: readonly string[] | undefined;
  readonly args: readonly string[] | undefined;
  readonly environment: ReadonlyMap<string, string>;
  readonly workingDir: string | undefined;
  readonly mounts: readonly Mount[];
  readonly devices: readonly Device[];
  /** Names of the Container Device Interface, which the engine looks up itself. */
  readonly cdiDevices?: readonly string[];
  readonly cgroup: CgroupNumbers;
  readonly security: EffectiveSecurity;
  /** The profile's text when `security.seccomp` names a file. */
  readonly seccompProfile?: string;
  readonly tty: boolean;
  readonly stdin: boolean;
  readonly stdinOnce: boolean;
  readonly stopSignal: string | undefined;
  readonly runtimeHandler: string | undefined;
  readonly processes: ProcessNamespace;
  readonly hostIpc: boolean;
}

export interface ImageFacts {
  readonly id: string;
  /** What a status shows as imageID: a digest of the registry if there is one, else the local id. */
  readonly reference: string;
  readonly names: readonly string[];
  readonly sizeBytes: number;
  /** User the image asks for; empty for root. */
  readonly user: string;
}

/** The files of an image, one way or the other. */
export interface HeldImage {
  /** Folders of its layers on this machine, the uppermost first; undefined where the engine does not show them. */
  readonly layers: readonly string[] | undefined;
  /** All of them in a tar archive. */
  archive(): Promise<Readable>;
}

/** Which container an image is pulled for. */
export interface PullPurpose {
  readonly pod: PodIdentity;
  /** undefined: a volume of the pod wants it. */
  readonly container: string | undefined;
}

export interface RegistryAuth {
  readonly username: string;
  readonly password: string;
  readonly serveraddress: string;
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
  /** Ask only after both outputs have ended. */
  exitCode(): Promise<number>;
  close(): void;
}

export interface ExecResult {
  readonly exitCode: number;
  /** Standard output and error together, cut to a limit. */
  readonly output: string;
}

/** Where a container writes on its node's disk; what is absent, the runtime does not know. */
export interface ContainerDisk {
  /** Its folder; or, where the runtime shows none, a slow call that gives its bytes. */
  readonly writableLayer?: string | (() => Promise<number>);
  readonly log?: string;
}

/** Something happened to a pod of this node. A hint only: read the state to learn what. */
export type RuntimeHint =
  | {
      readonly kind: 'container';
      readonly podUid: string;
      readonly id: string;
      readonly action: 'start' | 'die' | 'destroy' | 'oom';
    }
  /** Events may have been missed: look at everything. */
  | { readonly kind: 'resync' };

export interface Runtime {
  readonly name: 'docker' | 'hollow';
  /**
   * Called once, as soon as the API has said which pods there are and before anything is listed. A runtime without a
   * memory of its own takes over what these pods show.
   */
  follow?(pods: PodSource): void;
  /** For nodeInfo: `docker://20.10.24`. @throws when the runtime does not answer */
  version(): Promise<string>;
  /** Everything of this node, pods that the API has never heard of included. */
  list(): Promise<readonly RuntimePod[]>;
  pod(identity: PodIdentity): Promise<RuntimePod>;
  /** Calls back until the signal aborts; reconnects by itself. */
  watch(onHint: (hint: RuntimeHint) => void, signal: AbortSignal): Promise<void>;

  /**
   * @param signal here and in the other calls that create or start: cancels a call that still waits for its turn
   * @returns its id. Containers can be created for it at once, and started when it runs.
   */
  createSandbox(spec: SandboxSpec, signal?: AbortSignal): Promise<string>;
  /** @returns the process whose namespaces others join */
  startSandbox(id: string, signal?: AbortSignal): Promise<number>;
  /** Kills what still runs in it. The sandbox stays listed until removed. */
  stopSandbox(id: string): Promise<void>;
  createContainer(spec: ContainerSpec, signal?: AbortSignal): Promise<string>;
  /** @throws RuntimeError `start` when the runtime refuses, for example because the command does not exist */
  startContainer(id: string, signal?: AbortSignal): Promise<void>;
  /** Gives a running container other limits. @throws RuntimeError when the kernel refuses, as less memory than is in use */
  updateContainer(id: string, cgroup: CgroupNumbers): Promise<void>;
  /** Gives a pod other limits. @throws RuntimeError when the kernel refuses */
  resizePod(sandboxId: string, limits: CgroupLimits): Promise<void>;
  /** Signals, waits at most the grace period, kills. Resolves when it has ended. */
  stopContainer(id: string, graceMs: number): Promise<void>;
  /** Removes a container or sandbox, killing it if it runs. Not being there is success. */
  remove(id: string): Promise<void>;

  image(reference: string): Promise<ImageFacts | undefined>;
  images(): Promise<readonly ImageFacts[]>;
  /** Names or ids of images that the node itself needs, or volumes of its pods. */
  readonly pinnedImages: readonly string[];
  /** Keeps an image for as long as a pod has it as a volume. */
  holdImage(podUid: string, volume: string, imageId: string): Promise<HeldImage>;
  /** Those of a pod's volumes. */
  releaseImages(podUid: string): Promise<void>;
  /** @throws RuntimeError when a container uses it */
  removeImage(id: string): Promise<void>;
  pullImage(reference: string, auth: RegistryAuth | undefined, signal: AbortSignal, wanted: PullPurpose): Promise<void>;

  /** Runs to its end. @throws RuntimeError `timeout` */
  exec(containerId: string, command: readonly string[], timeoutMs: number): Promise<ExecResult>;
  openExec(containerId: string, options: ExecOptions): Promise<Session>;
  attach(containerId: string, options: { readonly tty: boolean; readonly stdin: boolean }): Promise<Session>;
  /** Standard output and error in the order they were written. */
  logs(containerId: string, options: LogOptions, signal: AbortSignal): Promise<Readable>;
  /** True when nothing but this node is on its machine: then the machine's figures are the node's. */
  readonly ownsMachine: boolean;
  /** What a running container or sandbox has used so far: cheap enough to ask for all of them every few seconds. */
  usage(id: string): ResourceUsage | undefined;
  /** The same for a pod as a whole, containers that have gone included; undefined where nobody counts for pods. */
  podUsage(sandboxId: string): Omit<ResourceUsage, 'processes'> | undefined;
  /** What all pods of the node use of the memory that it has for them; undefined where nobody counts for pods. */
  podsMemory(): MemoryUsage | undefined;
  disk(containerId: string): ContainerDisk;
}

export type RuntimeFailure = 'start' | 'timeout' | 'not-found' | 'refused';

/** The runtime said no; its own words are in the message. */
export class RuntimeError extends Error {
  readonly failure: RuntimeFailure;
  constructor(failure: RuntimeFailure, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'RuntimeError';
    this.failure = failure;
  }
}
