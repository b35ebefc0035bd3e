// Allocates the node's resources to pods: admission, in-place resize, and preemption for critical pods.
// Upstream: pkg/kubelet/allocation/allocation_manager.go.
import { type BoundPod, isPodActive, isPodTerminal, type Node } from '@wherry/api';
import { isCriticalPod } from '../podspec/pod-kind.ts';
import { hasAnythingRunning } from '../runtime/plan/runtime-state.ts';
import { type Rejection, type Reservation, reservationOf } from './plan/admission.ts';
import { rejectedStatus, type TerminationReason } from './plan/pod-status.ts';
import { podsToPreempt, preemptionFailure } from './plan/preemption.ts';
import {
  type Allocation,
  allocatedPod,
  byPrecedence,
  decideResize,
  isSameResources,
  knownAllocation,
  type PendingResize,
  resizeMessage,
  stillPending,
} from './plan/resize.ts';
import type { PodEnvironment, PodState } from './pod-environment.ts';
import { logPodDifference } from './pod-waits.ts';
import { RESIZE_RETRY } from './waits/syncs.ts';

export interface AllocationHooks {
  readonly wake: (podUid: string) => void;
  readonly evict: (podUid: string, termination: TerminationReason) => void;
}

const preempted: TerminationReason = {
  reason: 'Preempting',
  isEviction: true,
  message: 'Preempted in order to admit critical pod',
  disruption: {
    reason: 'TerminationByKubelet',
    message: 'Pod was preempted by Kubelet to accommodate a critical pod.',
  },
};
/** Upstream stops the containers of a pod that it has rejected like those of an orphan. */
const REJECTED_GRACE_MS = 1_000;
const noReservation: Reservation = { requests: {}, hostPorts: [] };

export class AllocationManager {
  readonly #states: ReadonlyMap<string, PodState>;
  readonly #environment: PodEnvironment;
  readonly #hooks: AllocationHooks;

  /** @param states the live map of all pods on this node */
  constructor(states: ReadonlyMap<string, PodState>, environment: PodEnvironment, hooks: AllocationHooks) {
    this.#states = states;
    this.#environment = environment;
    this.#hooks = hooks;
  }

  /** A pod that was started before the kubelet restarted keeps its room, unless it has to be admitted again. */
  adopt(state: PodState, pod: BoundPod): void {
    if (this.#environment.admission?.keepsRoom(pod) === false) {
      return;
    }
    const runtime = this.#environment.cache.get(state.identity.uid);
    // A pod that has ended would otherwise count until its first sync, and so against the running pods.
    if (isPodTerminal(pod) && (runtime === undefined || !hasAnythingRunning(runtime))) {
      return;
    }
    if (pod.status?.startTime !== undefined || runtime !== undefined) {
      state.reservation = this.#reservationOf(pod);
    }
  }

  /** Without admission (hollow nodes) nothing is counted, which saves memory for thousands of pods. */
  #reservationOf(pod: BoundPod): Reservation {
    return this.#environment.admission === undefined ? noReservation : reservationOf(pod);
  }

  /** A pod that is gone from the API counts no longer, even while it runs: the scheduler has given its room away. */
  #reservations(except?: PodState): readonly Reservation[] {
    const here = [...this.#states.values()].filter(
      (state) => state !== except && state.phase !== 'terminated' && !state.removed,
    );
    return here.flatMap(({ reservation }) => reservation ?? []);
  }

  /** Allocates a pending resize if it fits, and returns the pod with its allocated resources. */
  allocated(state: PodState, pod: BoundPod): BoundPod {
    // The resize may have freed resources that other pods wait for.
    const isGranted = this.#allocateResize(state, pod);
    if (isGranted) {
      this.retryDeferredResizes();
    }
    return state.allocation === undefined ? pod : allocatedPod(pod, state.allocation);
  }

  /** @param allocated the pod with the resources that its sync gives it */
  checkpoint(state: PodState, allocated: BoundPod): Promise<void> | undefined {
    const isCurrent = state.allocation === undefined || allocatedPod(allocated, state.allocation) === allocated;
    // A resize that was allocated during the sync has woken the pod, and its next sync records it.
    if (!isCurrent) {
      return undefined;
    }
    const { checkpoints, logger } = this.#environment;
    // As upstream, a full disk does not keep the pod from running.
    return checkpoints
      ?.record(allocated, state.resizeInProgress === undefined)
      .catch((error: unknown) => logger.warn({ err: error }, 'Failed to save pod resource information checkpoint'));
  }

  #knownAllocation(pod: BoundPod): Allocation {
    return knownAllocation(pod, this.#environment.checkpoints?.allocated(pod.metadata.uid));
  }

  /** Retries the deferred resizes in upstream's order, after a pod has terminated, shrunk or been removed. */
  retryDeferredResizes(): void {
    const deferred: { readonly state: PodState; readonly pod: BoundPod; readonly pending: PendingResize }[] = [];
    for (const state of this.#states.values()) {
      const { phase, pod, removed, pendingResize: pending } = state;
      if (phase !== 'running' || removed || pod === undefined) {
        continue;
      }
      if (pending !== undefined) {
        deferred.push({ state, pod, pending });
      }
    }
    deferred.sort((left, right) => byPrecedence(left.pending, right.pending));
    let isAnyGranted = false;
    for (const { state, pod } of deferred) {
      if (this.#allocateResize(state, pod)) {
        isAnyGranted = true;
      }
    }
    // A resize that was granted may have lowered another resource, which an earlier one waits for.
    if (isAnyGranted) {
      this.retryDeferredResizes();
    }
    for (const { state } of deferred) {
      this.#hooks.wake(state.identity.uid);
    }
  }

  /**
   * Allocates the resources that the pod now asks for, or records why its resize is pending.
   * @returns whether its allocation has changed
   */
  #allocateResize(state: PodState, pod: BoundPod): boolean {
    const { admission, events, clock } = this.#environment;
    if (admission === undefined) {
      return false;
    }
    state.allocation ??= this.#knownAllocation(pod);
    const before = state.pendingResize;
    const outcome = decideResize(pod, state.allocation, () => this.#reservations(state), admission.node);
    const pending = outcome?.pending && stillPending(before, outcome.pending, pod, clock.monotonicMs());
    state.pendingResize = pending;
    if (outcome === undefined) {
      return false;
    }
    state.reservation = outcome.reservation;
    const { generation } = pod.metadata;
    if (pending !== undefined) {
      const { reason, message: error, asked } = pending;
      if (asked !== before?.asked) {
        logPodDifference(state, this.#environment, RESIZE_RETRY);
        events.pod(pod, 'Warning', `Resize${reason}`, resizeMessage(reason, pod, { generation, error }));
      }
      return false;
    }
    for (const [name, resources] of outcome.allocation) {
      if (!isSameResources(resources, state.allocation.get(name))) {
        state.resized.add(name);
      }
    }
    state.allocation = outcome.allocation;
    state.resizeInProgress = { generation };
    events.pod(pod, 'Normal', 'ResizeStarted', resizeMessage('started', pod, { generation }));
    return true;
  }

  /**
   * A kubelet admits a pod when it first sees it, so a change of the node reaches running pods only with its restart.
   * @returns `stopping` for a rejected pod that has containers
   */
  async admit(state: PodState, desired: BoundPod): Promise<'admitted' | 'rejected' | 'stopping' | 'preempting'> {
    if (state.reservation !== undefined) {
      return 'admitted';
    }
    const { admission, cache, events, status, clock, logger, counters } = this.#environment;
    const hasContainers = cache.get(state.identity.uid) !== undefined;
    // A resize that is pending takes no room.
    const pod = hasContainers ? allocatedPod(desired, this.#knownAllocation(desired)) : desired;
    const take = (reservation: Reservation) => {
      state.reservation = reservation;
    };
    if (admission === undefined) {
      take(this.#reservationOf(pod));
    }
    const found = await admission?.admit(pod, () => this.#reservations(), take, hasContainers);
    if (admission === undefined || found === undefined) {
      return 'admitted';
    }
    const mayPreempt = found.reason.startsWith('OutOf') && isCriticalPod(pod);
    const rejection = mayPreempt ? this.#preemptFor(pod, admission.node, found.reason) : found;
    if (rejection === undefined) {
      return 'preempting';
    }
    logger.info({ pod: state.identity, ...rejection }, 'Pod admission denied');
    counters.rejected(rejection.reason);
    events.pod(pod, 'Warning', rejection.reason, rejection.message);
    if (hasContainers) {
      state.termination = { reason: rejection.reason, message: `Pod was rejected: ${rejection.message}` };
      state.graceMsMax = REJECTED_GRACE_MS;
      return 'stopping';
    }
    status.set(pod, rejectedStatus(pod, rejection, clock.now()));
    return 'rejected';
  }

  /**
   * Preempts other pods for a critical pod.
   * @returns undefined if it will fit afterwards
   */
  #preemptFor(critical: BoundPod, node: Node, reason: string): Rejection | undefined {
    // Pods that are terminating anyway do not count.
    const admitted = [...this.#states.values()].flatMap(({ phase, pod, removed, reservation, termination }) =>
      phase === 'running' &&
      !removed &&
      pod !== undefined &&
      reservation !== undefined &&
      termination === undefined &&
      isPodActive(pod)
        ? [{ pod, reservation }]
        : [],
    );
    const outcome = podsToPreempt({ pod: critical, reservation: reservationOf(critical) }, admitted, node);
    if ('unmet' in outcome) {
      return preemptionFailure(outcome.unmet);
    }
    for (const victim of outcome.victims) {
      this.#hooks.evict(victim.metadata.uid, preempted);
      this.#environment.counters.preempted(reason);
    }
    return undefined;
  }
}
