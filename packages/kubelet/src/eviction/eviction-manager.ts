// Monitors the node's resources and sets its pressure conditions. Evicts pods that exceed their local storage limits
// and, under pressure, one pod at a time by rank.
// Upstream: pkg/kubelet/eviction/eviction_manager.go.

import { type BoundPod, objectKey } from '@wherry/api';
import { type Clock, type Logger, type Metrics, pause } from '@wherry/daemon';
import { type EventSink, nodeReference } from '../apiclient/pod-events.ts';
import type { TerminationReason } from '../pods/plan/pod-status.ts';
import { isCriticalPod } from '../podspec/pod-kind.ts';
import {
  conditionOf,
  diskLimitViolation,
  isMet,
  limitSignals,
  limitsDisk,
  mostUrgent,
  type Observations,
  type PodUsage,
  pressureMessage,
  rankForEviction,
  resourceOf,
  type Threshold,
} from './plan/eviction.ts';
import { CLEANUP, MONITORING } from './waits.ts';

export interface EvictionOptions {
  readonly thresholds: readonly Threshold[];
  /** How long a pressure condition stays after its threshold was last met. */
  readonly transitionMs: number;
  /** Maximum grace period for an eviction by a soft threshold. */
  readonly softGraceMs: number;
  readonly observe: () => Promise<Observations>;
  /** The active pods. */
  readonly pods: () => readonly BoundPod[];
  /** Measures these pods. Slow, because it walks their directories. */
  readonly usage: (pods: readonly BoundPod[]) => Promise<readonly PodUsage[]>;
  readonly evict: (podUid: string, termination: TerminationReason, graceMs: number) => void;
  readonly isTerminated: (podUid: string) => boolean;
  /** Removes exited containers and unused images. */
  readonly reclaimDisk: () => Promise<unknown>;
  readonly onConditions: () => void;
  readonly events: EventSink;
  readonly nodeName: string;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

const HARD_GRACE_MS = 1_000;
const signalName = ({ alias, signal }: Threshold): string => alias ?? signal;

export class EvictionManager {
  readonly #options: EvictionOptions;
  /** When each threshold was first met. */
  readonly #metSinceMs = new Map<Threshold, number>();
  readonly #lastTrueMs = new Map<string, number>();
  /** Evicted pods that may still hold their resources, by UID, with the time at which to stop waiting for them. */
  readonly #evicted = new Map<string, { readonly pod: string; readonly untilMs: number }>();
  readonly #evictions: ReturnType<Metrics['counter']>;

  constructor(options: EvictionOptions) {
    this.#options = options;
    const help = 'Cumulative number of pod evictions by eviction signal';
    this.#evictions = options.metrics.counter('kubelet_evictions', help, ['eviction_signal']);
    // A rate misses the first eviction of a series that begins with it.
    for (const signal of [...options.thresholds.map(signalName), ...limitSignals]) {
      this.#evictions.labels(signal).inc(0);
    }
  }

  /** The current pressure conditions: `MemoryPressure`, … */
  pressures(): readonly string[] {
    const nowMs = this.#options.clock.monotonicMs();
    const held = [...this.#lastTrueMs].filter(([, atMs]) => nowMs - atMs <= this.#options.transitionMs);
    return held.map(([condition]) => condition).sort();
  }

  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.#options;
    do {
      try {
        await this.synchronize();
      } catch (error) {
        logger.warn({ err: error }, 'Eviction manager: failed to get summary stats');
      }
    } while (await pause(clock, MONITORING.ms, signal));
  }

  async synchronize(): Promise<void> {
    const observed = await this.#options.observe();
    const due = this.#due(observed);
    if (this.#isEvicting() || (await this.#evictOverLimit())) {
      return;
    }
    const threshold = mostUrgent(due);
    if (threshold !== undefined) {
      await this.#reclaim(threshold, observed);
    }
  }

  /** Until an evicted pod has terminated, the observations do not show whether another one has to go. */
  #isEvicting(): boolean {
    const { isTerminated, clock, logger } = this.#options;
    for (const [uid, { pod, untilMs }] of this.#evicted) {
      if (isTerminated(uid)) {
        logger.info({ pod }, 'Eviction manager: pod is evicted successfully');
        logger.info({ pods: [pod] }, 'Eviction manager: pods successfully cleaned up');
        this.#evicted.delete(uid);
      } else if (clock.monotonicMs() >= untilMs) {
        logger.info({ pods: [pod] }, 'Eviction manager: timed out waiting for pods to be cleaned up');
        this.#evicted.delete(uid);
      }
    }
    return this.#evicted.size > 0;
  }

  #evict({ metadata }: BoundPod, signal: string, termination: TerminationReason, graceMs: number): void {
    this.#evictions.labels(signal).inc();
    const uid = metadata.uid;
    const pod = objectKey({ metadata });
    this.#evicted.set(uid, { pod, untilMs: this.#options.clock.monotonicMs() + graceMs + CLEANUP.ms });
    this.#options.evict(uid, termination, graceMs);
    this.#options.logger.info({ pods: [pod] }, 'Eviction manager: pods evicted, waiting for pod to be cleaned up');
  }

  /** Thresholds that have been met for their grace period. */
  #due(observed: Observations): readonly Threshold[] {
    const { thresholds, clock, onConditions } = this.#options;
    const before = this.pressures().join();
    const nowMs = clock.monotonicMs();
    const due = thresholds.filter((threshold) => {
      if (!isMet(threshold, observed)) {
        this.#metSinceMs.delete(threshold);
        return false;
      }
      const sinceMs = this.#metSinceMs.get(threshold) ?? nowMs;
      this.#metSinceMs.set(threshold, sinceMs);
      this.#lastTrueMs.set(conditionOf(threshold), nowMs);
      return nowMs - sinceMs >= threshold.graceMs;
    });
    if (this.pressures().join() !== before) {
      onConditions();
    }
    return due;
  }

  /**
   * Evicts pods that exceed their local storage limits.
   * @returns whether there were any
   */
  async #evictOverLimit(): Promise<boolean> {
    const { pods, usage } = this.#options;
    let any = false;
    for (const podUsage of await usage(pods().filter(limitsDisk))) {
      const violation = diskLimitViolation(podUsage);
      if (violation === undefined || isCriticalPod(podUsage.pod)) {
        continue;
      }
      this.#evict(podUsage.pod, violation.signal, { reason: 'Evicted', message: violation.message }, HARD_GRACE_MS);
      any = true;
    }
    return any;
  }

  async #reclaim(threshold: Threshold, observed: Observations): Promise<void> {
    const { pods, usage, events, nodeName, softGraceMs, reclaimDisk, observe, logger } = this.#options;
    const resourceName = resourceOf(threshold);
    logger.info({ resourceName }, 'Eviction manager: attempting to reclaim');
    const attempt = `Attempting to reclaim ${resourceName}`;
    events.event(nodeReference(nodeName), 'Warning', 'EvictionThresholdMet', attempt);
    if (conditionOf(threshold) === 'DiskPressure') {
      await reclaimDisk().catch((error: unknown) =>
        logger.warn({ err: error }, 'Eviction manager: unexpected error when attempting to reduce resource pressure'),
      );
      if (!isMet(threshold, await observe())) {
        logger.info({ resourceName }, 'Eviction manager: able to reduce resource pressure without evicting pods.');
        return;
      }
    }
    logger.info({ resourceName }, 'Eviction manager: must evict pod(s) to reclaim');
    const ranked = rankForEviction(await usage(pods()), threshold);
    const first = firstEvictable(ranked, logger);
    if (first === undefined) {
      return;
    }
    const message = pressureMessage(first, threshold, observed);
    const termination = { reason: 'Evicted', message, disruption: { reason: 'TerminationByKubelet', message } };
    this.#evict(first.pod, signalName(threshold), termination, threshold.graceMs === 0 ? HARD_GRACE_MS : softGraceMs);
  }
}

function firstEvictable<T extends { readonly pod: BoundPod }>(ranked: readonly T[], logger: Logger): T | undefined {
  if (ranked.length === 0) {
    logger.warn({}, 'Eviction manager: eviction thresholds have been met, but no pods are active to evict');
    return undefined;
  }
  logger.info({ pods: ranked.map(({ pod }) => objectKey(pod)) }, 'Eviction manager: pods ranked for eviction');
  for (const candidate of ranked) {
    if (!isCriticalPod(candidate.pod)) {
      return candidate;
    }
    logger.warn({ pod: objectKey(candidate.pod) }, 'Eviction manager: cannot evict a critical pod');
  }
  logger.info({}, 'Eviction manager: unable to evict any pods from the node');
  return undefined;
}
