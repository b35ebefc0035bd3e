import { type SimulationOptions, StoreSimulation } from './simulation.ts';

export interface Outcome {
  readonly seed: number;
  readonly simulatedMs: number;
  /** The numbers of successful requests and of faults. */
  readonly answered: number;
  readonly faults: number;
  /** A hash of all events; equal for identical runs. */
  readonly hash: string;
  /** Undefined if every invariant held. */
  readonly failure: string | undefined;
}

/** Runs the simulation for one seed. */
export async function runSeed(seed: number, options: SimulationOptions = {}): Promise<Outcome> {
  const simulation = new StoreSimulation(seed, options);
  let failure: string | undefined;
  try {
    await simulation.run();
  } catch (error) {
    failure = error instanceof Error ? error.message : String(error);
  }
  const { timeline, clients, faults, trace } = simulation;
  const answered = clients.operations.filter(({ endedMs }) => endedMs !== undefined).length;
  return { seed, simulatedMs: timeline.nowMs, answered, faults: faults.count, hash: trace.hash, failure };
}

/** The command that replays a run and prints its events. */
export function replayCommand(seed: number): string {
  return `npm run simulate -- --seed ${seed}`;
}
