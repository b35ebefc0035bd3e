// What a single run and a study both make of the flags of `wherry lab run`.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { formatDuration, jsonEqual, messageOf, omit } from '@wherry/formats';
import { nodeMachine } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import {
  allSteps,
  BadStudy,
  checkLoads,
  describeValues,
  type Experiment,
  type GivenValues,
  isOwnService,
  type ManifestRecord,
  manifestPaths,
  refusalOn,
  settingText,
} from '@wherry/lab';
import { changeFailures, type FailureSettings, failureOptions } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { readLabFile } from '../host/lab-file.ts';
import type { LabContext } from '../lab-host/lab-context.ts';
import { makesItsCluster, type RunFlags } from '../lab-host/run-flags.ts';
import { type ExperimentFile, experimentOf } from './experiments.ts';

const LONG_WAIT_MS = 3_600_000;

export const MITIGATED_ADVICE =
  'You have chosen every mitigation, so the cluster fails more gently than Kubernetes. --failures upstream gives its failures.';

/** The experiment that stands for this one where daemons are processes. */
export function onRealProcesses({ terminal }: Context, name: string): string {
  if (name !== 'power-loss') {
    return name;
  }
  terminal.err('Only with --simulate can a daemon lose power. This runs store-crash, which kills the members instead.');
  return 'store-crash';
}

/**
 * The file with these values, in the mode that the flags ask for.
 * @throws Failure for a mistake in the file, or a value that does not fit its place
 */
export function experimentFor(file: ExperimentFile, flags: RunFlags, values: GivenValues): Experiment {
  const written = experimentOf(file, makesItsCluster(flags), values, flags.profile);
  const { failures, mitigations } = changeFailures(written.cluster, flags);
  return { ...inMode(written, { failures, mitigations }), cluster: { ...written.cluster, failures, mitigations } };
}

/**
 * Gives a function that checks the values in an experiment's flags for daemons, so that a wrong one is found before a
 * cluster starts. The simulation has the flags of all daemons. It also warns once of a very long wait.
 */
export async function flagChecker(
  { programs, terminal }: Pick<LabContext, 'programs' | 'terminal'>,
  flags: RunFlags,
): Promise<(experiment: Experiment, values: GivenValues) => void> {
  // The official programs take values that Wherry's refuse.
  const isChecked = makesItsCluster(flags) && flags.official === undefined;
  const simulation = isChecked ? await programs.simulation() : undefined;
  let hasWarned = false;
  return ({ name, cluster, steps }, values) => {
    const withValues = Object.keys(values).length === 0 ? '' : ` (with ${describeValues(values)})`;
    const problem = simulation?.flagProblem(cluster);
    if (problem !== undefined) {
      throw new Failure(`${name}: ${problem}${withValues}`);
    }
    const waitMs = Math.max(0, ...allSteps(steps).map((step) => (step.kind === 'wait' ? step.toMs : 0)));
    if (waitMs > LONG_WAIT_MS && !hasWarned) {
      hasWarned = true;
      terminal.err(
        `Warning: ${name} waits for ${formatDuration(waitMs)}${withValues}. That takes long also in a simulation, and a fault without "for" ends after an hour.`,
      );
    }
  };
}

/** With other mitigations than its own, a run can pass and yet not go as the experiment's summary says. */
export const inMode = (experiment: Experiment, mode: FailureSettings): Experiment =>
  failureOptions(mode) === failureOptions(experiment.cluster) ? experiment : omit(experiment, 'summary');

/** The options that give a file's cluster this mode, for the command that repeats a run. */
export function modeOptions(written: FailureSettings, mode: FailureSettings): readonly string[] {
  if (mode.failures === 'mitigated') {
    return ['--failures mitigated'];
  }
  const { mitigations: chosen = [] } = mode;
  const dropped = (written.mitigations ?? []).filter((name) => !chosen.includes(name));
  return [
    ...(written.failures === 'mitigated' ? ['--failures upstream'] : []),
    ...chosen.map((name) => `--mitigation ${name}`),
    ...dropped.map((name) => `--mitigation ${name}-`),
  ];
}

/** Only with the default parameters do the summary and the times of the official programs describe the run. */
export const hasDefaults = (run: Pick<Experiment, 'parameters'>, defaults: Pick<Experiment, 'parameters'>): boolean =>
  run.parameters === undefined || jsonEqual(run.parameters, defaults.parameters);

export const setFlags = (values: GivenValues): readonly string[] =>
  Object.entries(values).flatMap(([name, value]) => ['--set', settingText(name, value)]);

/** The context for text meant for people. With `-o` it goes to stderr, so that stdout has the data alone. */
export const forPeople = <T extends Context>(context: T, { output }: RunFlags): T =>
  output === undefined ? context : { ...context, terminal: { ...context.terminal, out: context.terminal.err } };

/** Runs a part of the lab that refuses bad input with a `BadStudy`. */
export function orFailure<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof BadStudy ? new Failure(error.message) : error;
  }
}

/** @throws Failure if a step's manifests are missing, or those of a `load` cannot be parsed or have too many objects */
export async function requireManifests(
  { environment }: Pick<Context, 'environment'>,
  experiment: Experiment,
  values: GivenValues = {},
): Promise<void> {
  const { name, steps } = experiment;
  const withValues = Object.keys(values).length === 0 ? '' : ` (with ${describeValues(values)})`;
  const required = allSteps(steps).filter((step) => step.kind !== 'parallel' && step.optional !== true);
  const missing = manifestPaths(required).find((path) => !/^https?:|[*?[]/.test(path) && !existsSync(path));
  if (missing !== undefined) {
    throw new Failure(`There is no file ${missing}, which "${name}" applies${withValues}`);
  }
  // `own-service` reads its manifests before its first run.
  if (isOwnService(experiment)) {
    return;
  }
  const isRereadable = (path: string): boolean => {
    const stats = statSync(path, { throwIfNoEntry: false });
    return stats === undefined ? path !== '-' && !/^https?:/.test(path) : stats.isFile() || stats.isDirectory();
  };
  try {
    await checkLoads(
      steps,
      (source, recursive) => nodeMachine.readSource(source, recursive, environment),
      isRereadable,
    );
  } catch (error) {
    throw new Failure(`${name}: ${messageOf(error)}${withValues}`);
  }
}

/** Adds the objects of the `apply` steps, and the files that commands apply, as they are now. */
export function recordManifests(record: ManifestRecord, { steps }: Experiment): void {
  record.addObjects(steps);
  for (const path of manifestPaths(steps).flatMap(filesAt)) {
    record.add(path, textOf(path));
  }
}

function filesAt(path: string): readonly string[] {
  if (!existsSync(path) || !statSync(path).isDirectory()) {
    return [path];
  }
  const names = readdirSync(path).filter((name) => /\.(ya?ml|json)$/.test(name));
  return names.sort().map((name) => join(path, name));
}

/** @returns undefined for a URL, and for a pipe, which only the step may read */
function textOf(path: string): string | undefined {
  try {
    return existsSync(path) && statSync(path).isFile() ? readLabFile(path) : undefined;
  } catch (error) {
    // The step reports an unreadable file, and can apply one that is too large for a record.
    if (error instanceof Failure) {
      return undefined;
    }
    throw error;
  }
}

/** @throws Failure that says why not, and where it can run */
export function requireRunnable(context: LabContext, experiment: Experiment, flags: RunFlags, suffix = ''): void {
  const refusal = refusalOn(context.clusters.kindOf(context, flags), experiment);
  if (refusal !== undefined) {
    throw new Failure(refusal.replace('.\n', `${suffix}.\n`));
  }
  context.clusters.requirePrograms(context, experiment, flags);
}
