import type { Outcome } from './outcome.ts';
import { ControlPlaneSimulation, type SimulationOptions } from './simulation.ts';

/** Runs the simulation for one seed. */
export async function runSeed(seed: number, options: SimulationOptions = {}): Promise<Outcome> {
  const simulation = new ControlPlaneSimulation(seed, options);
  let failure: string | undefined;
  try {
    await simulation.run();
  } catch (error) {
    failure = error instanceof Error ? error.message : String(error);
  }
  const { cluster, faults, requests } = simulation;
  const { timeline, trace } = cluster.world;
  return {
    seed,
    simulatedMs: timeline.nowMs,
    requests: requests.count,
    faults: faults.count,
    hash: trace.hash,
    failure,
  };
}
