import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { omit, roughly, sha256, withSortedKeys } from '@wherry/formats';
import {
  describePrograms,
  type Experiment,
  type Facts,
  isTime,
  isWithinBounds,
  medianOf,
  type RunResult,
} from '@wherry/lab';

type Expectation = RunResult['expectations'][number];
type Step = Experiment['steps'][number];

/** One run of a built-in experiment, passed or failed: a line of the file that `npm run measure` writes. */
export interface MeasuredRun extends Pick<RunResult, 'experiment' | 'profile' | 'official' | 'simulated'> {
  /** The `contentHash` of the experiment as it was run. */
  readonly content: string;
  readonly failures: NonNullable<RunResult['failures']>;
  /** The machine's cores and mean load. A simulated run has none. */
  readonly cores?: number;
  readonly load?: number;
  readonly facts: Facts;
  /** What each expectation measured, by its name: milliseconds, percent, or a metric's unit. */
  readonly figures: Readonly<Record<string, number>>;
  /** The IDs of the invariants that it violated. */
  readonly violated: readonly string[];
}

export const measuredFile = (root: string): string => join(root, 'packages/lab/measured.jsonl');

export const readRuns = (file: string): readonly MeasuredRun[] =>
  readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line) => (line === '' ? [] : JSON.parse(line)));

/** The runs of a built-in experiment with `--official all`. */
export const officialRuns = (root: string, experiment: string): readonly MeasuredRun[] =>
  readRuns(measuredFile(root)).filter((run) => run.experiment === experiment);

/** Flags with Kubernetes' defaults, which experiments have only so that a parameter can change them. */
export const defaultFlags: readonly string[] = [
  'election-timeout=1000',
  'pre-vote=true',
  'default-unreachable-toleration-seconds=300',
  'node-monitor-grace-period=50s',
  'leader-elect-lease-duration=15s',
  'leader-elect-renew-deadline=10s',
  'max-container-restart-period=5m',
];

/** Changes with all that decides how a run goes, and not with titles, notes, quotes, measurements or the bounds of expectations. */
export function contentHash({ cluster, steps, expect, allowDataLoss }: Experiment): string {
  const bounded = expect.filter(({ atLeast, atMost }) => (atLeast ?? atMost) !== undefined);
  const measures = bounded.map((each) => omit(each, 'atLeast', 'atMost', 'upstream', 'source'));
  const withMode = { ...cluster, failures: cluster.failures ?? 'upstream' };
  const content = { cluster: withoutDefaultFlags(withMode), steps: steps.map(withoutNotes), measures, allowDataLoss };
  return sha256(JSON.stringify(withSortedKeys(content)))
    .toString('hex')
    .slice(0, 12);
}

function withoutDefaultFlags(cluster: Experiment['cluster']): object {
  const entries = Object.entries(cluster).flatMap(([key, value]) => {
    if (!key.endsWith('Arg')) {
      return [[key, value]];
    }
    const flags = (value as readonly string[]).filter((flag) => !defaultFlags.includes(flag));
    return flags.length === 0 ? [] : [[key, flags]];
  });
  return Object.fromEntries(entries);
}

function withoutNotes(step: Step): object {
  const branches = step.kind === 'parallel' ? step.branches.map((branch) => branch.map(withoutNotes)) : undefined;
  // A condition's kind follows from its fields.
  const condition = 'condition' in step ? omit(step.condition, 'kind') : undefined;
  return { ...omit(step, 'note', 'phase'), branches, condition };
}

/** A run's facts, with its figures judged by the bounds that the experiment has now. */
export function currentFacts({ expect }: Experiment, { facts, figures, profile }: MeasuredRun): Facts {
  const expectations = { ...facts.expectations };
  for (const expectation of expect) {
    const figure = figures[expectation.name];
    if (figure !== undefined) {
      expectations[expectation.name] = isWithinBounds(expectation, profile, figure);
    }
  }
  return { ...facts, expectations };
}

/** The median of what an expectation measured in these runs; undefined if none got that far. */
export function medianFigure(runs: readonly MeasuredRun[], name: string): number | undefined {
  return medianOf(runs.flatMap(({ figures }) => figures[name] ?? []));
}

/** What was observed in any of these runs, and in how many of them if not in all. */
export function observedIn(runs: readonly MeasuredRun[]): readonly string[] {
  const all = runs.flatMap(({ facts }) => facts.observed).sort();
  return [...Map.groupBy(all, (fact) => fact)].map(([fact, { length }]) =>
    length === runs.length ? fact : `${fact} (${length} of ${runs.length} runs)`,
  );
}

/** Adds the times that the official programs took. */
export function withMeasured<T extends Pick<Expectation, 'name' | 'measure'>>(
  root: string,
  experiment: string,
  expectations: readonly T[],
): readonly (T & Pick<Expectation, 'measured'>)[] {
  const runs = officialRuns(root, experiment);
  const [first] = runs;
  if (first === undefined) {
    return expectations;
  }
  const programs = describePrograms(first.official ?? {});
  return expectations.map((expectation) => {
    const { name, measure } = expectation;
    const observedMs = isTime(measure) ? medianFigure(runs, name) : undefined;
    if (observedMs === undefined) {
      return expectation;
    }
    return { ...expectation, measured: { observedMs, profile: first.profile, programs } };
  });
}

/** What upstream does, each part marked as measured or quoted. Empty if neither is known. */
export function upstreamText({
  measured,
  upstream,
}: Pick<Expectation, 'measured'> & { readonly upstream?: string }): string {
  const figure =
    measured && `measured ${roughly(measured.observedMs)} (${measured.programs}, profile ${measured.profile})`;
  return [figure, upstream && `quoted “${upstream}”`].filter(Boolean).join(', ');
}
