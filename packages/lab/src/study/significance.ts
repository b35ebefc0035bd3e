// Standard tests of whether two samples differ, and of whether they are alike. Failing to show the one does not show the other.
import type { Share } from './statistics.ts';

export type Agreement = 'agree' | 'unclear' | 'disagree';

/** How often chance may make two equal studies disagree, and one row agree that does not. */
export const LEVEL = 0.05;
/** Two shares are alike if they are less than this apart, and differ if they are further apart. */
const SHARE_MARGIN = 1 / 3;
/** Two values on each side can lie close together by chance, and hide how much runs vary. */
const VALUES_MIN = 5;
/** With this many degrees of freedom, Student's distribution is the normal one to two digits. */
const NORMAL_FREEDOM = 1_000;
const BISECTIONS = 20;

/** How sure one test must be before it says "disagree". */
export interface Standard {
  /** This test's share of `LEVEL`. */
  readonly level: number;
  /** The normal distribution is further from zero than this with that probability. */
  readonly z: number;
}

/**
 * Any one of a comparison's tests can make two studies disagree, so they share the level, as Bonferroni's rule has it.
 * The studies agree only if all tests say so, which needs no correction.
 */
export function standardFor(tests: number): Standard {
  const level = LEVEL / tests;
  return { level, z: normalQuantile(level) };
}

/** Agreement is tested on each side alone. */
const AGREEING_Z = normalQuantile(2 * LEVEL);

function normalQuantile(tails: number): number {
  let low = 0;
  let high = 10;
  for (let round = 0; round < BISECTIONS; round++) {
    const middle = (low + high) / 2;
    if (studentTails(middle, NORMAL_FREEDOM) > tails) {
      low = middle;
    } else {
      high = middle;
    }
  }
  return high;
}

/** Whether Newcombe's interval of their difference lies beyond the margin, or within it. */
export function compareShares(one: Share, other: Share, { z }: Standard): Agreement {
  if (one.of === 0 || other.of === 0) {
    return 'unclear';
  }
  const isBelow = (first: Share, second: Share): boolean => largestExcess(first, second, z) < -SHARE_MARGIN;
  if (isBelow(one, other) || isBelow(other, one)) {
    return 'disagree';
  }
  const largest = Math.max(largestExcess(one, other, AGREEING_Z), largestExcess(other, one, AGREEING_Z));
  return largest < SHARE_MARGIN ? 'agree' : 'unclear';
}

/** The upper end of Newcombe's interval for one share minus the other. */
function largestExcess(one: Share, other: Share, z: number): number {
  const first = one.count / one.of;
  const second = other.count / other.of;
  return first - second + Math.hypot(wilsonEnd(one, z) - first, second - wilsonEnd(other, -z));
}

function wilsonEnd({ count, of }: Share, z: number): number {
  const share = count / of;
  const radius = z * Math.sqrt((share * (1 - share)) / of + (z * z) / (4 * of * of));
  return (share + (z * z) / (2 * of) + radius) / (1 + (z * z) / of);
}

export interface Sample {
  readonly size: number;
  readonly mean: number;
  readonly variance: number;
}

export function sampleOf(values: readonly number[]): Sample {
  const size = values.length;
  const mean = sum(values) / size;
  return { size, mean, variance: sum(values.map((value) => (value - mean) ** 2)) / (size - 1) };
}

/** Welch's t-test, in both directions: whether the means are further apart than the margin, or closer. */
export function compareMeans(one: Sample, other: Sample, margin: number, { level }: Standard): Agreement {
  if (one.size < 2 || other.size < 2 || one.size + other.size < VALUES_MIN) {
    return 'unclear';
  }
  const excess = Math.abs(one.mean - other.mean) - margin;
  const bothTails = welchTails(one, other, excess);
  if (excess > 0) {
    return Math.max(bothTails, chanceOfSeparation(one.size, other.size)) < level ? 'disagree' : 'unclear';
  }
  return bothTails / 2 < LEVEL ? 'agree' : 'unclear';
}

function welchTails(one: Sample, other: Sample, difference: number): number {
  const first = varianceOf(one, other) / one.size;
  const second = varianceOf(other, one) / other.size;
  if (first + second === 0) {
    return 0;
  }
  const freedom = (first + second) ** 2 / (first ** 2 / (one.size - 1) + second ** 2 / (other.size - 1));
  return studentTails(difference / Math.sqrt(first + second), Math.max(1, Math.floor(freedom + 1e-9)));
}

/**
 * How often chance alone puts all values of one sample above all of the other. No test can be surer than that: a time
 * often has two values, with and without one more period of a timer, and a few runs can all have the same one.
 */
function chanceOfSeparation(one: number, other: number): number {
  let chance = 2;
  for (let drawn = 1; drawn <= one; drawn++) {
    chance *= drawn / (other + drawn);
  }
  return chance;
}

/** A few values can lie close together by chance, so the smaller sample is taken to vary at least as much as the larger. */
function varianceOf(own: Sample, other: Sample): number {
  return own.size < other.size ? Math.max(own.variance, other.variance) : own.variance;
}

/** The probability that Student's t is further from zero than this. Abramowitz and Stegun, 26.7.3 and 26.7.4. */
export function studentTails(t: number, freedom: number): number {
  const angle = Math.atan(Math.abs(t) / Math.sqrt(freedom));
  const cosine = Math.cos(angle);
  const isOdd = freedom % 2 === 1;
  let term = isOdd ? cosine : 1;
  let series = 0;
  for (let power = isOdd ? 1 : 0; power <= freedom - 2; power += 2) {
    series += term;
    term *= (cosine * cosine * (power + 1)) / (power + 2);
  }
  const inner = Math.sin(angle) * series;
  return 1 - (isOdd ? (2 / Math.PI) * (angle + inner) : inner);
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
