// Upstream: vertical-pod-autoscaler/pkg/recommender/util/decaying_histogram.go and histogram.go.
import { rfc3339 } from '@wherry/formats';
import type { HistogramCheckpoint } from '../api/types.ts';

/** The ratio of the widths of consecutive buckets. */
const GROWTH = 1.05;
/** A bucket below this weight counts as empty; it is a thousandth of the lightest sample. */
const EMPTY_WEIGHT = 0.0001;
/**
 * Newer samples get larger weights instead of old ones shrinking. Rescale after this many half-lives, to avoid
 * overflow.
 */
const HALF_LIVES_MAX = 100;
const CHECKPOINT_WEIGHT_MAX = 10_000;

export interface Buckets {
  /** The width of the first bucket. */
  readonly first: number;
  readonly count: number;
}

/** The buckets are in cores. They must equal upstream's, because checkpoints refer to them by index. */
export const cpuBuckets = bucketsUpTo(1000, 0.01);
/** The buckets are in bytes. */
export const memoryBuckets = bucketsUpTo(1e12, 1e7);

function bucketsUpTo(max: number, first: number): Buckets {
  return { first, count: Math.ceil(indexOf(max, first)) + 1 };
}

function indexOf(value: number, first: number): number {
  return Math.log((value * (GROWTH - 1)) / first + 1) / Math.log(GROWTH);
}

/** A histogram in which a sample's weight halves with each half-life, so that recent usage counts most. */
export class DecayingHistogram {
  readonly #buckets: Buckets;
  readonly #halfLifeMs: number;
  readonly #weights: Float64Array;
  /** The time at which the decay factor is 1. Always a multiple of the half-life. */
  #referenceMs = 0;

  constructor(buckets: Buckets, halfLifeMs: number, saved: HistogramCheckpoint = {}) {
    this.#buckets = buckets;
    this.#halfLifeMs = halfLifeMs;
    this.#weights = new Float64Array(buckets.count);
    const { referenceTimestamp, bucketWeights = {}, totalWeight = 0 } = saved;
    const parts = Object.entries(bucketWeights).filter(([index]) => Number(index) < buckets.count);
    const sum = parts.reduce((all, [, weight]) => all + weight, 0);
    if (sum === 0) {
      return;
    }
    this.#referenceMs = Date.parse(referenceTimestamp ?? '');
    for (const [index, weight] of parts) {
      this.#weights[Number(index)] = (weight * totalWeight) / sum;
    }
  }

  add(value: number, weight: number, atMs: number): void {
    const index = this.#bucketOf(value);
    const decayed = weight * this.#factorAt(atMs);
    this.#weights[index] = (this.#weights[index] ?? 0) + decayed;
  }

  /** Removes a sample that was added earlier. */
  subtract(value: number, weight: number, atMs: number): void {
    const index = this.#bucketOf(value);
    const rest = (this.#weights[index] ?? 0) - weight * this.#factorAt(atMs);
    this.#weights[index] = rest < EMPTY_WEIGHT ? 0 : rest;
  }

  /**
   * The end of the bucket in which the percentile lies.
   * @param share from 0 to 1
   * @returns 0 without samples
   */
  percentile(share: number): number {
    const last = this.#weights.findLastIndex((weight) => weight >= EMPTY_WEIGHT);
    if (last === -1) {
      return 0;
    }
    const threshold = share * this.#total();
    let sum = 0;
    const found = this.#weights.findIndex((weight) => {
      sum += weight >= EMPTY_WEIGHT ? weight : 0;
      return sum > 0 && sum >= threshold;
    });
    const index = found === -1 ? last : Math.min(found, last);
    return this.#startOf(Math.min(index + 1, this.#buckets.count - 1));
  }

  checkpoint(): HistogramCheckpoint {
    const ratio = CHECKPOINT_WEIGHT_MAX / Math.max(...this.#weights);
    const rounded = [...this.#weights].map((weight, index) => [index, Math.round(weight * ratio)] as const);
    return {
      referenceTimestamp: rfc3339(this.#referenceMs),
      bucketWeights: Object.fromEntries(rounded.filter(([, weight]) => weight > 0)),
      totalWeight: this.#total(),
    };
  }

  #total(): number {
    return this.#weights.reduce((sum, weight) => sum + weight, 0);
  }

  #bucketOf(value: number): number {
    const { first, count } = this.#buckets;
    return value < first ? 0 : Math.min(Math.floor(indexOf(value, first)), count - 1);
  }

  #startOf(index: number): number {
    return (this.#buckets.first * (GROWTH ** index - 1)) / (GROWTH - 1);
  }

  #factorAt(atMs: number): number {
    if (atMs > this.#referenceMs + HALF_LIVES_MAX * this.#halfLifeMs) {
      const referenceMs = Math.round(atMs / this.#halfLifeMs) * this.#halfLifeMs;
      const factor = 2 ** ((this.#referenceMs - referenceMs) / this.#halfLifeMs);
      for (const [index, weight] of this.#weights.entries()) {
        this.#weights[index] = weight * factor;
      }
      this.#referenceMs = referenceMs;
    }
    return 2 ** ((atMs - this.#referenceMs) / this.#halfLifeMs);
  }
}
