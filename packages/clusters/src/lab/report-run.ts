// What `wherry lab run` prints and saves of one run.

import { omit } from '@wherry/formats';
import { columnsOf, wrapAfter } from '@wherry/kubectl';
import {
  answerOf,
  describeMode,
  describeValues,
  type Experiment,
  type GivenValues,
  hazardsOf,
  isOwnService,
  type LiveStep,
  listed,
  obstacleOn,
  overloadCaveat,
  type RunOptions,
  type RunResult,
  recordedInputs,
  redactParameters,
  tellStory,
} from '@wherry/lab';
import { type FailureSettings, replacedValues } from '@wherry/presets';
import { shellWord } from '../host/shell-quote.ts';
import type { LabContext } from '../lab-host/lab-context.ts';
import type { RunFlags } from '../lab-host/run-flags.ts';
import { findExperiment, isExperimentFile } from './experiments.ts';
import { withMeasured } from './measured.ts';
import { forPeople, MITIGATED_ADVICE, setFlags } from './prepare-run.ts';
import { printResult, stepLine } from './print-result.ts';
import { storyText } from './print-story.ts';
import { CHECK_FAILED, createRunFolder, saveRun } from './runs.ts';
import { experimentsAfter } from './topics.ts';

export interface RunRequest {
  /** The name or file as given on the command line. */
  readonly name: string;
  readonly seed: number;
  readonly flags: RunFlags;
  /** The values given with `--set`. */
  readonly values: GivenValues;
  /** Whether one of them differs from its default. */
  readonly isChanged: boolean;
  /** The mode that the file names. */
  readonly written: FailureSettings;
  readonly secretParameters: readonly string[];
  readonly inputs: Required<Pick<RunResult, 'file' | 'manifests'>>;
}

export interface RunSetting {
  /** Unknown for a cluster that Wherry did not make. */
  readonly mode?: FailureSettings;
  readonly bugs?: readonly string[];
  readonly official?: RunResult['official'];
  /** The flags that select this cluster, for the command that repeats the run. */
  readonly where: string;
}

/** Prints the progress and the result of `play`, and saves the run. */
export async function report(
  context: LabContext,
  request: RunRequest,
  setting: RunSetting,
  play: (common: Pick<RunOptions, 'seed' | 'command' | 'node' | 'signal' | 'onStep'>) => Promise<RunResult>,
): Promise<void> {
  const { name, seed, flags, values, isChanged, inputs, secretParameters } = request;
  const { mode, bugs = [], official } = setting;
  const { terminal } = forPeople(context, flags);
  const columns = storyColumns(context, flags);
  // A simulation is over in seconds, so its answer can come before its steps.
  const showsSteps = columns === undefined && (flags.verbose === true || !flags.simulate);
  const observed = await play({
    seed,
    command: repeatingCommand(request, setting),
    node: process.version,
    signal: context.signal,
    onStep: (step) => {
      if (showsSteps) {
        terminal.out(stepLine(step));
      } else if (columns !== undefined && terminal.interactive) {
        showProgress(context, flags, stepLine(step));
      }
      showUnrecorded(context, flags, step);
    },
  });

  const expectations =
    isExperimentFile(name) || isChanged
      ? observed.expectations
      : withMeasured(context.root, name, observed.expectations);
  const shown = recordedInputs(inputs, secretParameters);
  const result = { ...observed, ...mode, ...shown, expectations, ...(official && { official }) };
  const { run, page } = await saveRun(
    context,
    { ...result, bugs },
    await createRunFolder(context, result, redactParameters(values, secretParameters)),
  );

  if (columns === undefined) {
    printResult(forPeople(context, flags), { ...result, bugs }, !showsSteps);
    terminal.out(`\nReport: ${page}\nRun:    ${run}`);
  } else {
    const next = nextExperiment(context, name, flags);
    terminal.out(storyText({ ...result, bugs }, { columns, name, run, next }));
  }
  const caveat = overloadCaveat(result);
  if (caveat !== undefined) {
    terminal.err(`\n${caveat}`);
  }

  if (flags.output === 'json') {
    printJson(context, { run, page }, { ...result, bugs });
  }
  if (!result.held) {
    process.exitCode = CHECK_FAILED;
  }
}

/** A pipe may end in the log of a CI, so it gets a text that could hold a Secret only with `--verbose`. */
function showUnrecorded({ terminal }: LabContext, { verbose }: RunFlags, step: LiveStep): void {
  const { what, problem, unrecorded } = step;
  if (unrecorded === undefined || (problem === undefined && !verbose)) {
    return;
  }
  const text = verbose || terminal.interactive ? unrecorded : 'Repeat the run with --verbose to see it.';
  terminal.err(`    Not recorded of "${what}":\n${text.replace(/^/gm, '      ')}`);
}

export function repeatingCommand({ name, seed, values, secretParameters }: RunRequest, { where }: RunSetting): string {
  const set = setFlags(redactParameters(values, secretParameters)).map(shellWord);
  return ['wherry lab run', shellWord(name), where, ...set, `--seed ${seed}`].join(' ');
}

export function printJson({ terminal }: LabContext, saved: { run: string; page: string }, result: RunResult): void {
  // The timeline can have 200,000 events; it is in the run's record.
  const summary = omit(result, 'events', 'writes', 'traffic', 'spans', 'timers', 'lanes', 'curves');
  const { figures, ...answer } = answerOf(result, tellStory(result));
  const opening = result.survey === undefined ? { answer } : { hazards: hazardsOf(result.survey) };
  terminal.out(JSON.stringify({ run: saved.run, report: saved.page, ...opening, figures, ...summary }, undefined, 2));
}

/** The next one that can run on the kind of cluster that this one had. */
function nextExperiment(context: LabContext, name: string, flags: RunFlags): Experiment | undefined {
  for (const each of experimentsAfter(name)) {
    const next = findExperiment(context, each);
    if (obstacleOn(context.clusters.kindOf(context, flags), next) === undefined) {
      return next;
    }
  }
  return undefined;
}

/** The first lines of every run: its title, its mode and its values. */
export function announce(
  context: LabContext,
  experiment: Experiment,
  { flags, seed, secretParameters }: RunRequest,
  mode: string,
  advice?: string,
): void {
  const { title, parameters } = experiment;
  const lines = [title, `Mode: ${mode}, seed ${seed}`];
  if (advice !== undefined) {
    const columns = storyColumns(context, flags);
    lines.push(columns === undefined ? advice : wrapAfter('', advice, columns));
  }
  if (parameters !== undefined) {
    lines.push(`Values: ${describeValues(redactParameters(parameters, secretParameters))}`);
  }
  // The answer of own-service begins with its hazards.
  const { out, err } = forPeople(context, flags).terminal;
  (isOwnService(experiment) ? err : out)(`${lines.join('\n')}\n`);
}

/** Announces a run that makes its own cluster, before the cluster is made. */
export function announceOwn(context: LabContext, experiment: Experiment, run: RunRequest): void {
  const { profile, simulate, bug: bugs = [] } = run.flags;
  const { failures = 'upstream', mitigations } = experiment.cluster;
  const components = context.clusters.officialOf(run.flags);
  const programs = components.length === 0 ? 'Wherry' : `official ${listed(components)}`;
  const mode = describeMode(programs, { profile, failures, mitigations, bugs, ...(simulate && { simulated: true }) });
  announce(context, experiment, run, mode, failures === 'mitigated' ? MITIGATED_ADVICE : undefined);
  // On real processes, `up` warns.
  for (const warning of simulate ? replacedValues(experiment.cluster) : []) {
    context.terminal.err(`Warning: ${warning}`);
  }
}

/** The width at which the run is told as a story. Undefined if its steps and checks are listed. */
function storyColumns(context: LabContext, { output, verbose }: RunFlags): number | undefined {
  if (output !== undefined || verbose) {
    return undefined;
  }
  return columnsOf(context);
}

/** Beside a story, each line of progress replaces the one before. */
export function showProgress(context: LabContext, flags: RunFlags, line: string): void {
  const { terminal } = context;
  const columns = storyColumns(context, flags);
  if (columns === undefined || !terminal.interactive) {
    terminal.err(line);
  } else {
    terminal.status(line.replaceAll('\n', ' ').slice(0, columns - 1));
  }
}
