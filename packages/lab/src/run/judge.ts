import { formatDuration } from '@wherry/formats';
import { type Expectation, type Experiment, timeFor } from '../experiments/experiment.ts';
import type { ExpectationResult, InvariantResult, RunResult } from './result.ts';

/** What a run has seen. */
export interface Seen {
  readonly longestPauseMs: (fromMs: number, toMs: number) => number;
  readonly invariants: readonly InvariantResult[];
}

/** Holds what was seen to what was expected, and to what must always be so. */
export function judge(
  { expect }: Pick<Experiment, 'expect'>,
  profile: 'upstream' | 'fast',
  moments: ReadonlyMap<string, number>,
  seen: Seen,
): Pick<RunResult, 'expectations' | 'invariants' | 'held'> {
  const expectations = expect.map((each) => expectation(each, profile, moments, seen));
  const { invariants } = seen;
  const held = expectations.every((each) => each.held) && invariants.every(({ problems }) => problems.length === 0);
  return { expectations, invariants, held };
}

function expectation(
  { what, from, to, measure, atLeastMs, atMostMs, upstream, source }: Expectation,
  profile: 'upstream' | 'fast',
  moments: ReadonlyMap<string, number>,
  seen: Seen,
): ExpectationResult {
  const least = atLeastMs === undefined ? 0 : timeFor(atLeastMs, profile);
  const most = atMostMs === undefined ? Number.POSITIVE_INFINITY : timeFor(atMostMs, profile);
  const wanted = [
    least > 0 ? `at least ${formatDuration(least)}` : '',
    Number.isFinite(most) ? `at most ${formatDuration(most)}` : '',
  ].filter((text) => text !== '');
  const told = { what, wanted: wanted.join(', '), upstream, source };
  const [fromMs, toMs] = [moments.get(from), moments.get(to)];
  if (fromMs === undefined || toMs === undefined) return { ...told, held: false };
  const observedMs = Math.round(measure === 'pause' ? seen.longestPauseMs(fromMs, toMs) : toMs - fromMs);
  return { ...told, observedMs, held: observedMs >= least && observedMs <= most };
}
