import { seededRandom } from '@wherry/daemon';
import { describe, expect, test } from 'vitest';
import { compareMeans, compareShares, sampleOf, standardFor, studentTails } from './significance.ts';

const share = (count, of) => ({ count, of });

test.each([1, 2, 3, 4, 9, 30])("Student's t with %d degrees of freedom has the tails of its density", (freedom) => {
  const areaFrom = (angle) => {
    let area = 0;
    for (let at = angle + 5e-6; at < Math.PI / 2; at += 1e-5) {
      area += Math.cos(at) ** (freedom - 1);
    }
    return area;
  };
  for (const t of [0.5, 2, 6]) {
    expect(studentTails(t, freedom)).toBeCloseTo(areaFrom(Math.atan(t / Math.sqrt(freedom))) / areaFrom(0), 4);
  }
});

// From a table of the normal distribution.
test.each([
  [1, 1.96],
  [5, 2.576],
  [50, 3.291],
])('with %d tests, each must reach %d standard deviations', (tests, z) => {
  expect(standardFor(tests).z).toBeCloseTo(z, 1);
});

const single = standardFor(1);

test.each([
  [share(1, 20), share(19, 20), 'disagree'],
  [share(6, 6), share(6, 6), 'agree'],
  [share(5, 5), share(5, 5), 'unclear'],
  [share(3, 3), share(0, 3), 'unclear'],
  [share(10, 20), share(11, 20), 'agree'],
  [share(0, 20), share(4, 20), 'unclear'],
  [share(0, 200), share(6, 200), 'agree'],
  [share(0, 200), share(90, 200), 'disagree'],
  [share(0, 0), share(9, 9), 'unclear'],
])('the shares %j and %j: %s', (one, other, agreement) => {
  expect(compareShares(one, other, single)).toBe(agreement);
});

test('one value is too few, however many the other sample has', () => {
  expect(compareMeans({ size: 1, mean: 1, variance: 0 }, { size: 9, mean: 9, variance: 0 }, 1, single)).toBe('unclear');
});

// With equal variances Welch's test has 6 degrees of freedom here, for which t must exceed 2.447.
test.each([
  [2.44, 'unclear'],
  [2.45, 'disagree'],
])('two samples of four whose means are %d standard errors beyond the margin: %s', (t, agreement) => {
  expect(compareMeans({ size: 4, mean: 0, variance: 2 }, { size: 4, mean: 1 + t, variance: 2 }, 1, single)).toBe(
    agreement,
  );
});

describe('of a thousand pairs of samples', () => {
  const random = seededRandom(1);
  const draws = (size, draw) => Array.from({ length: size }, draw);
  const shareOfVerdict = (wanted, compare) =>
    draws(1_000, compare).filter((verdict) => verdict === wanted).length / 1_000;
  const times = (size, fromS, toS) => sampleOf(draws(size, () => fromS + (toS - fromS) * random.next()));
  const means = (one, other, margin) => compareMeans(one, other, margin, single);
  const shares = (one, other) => compareShares(one, other, single);
  const facts = (size, p) => share(draws(size, () => random.next() < p).filter(Boolean).length, size);

  test.each([
    [2, 2],
    [2, 3],
    [3, 3],
    [20, 3],
    [20, 20],
  ])('with %d and %d runs, at most one in twenty gets a wrong verdict', (a, b) => {
    expect(shareOfVerdict('disagree', () => means(times(a, 1, 21), times(b, 1, 21), 1.1))).toBeLessThan(0.05);
    expect(shareOfVerdict('disagree', () => shares(facts(a, 0.5), facts(b, 0.5)))).toBeLessThan(0.05);
    expect(shareOfVerdict('agree', () => means(times(a, 1, 21), times(b, 5, 25), 1.5))).toBeLessThan(0.05);
    expect(shareOfVerdict('agree', () => shares(facts(a, 0.15), facts(b, 0.85)))).toBeLessThan(0.05);
  });

  test('with enough runs, nine in ten get the right one', () => {
    expect(shareOfVerdict('agree', () => means(times(5, 50, 55), times(5, 50, 55), 5))).toBeGreaterThan(0.9);
    expect(shareOfVerdict('disagree', () => means(times(5, 50, 55), times(5, 65, 70), 7), single)).toBeGreaterThan(0.9);
    expect(shareOfVerdict('disagree', () => shares(facts(40, 0.15), facts(40, 0.85)))).toBeGreaterThan(0.9);
  });
});
