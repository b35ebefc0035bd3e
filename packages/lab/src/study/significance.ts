// Standard tests of whether two samples differ, and of whether they are alike. Failing to show the one does not show the other.
import type { Share } from './statistics.ts';

export type Agreement = 'agree' | 'unclear' | 'disagree';

/** The level of every test. */
const ALPHA = 0.05;
/** The normal distribution's quantile for one side at that level. */
const Z = 1.645;
/** Two shares are alike if they are less than this apart, so that not one is usual and the other rare. */
const SHARE_MARGIN = 0.5;
/** Two values on each side can lie close together by chance, and hide how much runs vary. */
const VALUES_MIN = 5;

/** They disagree by Fisher's exact test, and agree if Newcombe's interval of their difference lies within the margin. */
export function compareShares(one: Share, other: Share): Agreement {
  if (one.of === 0 || other.of === 0) {
    return 'unclear';
  }
  if (fisherExact(one, other) < ALPHA) {
    return 'disagree';
  }
  const isAlike = largestExcess(one, other) < SHARE_MARGIN && largestExcess(other, one) < SHARE_MARGIN;
  return isAlike ? 'agree' : 'unclear';
}

/** The two-sided p-value: the probability of all tables with these sums that are at most as likely as this one. */
export function fisherExact(one: Share, other: Share): number {
  const count = one.count + other.count;
  const least = Math.max(0, count - other.of);
  const most = Math.min(count, one.of);
  // Logarithms of the hypergeometric probabilities, each from the one before, and without their common factor.
  const logs = [0];
  for (let k = least; k < most; k++) {
    const ratio = ((one.of - k) * (count - k)) / ((k + 1) * (other.of - count + k + 1));
    logs.push((logs.at(-1) ?? 0) + Math.log(ratio));
  }
  const highest = Math.max(...logs);
  const weights = logs.map((log) => Math.exp(log - highest));
  const own = weights[one.count - least] ?? 0;
  return sum(weights.filter((weight) => weight <= own * (1 + 1e-9))) / sum(weights);
}

/** The upper end of Newcombe's interval for one share minus the other. */
function largestExcess(one: Share, other: Share): number {
  const first = one.count / one.of;
  const second = other.count / other.of;
  return first - second + Math.hypot(wilsonEnd(one, Z) - first, second - wilsonEnd(other, -Z));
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
export function compareMeans(one: Sample, other: Sample, margin: number): Agreement {
  if (one.size < 2 || other.size < 2 || one.size + other.size < VALUES_MIN) {
    return 'unclear';
  }
  const excess = Math.abs(one.mean - other.mean) - margin;
  const first = varianceOf(one, other) / one.size;
  const second = varianceOf(other, one) / other.size;
  if (first + second === 0) {
    return excess > 0 ? 'disagree' : 'agree';
  }
  const freedom = (first + second) ** 2 / (first ** 2 / (one.size - 1) + second ** 2 / (other.size - 1));
  const bothTails = studentTails(excess / Math.sqrt(first + second), Math.max(1, Math.floor(freedom + 1e-9)));
  if (excess > 0) {
    return bothTails < ALPHA ? 'disagree' : 'unclear';
  }
  return bothTails / 2 < ALPHA ? 'agree' : 'unclear';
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
