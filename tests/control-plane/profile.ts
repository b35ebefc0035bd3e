import type { Random } from '@wherry/daemon';
import type { FaultKind } from './faults.ts';
import { GUARDED, type WorkloadName, workloads } from './load/workloads.ts';
import type { NetworkConditions } from './world/network.ts';
import type { StoreConditions } from './world/slow-store.ts';

/** The parameters of a run, drawn from its seed. */
export interface Profile {
  /** Duration of faults and load. */
  readonly seconds: number;
  readonly apiServers: number;
  readonly nodes: number;
  /** The run has one workload of each of these kinds. */
  readonly load: readonly WorkloadName[];
  readonly changeEveryMs: number;
  readonly faultEveryMs: number;
  readonly faults: Readonly<Record<FaultKind, number>>;
  readonly network: NetworkConditions;
  readonly store: StoreConditions;
}

const fine: NetworkConditions = {
  delayMsMax: 5,
  lostBefore: 0,
  lostAfter: 0,
  watchMs: 600_000,
  watchLagMsMax: 5,
  expired: 0,
};
export const fineNetwork = (): NetworkConditions => ({ ...fine });
export const fineStore = (): StoreConditions => ({ delayMsMax: 2, unknown: 0, watchLagMsMax: 0 });

const LOAD = 4;

const noFaults: Profile['faults'] = {
  killControllers: 0,
  killControllersInWrite: 0,
  stopControllers: 0,
  killScheduler: 0,
  killSchedulerInWrite: 0,
  killApiServer: 0,
  cutOff: 0,
  touch: 0,
  killNode: 0,
  crash: 0,
  deletePod: 0,
};
export const onlyCuts: Profile['faults'] = { ...noFaults, cutOff: 1 };

export function drawProfile(random: Random): Profile {
  const one = <T>(...values: readonly T[]): T => values[random.integer(values.length)] as T;
  const names = Object.keys(workloads) as WorkloadName[];
  const load = Array.from({ length: LOAD }, () => names.splice(random.integer(names.length), 1)[0] as WorkloadName);
  // Availability cannot be checked in runs where pods die by themselves.
  const spares = load.includes(GUARDED) || random.next() < 0.3;
  return {
    seconds: 40 + random.integer(60),
    apiServers: one(1, 2),
    nodes: one(3, 4),
    load,
    changeEveryMs: one(2_000, 5_000, 15_000),
    faultEveryMs: one(1_500, 4_000, 12_000),
    faults: {
      killControllers: 4,
      killControllersInWrite: 6,
      stopControllers: 2,
      killScheduler: 2,
      killSchedulerInWrite: 2,
      killApiServer: 3,
      cutOff: 3,
      touch: 6,
      killNode: spares ? 0 : 3,
      crash: spares ? 0 : 8,
      deletePod: spares ? 0 : 3,
    },
    network: {
      delayMsMax: one(5, 50, 500),
      lostBefore: one(0, 0.01, 0.05),
      lostAfter: one(0, 0.02, 0.1),
      watchMs: one(5_000, 30_000, 600_000),
      watchLagMsMax: one(5, 100, 2_000),
      expired: one(0, 0.2),
    },
    store: { delayMsMax: one(2, 20, 200), unknown: one(0, 0.02), watchLagMsMax: one(0, 50, 500) },
  };
}
