import { type Clock, pause } from '@wherry/daemon';

/** The CPUs of the machine that runs the lab. */
export interface Cpus {
  readonly cores: number;
  /** How many threads run or wait for a core now. */
  runnable(): number;
}

/** How busy the machine was during a run. */
export interface HostLoad {
  readonly cores: number;
  /** The mean number of threads that ran or waited for a core, like a load average over the run. */
  readonly load: number;
  readonly overloaded: boolean;
}

/**
 * Above this load, a thread waits for a core longer than it runs, so times say more about the host than the cluster.
 */
const LOAD_PER_CORE_MAX = 2;
const SAMPLE_MS = 250;

/** Samples the load until `signal` aborts. */
export async function measureLoad(cpus: Cpus, clock: Clock, signal: AbortSignal): Promise<HostLoad> {
  let sum = 0;
  let samples = 0;
  do {
    sum += cpus.runnable();
    samples += 1;
  } while (await pause(clock, SAMPLE_MS, signal));
  const load = Math.round((10 * sum) / samples) / 10;
  return { cores: cpus.cores, load, overloaded: load > LOAD_PER_CORE_MAX * cpus.cores };
}
