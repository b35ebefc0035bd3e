import { resolve } from 'node:path';
import { seededRandom } from '@wherry/daemon';
import { formatDuration, omit, withoutUndefined } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import {
  allSteps,
  type Cluster,
  describeMode,
  type Experiment,
  hasLimits,
  isOwnService,
  type Journal,
  journaledCluster,
  killsEngine,
  ManifestRecord,
  missingFlags,
  parseSettings,
  playExperiment,
  type RunOptions,
  reachOf,
  rejectRanges,
  SecretValues,
  type StepResult,
} from '@wherry/lab';
import { mitigatedNote } from '@wherry/presets';
import { loadSimulation } from '../bundles/simulation.ts';
import { providerOf } from '../clusters/open.ts';
import type { Entry } from '../clusters/provider.ts';
import type { Context } from '../context/context.ts';
import { requireOwnEngine } from '../engine/crash.ts';
import { shellWord } from '../host/shell-quote.ts';
import { requireCgroups } from '../processes/limit-faults.ts';
import { checkOfficialExperiment } from '../processes/official-faults.ts';
import { processCluster } from '../processes/process-cluster.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { chosenComponents, officialVersions } from '../state/official.ts';
import { readConfig, requireConfig } from '../state/stored-config.ts';
import { clusterNameFor, experimentOf, findExperimentFile, isExperimentFile } from './experiments.ts';
import { foreignCluster, requireWorksAnywhere } from './foreign-cluster.ts';
import { effectsOn, namespaceOf, requireConsent } from './guest/consent.ts';
import { withEveryEnding } from './guest/endings.ts';
import { withOwnCluster } from './guest/own-cluster.ts';
import { withVisit } from './guest/visit.ts';
import { hostCpus } from './host-cpus.ts';
import { defaultFlags } from './measured.ts';
import {
  experimentFor,
  flagChecker,
  forPeople,
  hostOf,
  inMode,
  modeOptions,
  onRealProcesses,
  orFailure,
  type RunFlags,
  recordManifests,
  requireManifests,
  setFlags,
} from './prepare-run.ts';
import { stepLine } from './print-result.ts';
import { announce, announceOwn, type RunRequest, type RunSetting, report, showProgress } from './report-run.ts';
import { runOwnService, simulateOwnService } from './run-own-service.ts';
import { chooseSeed, removeOldest } from './runs.ts';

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

  await requireManifests(context, experiment, values);
  const record = new ManifestRecord();
  recordManifests(record, experiment);
  const secrets = new SecretValues();
  secrets.learn(experiment.steps);
  for (const text of [file.text, ...record.manifests.flatMap(({ text }) => text ?? [])]) {
    secrets.learnFile(text);
  }
  const inputs = { file: file.text, manifests: record.manifests };
  const written = experimentOf(file, false, values, flags.profile).cluster;
  const run = { name, seed: chooseSeed(context, flags.seed), flags, values, isChanged, inputs, written, secrets };
  if (flags.simulate) {
    return runSimulated(context, experiment, run);
  }
  await askHost(context, experiment, run);
  await withEveryEnding(context, (inner) =>
    flags.kubeconfig === undefined
      ? runHere(inner, experiment, run)
      : runElsewhere(inner, experiment, run, flags.kubeconfig),
  );
}

/** @throws Failure unless the experiment fits a cluster that it did not make, and may do there what it does */
async function askHost(context: Context, experiment: Experiment, run: RunRequest): Promise<void> {
  const { flags, inputs, secrets } = run;
  const host = hostOf(context, flags);
  if (host === undefined) {
    return;
  }
  if (flags.cluster === undefined) {
    requireWorksAnywhere(run.name, experiment);
  } else {
    checkCluster(context, clusterLayout(context.home, flags.cluster), experiment);
  }
  const reach = reachOf(experiment, { manifests: inputs.manifests, namespace: namespaceOf(host), secrets });
  await requireConsent(context, host, await effectsOn(context, host, reach), flags.yes === true);
}

async function runHere(context: Context, experiment: Experiment, run: RunRequest): Promise<void> {
  const { flags } = run;
  if (flags.cluster !== undefined) {
    const layout = clusterLayout(context.home, flags.cluster);
    await enter(context, layout, run);
    if (hasLimits(experiment.steps)) requireCgroups(context);
    if (flags.ownCluster) {
      return runOn(context, layout, experiment, run);
    }
    return withVisit(context, layout, experiment, (stay) => runOn(stay.context, layout, experiment, run, stay.journal));
  }
  checkOfficialExperiment(context, experiment, chosenComponents(flags.official));
  // Without root, a cluster with nodes runs inside a container, which has cgroups of its own.
  if (experiment.cluster.nodes === 0 && hasLimits(experiment.steps)) requireCgroups(context);
  announceOwn(context, experiment, run);
  const wanted = { name: clusterNameFor(experiment.name), keeps: flags.keep === true };
  await withOwnCluster(forPeople(context, flags), wanted, async (layout) => {
    await start(forPeople(context, flags), layout, experiment, flags);
    await enter(context, layout, run);
    await runOn(context, layout, experiment, run);
  });
}

/** @throws Exit if the cluster is inside a container, after the run has taken place there */
async function enter(context: Context, layout: ClusterLayout, run: RunRequest): Promise<void> {
  try {
    await providerOf({ context, name: layout.name, layout }).enter(inContainer(layout, run));
  } catch (error) {
    await removeOldest(context);
    throw error;
  }
}

/** @param journal absent if the cluster was made for this run */
async function runOn(
  context: Context,
  layout: ClusterLayout,
  experiment: Experiment,
  run: RunRequest,
  journal?: Journal,
): Promise<void> {
  const { flags } = run;
  const { profile, bugs = [], official, failures = 'upstream', mitigations } = requireConfig(layout);
  const mode = { failures, ...(mitigations && { mitigations }) };
  if (journal !== undefined) {
    const described = describeMode(`cluster ${layout.name}`, { profile, bugs, ...mode });
    announce(context, experiment, run, described, failures === 'mitigated' ? mitigatedNote(layout) : undefined);
  }
  const components = chosenComponents(undefined, official);
  const swapped = components.length === 0 ? [] : [`--official ${components}`];
  const clusterFlags = [
    `--profile ${profile}`,
    ...modeOptions(run.written, mode),
    ...swapped,
    ...bugs.map((bug) => `--bug ${bug}`),
  ].join(' ');
  const where = journal === undefined ? clusterFlags : `--cluster ${flags.cluster}`;
  // Checked only now, because starting the cluster may have started the engine.
  if (allSteps(experiment.steps).some((step) => step.kind === 'fault' && killsEngine(step.request)))
    requireOwnEngine(context);
  await execute(context, inMode(experiment, mode), run, {
    cluster: processCluster(forPeople(context, flags), layout),
    profile,
    mode,
    bugs,
    ...(official && { official: officialVersions(official) }),
    where,
    journal,
  });
}

/** The same run, for a cluster inside a container. */
function inContainer(layout: ClusterLayout, { name, seed, flags, values }: RunRequest): Entry {
  const words = ['lab', 'run', '--cluster', layout.name, '--seed', String(seed)];
  // The user has been asked outside, where the terminal is.
  words.push(flags.cluster === undefined ? '--own-cluster' : '--yes');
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
  if (isOwnService(experiment)) {
    return simulateOwnService(context, experiment, run, { where, bugs });
  }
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

async function runElsewhere(
  context: Context,
  experiment: Experiment,
  run: RunRequest,
  kubeconfig: string,
): Promise<void> {
  announce(context, experiment, run, `the cluster of ${kubeconfig}`);
  const where = `--kubeconfig ${shellWord(kubeconfig)}`;
  await withVisit(context, resolve(kubeconfig), experiment, ({ journal, ...stay }) => {
    const cluster = foreignCluster(stay.context, resolve(kubeconfig), stay.folder);
    return execute(context, experiment, run, { cluster, profile: 'upstream', where, journal });
  });
}

async function start(
  context: Context,
  layout: ClusterLayout,
  { cluster }: Experiment,
  { profile, bug = [], official, officialDir, yes }: RunFlags,
): Promise<void> {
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
  });
}

/** @throws Failure if the cluster is too small for the experiment */
function checkCluster(context: Context, layout: ClusterLayout, experiment: Experiment): void {
  const config = readConfig(layout);
  // A cluster inside a container is checked there.
  if (config === undefined) {
    return;
  }
  checkOfficialExperiment(context, experiment, chosenComponents(undefined, config.official));
  const flags = missingFlags(config, experiment.cluster);
  if (flags.length > 0)
    throw new Failure(`Cluster "${layout.name}" is too small for this experiment: it needs ${flags.join(' ')}`);
}

interface RunTarget extends RunSetting {
  readonly cluster: Cluster;
  readonly profile: 'upstream' | 'fast';
  /** For a cluster that the run did not make. */
  readonly journal?: Journal | undefined;
}

function execute(context: Context, experiment: Experiment, run: RunRequest, target: RunTarget): Promise<void> {
  const { profile, official, journal } = target;
  const cluster = journal === undefined ? target.cluster : journaledCluster(target.cluster, journal);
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
    const { seed, secrets, flags } = run;
    const onStep = (step: StepResult) => showProgress(context, flags, stepLine(step));
    const common = { seed, secrets, command: '', node: process.version, signal: context.signal, onStep };
    const play = (part: Experiment) => playExperiment(part, { ...common, ...options });
    return runOwnService(context, experiment, run, target, { parallel: 1, isSimulated: false, play });
  }
  return report(context, run, target, (common) => playExperiment(experiment, { ...common, ...options }));
}
