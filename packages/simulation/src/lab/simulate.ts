import { seededRandom } from '@wherry/daemon';
import { type Experiment, hasLimits, isQuiet, playExperiment, type RunOptions, type RunResult } from '@wherry/lab';
import { describeCosts } from '../capacity/costs.ts';
import { type ClusterOptions, SimulatedCluster } from '../cluster/cluster.ts';
import { startOf } from '../time/start.ts';
import { experimentCluster } from './experiment-cluster.ts';
import type { ReadableFiles } from './lazy-commands.ts';
import { whyNotSimulated } from './needs-real.ts';

type PlayOptions = Pick<
  RunOptions,
  'seed' | 'profile' | 'command' | 'node' | 'signal' | 'beforeStep' | 'onStep' | 'onClients' | 'onWait' | 'outside'
> & {
  /** What its commands can read; by default nothing. */
  readonly files?: ReadableFiles;
};
export type SimulateOptions = PlayOptions & Pick<ClusterOptions, 'nextTurn' | 'print' | 'bugs'>;

/**
 * Runs an experiment on a new simulated cluster. The seed determines the result.
 * @throws Error if the experiment needs real processes
 */
export async function simulate(experiment: Experiment, options: SimulateOptions): Promise<RunResult> {
  const { seed, nextTurn, print, bugs = [], profile } = options;
  const reason = whyNotSimulated(experiment);
  if (reason !== undefined) {
    throw new Error(`"${experiment.name}" needs real processes: ${reason}`);
  }
  const skipsIdleTime = isQuiet(experiment.steps);
  const cluster = new SimulatedCluster({ ...experiment.cluster, seed, nextTurn, print, bugs, profile, skipsIdleTime });
  await cluster.run(cluster.up());
  if (!skipsIdleTime) {
    await cluster.advance(startOf(seed, experiment.cluster.timeOfDay).ageMs);
  }
  cluster.world.idle?.allowAlways();
  return cluster.run(playOn(cluster, experiment, options));
}

/** Plays an experiment on a cluster that is up. It completes only while time passes. */
export async function playOn(
  cluster: SimulatedCluster,
  experiment: Experiment,
  options: PlayOptions,
): Promise<RunResult> {
  const { clock, trace } = cluster.world;
  const { failures = 'upstream', mitigations } = cluster.settings;
  const result = await playExperiment(experiment, {
    ...options,
    cluster: experimentCluster(cluster, options.signal, options.files),
    clock,
    failures,
    mitigations,
    slowsDown: true,
    random: seededRandom(options.seed),
  });
  const costs = hasLimits(experiment.steps) && { costs: describeCosts() };
  return { ...result, failures, ...(mitigations && { mitigations }), ...costs, simulated: true, trace: trace.hash };
}
