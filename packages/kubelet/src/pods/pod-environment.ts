// The dependencies of a pod worker, and the state that it keeps between two syncs.

import type { BoundPod, PodStatus, Service } from '@wherry/api';
import type { Awaited, Clock, Logger, WaitLengths } from '@wherry/daemon';
import type { PodEvents } from '../apiclient/pod-events.ts';
import type { ClaimManager } from '../claims/claim-manager.ts';
import type { ImagePuller } from '../images/image-puller.ts';
import type { PodLogs } from '../logs/pod-logs.ts';
import type { PodCounters } from '../metrics/pod-counters.ts';
import type { SyncOperation } from '../metrics/pod-timings.ts';
import type { ClusterDns, ResolverConfig } from '../network/plan/dns.ts';
import type { PodNetwork } from '../network/pod-network.ts';
import type { ProbeManager } from '../probes/probe-manager.ts';
import type { ProbeSockets } from '../probes/prober.ts';
import type { BackoffEntry } from '../runtime/plan/backoff.ts';
import type { RuntimeContainer, RuntimePod, StartFailure } from '../runtime/plan/runtime-state.ts';
import type { ContainerSpec, PodIdentity, Runtime } from '../runtime/runtime.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import type { PodVolumes } from '../volumes/pod-volumes.ts';
import type { AllocationCheckpoints } from './allocation/checkpoints.ts';
import type { ContainerInputs } from './container-spec.ts';
import type { Reservation } from './plan/admission.ts';
import { type PodStatusInputs, podStatus, type TerminationReason, withReported } from './plan/pod-status.ts';
import type { Allocation, PendingResize, ResizeInProgress } from './plan/resize.ts';
import type { PodCache } from './pleg/pod-cache.ts';
import type { PodAdmission } from './pod-admission.ts';
import type { SyncPacing } from './queue/sync-pacing.ts';
import type { RuntimeHandlerOf } from './runtime-handlers.ts';
import type { StatusManager } from './status-manager.ts';

export interface PodEnvironment {
  readonly runtime: Runtime;
  readonly cache: PodCache;
  /** Undefined where the runtime alone connects pods. */
  readonly network: PodNetwork | undefined;
  readonly volumes: PodVolumes;
  readonly claims: ClaimManager;
  readonly probes: ProbeManager;
  readonly puller: ImagePuller;
  readonly status: StatusManager;
  readonly events: PodEvents;
  /** One address, or one for each IP family with the primary first. */
  readonly hostIps: readonly string[];
  /** Undefined on hollow nodes, which have no files. */
  readonly files: PodFiles | undefined;
  /** Absent on nodes without a disk. */
  readonly logs?: PodLogs | undefined;
  /** The checkpoints exist only with --adopt-pods. */
  readonly checkpoints?: AllocationCheckpoints | undefined;
  /** @throws ContainerConfigError when a reference cannot be resolved now */
  readonly makeSpec: (inputs: ContainerInputs) => Promise<ContainerSpec>;
  readonly runtimeHandler: RuntimeHandlerOf;
  /** Sends the HTTP requests of lifecycle hooks. */
  readonly httpGet: ProbeSockets['httpGet'];
  readonly services: () => readonly Service[];
  readonly clock: Clock;
  readonly logger: Logger;
  readonly counters: PodCounters;
  readonly dns: ClusterDns;
  /** Interval of the periodic sync, which also refreshes volumes. Infinity disables it. */
  readonly resyncMs: number;
  /** Whether a periodic sync could change anything of the pod. By default it could. */
  readonly needsResync?: (pod: BoundPod) => boolean;
  readonly pacing: SyncPacing;
  readonly lengthOf: WaitLengths;
  /** Undefined on hollow nodes, which accept every pod that is bound to them. */
  readonly admission: PodAdmission | undefined;
  /** How long SIGTERM may be delayed for pods behind a Service. */
  readonly drainMs: number;
  /** The longest crash back-off; undefined for upstream's default. */
  readonly restartBackoffMsMax: number | undefined;
}

/** The files that the kubelet and a pod's containers share. */
export interface PodFiles {
  hostResolver(): Promise<ResolverConfig>;
  /** The node's own /etc/hosts. */
  hostHosts(): Promise<string>;
  write(podUid: string, file: 'etcHosts' | 'resolvConf', text: string): Promise<void>;
  /** The end of what the container wrote to its termination log. */
  terminationMessage(container: RuntimeContainer, bytesMax: number): Promise<Buffer | undefined>;
}

export type WorkerPhase = 'running' | 'terminating' | 'terminated';

export interface PodState {
  readonly identity: PodIdentity;
  /** Maps each container's name to the last run whose end the log has, or that the kubelet has ended itself. */
  knownExits?: Map<string, string>;
  /** The crash back-off of each container's last run, by name. As upstream, a restart of the kubelet ends it. */
  backoffs?: Map<string, BackoffEntry>;
  /** The PLEG's first list after the last sync, which the next sync waits for. */
  nextList?: { readonly sinceMs: number; readonly endedAtMs: Promise<number> } | undefined;
  /** What the last sync has made the status of. */
  reported?: { readonly pod: BoundPod; readonly runtime: RuntimePod };
  /** When the volumes that have failed may be tried again, on the monotonic clock. */
  volumeRetryAtMs?: number;
  /** When the first attempt to set up the volumes began, on the monotonic clock. */
  volumesSinceMs?: number;
  /** What the pod occupies on the node; undefined until it is admitted. */
  reservation: Reservation | undefined;
  /** The resources allocated to its containers. */
  allocation: Allocation | undefined;
  pendingResize: PendingResize | undefined;
  resizeInProgress: ResizeInProgress | undefined;
  /** Containers that were resized since their creation. Their crash back-off is reset. */
  readonly resized: Set<string>;
  /** The newest spec; undefined for pods that only the runtime knows. */
  pod: BoundPod | undefined;
  /** The pod has been removed from the API. */
  removed: boolean;
  phase: WorkerPhase;
  /** A status update during termination is scheduled. */
  isReporting: boolean;
  /** The pod has terminated and its volumes are released. */
  released: boolean;
  /** The pod's containers, files and addresses have been removed. */
  cleaned: boolean;
  /** Set when the kubelet itself terminates the pod. */
  termination: TerminationReason | undefined;
  /** Upper limit of its grace period, set by an eviction. */
  graceMsMax: number;
  /**
   * When the pod last changed, or a container of it was due to start after the first ones, on the monotonic clock.
   * Referenced objects must be read after this.
   */
  changedAtMs: number;
  /** When the kubelet first saw the pod, on the monotonic clock. Undefined once it runs, or if it ran already. */
  pendingSinceMs: number | undefined;
  /** The label of its next sync in the metrics. */
  operation: SyncOperation;
  /** The pod's volumes once they are set up. From then on a failed refresh does not block containers. */
  volumePaths: HostVolumes | undefined;
  volumeFailures: number;
  /** What the latest of those failures has named. */
  volumesAwait?: Awaited | undefined;
  /** The last volume failures were all VolumePending. */
  volumesPending: boolean;
  /** Failed attempts in a row to prepare its ResourceClaims. */
  claimFailures: number;
  readonly startFailures: Map<string, StartFailure>;
  /** Termination messages by container ID, so that files and logs are read once. */
  readonly messages: Map<string, string>;
  /** Cancels a running sync when the pod must terminate, or the kubelet stops. */
  readonly cancelSync: AbortController;
  /** Aborts hooks and waits when a grace period that was shortened during the termination is over. */
  readonly graceOver: AbortController;
  graceMs: number;
}

export function newPodState(identity: PodIdentity, pod: BoundPod | undefined, nowMonotonicMs: number): PodState {
  return {
    identity,
    reservation: undefined,
    allocation: undefined,
    pendingResize: undefined,
    resizeInProgress: undefined,
    resized: new Set(),
    pod,
    removed: pod === undefined,
    phase: 'running',
    isReporting: false,
    released: false,
    cleaned: false,
    termination: undefined,
    graceMsMax: Number.POSITIVE_INFINITY,
    changedAtMs: nowMonotonicMs,
    pendingSinceMs: (pod?.status?.phase ?? 'Pending') === 'Pending' ? nowMonotonicMs : undefined,
    operation: 'create',
    volumePaths: undefined,
    volumeFailures: 0,
    volumesPending: false,
    claimFailures: 0,
    startFailures: new Map(),
    messages: new Map(),
    cancelSync: new AbortController(),
    graceOver: new AbortController(),
    graceMs: 0,
  };
}

/** Rejects when the signal aborts. Work that cannot be cancelled continues in the background. */
export async function orAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  // A later failure of abandoned work must not become an unhandled rejection.
  work.catch(() => undefined);
  signal.throwIfAborted();
  const aborted = Promise.withResolvers<never>();
  const stop = () => aborted.reject(signal.reason);
  signal.addEventListener('abort', stop, { once: true });
  try {
    return await Promise.race([work, aborted.promise]);
  } finally {
    signal.removeEventListener('abort', stop);
  }
}

/** The pod's status from its runtime state, built on the status that was last set. */
export function computeStatus(
  pod: BoundPod,
  runtime: RuntimePod,
  { runtime: { name }, probes, status, hostIps, clock }: PodEnvironment,
  more: Partial<PodStatusInputs> = {},
): PodStatus {
  const base = withReported(pod, status.get(pod.metadata.uid));
  const node = { runtimeName: name, probes, hostIps, nowMs: clock.now() };
  return podStatus(base, { ...node, runtime, startFailures: new Map(), terminal: false, ...more });
}
