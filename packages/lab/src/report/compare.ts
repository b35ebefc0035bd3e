import { describeValues } from '../experiments/parameters.ts';
import { type FactRow, factRows, isVerdict } from '../facts/compare-facts.ts';
import { gapLines } from '../record/gaps.ts';
import { isWorthTelling } from '../run/evaluate.ts';
import { type Figure, figureOf, inOrderOfTime } from '../run/figure.ts';
import type { ExpectationResult, InvariantResult, RunResult } from '../run/result.ts';
import { describeSides } from '../story/sides.ts';
import { enumerated, type Statement } from '../story/statement.ts';
import { tellStory } from '../story/story.ts';
import { whatBroke } from '../story/what-broke.ts';
import { describeMode } from './mode.ts';

export interface NamedRun {
  readonly name: string;
  readonly result: RunResult;
}

/** Two runs side by side. Each list in a row has one entry for each run: null where that run has none. */
export interface Comparison {
  /** Sentences on what differs between the runs, what broke in each, and what followed in only one of them. */
  readonly opening: readonly string[];
  readonly runs: readonly (Pick<
    RunResult,
    'experiment' | 'profile' | 'host' | 'simulated' | 'failures' | 'mitigations'
  > & {
    readonly run: string;
    readonly verdict: RunResult['verdict'];
    readonly official: NonNullable<RunResult['official']>;
    readonly bugs: readonly string[];
    /** What the run's record lacks, as sentences. */
    readonly notKnown: readonly string[];
    /** The programs and settings in a few words, with the experiment and the seed if the runs differ in them. */
    readonly controlPlane: string;
    /** The zero of the common time axis: the run's first fault, or without one its start. */
    readonly originMs: number;
  })[];
  /** The rows are in chronological order. The other fields of a row are derived from its figures. */
  readonly expectations: readonly {
    readonly what: string;
    readonly figures: readonly (Figure | null)[];
    /** The bound of both runs, or that of each if they differ. Empty if both only measure. */
    readonly wanted: string;
    readonly observedMs: readonly (number | null)[];
    /** Any measure as text, with its unit. */
    readonly observed: readonly (string | null)[];
    /** The entry is also null for a run that has no bound. */
    readonly held: readonly (boolean | null)[];
  }[];
  readonly invariants: readonly (Pick<InvariantResult, 'id' | 'what'> & {
    readonly verdicts: readonly (InvariantResult['verdict'] | null)[];
  })[];
  readonly facts: readonly FactRow[];
  /** The statements of both stories in the order of time. `side` is the index of the run. */
  readonly timeline: readonly (Pick<Statement, 'phase' | 'lane' | 'text'> & {
    readonly side: number;
    /** The statement's number in the report of its run. */
    readonly number: number;
    readonly sinceOriginMs: number;
  })[];
}

export function compareRuns(named: readonly [NamedRun, NamedRun]): Comparison {
  const stories = named.map(({ name, result }) => {
    const { episodes } = tellStory(result);
    return { name, result, episodes, originMs: episodes[0]?.fromMs ?? result.startedMs };
  });
  const [{ result: first }, { result: second }] = named;
  const runs = stories.map(({ name, result, originMs }) => {
    const { experiment, profile, host, official = {}, bugs = [], verdict, simulated, failures, mitigations } = result;
    const settings = [
      first.experiment !== second.experiment && experiment,
      controlPlaneOf(result),
      minorOf(first) !== minorOf(second) && !isGuest(result) && `Kubernetes ${minorOf(result)}`,
      describeValues(result.parameters ?? {}),
      first.seed !== second.seed && `seed ${result.seed}`,
    ];
    const controlPlane = settings.filter(Boolean).join(', ');
    return {
      run: name,
      experiment,
      profile,
      official,
      bugs,
      notKnown: gapLines(result.gaps ?? []),
      controlPlane,
      verdict,
      originMs,
      ...(failures && { failures }),
      ...(mitigations && { mitigations }),
      ...(host && { host }),
      ...(simulated && { simulated }),
    };
  });
  const allExpectations = named.map(({ result }) => result.expectations);
  const told = rows(allExpectations, 'name').filter(([, both]) =>
    both.some((each) => each !== undefined && isWorthTelling(each)),
  );
  const expectations = inOrderOfTime(told, ([, [own]]) => own?.period).map(([{ name }, both]) => {
    const figures = both.map((each) => (each === undefined ? null : figureOf(each)));
    return {
      what: name,
      figures,
      wanted: wantedOf(both),
      observedMs: both.map((each) => each?.observedMs ?? null),
      observed: figures.map((figure) => figure?.text ?? null),
      held: figures.map((figure) =>
        figure === null || figure.verdict === 'measured' ? null : figure.verdict === 'held',
      ),
    };
  });
  const allInvariants = named.map(({ result }) => result.invariants);
  const invariants = rows(allInvariants, 'what').map(([{ id, what }, both]) => ({
    id,
    what,
    verdicts: both.map((each) => each?.verdict ?? null),
  }));
  const timeline = stories.flatMap(({ episodes, originMs }, side) =>
    episodes
      .flatMap(({ statements }) => statements)
      .map(({ atMs, phase, lane, text }, index) => ({
        side,
        number: index + 1,
        sinceOriginMs: atMs - originMs,
        phase,
        lane,
        text,
      })),
  );
  const facts = factRows(named.map(({ result }) => result.facts));
  const broke = named.map(({ result }) => whatBroke(result).join(' '));
  return {
    opening: [
      ...describeSides(
        runs.map(({ controlPlane }) => controlPlane),
        broke,
      ),
      ...onlyInOne(facts),
    ],
    runs,
    expectations,
    invariants,
    facts,
    timeline: timeline.sort((a, b) => a.sinceOriginMs - b.sinceOriginMs),
  };
}

function onlyInOne(facts: readonly FactRow[]): readonly string[] {
  return ['A', 'B'].flatMap((name, side) => {
    const own = facts.filter((row) => !isVerdict(row) && row.values[side] === true && row.values[1 - side] === false);
    return own.length === 0 ? [] : `Only in ${name}, ${enumerated(own.map(({ fact }) => fact))}.`;
  });
}

function wantedOf(both: readonly (ExpectationResult | undefined)[]): string {
  const [first = '', second = first] = both.flatMap((each) => each?.wanted ?? []);
  return first === second ? first : `A: ${first || 'only measured'}; B: ${second || 'only measured'}`;
}

/** The programs and settings of a run in a few words. */
export function controlPlaneOf(result: RunResult): string {
  const { official = {}, server } = result;
  const programs = Object.keys(official).length === 0 ? 'Wherry' : `official ${describePrograms(official)}`;
  return describeMode(isGuest(result) ? `Kubernetes ${server}` : programs, result);
}

const isGuest = ({ command }: RunResult): boolean => command.includes(' --kubeconfig ');

/** Such as `1.37`. Runs of different releases of Wherry can differ in it. */
const minorOf = ({ server }: RunResult): string => /\d+\.\d+/.exec(server)?.[0] ?? 'of an unknown version';

/** Returns a row for each value of the key in either run, with the first entry that has it and each run's entry. */
function rows<T>(runs: readonly (readonly T[])[], key: keyof T) {
  const all = runs.flat();
  return all
    .filter((entry) => all.find((each) => each[key] === entry[key]) === entry)
    .map((entry) => [entry, runs.map((run) => run.find((each) => each[key] === entry[key]))] as const);
}

/** For example `etcd 3.4.23, kube-apiserver and kube-scheduler 1.34.3`; the whole control plane is `Kubernetes`. */
export function describePrograms(official: NonNullable<RunResult['official']>): string {
  return [...Map.groupBy(Object.keys(official), (program) => official[program])]
    .map(([version, programs]) => {
      const others = programs.filter((program) => !program.startsWith('kube-'));
      // These are kube-apiserver, kube-scheduler and kube-controller-manager.
      const isWholeControlPlane = programs.length - others.length === 3;
      const names = isWholeControlPlane ? ['Kubernetes', ...others] : programs;
      return `${names.join(' and ')} ${version}`;
    })
    .join(', ');
}
