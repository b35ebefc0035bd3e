// The record of a study: an experiment that was run with several values and seeds.
import { omit, withoutUndefined } from '@wherry/formats';
import type { ValueCurve } from '../counts/series.ts';
import type { Experiment } from '../experiments/experiment.ts';
import type { ParameterValues } from '../experiments/parameters.ts';
import { partsByReason } from '../explain/part-lines.ts';
import type { FactSource } from '../facts/names.ts';
import { isAsExpected, NOT_MEASURED } from '../run/evaluate.ts';
import { describeAbsence, type Figure, figureOf, formatFigure, type Unit, unitOf } from '../run/figure.ts';
import type { Absence, Manifest, RunResult, TimePart } from '../run/result.ts';
import type { WorkloadResult } from '../workloads/harm.ts';
import type { Survey } from '../workloads/survey.ts';
import type { Sought } from './sought.ts';

/** A study is stored as JSON, and every output is made from that alone. */
export interface Study {
  readonly experiment: string;
  readonly title: string;
  /** The command that repeats the study. */
  readonly command: string;
  /** The programs and their settings, in the words of `describeMode`. */
  readonly mode: string;
  readonly simulated: boolean;
  /** The text of the experiment's file. */
  readonly file: string;
  readonly manifests: readonly Manifest[];
  /** The names of all parameters: first those of `varied`, and then the others as in the file. */
  readonly parameters: readonly string[];
  /** The parameters that have several values. A search goes along the first. */
  readonly varied: readonly string[];
  /** Each combination of values is run with each of these seeds. */
  readonly seeds: readonly number[];
  readonly measurements: readonly Measurement[];
  readonly sought?: Sought;
  /** Absent for a cluster whose programs the lab does not know. */
  readonly basis?: Basis;
  /** The finished runs, in the order of their values, and then of their seeds. */
  readonly runs: readonly StudyRun[];
  /** False while it runs, and if it was interrupted. */
  readonly isComplete: boolean;
}

/** What the study's results are results of. */
export type Basis =
  | { readonly kind: 'official' }
  /** @property command plays the study with upstream's failures */
  | { readonly kind: 'mitigated'; readonly command?: string }
  /** @property command plays it on the official programs; `obstacle` says why nothing can */
  | { readonly kind: 'upstream'; readonly command?: string; readonly obstacle?: string };

/** What an expectation measures, with or without a bound. */
export interface Measurement {
  /** No other column of the study has it. */
  readonly name: string;
  readonly unit: Unit;
  /** The names of its steps. Absent if they are not known; the value of a metric has no `from`. */
  readonly from?: string;
  readonly to?: string;
  /** The resource that it counts, or its metric. */
  readonly of?: string;
}

export interface StudyRun {
  /** The values of all parameters. */
  readonly values: ParameterValues;
  readonly seed: number;
  /** `crashed`: the run ended without a result. */
  readonly verdict: RunResult['verdict'] | 'crashed';
  /** Why the run crashed, or its first failed check. */
  readonly problem?: string;
  /** The run's faults, and the steps that the experiment calls faults. */
  readonly faults?: readonly string[];
  /** The value of each of the study's measurements, in its unit, or null if the value never came. */
  readonly measured: readonly (number | null)[];
  /** The rest of each one's figure. Absent if that is not known, like `faults`. */
  readonly figures?: readonly Omit<Figure, 'name' | 'unit' | 'value'>[];
  /** Says why, for each null in `measured`. Like `parts`, it is absent if that is not known. */
  readonly absences?: readonly (Absence | null)[];
  /** Says where each time in `measured` went, with each reason once. */
  readonly parts?: readonly (readonly TimePart[] | null)[];
  /** The `differences` of each measurement. The field is absent if no measurement has any. */
  readonly differences?: readonly (readonly string[])[];
  /** The values of each measurement over time. The field is absent if no measurement has any. */
  readonly curves?: readonly (ValueCurve | null)[];
  /** What each measurement found of each workload. The field is absent if no measurement has such results. */
  readonly workloads?: readonly (readonly WorkloadResult[] | null)[];
  readonly assumptions?: readonly string[];
  readonly survey?: Survey;
  readonly facts: readonly string[];
  /** See `Facts`. */
  readonly incomplete?: readonly FactSource[];
  /** See `RunResult`. Such a run does not show that a fact is absent. */
  readonly endedAt?: string;
  /** Whether the run showed what `--find` looks for. Absent if the run did not get far enough to tell. */
  readonly found?: boolean;
  readonly trace?: string;
  /** The run used real processes, on a host with too little CPU for them. */
  readonly isOverloaded?: true;
  /** The name under which it was saved with its report. A simulated run is not saved, because its command repeats it. */
  readonly run?: string;
  readonly command: string;
}

/** The parts of a run's result that a study reads. */
export type RunSummary = Pick<
  RunResult,
  | 'steps'
  | 'expectations'
  | 'invariants'
  | 'faults'
  | 'facts'
  | 'held'
  | 'verdict'
  | 'trace'
  | 'startedMs'
  | 'endedMs'
  | 'host'
  | 'endedAt'
  | 'assumptions'
  | 'survey'
>;

/** Whether nothing was amiss, with a bound or without. */
export const hasHeld = ({ verdict }: Pick<StudyRun, 'verdict'>): boolean =>
  verdict === 'passed' || verdict === 'measured';

const PROBLEM_CHARACTERS_MAX = 2_000;

/** A name that a parameter or an earlier expectation has too gets a number, as in `outage (2)`. */
export function measurementsOf({ expect, parameters = {} }: Pick<Experiment, 'expect' | 'parameters'>): Measurement[] {
  const taken = new Set([...Object.keys(parameters), 'seed', 'verdict']);
  return expect.map(({ name: given, measure, from, to, count, metric }) => {
    let name = given;
    for (let number = 2; taken.has(name); number++) {
      name = `${given} (${number})`;
    }
    taken.add(name);
    return { name, unit: unitOf(measure), to, ...withoutUndefined({ from, of: count?.resource ?? metric }) };
  });
}

type Outcome = Omit<StudyRun, 'values' | 'seed' | 'found' | 'run' | 'command'>;

export function outcomeOf(result: RunSummary): Outcome {
  const { expectations, facts, trace, endedAt, held, verdict } = result;
  const figures = expectations.map(figureOf);
  const unmeasured = expectations.flatMap(({ problem }) =>
    problem?.startsWith(NOT_MEASURED) ? `Requests are ${problem}.` : [],
  );
  const notes = [...new Set([...(result.assumptions ?? []), ...unmeasured])];
  return {
    verdict,
    ...(!held && { problem: firstProblem(result).slice(0, PROBLEM_CHARACTERS_MAX) }),
    faults: faultsOf(result),
    measured: figures.map(({ value }) => value),
    figures: figures.map((figure) => omit(figure, 'name', 'unit', 'value')),
    absences: expectations.map(({ absence }) => absence ?? null),
    parts: expectations.map(({ parts }) => (parts === undefined ? null : partsByReason(parts))),
    ...(expectations.some(({ differences }) => differences) && {
      differences: expectations.map(({ differences = [] }) => differences),
    }),
    ...(expectations.some(({ curve }) => curve) && { curves: expectations.map(({ curve }) => curve ?? null) }),
    ...(expectations.some(({ workloads }) => workloads) && {
      workloads: expectations.map(({ workloads }) => workloads ?? null),
    }),
    ...(notes.length > 0 && { assumptions: notes }),
    ...(result.survey && { survey: result.survey }),
    facts: facts?.observed ?? [],
    ...(facts?.incomplete && { incomplete: facts.incomplete }),
    ...(endedAt !== undefined && { endedAt }),
    ...(trace !== undefined && { trace }),
    ...(result.host?.overloaded === true && { isOverloaded: true }),
  };
}

/** Returns a figure for each of the study's measurements, under the name that it has in the study. */
export function figuresOfRun({ measurements }: Pick<Study, 'measurements'>, run: StudyRun): readonly Figure[] {
  return measurements.map(({ name, unit }, index) => {
    const value = run.measured[index] ?? null;
    const absence = run.verdict === 'crashed' ? '-' : describeAbsence(run.absences?.[index] ?? undefined);
    const text = value === null ? absence : formatFigure(value, unit);
    return { name, unit, value, text, period: null, bound: null, verdict: 'measured', ...run.figures?.[index] };
  });
}

function faultsOf({ faults, steps }: RunSummary): readonly string[] {
  const marked = steps.filter(({ phase }) => phase === 'fault');
  return [...new Set((faults.length > 0 ? faults : marked).map(({ what }) => what))];
}

/** A measurement has no bound that would make its run inconclusive, so the study itself has to say this. */
export function loadWarnings({ runs }: Pick<Study, 'runs'>): readonly string[] {
  const count = runs.filter(({ isOverloaded }) => isOverloaded).length;
  const warning = `The host was overloaded in ${count} of ${runs.length} runs, so their times and exits may be the host's and not the cluster's.`;
  return count === 0 ? [] : [warning];
}

export function crashOutcome(problem: string, measurements: readonly Measurement[]): Outcome {
  const measured = measurements.map(() => null);
  return { verdict: 'crashed', problem: problem.slice(0, PROBLEM_CHARACTERS_MAX), measured, facts: [] };
}

function firstProblem({ steps, expectations, invariants }: RunSummary): string {
  const invariant = invariants.find((each) => !isAsExpected(each) && !each.isViolationExpected);
  if (invariant !== undefined) {
    return `${invariant.id} is violated: ${invariant.problems[0]}`;
  }
  const step = steps.find(({ problem }) => problem !== undefined);
  if (step !== undefined) {
    return `${step.what}: ${step.problem}`;
  }
  const missed = expectations.find(({ held }) => !held);
  if (missed !== undefined) {
    const gaveUp = steps.find(({ obstacles }) => obstacles !== undefined)?.ignoredProblem;
    return [`${missed.name}: ${figureOf(missed).text} (${missed.wanted})`, gaveUp].filter(Boolean).join('\n');
  }
  return 'the violation that the experiment expects did not occur';
}
