// Upstream: pkg/scheduler/backend/queue/scheduling_queue.go, PriorityQueue.

import { Heap } from '@wherry/formats';
import type { ClusterEvent, FilterPlugin, Profile } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import { labelOf } from './event-labels.ts';
import { backoffEndMs, QUEUE_LIMITS, type QueueLimits, unschedulableEndMs } from './queue-times.ts';

/** A pod in `backoff` is retried when its back-off ends, one in `unschedulable` after an event that may help it. */
export type QueueState = 'active' | 'backoff' | 'unschedulable' | 'in-flight';

export interface QueuedPod {
  info: PodInfo;
  state: QueueState;
  attempts: number;
  /** The number of unschedulable and failed attempts. */
  failures: number;
  /** The attempts in which it did not fit, and the errors since the last of them. Each count sets a back-off. */
  refusals: number;
  errors: number;
  /** How long it was unschedulable, if no event but its timeout has led to this attempt. */
  timedOutAfterMs?: number | undefined;
  /** When the pod was first ready for an attempt. */
  addedMs: number;
  /** When the pod entered its current state. */
  sinceMs: number;
  backoffUntilMs: number;
  refusedBy: ReadonlySet<string>;
  /** The resourceVersion of the change after which it was last requeued. */
  wokenBy?: string | undefined;
}

/** Called when a pod enters a queue, with upstream's name for the cause. */
export type OnIncoming = (queue: Exclude<QueueState, 'in-flight'>, event: string) => void;

/** One plugin's refusal of one pod. */
export type PodRefusal = Readonly<Record<'plugin' | 'profile', string>>;

/** The pods that wait for a node. Its size is bounded by the number of pending pods. The caller supplies all times. */
export class SchedulingQueue {
  readonly #limits: QueueLimits;
  /** The filters by scheduler name and then by plugin name. */
  readonly #filters: ReadonlyMap<string, ReadonlyMap<string, FilterPlugin>>;
  readonly #pods = new Map<string, QueuedPod>();
  /** Upstream's PrioritySort: by priority, then first in, first out. */
  readonly #active = new Heap<QueuedPod>((a, b) =>
    a.info.priority === b.info.priority ? a.sinceMs < b.sinceMs : a.info.priority > b.info.priority,
  );
  /** Unschedulable pods in back-off after an event that may help them. */
  readonly #backoff = new Heap<QueuedPod>(backoffEndsFirst);
  /** Pods in back-off after an error. They always wait it out, because an immediate retry would fail again. */
  readonly #errorBackoff = new Heap<QueuedPod>(backoffEndsFirst);
  readonly #unschedulable = new Set<QueuedPod>();
  /** The unschedulable pods that were held back before any node was tried. */
  readonly #gated = new Set<QueuedPod>();
  /** The pods whose victims are being evicted, each with the last event that would have requeued it. */
  readonly #preempting = new Map<string, string | undefined>();
  readonly #onIncoming: OnIncoming;
  #eventCount = 0;
  #firstFlushMs = 0;

  constructor(
    profiles: readonly Pick<Profile, 'schedulerName' | 'filters'>[],
    limits: QueueLimits = QUEUE_LIMITS,
    onIncoming: OnIncoming = () => undefined,
  ) {
    this.#onIncoming = onIncoming;
    this.#limits = limits;
    this.#filters = new Map(
      profiles.map(({ schedulerName, filters }) => [
        schedulerName,
        new Map(filters.map((filter) => [filter.name, filter])),
      ]),
    );
  }

  /** Begins the period at which unschedulable pods are flushed. */
  start(nowMs: number): void {
    this.#firstFlushMs = nowMs;
  }

  /** Adds a new pending pod. */
  add(info: PodInfo, nowMs: number, event = 'UnscheduledPodAdd'): void {
    const queued: QueuedPod = {
      info,
      state: 'active',
      attempts: 0,
      failures: 0,
      refusals: 0,
      errors: 0,
      addedMs: nowMs,
      sinceMs: nowMs,
      backoffUntilMs: nowMs,
      refusedBy: new Set(),
    };
    this.remove(info.key);
    this.#pods.set(info.key, queued);
    this.#active.push(queued);
    this.#onIncoming('active', event);
  }

  /** Counts a new pod that has scheduling gates. It is added when they are gone. */
  countGated(): void {
    this.#onIncoming('unschedulable', 'UnscheduledPodAdd');
  }

  /** Updates a pending pod. An unschedulable one is retried if its spec or labels changed. */
  update(info: PodInfo, nowMs: number): void {
    this.#eventCount++;
    const queued = this.#pods.get(info.key);
    if (queued === undefined || queued.info.uid !== info.uid) {
      this.add(info, nowMs);
      return;
    }
    const hasChanged = fingerprint(queued.info) !== fingerprint(info);
    // Reinsert the pod, because its heap position depends on its priority.
    const isActive = this.#active.delete(queued);
    queued.info = info;
    if (isActive) {
      this.#active.push(queued);
    } else if (hasChanged) {
      this.#requeue(queued, nowMs, 'UnscheduledPodUpdate');
    }
  }

  /** Takes a newer version of a pod that differs in nothing that affects scheduling. */
  refresh(key: string, pod: PodInfo['pod']): void {
    const queued = this.#pods.get(key);
    if (queued !== undefined) {
      queued.info.pod = pod;
    }
  }

  has(key: string): boolean {
    return this.#pods.has(key);
  }

  remove(key: string): void {
    const queued = this.#pods.get(key);
    if (queued === undefined) {
      return;
    }
    this.#dequeue(queued);
    this.#pods.delete(key);
  }

  /**
   * The next pod to schedule; it is in flight until `placed`, `refused` or `failed`. If no pod is active, one is taken
   * from the back-off queue early, as upstream does since 1.33.
   */
  pop(nowMs: number): QueuedPod | undefined {
    this.tick(nowMs);
    const queued = this.#active.pop() ?? this.#backoff.pop();
    if (queued === undefined) {
      return undefined;
    }
    if (queued.state === 'backoff') {
      this.#onIncoming('active', 'PopFromBackoffQ');
    }
    queued.state = 'in-flight';
    queued.attempts++;
    return queued;
  }

  /** Increases with each event or pod update. An asynchronous attempt compares it to detect events that it missed. */
  get eventCount(): number {
    return this.#eventCount;
  }

  /** Whether the pod is still queued: it may have been deleted, or bound by another scheduler. */
  isQueued(queued: QueuedPod): boolean {
    return this.#pods.get(queued.info.key) === queued;
  }

  /** Removes a pod that was bound. */
  placed(queued: QueuedPod): void {
    if (this.isQueued(queued)) {
      this.#pods.delete(queued.info.key);
    }
  }

  /**
   * Marks a pod as unschedulable.
   * @param plugins the plugins that rejected it
   */
  refused(queued: QueuedPod, plugins: ReadonlySet<string>, nowMs: number): void {
    if (!this.isQueued(queued)) {
      return;
    }
    queued.refusals++;
    queued.errors = 0;
    this.#backOff(queued, queued.refusals, nowMs);
    queued.refusedBy = plugins;
    queued.state = 'unschedulable';
    this.#unschedulable.add(queued);
    this.#onIncoming('unschedulable', 'ScheduleAttemptFailure');
  }

  /** Like `refused`, for a pod that was held back. That is not a failure, so no back-off follows. */
  heldBack(queued: QueuedPod, plugins: ReadonlySet<string>, nowMs: number): void {
    Object.assign(queued, { state: 'unschedulable', refusedBy: plugins, sinceMs: nowMs });
    this.#unschedulable.add(queued);
    this.#gated.add(queued);
    this.#onIncoming('unschedulable', 'UnscheduledPodAdd');
  }

  /** Backs off after an error, for example a failed binding. */
  failed(queued: QueuedPod, nowMs: number): void {
    if (!this.isQueued(queued)) {
      return;
    }
    queued.errors++;
    this.#backOff(queued, queued.errors, nowMs);
    queued.refusedBy = new Set();
    queued.state = 'backoff';
    this.#errorBackoff.push(queued);
    this.#onIncoming('backoff', 'ScheduleAttemptFailure');
  }

  /**
   * Requeues the unschedulable pods that the event may help.
   * @returns their number
   */
  onEvent(event: ClusterEvent, nowMs: number, resourceVersion?: string): number {
    this.#eventCount++;
    let moved = 0;
    for (const queued of this.#unschedulable) {
      if (!this.#mayHelp(event, queued)) {
        continue;
      }
      queued.wokenBy = resourceVersion;
      if (this.#preempting.has(queued.info.key)) {
        this.#preempting.set(queued.info.key, labelOf(event));
        this.#onIncoming('unschedulable', labelOf(event));
        continue;
      }
      this.#requeue(queued, nowMs, labelOf(event));
      moved++;
    }
    return moved;
  }

  /** Requeues an unschedulable pod without waiting for an event. */
  retry(key: string, nowMs: number): void {
    const queued = this.#pods.get(key);
    if (queued !== undefined) {
      this.#requeue(queued, nowMs, 'ForceActivate');
    }
  }

  /** No event requeues the pod until `endPreemption`, so that it does not choose further victims meanwhile. */
  beginPreemption(key: string): void {
    this.#preempting.set(key, undefined);
  }

  /** After a failure no deletion of a victim will requeue the pod, so it is tried again at once. */
  endPreemption(key: string, hasFailed: boolean, nowMs: number): void {
    const missedEvent = this.#preempting.get(key);
    this.#preempting.delete(key);
    const queued = this.#pods.get(key);
    if (queued?.state !== 'unschedulable') {
      return;
    }
    if (hasFailed) {
      this.#dequeue(queued);
      this.#activate(queued, nowMs, 'ForceActivate');
    } else if (missedEvent !== undefined) {
      this.#requeue(queued, nowMs, missedEvent);
    }
  }

  /** Moves the pods whose back-off or unschedulable timeout has ended. */
  tick(nowMs: number): void {
    for (const heap of [this.#backoff, this.#errorBackoff]) {
      for (let first = heap.peek(); first !== undefined && first.backoffUntilMs <= nowMs; first = heap.peek()) {
        heap.delete(first);
        this.#activate(first, nowMs, 'BackoffComplete');
      }
    }
    // The set is in order of insertion, so stop at the first pod that has not timed out.
    for (const queued of this.#unschedulable) {
      if (nowMs < this.#timeoutMs(queued)) {
        break;
      }
      queued.timedOutAfterMs = nowMs - queued.sinceMs;
      this.#requeue(queued, nowMs, 'UnschedulableTimeout');
    }
  }

  /** When `tick` will next move a pod; undefined if only an event can. */
  get nextMoveMs(): number | undefined {
    const oldest = this.#unschedulable.values().next().value;
    const times = [
      this.#backoff.peek()?.backoffUntilMs,
      this.#errorBackoff.peek()?.backoffUntilMs,
      oldest === undefined ? undefined : this.#timeoutMs(oldest),
    ].filter((time) => time !== undefined);
    return times.length === 0 ? undefined : Math.min(...times);
  }

  get sizes(): Readonly<Record<'active' | 'backoff' | 'unschedulable' | 'gated', number>> {
    const backoff = this.#backoff.size + this.#errorBackoff.size;
    const gated = this.#gated.size;
    return { active: this.#active.size, backoff, unschedulable: this.#unschedulable.size - gated, gated };
  }

  /** The refusals of the pods that have not been tried again since. */
  refusals(): readonly PodRefusal[] {
    const waiting = [...this.#pods.values()].filter(({ state }) => state !== 'in-flight');
    return waiting.flatMap(({ refusedBy, info }) =>
      [...refusedBy].map((plugin) => ({ plugin, profile: info.schedulerName })),
    );
  }

  #backOff(queued: QueuedPod, count: number, nowMs: number): void {
    queued.failures++;
    queued.timedOutAfterMs = undefined;
    queued.sinceMs = nowMs;
    queued.backoffUntilMs = backoffEndMs(this.#limits, nowMs, count);
  }

  #timeoutMs({ sinceMs }: QueuedPod): number {
    return unschedulableEndMs(this.#limits, sinceMs, this.#firstFlushMs);
  }

  #mayHelp(event: ClusterEvent, queued: QueuedPod): boolean {
    // No plugin rejected the pod (there were no nodes), so any event may help.
    if (queued.refusedBy.size === 0) {
      return true;
    }
    const filters = this.#filters.get(queued.info.schedulerName);
    for (const name of queued.refusedBy) {
      const filter = filters?.get(name);
      // An extender has no queueing hint, so any event may help.
      if (filter === undefined || filter.mayHelp(event, queued.info)) {
        return true;
      }
    }
    return false;
  }

  #requeue(queued: QueuedPod, nowMs: number, event: string): void {
    if (queued.state !== 'unschedulable') {
      return;
    }
    this.#unschedulable.delete(queued);
    const wasHeldBack = this.#gated.delete(queued);
    if (wasHeldBack && queued.failures === 0) {
      queued.addedMs = nowMs;
    }
    if (queued.backoffUntilMs <= nowMs) {
      this.#activate(queued, nowMs, event);
      return;
    }
    queued.state = 'backoff';
    this.#backoff.push(queued);
    this.#onIncoming('backoff', event);
  }

  #activate(queued: QueuedPod, nowMs: number, event: string): void {
    this.#onIncoming('active', event);
    queued.state = 'active';
    queued.sinceMs = nowMs;
    this.#active.push(queued);
  }

  #dequeue(queued: QueuedPod): void {
    this.#active.delete(queued);
    this.#backoff.delete(queued);
    this.#errorBackoff.delete(queued);
    this.#unschedulable.delete(queued);
    this.#gated.delete(queued);
  }
}

function backoffEndsFirst(a: QueuedPod, b: QueuedPod): boolean {
  return a.backoffUntilMs < b.backoffUntilMs;
}

/** The pod fields whose change could alter the result of an attempt. */
function fingerprint({ pod, labels }: PodInfo): string {
  return JSON.stringify([pod.spec, labels, pod.status?.resourceClaimStatuses]);
}
