import type { SimulatedCluster } from '@wherry/simulation';
import type { OpenWrite, Requests } from '../requests.ts';
import type { StoredObjects, Written } from '../stored-objects.ts';
import { checkAllocations } from './allocations.ts';
import { checkAvailability } from './availability.ts';
import { checkBudgets } from './budgets.ts';
import { checkIdentities } from './identities.ts';
import { checkJobs } from './jobs.ts';
import { checkLifetimes } from './lifetimes.ts';
import { checkNodes } from './nodes.ts';
import { checkPlacement } from './placement.ts';
import { LOOK_MS, MEMORY_MS } from './recent.ts';
import { checkReplicas } from './replicas.ts';

/** Called for each write, after `StoredObjects` has applied it. Throws if an invariant is violated. */
export type Check = (written: Written) => void;

export interface CheckContext {
  readonly cluster: SimulatedCluster;
  readonly stored: StoredObjects;
  readonly requests: Requests;
  /** Users delete pods by hand. */
  readonly deletesPods: boolean;
  /** The time in which caches could catch up: it stands still while a daemon is paused, or the API is down. */
  readonly steadyMs: () => number;
  /** Counts recent requests whose senders do not know whether they took effect. */
  readonly doubtful: (method: string, pathEnd: string) => number;
  /** Calls `look` four times a second, for state that is not in the store. */
  readonly onLook: (look: () => unknown) => void;
}

/** Checks the invariants at every write, and that no daemon crashes. The first violation ends the run. */
export function watchInvariants(parts: Pick<CheckContext, 'cluster' | 'stored' | 'requests' | 'deletesPods'>): void {
  const { cluster, stored, requests } = parts;
  const { timeline } = cluster.world;
  const fail = (error: unknown) => timeline.fail(error);
  const looks: (() => unknown)[] = [];
  let steadyMs = 0;
  const doubtedMs = new WeakMap<OpenWrite, number>();
  const isDoubtful = (write: OpenWrite): boolean => {
    if (!write.hasFailed && write.host.life.isRunning) {
      return false;
    }
    if (!doubtedMs.has(write)) {
      doubtedMs.set(write, steadyMs);
    }
    if (steadyMs < (doubtedMs.get(write) ?? 0) + MEMORY_MS) {
      return true;
    }
    requests.open.delete(write);
    return false;
  };
  const context: CheckContext = {
    ...parts,
    steadyMs: () => steadyMs,
    doubtful: (method, pathEnd) =>
      [...requests.open]
        .filter(isDoubtful)
        .filter(({ request }) => request.method === method && request.path.split('?')[0]?.endsWith(pathEnd)).length,
    onLook: (look) => void looks.push(look),
  };
  const checks = [
    checkAllocations,
    checkAvailability,
    checkBudgets,
    checkIdentities,
    checkJobs,
    checkLifetimes,
    checkNodes,
    checkPlacement,
    checkReplicas,
  ].map((make) => make(context));
  const again = (): void => {
    if (isSteady(cluster)) {
      steadyMs += LOOK_MS;
    }
    for (const write of requests.open) {
      isDoubtful(write);
    }
    for (const look of looks) {
      Promise.resolve(look()).catch(fail);
    }
    timeline.after(LOOK_MS, again);
  };
  again();
  cluster.world.onCrash = (daemon, cause) =>
    fail(new Error(`${daemon} has crashed: ${cause instanceof Error ? cause.stack : cause}`, { cause }));
  stored.onWrite((written) => {
    try {
      for (const check of checks) {
        check(written);
      }
    } catch (error) {
      fail(error);
    }
  });
}

function isSteady({ processes }: SimulatedCluster): boolean {
  const all = [...processes.values()].filter(({ spec }) => spec.node === undefined);
  const runs = (kind: string) => all.some(({ spec, state }) => spec.kind === kind && state === 'running');
  return runs('store') && runs('apiserver') && all.every(({ state }) => state !== 'paused');
}
