import { join } from 'node:path';
import { omit } from '@wherry/formats';
import { type Agreement, describePrograms, type Experiment, formatMeasured, isTime } from '@wherry/lab';
import { currentFacts, type MeasuredRun, measuredFile, medianFigure } from '../../packages/cli/src/lab/measured.ts';
import { repository } from '../../tests/harness/repository.ts';
import { acceptedDifferences } from '../../tests/lab/differences.ts';
import { agreementWithOfficial, currentRuns, experiments, ownRunsFile, whyNotOfficial } from './records.ts';

export const resultsFile = join(repository, 'docs/learn/lab/results.md');

/** An experiment with its recorded runs. */
export interface Results {
  readonly experiment: Experiment;
  readonly official: readonly MeasuredRun[];
  readonly upstream: readonly MeasuredRun[];
  readonly mitigated: readonly MeasuredRun[];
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
      mitigated: own.filter((run) => isOfIt(run) && run.failures === 'mitigated'),
      agreement: agreementWithOfficial(experiment, upstream),
    };
  });
}

/** How many facts were compared, and how many of them differ. */
export function totals(all: readonly Results[]): { readonly compared: number; readonly different: number } {
  const agreements = all.flatMap(({ agreement }) => agreement ?? []);
  return {
    compared: agreements.reduce((sum, { compared }) => sum + compared, 0),
    different: agreements.reduce((sum, { differences }) => sum + differences.length, 0),
  };
}

/** The text of docs/learn/lab/results.md. */
export function resultsPage(): string {
  const all = recordedResults();
  const overview = all.map((results) => [
    `[${results.experiment.name}](#${results.experiment.name})`,
    results.experiment.title,
    String(results.official.length),
    agreementText(results),
  ]);
  const parts = [introduction(all), table(['Experiment', 'What happens', 'Official runs', 'Wherry agrees'], overview)];
  return `${[...parts, ...all.map(section)].join('\n\n')}\n`;
}

function introduction(all: readonly Results[]): string {
  const runs = all.flatMap(({ official }) => official);
  const versions = runs.map(({ official = {} }) => describePrograms(omit(official, 'kubelet')));
  const programs = [...new Set(versions)].join('; ');
  const withRuns = (least: number) => all.filter(({ official }) => official.length >= least).length;
  const { compared, different } = totals(all);
  const loads = runs.map(({ load = 0 }) => load);
  const machine = `${[...new Set(runs.map(({ cores }) => cores))].join(' or ')} cores, with a load of ${Math.min(...loads)} to ${Math.max(...loads)}`;
  return `# Results of the experiments

<!-- Written by \`npm run results\`. Do not edit. -->

What each experiment showed on the official programs, on Wherry with \`--failures upstream\`, and on Wherry with all its
[mitigations](mitigations.md). Runs are compared by their [facts](experiment-files.md#facts), and not by their times.

**${withRuns(1)} of the ${all.length} experiments were run on the official programs, ${withRuns(3)} of them at least three times. Wherry agrees with them in
${compared - different} of ${compared} facts.** Most of those are verdicts of steps. A fact counts if all runs of each side agree on it.

- **Official** is ${runs.length === 0 ? 'not measured yet' : `${programs}, on ${machine}`}. A figure is the median of the runs.
  The proxy, DNS and hollow nodes are Wherry's there too; see [the official programs](../official-programs.md#the-proof).
- **Wherry** is a simulated run, so its times are virtual, unless the column says "real". Where a fact differs, it has up to three runs.
  \`wherry lab results\` prints the times of your own runs.
- **Mitigated** often stops early. That is the mitigation at work: the experiment waits for a failure that no longer comes.`;
}

function agreementText({ agreement, official, experiment }: Results): string {
  if (official.length === 0) return whyNotOfficial(experiment) === undefined ? 'not measured' : 'runs on Wherry only';
  if (agreement === undefined) return 'not compared';
  const { compared, differences } = agreement;
  return differences.length === 0 ? 'yes' : `**in ${compared - differences.length} of ${compared} facts**`;
}

function section(results: Results): string {
  const { experiment, official, upstream, mitigated } = results;
  const officialName = official[0]?.official?.['kubelet'] === undefined ? 'Official' : 'Official (with its kubelet)';
  const named = (name: string, runs: readonly MeasuredRun[]) => ({
    name: runs[0]?.simulated || runs === official ? name : `${name} (real)`,
    runs,
  });
  const columns = [named(officialName, official), named('Wherry', upstream), named('Mitigated', mitigated)].filter(
    ({ runs }) => runs.length > 0,
  );
  const row = (what: string, cell: (runs: readonly MeasuredRun[]) => string) => [
    what,
    ...columns.map(({ runs }) => cell(runs)),
  ];
  const observed = new Set(columns.flatMap(({ runs }) => runs.flatMap(({ facts }) => facts.observed)).sort());
  const rows = [
    row('the run passes', (runs) => share(runs, (run) => problemOf(experiment, run) === undefined)),
    ...[...observed].map((fact) => row(fact, (runs) => share(runs, ({ facts }) => facts.observed.includes(fact)))),
    ...experiment.expect.map(({ what, measure }) => row(what, (runs) => figureText(measure, medianFigure(runs, what)))),
  ];
  const problems = columns.flatMap(({ name, runs }) =>
    [...new Set(runs.flatMap((run) => problemOf(experiment, run) ?? []))].map((problem) => `- ${name} ${problem}.`),
  );
  const notes = [...problems, ...differenceNotes(results)].join('\n');
  const body = columns.length === 0 ? 'It has no recorded run.' : table(['', ...columns.map(({ name }) => name)], rows);
  return [`## ${experiment.name}`, `${experiment.title}.`, body, notes].filter((part) => part !== '').join('\n\n');
}

function differenceNotes({ experiment, agreement }: Results): readonly string[] {
  return (agreement?.differences ?? []).map(({ fact }) => {
    const accepted = acceptedDifferences.find((each) => each.experiment === experiment.name && each.fact === fact);
    return `- **Wherry differs** in ${code(fact)}. ${accepted?.reason ?? 'The reason is not known.'}`;
  });
}

/** Why a run did not pass, as the end of a sentence. */
function problemOf(experiment: Experiment, run: MeasuredRun): string | undefined {
  const { steps, expectations } = currentFacts(experiment, run);
  const failed = (verdicts: Readonly<Record<string, boolean>>) => Object.keys(verdicts).find((what) => !verdicts[what]);
  const step = failed(steps);
  if (step !== undefined) return `stops at ${code(step)}`;
  const expectation = failed(expectations);
  if (expectation !== undefined) return `misses the bounds of “${expectation}”`;
  return run.violated.length === 0 ? undefined : `violates ${run.violated.map(code).join(', ')}`;
}

function share(runs: readonly MeasuredRun[], holds: (run: MeasuredRun) => boolean): string {
  const { length } = runs.filter(holds);
  if (length === 0) return 'no';
  return length === runs.length ? 'yes' : `in ${length} of ${runs.length} runs`;
}

function figureText(measure: Experiment['expect'][number]['measure'], figure: number | undefined): string {
  if (figure === undefined) return '–';
  if (!isTime(measure)) return formatMeasured(measure, figure);
  if (figure < 1000) return `${figure} ms`;
  return `${(figure / 1000).toFixed(figure < 10_000 ? 1 : 0)} s`;
}

const code = (text: string): string => `\`${text.replaceAll('`', "'").replace(/\s+/g, ' ')}\``;

function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n');
}
