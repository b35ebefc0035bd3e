// Turns the flags of a study into its plan and its empty record. Every mistake is found here, before the first run.

import { jsonEqual } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import {
  allSteps,
  describeMode,
  describeObject,
  describePrograms,
  describeValues,
  type Effect,
  type Experiment,
  type GivenValues,
  ManifestRecord,
  manifestPaths,
  measurementsOf,
  type ObjectName,
  type ParameterValues,
  parseSettings,
  parseSought,
  planStudy,
  REDACTED,
  type Reach,
  reachOf,
  recordedInputs,
  rejectRanges,
  STUDY_RUNS_MAX,
  type Study,
  type StudyPlan,
  withCpuMarks,
  writtenNames,
} from '@wherry/lab';
import { changeBugs, failureOptions } from '@wherry/presets';
import { shellWord } from '../../host/shell-quote.ts';
import type { LabContext } from '../../lab-host/lab-context.ts';
import { makesItsCluster, type RunFlags } from '../../lab-host/run-flags.ts';
import { countOf } from '../count-flag.ts';
import { type ExperimentFile, experimentOf, findExperimentFile } from '../experiments.ts';
import { namespaceOf } from '../guest/consent.ts';
import {
  experimentFor,
  flagChecker,
  onRealProcesses,
  orFailure,
  recordManifests,
  requireManifests,
  requireRunnable,
} from '../prepare-run.ts';
import { chooseSeed } from '../runs.ts';
import { basisFor } from './basis.ts';

export interface CheckedStudy {
  /** The experiment's name or file as given on the command line. */
  readonly name: string;
  readonly file: ExperimentFile;
  readonly flags: RunFlags;
  readonly plan: StudyPlan;
  /** The defaults give the values of the parameters that `--set` leaves alone, and the types of the others. */
  readonly defaults: ParameterValues;
  /** The study has no runs yet. */
  readonly study: Study;
  readonly isMitigated: boolean;
  readonly secretParameters: readonly string[];
  /** What the runs do beyond their own objects on a cluster that they did not make. */
  readonly reach: Reach;
}

/** Whether these flags of `wherry lab run` ask for a study, and not for a single run. */
export function isStudy({ set = [], seeds, find, output }: RunFlags): boolean {
  const hasList = orFailure(() => parseSettings(set)).some(({ values }) => values.length > 1);
  return hasList || seeds !== undefined || find !== undefined || output === 'csv';
}

/** @throws Failure */
export async function checkStudy(context: LabContext, given: string, flags: RunFlags): Promise<CheckedStudy> {
  const name = flags.simulate ? given : onRealProcesses(context, given);
  const file = findExperimentFile(context, name);
  const plan = planOf(context, file, flags);
  const { manifests, first, differsIn, reach } = await checkCombinations(context, { file, flags, plan });
  const { secretParameters = [] } = first;
  if (differsIn.has('cluster') && !makesItsCluster(flags)) {
    throw new Failure(
      'These values change the experiment\'s "cluster", so each run needs a new one: leave out the flag that names a running one',
    );
  }

  const written = writtenNames(file.text);
  const expect = first.expect.map((each, index) =>
    differsIn.has(`name ${index}`) ? { ...each, name: written.expectations[index] ?? each.name } : each,
  );
  const { find } = flags;
  const sought = find === undefined ? undefined : orFailure(() => parseSought(find, { ...first, expect }));
  const isMitigated = makesItsCluster(flags) && !differsIn.has('mode') && first.cluster.failures === 'mitigated';
  const isMitigatedInFile = experimentOf(file, false, plan.combinations[0]).cluster.failures === 'mitigated';
  const hasOneMode = makesItsCluster(flags) && !differsIn.has('mode') && flags.bug === undefined;
  const study: Study = {
    experiment: first.name,
    title: differsIn.has('title') ? written.title : first.title,
    command: ['wherry', ...context.words.map((word) => withoutValue(word, secretParameters))].map(shellWord).join(' '),
    mode: await modeOf(context, flags, differsIn.has('mode') ? undefined : first),
    simulated: flags.simulate === true,
    ...recordedInputs({ file: file.text, manifests }, secretParameters),
    parameters: [...new Set([...plan.varied, ...Object.keys(first.parameters ?? {})])],
    varied: plan.varied,
    seeds: plan.seeds,
    measurements: measurementsOf({ ...first, expect }),
    ...(sought && { sought }),
    ...(hasOneMode && {
      basis: basisFor(context.clusters, { name, flags, plan, experiment: first, isMitigatedInFile }),
    }),
    runs: [],
    isComplete: false,
  };
  return { name, file, flags, plan, defaults: first.parameters ?? {}, study, isMitigated, secretParameters, reach };
}

/** A word of the command line, without what `--set` gives to one of these parameters. */
function withoutValue(word: string, parameters: readonly string[]): string {
  const [setting, name = ''] = /^(?:--set=)?([\w-]+)=/.exec(word) ?? [];
  return parameters.includes(name) ? `${setting}${REDACTED}` : word;
}

function planOf(context: LabContext, file: ExperimentFile, flags: RunFlags): StudyPlan {
  if (flags.keep) {
    throw new Failure('A study cannot --keep its clusters: repeat one of its runs with that flag');
  }
  const firstSeed = chooseSeed(context, flags.seed ?? '1');
  const seedCount = countOf('--seeds', flags.seeds, STUDY_RUNS_MAX);
  const isSearch = flags.find !== undefined;
  return orFailure(() => {
    const settings = withCpuMarks(parseSettings(flags.set ?? []), file.text);
    if (!isSearch) {
      rejectRanges(settings, () => experimentOf(file));
    }
    return planStudy({ settings, firstSeed, seedCount, isSearch });
  });
}

interface Combined extends Pick<Study, 'manifests'>, Pick<CheckedStudy, 'reach'> {
  readonly first: Experiment;
  readonly differsIn: ReadonlySet<string>;
}

/** Holds one experiment at a time, because one with padded objects is large. */
async function checkCombinations(
  context: LabContext,
  { file, flags, plan }: Pick<CheckedStudy, 'file' | 'flags' | 'plan'>,
): Promise<Combined> {
  const checkFlags = await flagChecker(context, flags);
  const check = (values: GivenValues): Experiment => {
    const experiment = experimentFor(file, flags, values);
    const withValues = Object.keys(values).length === 0 ? '' : ` (with ${describeValues(values)})`;
    checkFlags(experiment, values);
    requireRunnable(context, experiment, flags, withValues);
    if (allSteps(experiment.steps).some((step) => step.kind === 'load' && step.path === '-')) {
      throw new Failure('The runs of a study cannot all read standard input: save the manifests in a file');
    }
    return experiment;
  };

  // The ends of a range are checked as they were typed: in `1m..120`, the second could pass for 120000m.
  const [searched = ''] = plan.varied;
  const typed = plan.range && plan.settings.find((setting) => setting.name === searched)?.values[0];
  for (const end of typed?.split('..') ?? []) {
    experimentFor(file, flags, { ...plan.combinations[0], [searched]: end });
  }
  const first = check(plan.combinations[0] ?? {});
  const firstTraits = traitsOf(first);
  const record = new ManifestRecord();
  const differsIn = new Set<string>();
  const checkedPaths = new Set<string>();
  const host = await context.clusters.hostOf(context, flags);
  const namespace = host && namespaceOf(host);
  const effects = new Map<string, Effect>();
  const created: Reach['manifests'][number][] = [];
  const objects = new Map<string, ObjectName>();
  for (const values of plan.combinations) {
    const experiment = check(values);
    const paths = manifestPaths(experiment.steps).join();
    if (!checkedPaths.has(paths)) {
      checkedPaths.add(paths);
      await requireManifests(context, experiment, values);
    }
    recordManifests(record, experiment);
    const reach = host && reachOf(experiment, { manifests: record.manifests, namespace });
    for (const effect of reach?.effects ?? []) {
      effects.set(effect.what, effect);
    }
    created.push(...(reach?.manifests ?? []));
    for (const object of reach?.objects ?? []) {
      objects.set(describeObject(object), object);
    }
    for (const [trait, value] of Object.entries(traitsOf(experiment))) {
      if (!jsonEqual(value, firstTraits[trait])) {
        differsIn.add(trait);
      }
    }
  }
  const reach = { effects: [...effects.values()], objects: [...objects.values()], manifests: created };
  return { manifests: record.manifests, first, differsIn, reach };
}

/** What a study states once, although a parameter can change it. */
function traitsOf({ title, cluster, expect }: Experiment): Readonly<Record<string, unknown>> {
  const names = Object.fromEntries(expect.map(({ name }, index) => [`name ${index}`, name]));
  return { title, cluster, mode: failureOptions(cluster), ...names };
}

/**
 * This function also fetches missing official programs, because the runs cannot ask the user.
 * @param experiment undefined if the mode differs between the runs
 */
async function modeOf(context: LabContext, flags: RunFlags, experiment: Experiment | undefined): Promise<string> {
  if (flags.kubeconfig !== undefined) {
    return `the cluster of ${flags.kubeconfig}`;
  }
  if (!makesItsCluster(flags)) {
    const cluster = await context.clusters.open(context, flags, '');
    const { profile, bugs = [], failures = 'upstream', mitigations } = await cluster.setup();
    return describeMode(`cluster ${cluster.name}`, { profile, bugs, failures, mitigations });
  }
  const official = await context.clusters.officialVersions(context, flags);
  const programs = official === undefined ? 'Wherry' : `official ${describePrograms(official)}`;
  const { failures = 'upstream', mitigations } = experiment?.cluster ?? {};
  const mode = describeMode(programs, {
    profile: flags.profile,
    bugs: changeBugs([], flags.bug),
    ...(flags.simulate && { simulated: true }),
    ...(experiment && { failures, mitigations }),
  });
  return experiment === undefined ? `${mode}, failures and mitigations as each run's values say` : mode;
}
