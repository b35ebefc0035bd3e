import { availableParallelism } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { seededRandom } from '@wherry/daemon';
import { formatDuration, parseDuration } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import {
  BadExperiment,
  Coverage,
  counted,
  type Exercised,
  explore,
  type GivenFile,
  type Play,
  playGivenFile,
  readGivenFile,
  redactFile,
  shrink,
  type Trial,
} from '@wherry/lab';
import { changeBugs } from '@wherry/presets';
import { readLabFile } from '../host/lab-file.ts';
import { shellWord } from '../host/shell-quote.ts';
import type { LabContext } from '../lab-host/lab-context.ts';
import { countOf } from './count-flag.ts';
import { relativeTo } from './experiments.ts';
import { writeRunFile } from './run-folder.ts';
import { CHECK_FAILED, chooseSeed, createRunFolder, saveRun } from './runs.ts';
import { PARALLEL_MAX, TrialPool } from './trial-pool.ts';

export interface ExploreFlags {
  readonly bug?: readonly string[];
  readonly seed?: string;
  readonly for?: string;
  readonly trials?: string;
  readonly parallel?: string;
  readonly filename?: string;
  readonly output?: 'json';
}

const DEFAULT_DURATION = '1m';
/** Each process takes about half a gigabyte. */
const DEFAULT_PARALLEL_MAX = 8;

type Say = (line: string) => void;

/** `wherry lab explore`. The experiment that it finds is saved beside the report of its run. */
export async function exploreLab(context: LabContext, flags: ExploreFlags): Promise<void> {
  const { clock, terminal } = context;
  const trialsMax = countOf('--trials', flags.trials, Number.MAX_SAFE_INTEGER);
  const duration = flags.for ?? (trialsMax === undefined ? DEFAULT_DURATION : undefined);
  const forMs = duration === undefined ? Number.POSITIVE_INFINITY : (parseDuration(duration) ?? 0);
  if (forMs <= 0) {
    throw new Failure(`--for is "${flags.for}", must be a duration such as 30s or 5m`);
  }
  const parallel =
    countOf('--parallel', flags.parallel, PARALLEL_MAX) ?? Math.min(availableParallelism(), DEFAULT_PARALLEL_MAX);
  const seed = chooseSeed(context, flags.seed);
  const bugs = changeBugs([], flags.bug);
  const given = flags.filename === undefined ? undefined : readFileOfUser(flags.filename);
  const say: Say = flags.output === undefined ? terminal.out : terminal.err;
  using pool = new TrialPool(context, bugs);
  const { play } = pool;
  if (given !== undefined) {
    await requirePassing(given, play, say);
  }

  const limits: string[] = [];
  if (trialsMax !== undefined) {
    limits.push(counted(trialsMax, 'trial'));
  }
  if (duration !== undefined) {
    limits.push(duration);
  }
  say(`Exploring with seed ${seed} for ${limits.join(' or ')}, ${counted(parallel, 'trial')} at a time`);
  const startedMs = clock.monotonicMs();
  const coverage = new Coverage(given !== undefined);
  const counts = { played: 0, endedEarly: 0 };
  const showProgress = (): void =>
    terminal.status(
      `${counted(counts.played, 'trial')} in ${formatDuration(wholeSeconds(clock.monotonicMs() - startedMs))}`,
    );
  const { trials, found } = await explore({
    seed,
    play,
    parallel,
    given,
    isOver: (begun) => begun === trialsMax || clock.monotonicMs() - startedMs >= forMs,
    onTrial(trial, number) {
      coverage.add(trial);
      counts.played++;
      if (trial.endedEarly !== undefined) {
        counts.endedEarly++;
      }
      terminal.status('');
      say(trialLine(trial, number));
      showProgress();
    },
  }).finally(() => terminal.status(''));

  const { exercised } = coverage;
  const summary = { seed, bugs, trials, endedEarly: counts.endedEarly, found: found !== undefined, exercised };
  let details = {};
  if (found === undefined) {
    for (const line of exercisedLines(exercised)) {
      say(line);
    }
    const early = counts.endedEarly === 0 ? '' : `, of which ${counts.endedEarly} ended early`;
    say(`\nNo violation in ${counted(trials, 'trial')}${early}.`);
  } else {
    details = await saveFinding(context, found, play, bugs, say);
    process.exitCode = CHECK_FAILED;
  }
  if (flags.output === 'json') {
    terminal.out(JSON.stringify({ ...summary, ...details }, undefined, 2));
  }
}

function readFileOfUser(path: string): GivenFile {
  try {
    return readGivenFile(basename(path), readLabFile(path), relativeTo(dirname(resolve(path))));
  } catch (error) {
    throw error instanceof BadExperiment ? new Failure(error.message) : error;
  }
}

async function requirePassing(given: GivenFile, play: Play, say: Say): Promise<void> {
  say('Playing the file without added faults');
  const { violations, endedEarly } = await playGivenFile(given, seededRandom(1), play);
  const problem = violations[0]?.problem ?? endedEarly;
  if (problem !== undefined) {
    throw new Failure(`The file fails without added faults, so there is nothing to search for: ${problem}`);
  }
}

/** Saves the file and the report of the trial that failed, and replaces them with those of the shrunk one. */
async function saveFinding(
  context: LabContext,
  found: Trial,
  play: Play,
  bugs: readonly string[],
  say: Say,
): Promise<object> {
  const { terminal } = context;
  const folder = await createRunFolder(context, found.result);
  const file = join(folder, `${found.result.experiment}.yaml`);
  const command = [
    `wherry lab run ${shellWord(file)} --simulate --seed ${found.result.seed}`,
    ...bugs.map((bug) => `--bug ${bug}`),
  ].join(' ');
  const save = async ({ result, text }: Trial): ReturnType<typeof saveRun> => {
    const saved = await saveRun(context, { ...result, command, bugs }, folder);
    await writeRunFile(folder, basename(file), redactFile(text) ?? '');
    return saved;
  };

  await save(found);
  say(`\nShrinking. If you interrupt that, this replays the whole trial:\n  ${command}`);
  const onRun = (steps: number) => terminal.status(`${counted(steps, 'step')} left`);
  const shrunk = await shrink(found, { play, onRun }).finally(() => terminal.status(''));
  const { run, page } = await save(shrunk);

  const { lines, result, violations } = shrunk;
  say(`From ${counted(found.lines.length, 'step')} to ${lines.length}:`);
  for (const { what } of result.steps) {
    say(`  ${what}`);
  }
  for (const { invariant, problem } of violations) {
    say(`\n✗ ${invariant}: ${problem}`);
  }
  say(`\nReport: ${page}\nReplay: ${command}`);
  return { violations, steps: lines.length, file, command, trace: result.trace, run, report: page };
}

const wholeSeconds = (ms: number): number => Math.round(ms / 1000) * 1000;

function trialLine({ result, violations: [violation], endedEarly }: Trial, number: number): string {
  const { outages, startedMs, endedMs, failures } = result;
  const played = `trial ${number}, ${failures}: ${counted(outages.length, 'fault')} in ${formatDuration(wholeSeconds(endedMs - startedMs))} of virtual time`;
  if (violation !== undefined) {
    return `  ✗ ${played}: ${violation.invariant}`;
  }
  return endedEarly === undefined ? `  ✓ ${played}` : `  - ${played}, ended early at ${endedEarly}`;
}

const headings: Readonly<Record<keyof Exercised, string>> = {
  clusters: 'Clusters',
  changes: 'Changes by users',
  faults: 'Faults',
  events: 'What the daemons went through',
  checks: 'Invariants, by the number of trials, and the cases that the models judged',
};

function exercisedLines(exercised: Exercised): readonly string[] {
  return Object.entries(headings).flatMap(([group, heading]) => {
    const counts = Object.entries(exercised[group as keyof Exercised]);
    const done = counts.filter(([, count]) => count > 0).map(([name, count]) => `${name} (${count})`);
    const missing = counts.filter(([, count]) => count === 0).map(([name]) => name);
    return [
      `\n${heading}`,
      `  Exercised: ${done.join(', ') || 'nothing'}`,
      ...(missing.length === 0 ? [] : [`  Not exercised: ${missing.join(', ')}`]),
    ];
  });
}
