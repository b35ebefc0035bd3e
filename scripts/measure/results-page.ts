import { join } from 'node:path';
import { omit } from '@wherry/formats';
import { type Agreement, describePrograms, type Experiment, factRows, isVerdict } from '@wherry/lab';
import { type MeasuredRun, measuredFile } from '../../packages/clusters/src/lab/measured.ts';
import { repository } from '../../tests/harness/repository.ts';
import { acceptedDifferences } from '../../tests/lab/differences.ts';
import { machinesSection } from './machines.ts';
import { code, table } from './markdown.ts';
import { agreementWithOfficial, currentRuns, experiments, isOverload, ownRunsFile, whyNotOfficial } from './records.ts';

export const resultsFile = join(repository, 'docs/learn/lab/results.md');

/** An experiment with its recorded runs. */
export interface Results {
  readonly experiment: Experiment;
  readonly official: readonly MeasuredRun[];
  readonly upstream: readonly MeasuredRun[];
  /** Undefined unless both the official programs and `upstream` mode have a run. */
  readonly agreement: Agreement | undefined;
}

export function recordedResults(): readonly Results[] {
  const official = currentRuns(measuredFile(repository));
  const own = currentRuns(ownRunsFile);
  return experiments.map((experiment) => {
    const isOfIt = (run: MeasuredRun) => run.experiment === experiment.name;
    const upstream = own.filter((run) => isOfIt(run) && run.failures === 'upstream');
    return {
      experiment,
      official: official.filter(isOfIt),
      upstream,
      agreement: agreementWithOfficial(experiment, upstream),
    };
  });
}

/** What was observed, such as "a write hung", once for each experiment. The verdicts of steps are no symptoms. */
interface SymptomCounts {
  /** In every official run, and in all or none of Wherry's. */
  readonly steady: number;
  /** Those of `steady` that Wherry shows. */
  readonly shown: number;
  /** In every run of Wherry, and in no official one. */
  readonly extra: number;
  /** In only some runs of one side. */
  readonly unsteady: number;
  /** Those of `unsteady` that are in no run of Wherry. */
  readonly unseen: number;
}

export function countSymptoms(all: readonly Results[]): SymptomCounts {
  const symptoms = all
    .filter(({ agreement }) => agreement !== undefined)
    .flatMap(({ official, upstream }) =>
      factRows([...official, ...upstream].map(({ facts }) => facts))
        .filter((row) => !isVerdict(row))
        .map(({ values }) => ({
          theirs: howOften(values.slice(0, official.length)),
          ours: howOften(values.slice(official.length)),
        })),
    );
  const count = (theirs: Frequency, ours: Frequency) =>
    symptoms.filter((each) => each.theirs === theirs && each.ours === ours).length;

  return {
    steady: count('always', 'always') + count('always', 'never'),
    shown: count('always', 'always'),
    extra: count('never', 'always'),
    unsteady: symptoms.filter(({ theirs, ours }) => theirs === 'sometimes' || ours === 'sometimes').length,
    unseen: count('sometimes', 'never'),
  };
}

type Frequency = 'always' | 'sometimes' | 'never';

function howOften(values: readonly (boolean | null)[]): Frequency {
  if (!values.includes(true)) {
    return 'never';
  }
  return values.includes(false) ? 'sometimes' : 'always';
}

/** The text of docs/learn/lab/results.md. */
export function resultsPage(): string {
  const all = recordedResults();
  const uncompared = Map.groupBy(
    all.filter(({ agreement }) => agreement === undefined),
    whyNotCompared,
  );
  const names = (some: readonly Results[]) => some.map(({ experiment }) => code(experiment.name)).join(', ');
  const parts = [
    summary(all),
    '## Differences',
    table(['Experiment', 'Symptom', 'Only on', 'Why'], all.flatMap(differenceRows)),
    ...machinesSection(),
    '## Not compared',
    table(
      ['Why', 'Experiments'],
      [...uncompared].map(([why, some]) => [why, names(some)]),
    ),
  ];
  return `${parts.join('\n\n')}\n`;
}

function summary(all: readonly Results[]): string {
  const compared = all.filter(({ agreement }) => agreement !== undefined);
  const runs = compared.flatMap(({ official }) => official);
  const byPrograms = Map.groupBy(compared, ({ official }) =>
    describePrograms(omit(official[0]?.official ?? {}, 'kubelet')),
  );
  const programs = [...byPrograms]
    .map(([versions, experiments]) => `${experiments.length} from ${versions}`)
    .join('; ');
  const cores = [...new Set(runs.map((run) => run.cores))].join(' or ');
  const repeated = compared.filter(({ official }) => official.length >= 3).length;
  const simulated = compared.filter(({ upstream }) => upstream[0]?.simulated).length;
  const { steady, shown, extra, unsteady, unseen } = countSymptoms(all);
  return `# Results of the experiments

<!-- Written by \`npm run results\`. Do not edit. -->

**Wherry shows ${shown} of the ${steady} symptoms that the official programs showed in every run.** A symptom is an
observed [fact](experiment-files.md#facts), such as "a write hung" or "scheduler exited", counted once for each experiment.
Of Wherry's own steady symptoms, the official programs lack ${extra || 'none'}.

Another ${unsteady} are left out as unsteady, because they came in only some runs of one side. Of those, ${unseen} came in some official runs and in no recorded run of Wherry.

**Wherry was tuned on these experiments,** and some experiments were moved away from thresholds at which the two sides differed. So the figure says how
well Wherry is calibrated, and a new experiment may agree less.

It covers ${compared.length} of the ${all.length} experiments, of which ${repeated} have at least three official runs.
They ran on ${cores} cores: ${programs}.
Wherry's side is the simulation in ${simulated === compared.length ? 'all' : simulated} of them. [How runs are compared](../official-programs.md#how-runs-are-compared) has the method and its limits.
\`wherry lab show <experiment>\` prints what the official runs showed.`;
}

function whyNotCompared({ official, experiment }: Results): string {
  if (official.length > 0 && isOverload(experiment)) {
    return 'It is an overload, and has no simulated run';
  }
  if (official.length > 0) {
    return 'It has official runs, and no recorded run of Wherry';
  }
  return whyNotOfficial(experiment) === undefined ? 'It has no official run' : 'It cannot run with `--official`';
}

function differenceRows({ experiment, agreement }: Results): readonly (readonly string[])[] {
  const reasonOf = (fact: string) =>
    acceptedDifferences.find((each) => each.experiment === experiment.name && each.fact === fact)?.reason;
  return (agreement?.differences ?? []).map(({ fact, official }) => [
    code(experiment.name),
    fact,
    official ? 'official' : 'Wherry',
    reasonOf(fact) ?? 'The reason is not known.',
  ]);
}
