// The verdict on one row of a comparison, and how many runs would settle it if there are too few.
import { type Agreement, compareMeans, compareShares, LEVEL, type Standard, sampleOf } from './significance.ts';
import type { Share, Spread } from './statistics.ts';
import type { Measurement } from './study.ts';

/** Means that are closer than this share of the larger one count as alike, and so do times that are this close. */
const MARGIN_SHARE = 0.1;
const MARGIN_SECONDS = 0.5;
const MORE_RUNS_MAX = 200;

export const COMPARISON_RULE = `A row agrees if the studies are shown to be closer than a margin, and disagrees if they are shown to be further apart. Otherwise there are too few runs to say. The margin of a measurement's mean is ${100 * MARGIN_SHARE}%, and for a time at least ${MARGIN_SECONDS}s; that of how often something happened is a third. The rows share one level of ${100 * LEVEL}%, so the more there are, the more runs a disagreement needs.`;

/** The first element belongs to study A, and the second to study B. */
export type Pair<T> = readonly [T, T];

export interface Verdict {
  readonly agreement: Agreement;
  /** About how many more runs of each study would settle an unclear row, if they went like the runs so far. */
  readonly moreRuns?: Pair<number>;
}

/** What a row compares. It can be judged only when all rows of the comparison are known. */
export interface Question {
  /** How many tests can make it disagree. */
  readonly tests: number;
  /** The verdict if each study had this many more runs like its own. */
  answer(standard: Standard, more: Pair<number>): Agreement;
}

export function questionOfShares(one: Share, other: Share): Question {
  return { tests: 1, answer: (standard, more) => compareShares(grown(one, more[0]), grown(other, more[1]), standard) };
}

/** Both how often the value came, and how large it was, must agree. */
export function questionOfSpreads(one: Spread, other: Spread, unit: Measurement['unit']): Question {
  const hasValues = one.values.length > 0 && other.values.length > 0;
  const alwaysCame = hasValues && one.never.count + other.never.count === 0;
  const first = sampleOf(one.values);
  const second = sampleOf(other.values);
  const larger = Math.max(Math.abs(first.mean), Math.abs(second.mean));
  const margin = Math.max(MARGIN_SHARE * larger, unit === 's' ? MARGIN_SECONDS : 0);

  const answer: Question['answer'] = (standard, more) => {
    const shares = [grown(one.never, more[0]), grown(other.never, more[1])] as const;
    const agreements: Agreement[] = alwaysCame ? [] : [compareShares(...shares, standard)];
    if (hasValues) {
      // One value does not show how much runs vary, so the estimate borrows that from the other study.
      const variances = [first.variance, second.variance].filter(Number.isFinite);
      const resized = (sample: typeof first, { count, of }: Share) => ({
        size: of - count,
        mean: sample.mean,
        variance: sample.size > 1 ? sample.variance : Math.max(0, ...variances),
      });
      agreements.push(compareMeans(resized(first, shares[0]), resized(second, shares[1]), margin, standard));
    }
    if (agreements.includes('disagree')) {
      return 'disagree';
    }
    return agreements.includes('unclear') ? 'unclear' : 'agree';
  };
  return { tests: hasValues && !alwaysCame ? 2 : 1, answer };
}

function grown({ count, of }: Share, more: number): Share {
  return of === 0 ? { count, of } : { count: Math.round((count * (of + more)) / of), of: of + more };
}

/**
 * Further runs of a simulated study alone are preferred, since those of real processes take minutes.
 * @param isCheap whether each study is simulated
 */
export function verdictOf(question: Question, standard: Standard, isCheap: Pair<boolean>): Verdict {
  const test = (more: Pair<number>): Agreement => question.answer(standard, more);
  const agreement = test([0, 0]);
  if (agreement !== 'unclear') {
    return { agreement };
  }
  const counts = Array.from({ length: MORE_RUNS_MAX }, (_, index) => index + 1);
  const onlyCheap = counts.map((count): Pair<number> => [isCheap[0] ? count : 0, isCheap[1] ? count : 0]);
  const both = counts.map((count): Pair<number> => [count, count]);
  const moreRuns = [...onlyCheap, ...both].find((more) => test(more) !== 'unclear');
  return { agreement, ...(moreRuns && { moreRuns }) };
}
