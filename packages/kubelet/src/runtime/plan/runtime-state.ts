// The runtime's view of a pod, as plain values. It is the input of the plans in pods/plan.
import type { LifecycleHandler } from '@wherry/api';
import type { CgroupLimits } from '../../cgroups/plan/container-cgroup.ts';
import type { CgroupState } from '../../cgroups/plan/pod-cgroup.ts';
import type { ProcessUser } from '../../podspec/process-user.ts';

/** 128 + SIGKILL. */
export const KILLED_EXIT_CODE = 137;

export type ContainerPhase = 'created' | 'running' | 'exited' | 'unknown';

export interface RuntimeContainer {
  readonly id: string;
  readonly podUid: string;
  readonly name: string;
  /** How often this container of the pod was started before; upstream's restart count. */
  readonly attempt: number;
  /** `containerHash` of the spec it was made from. */
  readonly specHash: string;
  readonly phase: ContainerPhase;
  readonly createdAtMs: number;
  readonly startedAtMs?: number;
  readonly finishedAtMs?: number;
  readonly exitCode?: number;
  /** `Completed`, `Error`, `OOMKilled`, `StartError`; set once it has exited. */
  readonly reason?: string;
  /** Termination message, or why the runtime could not start it. */
  readonly message?: string;
  /** The image as the pod asked for it. */
  readonly image: string;
  readonly imageId: string;
  readonly sandboxId: string;
  /** The pod's grace period when the container was created. It is used once the pod is gone from the API. */
  readonly graceSeconds: number;
  /** The hook that it was created with, for the same case. Undefined if the runtime does not keep it. */
  readonly preStop?: LifecycleHandler;
  /** The node's file for its termination message; undefined if the runtime does not tell. */
  readonly terminationLog?: string;
  /** The user of its first process; undefined if the runtime does not report it. */
  readonly user?: ProcessUser;
  /** The container's current limits; undefined if the runtime enforces none. */
  readonly cgroup?: CgroupLimits;
  /**
   * The container's CPU quota is rounded up to a multiple of this.
   * @default 1
   */
  readonly quotaStepMicros?: number;
}

export interface RuntimeSandbox {
  readonly id: string;
  readonly podUid: string;
  readonly attempt: number;
  readonly ready: boolean;
  readonly createdAtMs: number;
  /** One for each IP family, the primary first. Absent on the host network. */
  readonly ips?: readonly string[];
  /** Whether CNI plugins connected it, and so own its addresses, links and host ports. */
  readonly isWiredByOthers?: boolean;
  readonly hostNetwork: boolean;
  /** A process in its network namespace. */
  readonly pid?: number;
  /** The limits of the pod's cgroup; undefined if it has none. */
  readonly cgroup?: CgroupState;
}

/** One pod as the runtime knows it. Both lists are sorted newest first. */
export interface RuntimePod {
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
  readonly sandboxes: readonly RuntimeSandbox[];
  readonly containers: readonly RuntimeContainer[];
}

/** The opposite of upstream's `isPodStatusCacheTerminal`. */
export function hasAnythingRunning({ sandboxes, containers }: RuntimePod): boolean {
  return sandboxes.some(({ ready }) => ready) || containers.some(({ phase }) => phase === 'running');
}

export function emptyRuntimePod(uid: string, name: string, namespace: string): RuntimePod {
  return { uid, name, namespace, sandboxes: [], containers: [] };
}

/** The newest container of that name; undefined if the runtime has none. */
export function latestContainer(runtime: RuntimePod, name: string): RuntimeContainer | undefined {
  return runtime.containers.find((container) => container.name === name);
}

/** The sandbox that containers may join; undefined if none is ready. */
export function readySandbox(runtime: RuntimePod): RuntimeSandbox | undefined {
  return runtime.sandboxes.find((sandbox) => sandbox.ready);
}

/** Why a container could not be started; shown as its waiting state until it runs. */
export interface StartFailure {
  /** `ErrImagePull`, `ImagePullBackOff`, `CrashLoopBackOff`, `CreateContainerConfigError`, … */
  readonly reason: string;
  readonly message: string;
}
