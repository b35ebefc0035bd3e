import { seededRandom } from '@wherry/daemon';
import { type Experiment, playExperiment, type RunOptions, type RunResult } from '@wherry/lab';
import { type ClusterOptions, SimulatedCluster } from '../cluster/cluster.ts';
import { experimentCluster } from './experiment-cluster.ts';
import { whyNotSimulated } from './needs-real.ts';

export type SimulateOptions = Pick<ClusterOptions, 'seed' | 'nextTurn' | 'print' | 'bugs'> &
  Pick<RunOptions, 'profile' | 'command' | 'node' | 'signal' | 'onStep'>;

/**
 * Runs an experiment on a new simulated cluster. The seed determines the result.
 * @throws Error if the experiment needs real processes
 */
export async function simulate(experiment: Experiment, options: SimulateOptions): Promise<RunResult> {
  const { seed, nextTurn, print, bugs = [], profile, signal } = options;
  const reason = whyNotSimulated(experiment);
  if (reason !== undefined) throw new Error(`"${experiment.name}" needs real processes: ${reason}`);
  const cluster = new SimulatedCluster({ ...experiment.cluster, seed, nextTurn, print, bugs, profile });
  const { clock, trace } = cluster.world;
  await cluster.run(cluster.up());
  const parts = {
    cluster: experimentCluster(cluster, signal),
    faults: cluster.faults,
    clock,
    slowsDown: true,
    random: seededRandom(seed),
  };
  const result = await cluster.run(playExperiment(experiment, { ...options, ...parts }));
  return { ...result, simulated: true, trace: trace.hash };
}
