import type { Timeline } from '../../simulation/store/world/timeline.ts';
import type { Cluster } from '../world/cluster.ts';
import type { Truth, Written } from '../world/truth.ts';
import { checkAvailability } from './availability.ts';
import { checkBudgets } from './budgets.ts';
import { watchIdentities } from './identities.ts';
import { checkJobs } from './jobs.ts';
import { checkLifetimes } from './lifetimes.ts';
import { checkPlacement } from './placement.ts';
import { MEMORY_MS } from './recent.ts';
import { checkReplicas } from './replicas.ts';

/** Looks at each write, when the truth has it already. @throws what has gone wrong */
export type Check = (written: Written) => void;

export interface Scene {
  readonly truth: Truth;
  readonly timeline: Timeline;
  /** Users delete pods by hand. */
  readonly deletesPods: boolean;
  /** Requests of late whose senders do not know whether they were carried out. */
  doubtful(method: string, pathEnd: string): number;
}

/** What must hold at every moment; the first broken promise ends the run. */
export function watchInvariants(cluster: Cluster, timeline: Timeline, deletesPods: boolean): void {
  const { truth, network } = cluster;
  const scene: Scene = {
    deletesPods,
    truth,
    timeline,
    doubtful: (method, pathEnd) =>
      network.lost.filter(
        (lost) => lost.method === method && lost.atMs > timeline.nowMs - MEMORY_MS && lost.path.endsWith(pathEnd),
      ).length,
  };
  watchIdentities(cluster, timeline);
  const checks = [checkAvailability, checkReplicas, checkJobs, checkPlacement, checkLifetimes, checkBudgets].map(
    (make) => make(scene),
  );
  truth.onWrite((written) => {
    try {
      for (const check of checks) check(written);
    } catch (error) {
      timeline.fail(error);
    }
  });
}
