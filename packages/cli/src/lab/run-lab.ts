import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { seededRandom, writeAtomically } from '@wherry/daemon';
import { formatDuration, omit, withoutUndefined } from '@wherry/formats';
import { columnsOf, wrapAfter } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import {
  allSteps,
  describeMode,
  describeValues,
  type Experiment,
  type Faults,
  type GivenValues,
  hasLimits,
  killsEngine,
  type LabCluster,
  listed,
  ManifestRecord,
  missingFlags,
  overloadCaveat,
  parseSettings,
  type RunOptions,
  type RunResult,
  rejectRanges,
  restartExitedDaemons,
  runExperiment,
} from '@wherry/lab';
import { type FailureSettings, hintFor, mitigatedNote, replacedValues } from '@wherry/presets';
import { loadSimulation } from '../bundles/simulation.ts';
import { providerOf } from '../clusters/open.ts';
import type { Entry } from '../clusters/provider.ts';
import type { Context } from '../context/context.ts';
import { rejectDisplaced } from '../daemons/origin.ts';
import { requireOwnEngine } from '../engine/crash.ts';
import { shellWord } from '../host/shell-quote.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import { holdsCluster, namesIn } from '../state/folder-contents.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { chosenComponents, officialVersions } from '../state/official.ts';
import { readConfig, requireConfig } from '../state/stored-config.ts';
import { clusterNameFor, experimentOf, findExperiment, findExperimentFile, isExperimentFile } from './experiments.ts';
import { beginFault, endFault } from './fault-lifecycle.ts';
import { foreignCluster, noFaults, requireWorksAnywhere } from './foreign-cluster.ts';
import { hostCpus } from './host-cpus.ts';
import { defaultFlags, withMeasured } from './measured.ts';
import {
  experimentFor,
  flagChecker,
  forPeople,
  inMode,
  MITIGATED_ADVICE,
  makesItsCluster,
  modeOptions,
  onRealProcesses,
  orFailure,
  type RunFlags,
  recordManifests,
  setFlags,
} from './prepare-run.ts';
import { printResult, stepLine } from './print-result.ts';
import { storyText } from './print-story.ts';
import { CHECK_FAILED, chooseSeed, createRunFolder, saveRun } from './runs.ts';
import { labCluster } from './sites/lab-cluster.ts';
import { requireCgroups } from './sites/limit-faults.ts';
import { ownSite } from './sites/local-cluster.ts';
import { checkOfficialExperiment } from './sites/official-faults.ts';
import { experimentsAfter } from './topics.ts';

const PROGRESS_EVERY_MS = 5_000;

/** `wherry lab run` with one value for each parameter. It creates a cluster for the run, unless one is named. */
export async function runLab(context: Context, given: string, flags: RunFlags): Promise<void> {
  const name = flags.simulate ? given : onRealProcesses(context, given);
  const file = findExperimentFile(context, name);
  const settings = orFailure(() => parseSettings(flags.set ?? []));
  orFailure(() => rejectRanges(settings, () => experimentOf(file)));
  const values = Object.fromEntries(settings.map(({ name, values: [value = ''] }) => [name, value]));
  const chosen = experimentFor(file, flags, values);
  const isChanged = chosen.hasOtherValues === true;
  if (isChanged) {
    const checkFlags = await flagChecker(context, flags);
    checkFlags(chosen, values);
  }
  // A summary without parameters in it was written for their defaults.
  const experiment = isChanged && chosen.summary === experimentOf(file).summary ? omit(chosen, 'summary') : chosen;

  const record = new ManifestRecord();
  recordManifests(record, experiment);
  const inputs = { file: file.text, manifests: record.manifests };
  const written = experimentOf(file, false, values, flags.profile).cluster;
  const run = { name, seed: chooseSeed(context, flags.seed), flags, values, isChanged, inputs, written };
  if (flags.simulate) await runSimulated(context, experiment, run);
  else if (flags.kubeconfig === undefined) await runHere(context, experiment, run);
  else await runElsewhere(context, experiment, run, flags.kubeconfig);
}

/** The first lines of every run: its title, its mode and its values. */
function announce(
  context: Context,
  experiment: Experiment,
  { flags, seed }: RunRequest,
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
    lines.push(`Values: ${describeValues(parameters)}`);
  }
  forPeople(context, flags).terminal.out(`${lines.join('\n')}\n`);
}

/** For a run that makes its cluster, before it does. */
function announceOwn(context: Context, experiment: Experiment, run: RunRequest): void {
  const { profile, simulate, official, bug: bugs = [] } = run.flags;
  const { failures = 'upstream', mitigations } = experiment.cluster;
  const components = chosenComponents(official);
  const programs = components.length === 0 ? 'Wherry' : `official ${listed(components)}`;
  const mode = describeMode(programs, { profile, failures, mitigations, bugs, ...(simulate && { simulated: true }) });
  announce(context, experiment, run, mode, failures === 'mitigated' ? MITIGATED_ADVICE : undefined);
  // On real processes, `up` warns.
  for (const warning of simulate ? replacedValues(experiment.cluster) : []) context.terminal.err(`Warning: ${warning}`);
}

/** The width at which the run is told as a story. Undefined if its steps and checks are listed. */
function storyColumns(context: Context, { output, verbose }: RunFlags): number | undefined {
  if (output !== undefined || verbose) return undefined;
  return columnsOf(context);
}

/** Beside a story, each line of progress replaces the one before. */
function showProgress(context: Context, flags: RunFlags, line: string): void {
  const { terminal } = context;
  const columns = storyColumns(context, flags);
  if (columns === undefined || !terminal.interactive) terminal.err(line);
  else terminal.status(line.replaceAll('\n', ' ').slice(0, columns - 1));
}

interface RunRequest {
  /** The name or file as given on the command line. */
  readonly name: string;
  readonly seed: number;
  readonly flags: RunFlags;
  /** Those of `--set`. */
  readonly values: GivenValues;
  /** Whether one of them differs from its default. */
  readonly isChanged: boolean;
  /** The mode that the file names. */
  readonly written: FailureSettings;
  readonly inputs: Required<Pick<RunResult, 'file' | 'manifests'>>;
}

async function runHere(context: Context, experiment: Experiment, run: RunRequest): Promise<void> {
  const { flags } = run;
  const own = flags.cluster === undefined;
  const keepCluster = !own || flags.keep !== undefined;
  const layout = clusterLayout(context.home, flags.cluster ?? clusterNameFor(experiment.name));
  if (!own) rejectDisplaced(layout);
  const components = chosenComponents(flags.official, own ? {} : readConfig(layout)?.official);
  checkOfficialExperiment(context, experiment, components);
  // Without root, a cluster with nodes runs inside a container, which has cgroups of its own.
  if (own && experiment.cluster.nodes === 0 && hasLimits(experiment.steps)) requireCgroups(context);
  if (own) {
    announceOwn(context, experiment, run);
    await start(forPeople(context, flags), layout, experiment, flags);
  }
  // Ctrl-C aborts the experiment, but not the cleanup.
  const cleanupContext: Context = { ...forPeople(context, flags), signal: new AbortController().signal };
  try {
    await providerOf({ context, name: layout.name, layout }).enter(inContainer(layout, run));
  } catch (error) {
    if (!keepCluster) await remove(cleanupContext, layout);
    throw error;
  }
  if (!own && hasLimits(experiment.steps)) requireCgroups(context);
  if (!own) checkCluster(layout, experiment);
  const cluster = labCluster(cleanupContext, layout);
  const before = keepCluster ? await cluster.members() : [];
  const { profile, bugs = [], official, failures = 'upstream', mitigations } = requireConfig(layout);
  const mode = { failures, ...(mitigations && { mitigations }) };
  if (!own && !flags.ownCluster) {
    const described = describeMode(`cluster ${layout.name}`, { profile, bugs, ...mode });
    announce(context, experiment, run, described, failures === 'mitigated' ? mitigatedNote(layout) : undefined);
  }
  const swapped = components.length === 0 ? [] : [`--official ${components}`];
  const clusterFlags = [
    `--profile ${profile}`,
    ...modeOptions(run.written, mode),
    ...swapped,
    ...bugs.map((bug) => `--bug ${bug}`),
  ].join(' ');
  const where = own || flags.ownCluster ? clusterFlags : `--cluster ${flags.cluster}`;
  try {
    // Checked only now, because starting the cluster may have started the engine.
    if (allSteps(experiment.steps).some((step) => step.kind === 'fault' && killsEngine(step.request)))
      requireOwnEngine(context);
    await execute(context, inMode(experiment, mode), run, {
      cluster: labCluster(context, layout),
      faults: experimentFaults(cleanupContext, layout, experiment),
      profile,
      mode,
      bugs,
      ...(official && { official: officialVersions(official) }),
      where,
    });
  } finally {
    if (keepCluster) await restartExitedDaemons(cluster, before, context.clock);
    else await remove(cleanupContext, layout);
  }
}

/** The same run, for a cluster inside a container. */
function inContainer(layout: ClusterLayout, { name, seed, flags, values }: RunRequest): Entry {
  const words = ['lab', 'run', '--cluster', layout.name, '--seed', String(seed)];
  if (flags.cluster === undefined) words.push('--own-cluster');
  if (flags.output !== undefined) words.push('-o', flags.output);
  if (flags.verbose) words.push('--verbose');
  words.push(...setFlags(values), '--', name);
  return { words, changes: 'runs', ...(isExperimentFile(name) && { reads: name }) };
}

async function runSimulated(context: Context, experiment: Experiment, run: RunRequest): Promise<void> {
  const { simulate, nodeFiles: files } = await loadSimulation(context.root);
  const { profile, bug: bugs = [] } = run.flags;
  const where = [
    '--simulate',
    `--profile ${profile}`,
    ...modeOptions(run.written, experiment.cluster),
    ...bugs.map((bug) => `--bug ${bug}`),
  ].join(' ');
  announceOwn(context, experiment, run);
  const nextTurn = (fn: () => void) => context.clock.setTimer(0, fn);
  await report(context, run, { where, bugs }, (common) =>
    simulate(experiment, { ...common, profile, bugs, nextTurn, files, onWait: virtualWaits(context, run.flags) }),
  );
}

/** Tells what a simulated run waits for. Minutes of virtual time may pass in a moment, so it goes by the real clock. */
function virtualWaits(context: Context, flags: RunFlags): NonNullable<RunOptions['onWait']> {
  const { clock } = context;
  let toldMs = clock.monotonicMs();
  return (what, waitedMs) => {
    if (clock.monotonicMs() - toldMs < PROGRESS_EVERY_MS) return;
    toldMs = clock.monotonicMs();
    showProgress(context, flags, `  … ${what} (${formatDuration(waitedMs)} of virtual time so far)`);
  };
}

/** @throws Failure for an experiment that needs more than the Kubernetes API */
async function runElsewhere(
  context: Context,
  experiment: Experiment,
  run: RunRequest,
  kubeconfig: string,
): Promise<void> {
  requireWorksAnywhere(run.name, experiment);
  const cluster = foreignCluster(context, resolve(kubeconfig));
  announce(context, experiment, run, `the cluster of ${kubeconfig}`);
  const where = `--kubeconfig ${shellWord(kubeconfig)}`;
  await execute(context, experiment, run, { cluster, faults: noFaults, profile: 'upstream', where });
}

async function start(
  context: Context,
  layout: ClusterLayout,
  { cluster }: Experiment,
  { profile, bug = [], official, officialDir, yes }: RunFlags,
): Promise<void> {
  const mark = markOf(layout);
  if (existsSync(mark)) {
    await remove(context, layout);
  } else if (namesIn(layout.folder).length > 0) {
    throw new Failure(
      `Cannot make cluster "${layout.name}" for this run: ${layout.folder} exists. Use --cluster ${layout.name}, or remove it with ${hintFor(layout, 'down --delete')}`,
    );
  }
  await writeAtomically(mark, '');
  const { runUp } = await import('../clusters/up.ts');
  // Suppress the "Next:" hints of `up`.
  const quiet: Context = { ...context, terminal: { ...context.terminal, out: () => undefined } };
  // The official kubelet has some of these only in its configuration file.
  const given = cluster.kubeletArg?.filter((flag) => !defaultFlags.includes(flag));
  const hasOfficialKubelet = chosenComponents(official).includes('kubelet');
  const kubeletArg = given?.filter((flag) => !(hasOfficialKubelet && /^(cpu|memory)=/.test(flag)));
  if (kubeletArg?.length !== given?.length) {
    context.terminal.err("Warning: The official kubelet reports this host's CPU and memory, and not the experiment's.");
  }
  await runUp(quiet, layout.name, {
    ...cluster,
    ...withoutUndefined({ official, officialDir, yes, kubeletArg }),
    ...(hasOfficialKubelet && { runtime: 'containerd' }),
    profile,
    mitigation: cluster.mitigations,
    bug,
    enableFaultInjection: true,
    bindAddress: LOOPBACK,
  }).catch(async (error: unknown) => {
    if (!holdsCluster(layout)) await rm(layout.folder, { recursive: true, force: true });
    throw error;
  });
}

/** Tells the cluster of a killed or kept run, whose state is unknown, from a user's cluster of this name. */
const markOf = (layout: ClusterLayout): string => join(layout.folder, 'made-by-lab-run');

/** Removes the cluster of a run that could not start or was killed, if there is one. */
export async function removeLeftCluster(context: Context, experiment: string): Promise<void> {
  const layout = clusterLayout(context.home, clusterNameFor(experiment));
  if (existsSync(markOf(layout))) {
    await remove({ ...context, terminal: { ...context.terminal, out: () => undefined } }, layout);
  }
}

async function remove(context: Context, layout: ClusterLayout): Promise<void> {
  const { runDown } = await import('../clusters/down.ts');
  await runDown(context, layout.name, true);
}

/** @throws Failure if the cluster is too small for the experiment */
function checkCluster(layout: ClusterLayout, experiment: Experiment): void {
  const flags = missingFlags(requireConfig(layout), experiment.cluster);
  if (flags.length > 0)
    throw new Failure(`Cluster "${layout.name}" is too small for this experiment: it needs ${flags.join(' ')}`);
}

function experimentFaults(context: Context, layout: ClusterLayout, experiment: Experiment): Faults {
  const site = ownSite(context, layout);
  return {
    begin: (request) => beginFault(context, site, request, { name: `lab ${experiment.name}`, bound: true }),
    end: (id) => endFault(context, site, id),
  };
}

interface RunTarget {
  readonly cluster: LabCluster;
  readonly faults: Faults;
  readonly profile: 'upstream' | 'fast';
  /** Unknown for a cluster that Wherry did not make. */
  readonly mode?: FailureSettings;
  readonly bugs?: readonly string[];
  readonly official?: RunResult['official'];
  /** The flags that select this cluster, for the command that repeats the run. */
  readonly where: string;
}

function execute(context: Context, experiment: Experiment, run: RunRequest, target: RunTarget): Promise<void> {
  const { cluster, faults, profile, official } = target;
  const parts = { cluster, faults, profile, clock: context.clock, cpus: hostCpus(), random: seededRandom(run.seed) };
  const onWait = (what: string, waitedMs: number) =>
    showProgress(context, run.flags, `  … ${what} (${formatDuration(waitedMs)} so far)`);
  return report(context, run, target, async (common) => {
    const isKept = !makesItsCluster(run.flags) && !run.flags.ownCluster;
    const marksObjectsAs = isKept ? experiment.name : undefined;
    const options = { ...common, ...parts, onWait, marksObjectsAs, isOfficial: official !== undefined, ...target.mode };
    if (!run.flags.printClients) return runExperiment(experiment, options);

    const { printingClients } = await import('./clients-lines.ts');
    return printingClients(context, (onClients) => runExperiment(experiment, { ...options, onClients }));
  });
}

/** Prints the progress and the result of `play`, and saves the run. */
async function report(
  context: Context,
  { name, seed, flags, values, isChanged, inputs }: RunRequest,
  { where, mode, bugs = [], official }: Pick<RunTarget, 'where' | 'mode' | 'bugs' | 'official'>,
  play: (common: Pick<RunOptions, 'seed' | 'command' | 'node' | 'signal' | 'onStep'>) => Promise<RunResult>,
): Promise<void> {
  const { terminal } = forPeople(context, flags);
  const columns = storyColumns(context, flags);
  const set = setFlags(values).map(shellWord);
  const observed = await play({
    seed,
    command: ['wherry lab run', shellWord(name), where, ...set, `--seed ${seed}`].join(' '),
    node: process.version,
    signal: context.signal,
    onStep: (step) => {
      if (columns === undefined) terminal.out(stepLine(step));
      else if (terminal.interactive) showProgress(context, flags, stepLine(step));
    },
  });

  const expectations =
    isExperimentFile(name) || isChanged
      ? observed.expectations
      : withMeasured(context.root, name, observed.expectations);
  const result = { ...observed, ...mode, ...inputs, expectations, ...(official && { official }) };
  const { run, page } = await saveRun(context, { ...result, bugs }, await createRunFolder(context, result, values));

  if (columns === undefined) {
    printResult(forPeople(context, flags), result);
    terminal.out(`\nReport: ${page}\nRun:    ${run}`);
  } else {
    const next = await nextExperiment(context, name, flags);
    terminal.out(storyText({ ...result, bugs }, { columns, name, run, next }));
  }
  const caveat = overloadCaveat(result);
  if (caveat !== undefined) terminal.err(`\n${caveat}`);

  if (flags.output === 'json') {
    // The timeline can have 200,000 events; it is in the run's record.
    const summary = omit(result, 'events', 'writes', 'traffic', 'spans', 'timers', 'lanes', 'curves');
    context.terminal.out(JSON.stringify({ run, report: page, bugs, ...summary }, undefined, 2));
  }
  if (!result.held) process.exitCode = CHECK_FAILED;
}

/** The next one that can run as this one did: simulated, or on processes. */
async function nextExperiment(context: Context, name: string, flags: RunFlags): Promise<Experiment | undefined> {
  const simulation = flags.simulate && (await loadSimulation(context.root));
  for (const each of experimentsAfter(name)) {
    const next = findExperiment(context, each);
    const obstacle = simulation ? simulation.whyNotSimulated(next) : next.cluster.topology;
    if (obstacle === undefined) return next;
  }
  return undefined;
}
