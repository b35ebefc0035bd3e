import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '@wherry/formats';
import {
  type Agreement,
  agreement,
  allSteps,
  type Experiment,
  hasLimits,
  isClientFault,
  obstacleOn,
  type RunResult,
} from '@wherry/lab';
import { checkOfficialExperiment } from '../../packages/cli/src/processes/official-faults.ts';
import { chosenComponents } from '../../packages/cli/src/state/official.ts';
import { allExperiments } from '../../packages/clusters/src/lab/experiments.ts';
import {
  contentHash,
  currentFacts,
  type MeasuredRun,
  officialRuns,
  readRuns,
} from '../../packages/clusters/src/lab/measured.ts';
import { repository } from '../../tests/harness/repository.ts';

/** What `wherry lab run -o json` prints, as far as a record needs it. */
export type Summary = Omit<RunResult, 'events' | 'writes' | 'traffic' | 'spans' | 'lanes'>;

export const experiments = allExperiments({ root: repository });
const contents = new Map(experiments.map((experiment) => [experiment.name, contentHash(experiment)]));

/** @throws Error for an unknown name */
export function experimentNamed(name: string): Experiment {
  const found = experiments.find((each) => each.name === name);
  if (found === undefined) {
    throw new Error(`There is no experiment "${name}": see "wherry lab list"`);
  }
  return found;
}

/** Its outcome depends on what work costs. The simulation has the official programs' costs, and Wherry's processes have their own. */
export const isOverload = ({ steps }: Experiment): boolean =>
  hasLimits(steps) || allSteps(steps).some((step) => step.kind === 'clients' && step.request.clients >= 100);

const hasClientFault = ({ steps }: Experiment): boolean =>
  allSteps(steps).some((step) => step.kind === 'fault' && isClientFault(step.request));

/**
 * Only Wherry's API server has the faults of one client. What they show is the behaviour of that client, so all the other
 * programs are upstream's.
 */
const controlPlane = (experiment: Experiment): string =>
  hasClientFault(experiment) ? 'etcd,scheduler,controller-manager' : 'all';

/** The value of `--official`: with the official kubelet, if the experiment has nodes and can run on it. */
export function officialFlag(experiment: Experiment): string {
  const withoutKubelet = controlPlane(experiment);
  const withKubelet = `${withoutKubelet},kubelet`;
  return experiment.cluster.nodes > 0 && whyNotOfficial(experiment, withKubelet) === undefined
    ? withKubelet
    : withoutKubelet;
}

/** Why `--official` refuses the experiment even for root; undefined if it does not. */
export function whyNotOfficial(experiment: Experiment, flag = controlPlane(experiment)): string | undefined {
  const obstacle = obstacleOn('processes', experiment);
  if (obstacle !== undefined) {
    return `On processes ${obstacle.reason}`;
  }
  try {
    checkOfficialExperiment({ userId: 0, platform: 'linux' }, experiment, chosenComponents(flag));
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

export function recordOf(experiment: Experiment, summary: Summary): MeasuredRun {
  const { profile, failures = 'upstream', official, simulated, host, facts, expectations, invariants } = summary;
  if (facts === undefined) {
    throw new Error(`The run of ${experiment.name} has no facts`);
  }
  const figures = expectations.flatMap(({ name, observedMs, observed = observedMs }) =>
    observed === undefined ? [] : [[name, observed]],
  );
  return {
    experiment: experiment.name,
    content: contentHash(experiment),
    profile,
    failures,
    ...(official && { official }),
    ...(simulated && { simulated }),
    ...(host && { cores: host.cores, load: host.load }),
    facts,
    figures: Object.fromEntries(figures),
    violated: invariants.flatMap(({ id, verdict }) => (verdict === 'violated' ? id : [])),
  };
}

/** Whether the run's experiment still exists, with the steps that it had then. */
export const isCurrent = (run: MeasuredRun): boolean => contents.get(run.experiment) === run.content;

export const currentRuns = (file: string): readonly MeasuredRun[] =>
  existsSync(file) ? readRuns(file).filter(isCurrent) : [];

/** Writes them in the order of the experiments. */
export function writeRuns(file: string, runs: readonly MeasuredRun[]): void {
  const ordered = experiments.flatMap(({ name }) => runs.filter(({ experiment }) => experiment === name));
  writeFileSync(file, ordered.map((run) => `${JSON.stringify(run)}\n`).join(''));
}

/** Wherry's own runs, from which the page of results is made. */
export const ownRunsFile = join(repository, 'scripts/measure/own-runs.jsonl');

/** Compares Wherry's runs with the experiment's official runs. Undefined unless both sides have one. */
export function agreementWithOfficial(experiment: Experiment, own: readonly MeasuredRun[]): Agreement | undefined {
  const official = officialRuns(repository, experiment.name).filter(isCurrent);
  const factsOf = (runs: readonly MeasuredRun[]) => runs.map((run) => currentFacts(experiment, run));
  return official.length === 0 || own.length === 0 ? undefined : agreement(factsOf(official), factsOf(own));
}

export const differingFacts = (found: Agreement | undefined): readonly string[] =>
  found?.differences.map(({ fact }) => fact).sort() ?? [];

/** As many as the official programs have. */
export const SEEDS = [1, 2, 3];

/**
 * Runs an experiment on Wherry three times, since chance decides some facts, such as whether a Lease outlasts an
 * election. It stops early when no fact differs, because a further run could not change that.
 * @param counts whether a difference in this fact matters
 */
export async function playToCompare(
  experiment: Experiment,
  play: (seed: number) => Promise<Summary>,
  counts: (fact: string) => boolean = () => true,
): Promise<readonly MeasuredRun[]> {
  const runs: MeasuredRun[] = [];
  for (const seed of SEEDS) {
    runs.push(recordOf(experiment, await play(seed)));
    if (!differingFacts(agreementWithOfficial(experiment, runs)).some(counts)) {
      break;
    }
  }
  return runs;
}
