import type { Timeline } from '@wherry/simulation';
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

/** Called for each write, after `Truth` has applied it. Throws if an invariant is violated. */
export type Check = (written: Written) => void;

export interface Scene {
  readonly truth: Truth;
  readonly timeline: Timeline;
  /** Users delete pods by hand. */
  readonly deletesPods: boolean;
  /** Counts recent requests whose senders do not know whether they took effect. */
  doubtful(method: string, pathEnd: string): number;
}

/** Checks the invariants at every write. The first violation ends the run. */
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
