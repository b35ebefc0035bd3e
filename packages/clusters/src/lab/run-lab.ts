import { seededRandom } from '@wherry/daemon';
import { formatDuration, omit, withoutUndefined } from '@wherry/formats';
import {
  type Cluster,
  describeMode,
  type Experiment,
  isOwnService,
  type Journal,
  journaledCluster,
  ManifestRecord,
  parseSettings,
  playExperiment,
  type RunOptions,
  reachOf,
  rejectRanges,
  type StepResult,
} from '@wherry/lab';
import { mitigatedNote } from '@wherry/presets';
import { shellWord } from '../host/shell-quote.ts';
import type { Host, InnerCommand, LabContext } from '../lab-host/lab-context.ts';
import { clusterWords, makesItsCluster, type RunFlags } from '../lab-host/run-flags.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import {
  clusterNameFor,
  type ExperimentFile,
  experimentOf,
  findExperimentFile,
  isExperimentFile,
} from './experiments.ts';
import { effectsOn, namespaceOf, requireConsent } from './guest/consent.ts';
import { withEveryEnding } from './guest/endings.ts';
import { fitToHost } from './guest/fit-to-host.ts';
import { withOwnCluster } from './guest/own-cluster.ts';
import { type Stay, withVisit } from './guest/visit.ts';
import { hostCpus } from './host-cpus.ts';
import {
  experimentFor,
  flagChecker,
  forPeople,
  inMode,
  modeOptions,
  onRealProcesses,
  orFailure,
  recordManifests,
  requireManifests,
  requireRunnable,
  setFlags,
} from './prepare-run.ts';
import { stepLine } from './print-result.ts';
import { announce, announceOwn, type RunRequest, type RunSetting, report, showProgress } from './report-run.ts';
import { runOwnService, simulateOwnService } from './run-own-service.ts';
import { chooseSeed, removeOldest } from './runs.ts';

const PROGRESS_EVERY_MS = 5_000;

/** `wherry lab run` with one value for each parameter. It creates a cluster for the run, unless one is named. */
export async function runLab(context: LabContext, given: string, flags: RunFlags): Promise<void> {
  const name = flags.simulate ? given : onRealProcesses(context, given);
  const file = findExperimentFile(context, name);
  const { experiment, run } = await prepare(context, name, file, flags);
  requireRunnable(context, experiment, flags);
  if (flags.simulate) {
    return runSimulated(context, experiment, run);
  }
  const host = await context.clusters.hostOf(context, flags);
  if (host === undefined) {
    return withEveryEnding(context, (inner) =>
      makesItsCluster(flags) ? runOnOwn(inner, experiment, run) : runOnNamed(inner, host, experiment, run),
    );
  }
  const text = await fitToHost(context, host, { ...file, experiment }, flags);
  const guest = text === file.text ? { experiment, run } : await prepare(context, name, { ...file, text }, flags);
  const reach = reachOf(guest.experiment, { manifests: guest.run.inputs.manifests, namespace: namespaceOf(host) });
  await requireConsent(context, host, await effectsOn(context, host, reach), flags.yes === true);
  await withEveryEnding(context, (inner) => runOnNamed(inner, host, guest.experiment, guest.run));
}

async function prepare(
  context: LabContext,
  name: string,
  file: ExperimentFile,
  flags: RunFlags,
): Promise<{ readonly experiment: Experiment; readonly run: RunRequest }> {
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

  await requireManifests(context, experiment, values);
  const record = new ManifestRecord();
  recordManifests(record, experiment);
  const { secretParameters = [] } = experiment;
  const inputs = { file: file.text, manifests: record.manifests };
  const written = experimentOf(file, false, values, flags.profile).cluster;
  const run = {
    name,
    seed: chooseSeed(context, flags.seed),
    flags,
    values,
    isChanged,
    inputs,
    written,
    secretParameters,
  };
  return { experiment, run };
}

async function runOnOwn(context: LabContext, experiment: Experiment, run: RunRequest): Promise<void> {
  const { flags } = run;
  announceOwn(context, experiment, run);
  const people = forPeople(context, flags);
  const wanted = { name: clusterNameFor(experiment.name), keeps: flags.keep === true };
  await withOwnCluster(people, wanted, async (layout) => {
    await context.clusters.make(people, layout, experiment, flags);
    await enter(context, layout, run);
    await runOn(context, await context.clusters.open(people, { cluster: layout.name }, ''), experiment, run);
  });
}

/** @param host undefined inside a container, if the cluster was made for this run */
async function runOnNamed(
  context: LabContext,
  host: Host | undefined,
  experiment: Experiment,
  run: RunRequest,
): Promise<void> {
  const { flags } = run;
  const layout = flags.cluster === undefined ? undefined : clusterLayout(context.home, flags.cluster);
  if (layout !== undefined) {
    await enter(context, layout, run);
  }
  const play = async (stay: Pick<Stay, 'context' | 'folder'> & Partial<Stay>): Promise<void> => {
    const cluster = await context.clusters.open(forPeople(stay.context, flags), flags, stay.folder);
    await runOn(stay.context, cluster, experiment, run, host && stay.journal && { host, journal: stay.journal });
  };
  if (host === undefined) {
    return play({ context, folder: '' });
  }
  const flag = layout === undefined ? host.flag : `--name=${layout.name}`;
  const reached = { kubeconfig: host.kubeconfig, ...(flags.kubeconfig === undefined && { flag }) };
  await withVisit(context, host.own?.layout ?? reached, experiment, play);
}

/** @throws Exit if the cluster is inside a container, after the run has taken place there */
async function enter(context: LabContext, layout: ClusterLayout, run: RunRequest): Promise<void> {
  try {
    await context.clusters.enter(context, layout, inContainer(layout, run));
  } catch (error) {
    await removeOldest(context);
    throw error;
  }
}

/** @param visit absent if the cluster was made for this run */
async function runOn(
  context: LabContext,
  cluster: Cluster,
  experiment: Experiment,
  run: RunRequest,
  visit?: { readonly host: Host; readonly journal: Journal },
): Promise<void> {
  const { flags } = run;
  const { profile, bugs = [], official, failures, mitigations } = await cluster.setup();
  const mode = failures && { failures, ...(mitigations && { mitigations }) };
  if (visit !== undefined) {
    const described = mode ? describeMode(`cluster ${cluster.name}`, { profile, bugs, ...mode }) : visit.host.name;
    announce(context, experiment, run, described, failures === 'mitigated' ? mitigatedNote(cluster) : undefined);
  }
  const components = context.clusters.officialOf(flags);
  const ownFlags = [
    `--profile ${profile}`,
    ...modeOptions(run.written, mode ?? {}),
    ...(components.length === 0 ? [] : [`--official ${components}`]),
    ...bugs.map((bug) => `--bug ${bug}`),
  ];
  const place = flags.ownCluster ? [] : clusterWords(flags).map(shellWord);
  const where = [...place, ...(visit === undefined ? ownFlags : [])].join(' ');
  // This comes only now, because starting the cluster may have started the engine.
  context.clusters.requireComputer(context, experiment, flags);
  const setting = { profile, where, bugs, ...withoutUndefined({ mode, official, journal: visit?.journal }) };
  await execute(context, mode ? inMode(experiment, mode) : experiment, run, { cluster, ...setting });
}

/** Returns the command that performs this run inside the cluster's container. */
function inContainer(layout: ClusterLayout, { name, seed, flags, values }: RunRequest): InnerCommand {
  const words = ['lab', 'run', '--cluster', layout.name, '--seed', String(seed)];
  // The user has been asked outside, where the terminal is.
  words.push(flags.cluster === undefined ? '--own-cluster' : '--yes');
  if (flags.output !== undefined) {
    words.push('-o', flags.output);
  }
  if (flags.verbose) {
    words.push('--verbose');
  }
  words.push(...setFlags(values), '--', name);
  return { words, changes: 'runs', ...(isExperimentFile(name) && { reads: name }) };
}

async function runSimulated(context: LabContext, experiment: Experiment, run: RunRequest): Promise<void> {
  const { simulate, nodeFiles: files } = await context.programs.simulation();
  const { profile, bug: bugs = [] } = run.flags;
  const where = [
    '--simulate',
    `--profile ${profile}`,
    ...modeOptions(run.written, experiment.cluster),
    ...bugs.map((bug) => `--bug ${bug}`),
  ].join(' ');
  announceOwn(context, experiment, run);
  if (isOwnService(experiment)) {
    return simulateOwnService(context, experiment, run, { where, bugs });
  }
  const nextTurn = (fn: () => void) => context.clock.setTimer(0, fn);
  await report(context, run, { where, bugs }, (common) =>
    simulate(experiment, { ...common, profile, bugs, nextTurn, files, onWait: virtualWaits(context, run.flags) }),
  );
}

/** Tells what a simulated run waits for. Minutes of virtual time may pass in a moment, so it goes by the real clock. */
function virtualWaits(context: LabContext, flags: RunFlags): NonNullable<RunOptions['onWait']> {
  const { clock } = context;
  let toldMs = clock.monotonicMs();
  return (what, waitedMs) => {
    if (clock.monotonicMs() - toldMs < PROGRESS_EVERY_MS) {
      return;
    }
    toldMs = clock.monotonicMs();
    showProgress(context, flags, `  … ${what} (${formatDuration(waitedMs)} of virtual time so far)`);
  };
}

interface RunTarget extends RunSetting {
  readonly cluster: Cluster;
  readonly profile: 'upstream' | 'fast';
  /** Only a run on a cluster that it did not make has a journal. */
  readonly journal?: Journal | undefined;
}

function execute(context: LabContext, experiment: Experiment, run: RunRequest, target: RunTarget): Promise<void> {
  const { profile, official, journal } = target;
  const cluster = journal === undefined ? target.cluster : journaledCluster(target.cluster, journal, context.clock);
  const parts = { cluster, profile, clock: context.clock, cpus: hostCpus(), random: seededRandom(run.seed) };
  const onWait = (what: string, waitedMs: number) =>
    showProgress(context, run.flags, `  … ${what} (${formatDuration(waitedMs)} so far)`);
  const options = {
    ...parts,
    onWait,
    isGuest: journal !== undefined,
    isOfficial: official !== undefined,
    ...target.mode,
  };
  if (isOwnService(experiment)) {
    const { seed, flags } = run;
    const onStep = (step: StepResult) => showProgress(context, flags, stepLine(step));
    const common = { seed, command: '', node: process.version, signal: context.signal, onStep };
    const play = (part: Experiment) => playExperiment(part, { ...common, ...options });
    return runOwnService(context, experiment, run, target, { parallel: 1, isSimulated: false, play });
  }
  return report(context, run, target, (common) => playExperiment(experiment, { ...common, ...options }));
}
