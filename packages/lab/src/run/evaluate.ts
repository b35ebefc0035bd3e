import { messageOf, withoutUndefined } from '@wherry/formats';
import type { InvariantId } from '../checks/invariants.ts';
import type { RequestOutcome } from '../clients/tally.ts';
import { DEFAULT_DAEMON, metricValue, type Scrape } from '../counts/metrics.ts';
import { between, curveOf, extremeOf, type Series, timeAtOrBelowMs, valueAt } from '../counts/series.ts';
import { type Expectation, type Experiment, timeFor } from '../experiments/experiment.ts';
import type { HostLoad } from '../record/host-load.ts';
import { hasGivenUp } from '../steps/giving-up.ts';
import type { WorkloadResult } from '../workloads/harm.ts';
import { formatExactly, isTime, unitOf } from './figure.ts';
import { judgeInvariant } from './invariants.ts';
import type { Absence, ExpectationResult, FigurePeriod, InvariantResult, RunResult, StepResult } from './result.ts';

/** Two steps can end so close together that no request is between them. Then those of this long after the first count. */
const SHORT_PERIOD_MS = 1_000;

/** How the problem of an expectation begins whose requests could not be sent. */
export const NOT_MEASURED = 'not measured';

/** What was observed during a run. */
export interface Observations {
  readonly steps?: readonly StepResult[];
  /** Maps each step's name to the first time that counts as after the step. */
  readonly afterMs?: ReadonlyMap<string, number>;
  readonly longestPauseMs: (fromMs: number, toMs: number) => number;
  /** The requests of a named step, or the background writes. */
  readonly requests: (step: string | undefined) => readonly RequestOutcome[];
  /** A daemon's metrics at a named step. */
  readonly scrape: (daemon: string, step: string) => Scrape;
  /** Why a `traffic` step sent no requests, by its name. */
  readonly noTraffic?: ReadonlyMap<string, string>;
  readonly workloads?: (fromMs: number, toMs: number) => readonly WorkloadResult[];
  /** See `Gauges`, for both. */
  readonly series?: (expectation: Expectation) => Series | undefined;
  readonly listed?: (expectation: Expectation) => number | Error | undefined;
  readonly invariants: readonly InvariantResult[];
}

/** Checks the observations against the experiment's expectations and the invariants. */
export function evaluateRun(
  { expect, expectViolations = [] }: Pick<Experiment, 'expect' | 'expectViolations'>,
  profile: 'upstream' | 'fast',
  moments: ReadonlyMap<string, number>,
  observed: Observations,
): Pick<RunResult, 'expectations' | 'invariants' | 'held'> {
  const expectations = expect.map((each) => checkExpectation(each, profile, moments, observed));
  const invariants = withExpectedViolations(observed.invariants, expectViolations);
  const held = expectations.every((each) => each.held) && invariants.every(isAsExpected);
  return { expectations, invariants, held };
}

function withExpectedViolations(
  invariants: readonly InvariantResult[],
  expected: readonly InvariantId[],
): readonly InvariantResult[] {
  const absent = expected.filter((id) => !invariants.some((each) => each.id === id));
  const unchecked = absent.map((id) => judgeInvariant(id, { problems: [], unchecked: 'it needs --simulate' }));
  return [...invariants, ...unchecked].map((each) =>
    expected.some((id) => id === each.id) ? { ...each, isViolationExpected: true } : each,
  );
}

/** Whether the invariant is violated exactly if the experiment expects that. */
export function isAsExpected({ problems, isViolationExpected }: InvariantResult): boolean {
  return isViolationExpected === true ? problems.length > 0 : problems.length === 0;
}

/** An overloaded host can explain a time that is out of its bounds, and nothing else. */
export function runVerdict(
  { held, steps, expectations, invariants }: Pick<RunResult, 'held' | 'steps' | 'expectations' | 'invariants'>,
  host: HostLoad | undefined,
): RunResult['verdict'] {
  if (held) {
    return 'passed';
  }
  const missedOnlyTimes =
    steps.every(({ problem }) => problem === undefined) &&
    invariants.every(isAsExpected) &&
    expectations.every((each) => each.held || each.observedMs !== undefined);
  return missedOnlyTimes && host?.overloaded === true ? 'inconclusive' : 'failed';
}

function checkExpectation(
  expectation: Expectation,
  profile: 'upstream' | 'fast',
  moments: ReadonlyMap<string, number>,
  observed: Observations,
): ExpectationResult {
  const { name, to, from = to, measure, upstream = '', source = '' } = expectation;
  const least = expectation.atLeast === undefined ? undefined : timeFor(expectation.atLeast, profile);
  const most = expectation.atMost === undefined ? undefined : timeFor(expectation.atMost, profile);
  const describeBound = (bound: number) => formatExactly(isTime(measure) ? bound / 1000 : bound, unitOf(measure));
  const wanted = [
    least === undefined ? [] : `at least ${describeBound(least)}`,
    most === undefined ? [] : `at most ${describeBound(most)}`,
  ].flat();
  const period = describePeriod(expectation, moments, observed);
  const description = { name, measure, ...(period && { period }), wanted: wanted.join(', '), upstream, source };
  const fromMs = moments.get(from);
  const toMs = moments.get(to);
  // A measurement has no bound to miss, even if its value never comes.
  const holdsWithoutValue = isMeasurement(description);
  try {
    rejectWithoutTraffic(expectation, observed);
    const series = seriesBetweenSteps(expectation, moments, observed);
    const of = expectation.count?.resource ?? expectation.metric ?? '';
    const drawn = series !== undefined && expectation.from !== undefined && { curve: curveOf(of, from, series) };
    if (fromMs === undefined || toMs === undefined) {
      const absence = absenceOf(expectation, moments, observed.steps ?? []);
      return { ...description, ...drawn, absence, held: holdsWithoutValue };
    }
    if (Math.max(toMs, observed.afterMs?.get(to) ?? toMs) < fromMs) {
      throw new Error(`"${to}" came before "${from}"`);
    }
    if (measure === 'workloads') {
      const workloads = observed.workloads?.(fromMs, toMs) ?? [];
      if (workloads.every(({ before }) => before === 0)) {
        const problem = 'no workload had a ready pod';
        return { ...description, absence: { kind: 'not-measurable' }, problem, workloads, held: holdsWithoutValue };
      }
      const { isOver, ms } = longestWithoutPods(workloads);
      const held = isOver ? isWithinBounds(expectation, profile, ms) : holdsWithoutValue;
      return {
        ...description,
        ...(isOver ? { observedMs: ms } : { absence: { kind: 'not-within', ms } }),
        workloads,
        held,
      };
    }
    const exact =
      measure === 'time'
        ? Math.max(0, toMs - fromMs)
        : (measureSeries(expectation, series, observed) ??
          measureBetween(expectation, ...periodOf(expectation, moments, observed.afterMs), observed));
    const value = isTime(measure) ? Math.round(exact) : exact;
    const held = isWithinBounds(expectation, profile, value);
    return { ...description, ...(isTime(measure) ? { observedMs: value } : { observed: value }), ...drawn, held };
  } catch (error) {
    return { ...description, absence: { kind: 'not-measurable' }, problem: messageOf(error), held: holdsWithoutValue };
  }
}

/** Says why an expectation has no value when one of its steps has no moment. */
export function absenceOf(
  { to, from = to, measure }: Expectation,
  moments: ReadonlyMap<string, number>,
  steps: readonly StepResult[],
): Absence {
  const fromMs = moments.get(from);
  const last = steps.findLast(({ name }) => name === to);
  const problem = last?.problem ?? last?.ignoredProblem;
  if (measure !== 'time' || fromMs === undefined || last === undefined || problem === undefined) {
    return { kind: 'not-reached' };
  }
  // Any other failure of the step, such as a refused command, says nothing of how long the thing takes.
  return hasGivenUp(problem)
    ? { kind: 'not-within', ms: Math.round(last.endedMs - fromMs) }
    : { kind: 'not-measurable' };
}

function describePeriod(
  expectation: Expectation,
  moments: ReadonlyMap<string, number>,
  { steps = [], afterMs }: Observations,
): FigurePeriod | undefined {
  const { from, to, measure } = expectation;
  const whatOf = (step: string | undefined) => steps.findLast(({ name }) => name !== undefined && name === step)?.what;
  const last = whatOf(to);
  if (last === undefined) {
    return undefined;
  }
  const isOfMoments = measure === 'time' || measure === 'workloads';
  const [fromMs = 0, toMs = 0] = isOfMoments
    ? [moments.get(from ?? to), moments.get(to)]
    : periodOf(expectation, moments, afterMs);
  // A condition may have been true before the step from which it is measured.
  const times = moments.has(from ?? to) && moments.has(to) && { fromMs, toMs: Math.max(fromMs, toMs) };
  return { ...withoutUndefined({ from: whatOf(from) }), to: last, ...times };
}

/** @throws Error with the reason if the expectation is about requests that could not be sent */
function rejectWithoutTraffic({ of = '', to }: Expectation, { noTraffic, steps = [] }: Observations): void {
  const last = steps.findLast(({ name }) => name === to);
  const reason = [...(noTraffic ?? [])].find(
    ([name, why]) => name === of || why === (last?.problem ?? last?.ignoredProblem),
  );
  if (reason !== undefined) {
    throw new Error(`${NOT_MEASURED}: ${reason[1]}`);
  }
}

/** A workload that had no ready pod before the period says nothing about it. */
function longestWithoutPods(workloads: readonly WorkloadResult[]): { readonly isOver: boolean; readonly ms: number } {
  const running = workloads.filter(({ before }) => before > 0);
  return { isOver: running.every(({ after }) => after > 0), ms: Math.max(...running.map((each) => each.withoutAnyMs)) };
}

/** If the last step has given up waiting, the series goes on until then. */
function seriesBetweenSteps(
  expectation: Expectation,
  moments: ReadonlyMap<string, number>,
  { series, steps = [], afterMs }: Observations,
): Series | undefined {
  const { to, from = to } = expectation;
  const fromMs = moments.get(from);
  const toMs = moments.get(to) ?? steps.findLast(({ name }) => name === to)?.endedMs;
  if (fromMs === undefined || toMs === undefined) {
    return undefined;
  }
  const whole = series?.(expectation);
  // A condition may have been true before the step that precedes it.
  const inOrder = (step: string, atMs: number) => Math.max(atMs, (afterMs?.get(step) ?? 0) - 1);
  return whole && between(whole, inOrder(from, fromMs), Math.max(inOrder(from, fromMs), inOrder(to, toMs)));
}

/** @returns undefined for a measure that is not taken from a series */
function measureSeries(expectation: Expectation, series: Series | undefined, { listed }: Observations) {
  const { measure, level = 0, count } = expectation;
  if (series === undefined) {
    return undefined;
  }
  if (measure === 'timeAtOrBelow') {
    return timeAtOrBelowMs(series, level);
  }
  if (measure === 'least' || measure === 'most') {
    const extreme = extremeOf(series, measure);
    if (extreme === undefined) {
      throw new Error('the metric could not be read between the steps');
    }
    return extreme;
  }
  if (count === undefined) {
    return undefined;
  }
  const last = listed?.(expectation) ?? series.at(-1)?.[1] ?? 0;
  if (last instanceof Error) {
    throw last;
  }
  return measure === 'increase' ? last - (valueAt(series, 0) ?? 0) : last;
}

/** A condition may have been true before its step. It has then taken no time, but a period still lies between the steps. */
export function periodOf(
  { to, from = to }: Expectation,
  moments: ReadonlyMap<string, number>,
  afterMs: Observations['afterMs'],
): [fromMs: number, toMs: number] {
  const fromMs = afterMs?.get(from) ?? moments.get(from) ?? 0;
  const toMs = moments.get(to) ?? 0;
  return [fromMs, toMs > fromMs ? toMs : (afterMs?.get(to) ?? toMs)];
}

/** Whether the expectation has no bound. */
export const isMeasurement = ({ wanted }: Pick<ExpectationResult, 'wanted'>): boolean => wanted === '';

/** Whether the expectation has a value, or a time that its value is known to exceed. */
export const hasValue = ({ observedMs, observed, absence }: ExpectationResult): boolean =>
  (observedMs ?? observed) !== undefined || absence?.kind === 'not-within';

/** Whether a reader is told of it. A measurement without a value is told only if that is for a mistake of its own. */
export const isWorthTelling = (each: ExpectationResult): boolean =>
  hasValue(each) || !each.held || (each.problem !== undefined && !each.problem.startsWith(NOT_MEASURED));

export function isWithinBounds({ atLeast, atMost }: Expectation, profile: 'upstream' | 'fast', value: number): boolean {
  return value >= timeFor(atLeast ?? value, profile) && value <= timeFor(atMost ?? value, profile);
}

/** @throws Error if there is nothing to measure */
function measureBetween(expectation: Expectation, fromMs: number, toMs: number, observed: Observations): number {
  const { measure, from = '', to, of, percentile = 99, metric = '', daemon = DEFAULT_DAEMON } = expectation;
  if (measure === 'writeGap') {
    return observed.longestPauseMs(fromMs, toMs);
  }
  if (measure === 'value' || measure === 'increase') {
    const before = measure === 'increase' ? observed.scrape(daemon, from) : undefined;
    return metricValue({ metric, daemon }, before, observed.scrape(daemon, to));
  }
  const until = (endMs: number) => observed.requests(of).filter(({ atMs }) => atMs >= fromMs && atMs <= endMs);
  const within = until(toMs);
  const requests = within.length > 0 ? within : until(fromMs + SHORT_PERIOD_MS);
  const times = requests.flatMap(({ tookMs }) => tookMs ?? []).sort((a, b) => a - b);
  if (requests.length === 0) {
    throw new Error('there was no request');
  }
  if (measure === 'errorRate') {
    return (100 * (requests.length - times.length)) / requests.length;
  }
  const latencyMs = times[Math.ceil((percentile * times.length) / 100) - 1];
  if (latencyMs === undefined) {
    throw new Error('no request succeeded');
  }
  return latencyMs;
}
