// What the work on a pod needs, and what a pod's worker remembers between two looks at it.

import type { Pod, Service } from '@wherry/api';
import type { Clock, Logger } from '@wherry/daemon';
import type { PodEvents } from '../apiclient/pod-events.ts';
import type { ImagePuller } from '../images/image-puller.ts';
import type { ClusterDns, ResolverConfig } from '../network/plan/dns.ts';
import type { PodNetwork } from '../network/pod-network.ts';
import type { HttpGet } from '../probes/http-probe.ts';
import type { ProbeManager } from '../probes/probe-manager.ts';
import type { StartFailure } from '../runtime/plan/runtime-state.ts';
import type { ContainerSpec, PodIdentity, Runtime } from '../runtime/runtime.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import type { PodVolumes } from '../volumes/pod-volumes.ts';
import type { ContainerInputs, NodePlace } from './container-spec.ts';
import type { Claim } from './plan/admission.ts';
import type { Allocation, PendingResize } from './plan/resize.ts';
import type { RuntimeCache } from './pleg.ts';
import type { PodAdmission } from './pod-admission.ts';
import type { RuntimeHandlerOf } from './runtime-handlers.ts';
import type { StatusManager } from './status-manager.ts';

export interface PodEnvironment {
  readonly runtime: Runtime;
  readonly cache: RuntimeCache;
  readonly network: PodNetwork;
  readonly volumes: PodVolumes;
  readonly probes: ProbeManager;
  readonly puller: ImagePuller;
  readonly status: StatusManager;
  readonly events: PodEvents;
  readonly place: NodePlace;
  /** @throws ContainerConfigError when the spec cannot be fulfilled as things are */
  readonly makeSpec: (inputs: ContainerInputs) => Promise<ContainerSpec>;
  readonly runtimeHandler: RuntimeHandlerOf;
  /** For lifecycle hooks. */
  readonly httpGet: HttpGet;
  readonly services: () => readonly Service[];
  readonly clock: Clock;
  readonly logger: Logger;
  readonly dns: ClusterDns;
  readonly hostResolver: () => Promise<ResolverConfig>;
  /** A pod at rest is looked at this often, and its volumes are brought up to date then; Infinity: never. */
  readonly resyncMs: number;
  /** Who may run here; undefined: whoever is bound (hollow nodes have room for what the scheduler says). */
  readonly admission: PodAdmission | undefined;
  /** How long SIGTERM may be held back for pods behind a Service. */
  readonly drainMs: number;
}

/** Why the kubelet ends a pod by itself. */
export interface PodVerdict {
  readonly reason: string;
  readonly message: string;
  /** Its `DisruptionTarget` condition, when it has to go for the node's sake. */
  readonly disruption?: { readonly reason: string; readonly message: string };
}

export type PodPhaseHere = 'running' | 'ending' | 'ended';

export interface PodState {
  readonly identity: PodIdentity;
  /** What it takes of the node, once it has been admitted. */
  claim: Claim | undefined;
  /** What its containers have been granted. */
  allocation: Allocation | undefined;
  pendingResize: PendingResize | undefined;
  resizeError: string | undefined;
  /** Containers that were granted other resources since they were created: their crash back-off begins anew. */
  readonly resized: Set<string>;
  /** The newest spec; undefined for pods that only the runtime knows. */
  pod: Pod | undefined;
  /** The API does not have it any more. */
  removed: boolean;
  phase: PodPhaseHere;
  /** Its status is about to be told while it ends. */
  isReporting: boolean;
  /** It has ended, and has no volume any more. */
  released: boolean;
  /** Nothing of it is left on this node. */
  cleaned: boolean;
  /** Why the kubelet itself ended it. */
  verdict: PodVerdict | undefined;
  /** Grace that it gets at most, whatever its spec says. */
  graceMsMax: number;
  /** When this worker first heard of it, monotonic: what the pod refers to must have been read later. */
  readonly knownAtMs: number;
  /** Its volumes, once they have been made; from then on a failure to refresh them holds nothing up. */
  volumePaths: HostVolumes | undefined;
  volumeFailures: number;
  /** The last failure was one to wait for. */
  volumesPending: boolean;
  readonly startFailures: Map<string, StartFailure>;
  /** Termination messages by container id: files and logs are read once. */
  readonly messages: Map<string, string>;
  /** Ends the work on starting it, as soon as it is to end. */
  readonly stopStarting: AbortController;
  /** Cuts hooks and waits short when the grace period is shortened. */
  hasten: AbortController;
  graceMs: number;
}

export function newPodState(identity: PodIdentity, pod: Pod | undefined, nowMonotonicMs: number): PodState {
  return {
    identity,
    claim: undefined,
    allocation: undefined,
    pendingResize: undefined,
    resizeError: undefined,
    resized: new Set(),
    pod,
    removed: pod === undefined,
    phase: 'running',
    isReporting: false,
    released: false,
    cleaned: false,
    verdict: undefined,
    graceMsMax: Number.POSITIVE_INFINITY,
    knownAtMs: nowMonotonicMs,
    volumePaths: undefined,
    volumeFailures: 0,
    volumesPending: false,
    startFailures: new Map(),
    messages: new Map(),
    stopStarting: new AbortController(),
    hasten: new AbortController(),
    graceMs: 0,
  };
}

/** Rejects when the signal aborts, even if the work itself cannot be stopped; it then goes on unwatched. */
export async function orAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  // Whatever becomes of it once it is nobody's any more must not end the process.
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

/** Whether it will never run again, or is being deleted. */
export function isOver(pod: Pod): boolean {
  const phase = pod.status?.phase;
  return pod.metadata?.deletionTimestamp !== undefined || phase === 'Succeeded' || phase === 'Failed';
}

/** The part of the environment that only matters when containers run real processes. Hollow nodes replace it with stubs. */
export type ContainerServices = Pick<
  PodEnvironment,
  'runtimeHandler' | 'volumes' | 'puller' | 'makeSpec' | 'httpGet' | 'resyncMs'
>;
