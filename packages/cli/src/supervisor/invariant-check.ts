// `startCluster({ invariants: true })`: the lab's load and checks run beside a test.

import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { saveRun } from '@wherry/clusters/lab';
import { seededRandom } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { OpenRun, playExperiment, type RunResult } from '@wherry/lab';
import type { SimulatedCluster } from '@wherry/simulation';
import type { Simulation } from '../bundles/simulation.ts';
import type { CheckResult } from '../library/types.ts';
import { processCluster } from '../processes/process-cluster.ts';
import { readConfig } from '../state/stored-config.ts';

const common = { command: 'startCluster({ invariants: true })', node: process.version, onStep() {} };

/** @throws Failure for a cluster inside a container, whose daemons this process cannot see */
export function openRealRun(context: Context, layout: ClusterLayout): OpenRun {
  const config = readConfig(layout);
  if (config === undefined) {
    throw new Failure('Cannot check the invariants of a cluster that runs inside a container');
  }
  const { profile, failures = 'upstream', mitigations } = config;
  const mode = { failures, ...(mitigations && { mitigations }) };
  const { clock, signal } = context;
  const cluster = processCluster(context, layout);
  const options = {
    ...common,
    cluster,
    clock,
    signal,
    profile,
    ...mode,
    seed: 0,
    random: seededRandom(0),
  };
  return new OpenRun({
    play: async (experiment, outside) => ({ ...(await playExperiment(experiment, { ...options, outside })), ...mode }),
    nowMs: () => clock.now(),
  });
}

/** The run goes on only while the cluster's time passes. */
export function openVirtualRun(
  { signal }: Context,
  simulation: Simulation,
  cluster: SimulatedCluster,
  seed: number,
): OpenRun {
  const { profile } = cluster.settings;
  return new OpenRun({
    play: (experiment, outside) =>
      simulation.playOn(cluster, experiment, { ...common, signal, profile, seed, outside }),
    nowMs: () => cluster.world.clock.now(),
  });
}

/** @returns the `CheckResult` as JSON */
export async function saveCheck(context: Context, name: string, result: RunResult): Promise<string> {
  const { page } = await saveRun(context, { ...result, experiment: name });
  const invariants = result.invariants.map(({ id = '', what, verdict = 'held', problems, unchecked }) => ({
    id,
    what,
    verdict,
    problems,
    unchecked,
  }));
  const problems = [
    ...invariants.flatMap(({ id, problems }) => problems.map((problem) => `${id}: ${problem}`)),
    ...result.steps.flatMap(({ what, problem }) => (problem === undefined ? [] : `${what}: ${problem}`)),
  ];
  const checked: CheckResult = { problems, invariants, report: page };
  return JSON.stringify(checked);
}
