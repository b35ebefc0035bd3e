// How long a study on real processes will take.

import { Failure } from '@wherry/kubectl/failure';
import { counted, type Experiment, type GivenValues, SEARCH_VALUES_USUAL, stepTimes } from '@wherry/lab';
import { changeBugs } from '@wherry/presets';
import type { LabContext } from '../../lab-host/lab-context.ts';
import { makesItsCluster } from '../../lab-host/run-flags.ts';
import { experimentFor } from '../prepare-run.ts';
import { TrialPool } from '../trial-pool.ts';
import type { CheckedStudy } from './check-study.ts';

/** It takes about this long to make and remove a cluster, and to check the invariants. */
const CLUSTER_MS = 10_000;
const NODES_MS = 15_000;
/** A simulation that takes longer is not worth the wait. */
const SIMULATION_MS_MAX = 20_000;

/** A sentence. It goes by a simulation of the first and the last combination, or else by what their steps allow. */
export async function estimateText(context: LabContext, { file, flags, plan }: CheckedStudy): Promise<string> {
  const { combinations, seeds, range, varied } = plan;
  const searchedValues = new Set(combinations.map((values) => values[varied[0] ?? ''])).size;
  const usualCombinations = combinations.length * (range === undefined ? 1 : SEARCH_VALUES_USUAL / searchedValues);
  const runs = Math.round(usualCombinations * seeds.length);

  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(SIMULATION_MS_MAX)]);
  using pool = new TrialPool({ ...context, signal }, changeBugs([], flags.bug), flags.profile);
  const timesOf = async (values: GivenValues) => {
    const experiment = experimentFor(file, flags, values);
    const clusterMs = makesItsCluster(flags) ? CLUSTER_MS + (experiment.cluster.nodes > 0 ? NODES_MS : 0) : 0;
    const simulatedMs = await simulatedLength(pool, experiment, signal);
    const { leastMs, mostMs } = stepTimes(experiment.steps, flags.profile);
    return { leastMs: clusterMs + (simulatedMs ?? leastMs), mostMs: clusterMs + (simulatedMs ?? mostMs) };
  };
  const samples = await Promise.all([...new Set([combinations[0] ?? {}, combinations.at(-1) ?? {}])].map(timesOf));
  context.signal.throwIfAborted();

  const [least, most] = (['leastMs', 'mostMs'] as const).map((key) =>
    roughDuration((runs * samples.reduce((sum, each) => sum + each[key], 0)) / samples.length),
  );
  const count = `${range === undefined ? '' : 'About '}${counted(runs, 'run')}`;
  return `${count} on real processes, one after another, will take about ${least === most ? least : `${least} to ${most}`}.`;
}

/** @returns undefined if it cannot be simulated, or not in time */
async function simulatedLength(
  pool: TrialPool,
  experiment: Experiment,
  signal: AbortSignal,
): Promise<number | undefined> {
  try {
    const { startedMs, endedMs } = await pool.summarize(experiment, 1);
    return endedMs - startedMs;
  } catch (error) {
    if (error instanceof Failure || signal.aborted) {
      return undefined;
    }
    throw error;
  }
}

/** For example `40 seconds`, `7 minutes` or `2.5 hours`. */
export function roughDuration(ms: number): string {
  const seconds = ms / 1000;
  if (seconds < 90) {
    return counted(seconds < 10 ? Math.ceil(seconds) : 5 * Math.round(seconds / 5), 'second');
  }
  const minutes = Math.round(seconds / 60);
  return minutes < 120 ? counted(minutes, 'minute') : counted(Math.round(minutes / 30) / 2, 'hour');
}
