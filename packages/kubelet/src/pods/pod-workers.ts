// The life cycle of each pod on a node. Start at `#sync`.
//
// The problem. News about a pod comes from the API server, the container runtime, probes, eviction and timers, at any
// time and in any order. Starting or stopping a container takes seconds, so handlers of these would overlap.
//
// The idea. News only wakes the pod's worker. The worker runs one sync at a time, which reads the latest spec and the
// runtime's state. A pod moves through three phases, each with its own kind of sync: running (make the containers match
// the spec), terminating (stop them within the grace period) and terminated (remove volumes, address and containers).
//
// The invariant. A pod never goes back to an earlier phase, and the kubelet removes its API object only when no
// container of it runs. So a pod that is gone from the API has ended, and a StatefulSet may use its name and volume
// again.
//
// Deleting the object without the kubelet breaks that, and two pods of one name run at once:
// `wherry lab run kubelet-frozen --simulate --bug force-delete-pods`.
//
// Upstream: pkg/kubelet/pod_workers.go.

import { type BoundPod, type Container, getCondition, isPodActive } from '@wherry/api';
import { pause, type Scope } from '@wherry/daemon';
import { assert, jsonEqual, parseApiTime } from '@wherry/formats';
import type { PodSource } from '../apiclient/pod-source.ts';
import type { PodTimings } from '../metrics/pod-timings.ts';
import { isStaticPod } from '../podspec/pod-kind.ts';
import type { RuntimePod } from '../runtime/plan/runtime-state.ts';
import { identityOf, type PodIdentity } from '../runtime/runtime.ts';
import { AllocationManager } from './allocation-manager.ts';
import { removeOrphanedVolumes } from './orphaned-volumes.ts';
import type { TerminationReason } from './plan/pod-status.ts';
import { newPodState, type PodEnvironment, type PodState } from './pod-environment.ts';
import {
  currentGraceMs,
  releaseVolumes,
  removeContainers,
  removePod,
  reportTerminating,
  syncTerminatingPod,
} from './pod-termination.ts';
import { expectNextList, logPodDifference, waitForNextList } from './pod-waits.ts';
import { SyncQueue } from './queue/sync-queue.ts';
import type { StaticPods } from './static-pods.ts';
import { SyncFailure } from './sync-error.ts';
import { reportProbes, syncPod } from './sync-pod.ts';
import {
  HOUSEKEEPING,
  LIST_BEFORE_REMOVAL,
  LIST_BEFORE_SYNC,
  LIST_BEFORE_TERMINATION,
  STATIC_PREDECESSOR,
  UNHEALTHY_RUNTIME,
} from './waits/syncs.ts';

export interface PodWorkersOptions {
  readonly pods: PodSource;
  readonly statics?: StaticPods | undefined;
  /** Resolves once the API data that pods depend on (Services) has been listed. */
  readonly apiReady?: (signal: AbortSignal) => Promise<void>;
  readonly timings: PodTimings;
  readonly scope: Scope;
  /** The node's maximum of pods. As many again may be terminating at the same time. */
  readonly podsMax: number;
}

/** Retry interval for the first list of the runtime. */
const LIST_RETRY_MS = 500;
const REPORT_DELAY_MS = 100;
const PREEMPTION_CHECK_MS = 500;
/** The grace period of a terminating pod once its object is gone from the API. */
const REMOVED_GRACE_MS = 1_000;

export class PodWorkers {
  readonly #options: PodWorkersOptions;
  readonly #environment: PodEnvironment;
  /** The keys are UIDs. Invariant: a pod stays here until its containers, volumes and address are removed. */
  readonly #states = new Map<string, PodState>();
  readonly #queue: SyncQueue;
  readonly #allocations: AllocationManager;
  /** Whether the API server has listed the node's pods. No pod counts as an orphan before that. */
  #hasPodList = false;

  constructor(options: PodWorkersOptions, environment: PodEnvironment) {
    this.#options = options;
    this.#environment = environment;
    this.#allocations = new AllocationManager(this.#states, environment, {
      wake: (uid) => this.wake(uid),
      evict: (uid, termination) => this.evict(uid, termination, Number.POSITIVE_INFINITY),
    });
    // One listener for all pods: `AbortSignal.any` for each sync is slow, and its memory is freed late.
    options.scope.signal.addEventListener('abort', () => {
      for (const { cancelSync } of this.#states.values()) {
        cancelSync.abort(options.scope.signal.reason);
      }
    });
    const { clock, logger } = environment;
    this.#queue = new SyncQueue({
      clock,
      logger,
      scope: options.scope,
      concurrencyMax: options.podsMax * 2,
      retryMs: () => environment.pacing.afterError(),
      sync: (uid, stop) => this.#sync(uid, stop),
    });
  }

  /** Queues a sync of the pod. A UID that has no worker is looked up in the runtime. */
  wake(podUid: string): void {
    const state = this.#states.get(podUid);
    // The worker of a terminating pod is busy until the last container stops, so the status is updated separately.
    if (state?.phase === 'terminating' && !state.isReporting) {
      this.#report(state);
    }
    this.#queue.wake(podUid);
  }

  /** The status of one of the pod's probes has changed. */
  probeChanged(podUid: string): void {
    const state = this.#states.get(podUid);
    if (state?.phase === 'running') {
      reportProbes(state, this.#environment);
    }
    this.wake(podUid);
  }

  #report(state: PodState): void {
    state.isReporting = true;
    this.#options.scope.run('report a terminating pod', async () => {
      // Batches containers that exit at about the same time.
      await this.#environment.clock.sleep(REPORT_DELAY_MS);
      state.isReporting = false;
      // It fails while the engine is down. The worker itself retries the termination.
      await reportTerminating(state, this.#environment).catch((error: unknown) =>
        this.#environment.logger.warn({ err: error, podUid: state.identity.uid }, 'cannot report a terminating pod'),
      );
    });
  }

  wakeAll(): void {
    for (const uid of this.#states.keys()) {
      this.wake(uid);
    }
  }

  /** Terminates a pod for good. Its status shows the reason. */
  evict(podUid: string, termination: TerminationReason, graceMs: number): void {
    const state = this.#states.get(podUid);
    if (state?.pod === undefined || state.phase !== 'running') {
      return;
    }
    this.#environment.events.pod(state.pod, 'Warning', termination.reason, termination.message);
    state.termination = termination;
    state.graceMsMax = graceMs;
    // Cancels a start that is in progress.
    state.cancelSync.abort();
    this.wake(podUid);
  }

  /** Whether none of the pod's containers runs any more. */
  isOver(podUid: string): boolean {
    const phase = this.#states.get(podUid)?.phase;
    return phase === undefined || phase === 'terminated';
  }

  /** @param key `namespace/name` */
  isRemovedAndTerminating(key: string): boolean {
    return [...this.#states.values()].some(
      ({ identity, removed, phase }) =>
        removed && phase !== 'terminated' && `${identity.namespace}/${identity.name}` === key,
    );
  }

  /**
   * Removes the containers of terminated pods, with their logs.
   * @returns whether there were any
   */
  async removeTerminated(): Promise<boolean> {
    const ended = [...this.#states.values()].filter(({ phase, removed }) => phase === 'terminated' && !removed);
    const removed = await Promise.all(ended.map((state) => removeContainers(state, this.#environment)));
    return removed.includes(true);
  }

  /** Pods that are admitted and not terminating. */
  active(): readonly BoundPod[] {
    return [...this.#states.values()].flatMap(({ phase, reservation, pod }) =>
      phase === 'running' && reservation !== undefined && pod !== undefined ? [pod] : [],
    );
  }

  /** The pods that the API has on this node. One that was deleted by force may still run, and its name be in use again. */
  list(): readonly BoundPod[] {
    return [...this.#states.values()].flatMap((state) => (state.pod === undefined || state.removed ? [] : [state.pod]));
  }

  find(namespace: string, name: string): BoundPod | undefined {
    return this.list().find((pod) => pod.metadata.namespace === namespace && pod.metadata.name === name);
  }

  /** Starts the workers. API pods are left alone until the first list, which decides which are orphans. */
  async start(signal: AbortSignal): Promise<void> {
    const { pods, statics, apiReady, scope } = this.#options;
    const { network, runtime } = this.#environment;
    if (runtime.follow !== undefined) {
      await pods.synced(signal);
      runtime.follow(pods);
    }

    const found = await this.#firstList(signal);
    if (found === undefined) {
      return;
    }
    network?.recover(found);
    if (network !== undefined) {
      scope.run('remove orphaned pod networks', () => network.removeOrphans(found));
    }

    const follow = ({ kind, object }: { readonly kind: string; readonly object: BoundPod }) =>
      kind === 'deleted' ? this.#removed(object) : this.#updated(object);
    // Static pods run without the API server too.
    statics?.onChange(follow);
    this.#queue.start();

    await pods.synced(signal);
    await apiReady?.(signal);
    await statics?.attempted;
    try {
      await network?.recoverPorts(pods.list());
    } catch (error) {
      // The next change of a node or a host port writes all rules again.
      this.#environment.logger.warn({ err: error }, 'cannot renew the rules of the pod network');
    }

    // Where not all pods fit, the older ones are admitted.
    for (const pod of pods.list().toSorted(byCreation)) {
      this.#updated(pod);
    }
    pods.onChange(follow);
    // Until the manifests can be read, a running static pod would look like an orphan.
    await statics?.synced;
    this.#hasPodList = true;

    for (const pod of found) {
      this.wake(pod.uid);
    }
    const isKnown = (uid: string) => this.#states.has(uid) || this.#environment.cache.get(uid) !== undefined;
    this.#environment.checkpoints?.retain(isKnown);
    scope.run('remove orphaned volumes', (stop) => removeOrphanedVolumes(isKnown, this.#environment, stop));
  }

  /** Lists the runtime's pods, and retries while the engine is down. */
  async #firstList(signal: AbortSignal): Promise<readonly RuntimePod[] | undefined> {
    const { cache, clock, logger } = this.#environment;
    do {
      try {
        return await cache.refreshAll();
      } catch (error) {
        logger.warn({ err: error }, 'cannot list the containers of this node, trying again');
      }
    } while (await pause(clock, LIST_RETRY_MS, signal));
    return undefined;
  }

  #updated(pod: BoundPod): void {
    const { uid } = pod.metadata;
    const known = this.#states.get(uid);
    // The pod is being terminated as an orphan. It starts again afterwards.
    if (known?.removed === true) {
      this.wake(uid);
      return;
    }
    const state = known ?? newPodState(identityOf(pod), pod, this.#environment.clock.monotonicMs());
    this.#states.set(uid, state);
    if (known === undefined) {
      this.#allocations.adopt(state, pod);
    }
    const statusOnly = known?.pod !== undefined && !needsSync(known.pod, pod);
    state.pod = pod;
    if (pod.metadata.deletionTimestamp !== undefined) {
      this.#deleting(state);
    }
    // Mostly the echo of our own status update. After an outage, though, the node controller has marked the pod as not
    // ready.
    this.#environment.status.seen(pod);
    if (statusOnly) {
      return;
    }
    if (state.operation === 'sync') {
      state.operation = 'update';
    }
    state.changedAtMs = this.#environment.clock.monotonicMs();
    this.wake(uid);
  }

  #removed(pod: BoundPod): void {
    const state = this.#states.get(pod.metadata.uid);
    if (state === undefined) {
      return;
    }
    state.pod = pod;
    state.removed = true;
    this.#deleting(state);
    this.wake(state.identity.uid);
    this.#allocations.retryDeferredResizes();
  }

  #deleting(state: PodState): void {
    state.cancelSync.abort();
    if (state.phase !== 'terminating') {
      return;
    }
    const graceMs = state.removed
      ? REMOVED_GRACE_MS
      : currentGraceMs(state, this.#environment.cache.get(state.identity.uid));
    if (graceMs >= state.graceMs) {
      return;
    }
    state.graceMs = graceMs;
    this.#options.scope.run('shorten grace period', async (signal) => {
      if (await pause(this.#environment.clock, graceMs, signal)) {
        state.graceOver.abort();
      }
    });
  }

  async #sync(uid: string, stop: AbortSignal): Promise<number | undefined> {
    if (this.#environment.cache.holdsSyncs) {
      const held = this.#states.get(uid);
      if (held !== undefined) {
        logPodDifference(held, this.#environment, UNHEALTHY_RUNTIME);
      }
      return UNHEALTHY_RUNTIME.ms;
    }
    const state = this.#states.get(uid) ?? this.#orphan(uid);
    if (state === undefined) {
      return undefined;
    }
    if (state.phase === 'running') {
      await waitForNextList(state, LIST_BEFORE_SYNC, this.#environment, stop);
      const outcome = await this.#run(state, stop);
      if (outcome !== undefined && outcome !== 'rejected') {
        return outcome;
      }
      state.phase = outcome === 'rejected' ? 'terminated' : 'terminating';
    }
    if (state.phase === 'terminating') {
      // Reports the new observedGeneration, unless the final status comes first.
      if (!state.isReporting) {
        this.#report(state);
      }
      await waitForNextList(state, LIST_BEFORE_TERMINATION, this.#environment, stop);
      await syncTerminatingPod(state, this.#environment, stop);
      state.phase = 'terminated';
      expectNextList(state, this.#environment);
    }
    await waitForNextList(state, LIST_BEFORE_REMOVAL, this.#environment, stop);
    await this.#syncTerminatedPod(state);
    return undefined;
  }

  /** A pod that the runtime has and the API does not is an orphan, and is terminated. */
  #orphan(uid: string): PodState | undefined {
    const found = this.#environment.cache.get(uid);
    if (found === undefined || !this.#hasPodList) {
      return undefined;
    }
    const identity: PodIdentity = { uid, name: found.name, namespace: found.namespace };
    this.#environment.logger.info({ pod: identity }, 'terminating an orphaned pod');
    const state = newPodState(identity, undefined, this.#environment.clock.monotonicMs());
    logPodDifference(state, this.#environment, HOUSEKEEPING);
    this.#states.set(uid, state);
    return state;
  }

  /** @returns milliseconds until the next sync, or undefined once the pod must terminate */
  async #run(state: PodState, stop: AbortSignal): Promise<number | 'rejected' | undefined> {
    const { pod } = state;
    if (pod === undefined || state.removed || state.termination !== undefined || !isPodActive(pod)) {
      return undefined;
    }
    if (this.#hasPredecessor(state)) {
      logPodDifference(state, this.#environment, STATIC_PREDECESSOR);
      return STATIC_PREDECESSOR.ms;
    }

    const admitted = await this.#allocations.admit(state, pod);
    if (admitted === 'stopping') {
      return undefined;
    }
    if (admitted === 'rejected') {
      return 'rejected';
    }
    if (admitted === 'preempting') {
      return PREEMPTION_CHECK_MS;
    }

    assert(state.phase === 'running', () => `Pod ${pod.metadata.uid} is synced, but is ${state.phase}`);
    assert(state.reservation !== undefined, () => `Pod ${pod.metadata.uid} is synced without a reservation`);
    stop.throwIfAborted();
    const { signal } = state.cancelSync;
    const record = this.#beginSync(state);
    let hasActed = false;
    try {
      const allocated = this.#allocations.allocated(state, pod);
      await this.#allocations.checkpoint(state, allocated);
      const outcome = await syncPod(state, allocated, this.#environment, signal);
      await this.#allocations.checkpoint(state, allocated);
      hasActed = outcome.kind === 'again' && outcome.hasActed;
      return outcome.kind === 'terminated' ? undefined : outcome.afterMs;
    } catch (error) {
      if (state.cancelSync.signal.aborted && !stop.aborted) {
        return undefined;
      }
      if (!stop.aborted) {
        this.#recordFailure(pod, error);
      }
      throw error;
    } finally {
      record();
      // Upstream waits for the volumes within one sync.
      if (state.volumePaths !== undefined || state.volumeFailures === 0) {
        expectNextList(state, this.#environment, hasActed);
      }
    }
  }

  /**
   * Most steps of a sync record their own failures. This is for the others, so that a pod that cannot start always has
   * an event that says why. A pod whose containers all run loses nothing by a failed sync.
   */
  #recordFailure(pod: BoundPod, error: unknown): void {
    const { cache, events } = this.#environment;
    const found = cache.get(pod.metadata.uid)?.containers ?? [];
    const runs = ({ name }: Container) => found.some((run) => run.name === name && run.phase === 'running');
    if (pod.spec?.containers.every(runs) === true) {
      return;
    }
    const failure = error instanceof SyncFailure ? error : new SyncFailure('FailedSync', 'error syncing pod', error);
    events.pod(pod, 'Warning', failure.reason, failure.message);
  }

  /** @returns a function that records the sync's duration, and that of the pod's start if it now runs */
  #beginSync(state: PodState): () => void {
    const { clock, status } = this.#environment;
    const { timings } = this.#options;
    const worker = timings.worker[state.operation];
    const startMs = clock.monotonicMs();
    state.operation = 'sync';
    return () => {
      const nowMs = clock.monotonicMs();
      worker.observe((nowMs - startMs) / 1000);
      if (state.pendingSinceMs === undefined || status.get(state.identity.uid)?.phase !== 'Running') {
        return;
      }
      timings.start.observe((nowMs - state.pendingSinceMs) / 1000);
      state.pendingSinceMs = undefined;
    };
  }

  /**
   * A static pod whose manifest changed waits until its predecessor has terminated and released its volumes, since they
   * may use the same ports. It does not wait for the removal of dead containers, which the runtime may refuse.
   */
  #hasPredecessor(state: PodState): boolean {
    if (state.reservation !== undefined || state.pod === undefined || !isStaticPod(state.pod)) {
      return false;
    }
    const { namespace, name } = state.identity;
    return [...this.#states.values()].some(
      (other) =>
        other !== state && !other.released && other.identity.namespace === namespace && other.identity.name === name,
    );
  }

  async #syncTerminatedPod(state: PodState): Promise<void> {
    this.#allocations.retryDeferredResizes();
    const { uid } = state.identity;
    const deleting = state.pod?.metadata.deletionTimestamp !== undefined;
    if (!state.removed && !deleting) {
      await releaseVolumes(state, this.#environment);
      if (state.termination?.isEviction === true) {
        await removeContainers(state, this.#environment);
      }
      return;
    }
    try {
      await removePod(state, this.#environment);
    } catch (error) {
      if (!state.released || this.#returned(state) === undefined) {
        throw error;
      }
      this.#environment.logger.warn(
        { err: error, pod: state.identity },
        'a pod starts again beside its dead containers',
      );
    }
    // While finalizers keep the object, its state is kept too, so that the pod is not started again.
    if (!state.removed) {
      return;
    }
    const returned = this.#returned(state);
    const isSafe = state.cleaned || returned !== undefined;
    assert(isSafe, () => `Pod ${uid} is forgotten before its containers, volumes and address are removed`);
    this.#environment.status.forget(uid);
    this.#environment.checkpoints?.forget(uid);
    this.#states.delete(uid);
    if (returned !== undefined) {
      this.#updated(returned);
    }
  }

  /** A pod that was removed and is wanted again under the same UID, as when a static pod's manifest is moved back. */
  #returned({ identity, removed }: PodState): BoundPod | undefined {
    const present = this.#options.pods.get(`${identity.namespace}/${identity.name}`);
    return removed && present?.metadata.uid === identity.uid ? present : undefined;
  }
}

function byCreation(left: BoundPod, right: BoundPod): number {
  const createdAtMs = ({ metadata }: BoundPod) => parseApiTime(metadata.creationTimestamp ?? '') ?? 0;
  return createdAtMs(left) - createdAtMs(right);
}

/** Whether an update matters to the kubelet: spec, projected metadata, readiness gates, claims or termination. */
function needsSync(before: BoundPod, after: BoundPod): boolean {
  const gateStatuses = (pod: BoundPod) =>
    (pod.spec?.readinessGates ?? [])
      .map((gate) => getCondition(pod.status?.conditions, gate.conditionType)?.status)
      .join();
  return (
    after.metadata.generation === undefined ||
    before.metadata.generation !== after.metadata.generation ||
    before.metadata.deletionTimestamp !== after.metadata.deletionTimestamp ||
    before.metadata.deletionGracePeriodSeconds !== after.metadata.deletionGracePeriodSeconds ||
    !jsonEqual(before.metadata.labels, after.metadata.labels) ||
    !jsonEqual(before.metadata.annotations, after.metadata.annotations) ||
    !jsonEqual(before.status?.resourceClaimStatuses, after.status?.resourceClaimStatuses) ||
    isPodActive(before) !== isPodActive(after) ||
    gateStatuses(before) !== gateStatuses(after)
  );
}
