// Looks at what the node has left, tells its conditions, and ends pods that break their limits on the disk or, one at a
// time, those that the node can do without.
import type { Pod } from '@wherry/api';
import { type Clock, type Logger, pause } from '@wherry/daemon';
import type { EventSink } from '../apiclient/pod-events.ts';
import type { PodVerdict } from '../pods/pod-environment.ts';
import { isCriticalPod } from '../podspec/pod-kind.ts';
import {
  conditionOf,
  diskLimitViolation,
  isMet,
  limitsDisk,
  mostUrgent,
  type Observations,
  type PodUsage,
  pressureMessage,
  rankForEviction,
  resourceOf,
  type Threshold,
} from './plan/eviction.ts';

export interface EvictionOptions {
  readonly thresholds: readonly Threshold[];
  /** A condition stays so long after it was last true. */
  readonly transitionMs: number;
  /** Grace that pods get when a soft threshold ends them. */
  readonly softGraceMs: number;
  readonly observe: () => Promise<Observations>;
  /** Pods that run here. */
  readonly pods: () => readonly Pod[];
  /** What these pods use; slow, as it looks through their files. */
  readonly usage: (pods: readonly Pod[]) => Promise<readonly PodUsage[]>;
  readonly evict: (podUid: string, verdict: PodVerdict, graceMs: number) => void;
  /** Frees what nobody needs: images, containers that have ended. @returns whether there was anything */
  readonly reclaimDisk: () => Promise<boolean>;
  readonly onConditions: () => void;
  readonly events: EventSink;
  readonly nodeName: string;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Upstream's monitoring interval. */
const lookMs = 10_000;
const hardGraceMs = 1_000;

export class EvictionManager {
  readonly #options: EvictionOptions;
  /** Since when a threshold has been met. */
  readonly #metSinceMs = new Map<Threshold, number>();
  readonly #lastTrueMs = new Map<string, number>();

  constructor(options: EvictionOptions) {
    this.#options = options;
  }

  /** Conditions that hold: `MemoryPressure`, … */
  pressures(): readonly string[] {
    const nowMs = this.#options.clock.monotonicMs();
    const held = [...this.#lastTrueMs].filter(([, atMs]) => nowMs - atMs <= this.#options.transitionMs);
    return held.map(([condition]) => condition).sort();
  }

  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.#options;
    do {
      try {
        await this.look();
      } catch (error) {
        logger.warn({ err: error }, 'cannot find out whether pods have to be evicted');
      }
    } while (await pause(clock, lookMs, signal));
  }

  async look(): Promise<void> {
    const observed = await this.#options.observe();
    const due = this.#due(observed);
    if (await this.#endGreedy()) return;
    const threshold = mostUrgent(due);
    if (threshold !== undefined) await this.#relieve(threshold, observed);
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
    if (this.pressures().join() !== before) onConditions();
    return due;
  }

  /** Ends pods that write more than they may. @returns whether there were any */
  async #endGreedy(): Promise<boolean> {
    const { pods, usage, evict } = this.#options;
    let any = false;
    for (const one of await usage(pods().filter(limitsDisk))) {
      const message = diskLimitViolation(one);
      if (message === undefined || isCriticalPod(one.pod)) continue;
      evict(one.pod.metadata?.uid ?? '', { reason: 'Evicted', message }, hardGraceMs);
      any = true;
    }
    return any;
  }

  async #relieve(threshold: Threshold, observed: Observations): Promise<void> {
    const { pods, usage, evict, events, nodeName, softGraceMs, reclaimDisk, observe } = this.#options;
    const node = { apiVersion: 'v1', kind: 'Node', name: nodeName, uid: nodeName };
    events.event(node, 'Warning', 'EvictionThresholdMet', `Attempting to reclaim ${resourceOf(threshold)}`);
    const isDisk = conditionOf(threshold) === 'DiskPressure';
    if (isDisk && (await reclaimDisk()) && !isMet(threshold, await observe())) return;
    const ranked = rankForEviction(await usage(pods()), threshold);
    const first = ranked.find(({ pod }) => !isCriticalPod(pod));
    if (first === undefined) return;
    const message = pressureMessage(first, threshold, observed);
    const verdict = { reason: 'Evicted', message, disruption: { reason: 'TerminationByKubelet', message } };
    evict(first.pod.metadata?.uid ?? '', verdict, threshold.graceMs === 0 ? hardGraceMs : softGraceMs);
  }
}
