// The timer of each probe. It starts with the pod and outlasts the restarts of its container, so a container's first
// probe comes up to a period after its start.
// Upstream: pkg/kubelet/prober/worker.go, run.
import { allContainers, type BoundPod } from '@wherry/api';
import type { Clock, Random } from '@wherry/daemon';
import { getOrInsert, parseApiTime } from '@wherry/formats';
import { probeOf, probeTiming } from './plan/probe-state.ts';
import { type ProbeKind, probeKinds } from './plan/probe-status.ts';

/** The API's times have whole seconds. */
const TIMESTAMP_MS = 1_000;

export class Ticker {
  readonly #clock: Clock;
  readonly #periodMs: number;
  #firstTickMs: number;

  constructor(clock: Clock, periodMs: number, firstDelayMs: number) {
    this.#clock = clock;
    this.#periodMs = periodMs;
    this.#firstTickMs = clock.monotonicMs() + firstDelayMs;
  }

  /** The first tick at or after a time, both on the monotonic clock. */
  tickFrom(earliestMs: number): number {
    const periods = Math.max(0, Math.ceil((earliestMs - this.#firstTickMs) / this.#periodMs));
    return this.#firstTickMs + periods * this.#periodMs;
  }

  /**
   * Makes the next tick come a whole period from now.
   * @returns false if the ticker has not begun yet, and so stays as it is
   */
  reset(): boolean {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs < this.#firstTickMs) {
      return false;
    }
    this.#firstTickMs = nowMs;
    return true;
  }
}

export class ProbeTickers {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #bornAtMs: number;
  /** By the pod's UID, and then by the probe's kind and container. */
  readonly #tickers = new Map<string, Map<string, Ticker>>();

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
    this.#bornAtMs = clock.now();
  }

  /** Starts those of the pod's tickers that do not run yet. */
  add(pod: BoundPod): void {
    for (const container of allContainers(pod.spec)) {
      for (const kind of probeKinds) {
        const probe = probeOf(container, kind);
        if (probe !== undefined) {
          this.of(pod, kind, container.name, probeTiming(probe).periodMs);
        }
      }
    }
  }

  of(pod: BoundPod, kind: ProbeKind, container: string, periodMs: number): Ticker {
    const ofPod = getOrInsert(this.#tickers, pod.metadata.uid, () => new Map<string, Ticker>());
    return getOrInsert(ofPod, `${kind} ${container}`, () => {
      return new Ticker(this.#clock, periodMs, this.#firstDelayMs(pod, periodMs));
    });
  }

  /**
   * A kubelet that is younger than the period spreads the first ticks over it, since it may have found many pods. Upstream
   * does that for new pods too. Then the first times of a new cluster, and so of most experiments, would be left to chance.
   */
  #firstDelayMs(pod: BoundPod, periodMs: number): number {
    const isYoung = this.#clock.now() - this.#bornAtMs < periodMs;
    const createdAtMs = parseApiTime(pod.metadata.creationTimestamp ?? '') ?? 0;
    const wasFound = createdAtMs + TIMESTAMP_MS <= this.#bornAtMs;
    return isYoung && wasFound ? this.#random.next() * periodMs : 0;
  }

  remove(podUid: string): void {
    this.#tickers.delete(podUid);
  }
}
