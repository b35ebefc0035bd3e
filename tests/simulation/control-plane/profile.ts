import type { FailureMode, Random } from '@wherry/daemon';
import type { ClusterOptions } from '@wherry/simulation';
import type { FaultKind } from './faults.ts';
import { GUARDED, type WorkloadName, workloads } from './load/workloads.ts';
import type { RequestConditions } from './requests.ts';

/** The parameters of a run, drawn from its seed. */
export interface Profile {
  /** Duration of faults and load. */
  readonly seconds: number;
  /** Whether the run goes on until the cluster has converged and is idle. */
  readonly settles: boolean;
  readonly stores: number;
  readonly apiservers: number;
  readonly nodes: number;
  /** Upstream's 15, or enough for a leader to outlast an outage that is longer than the nodes' grace period. */
  readonly leaderLeaseSeconds: number;
  /** The run has one workload of each of these kinds. */
  readonly load: readonly WorkloadName[];
  readonly changeEveryMs: number;
  readonly faultEveryMs: number;
  readonly faults: Readonly<Partial<Record<FaultKind, number>>>;
  readonly requests: RequestConditions;
  /** Of each message, also those to the store. */
  readonly latencyMsMax: number;
  /** How far the watch cache of the first API server is behind the store, until that server restarts. */
  readonly cacheLagMs: number;
  readonly failures: FailureMode;
}

const LOAD = 4;
/** The mitigations can have bugs too. */
const MITIGATED_SHARE = 0.15;

export function drawProfile(random: Random): Profile {
  const one = <T>(...values: readonly T[]): T => values[random.integer(values.length)] as T;
  const names = Object.keys(workloads) as WorkloadName[];
  const load = Array.from({ length: LOAD }, () => names.splice(random.integer(names.length), 1)[0] as WorkloadName);
  // Availability cannot be checked in runs where pods die by themselves.
  const spares = load.includes(GUARDED) || random.next() < 0.3;
  return {
    seconds: 40 + random.integer(60),
    settles: true,
    stores: 1,
    apiservers: one(1, 2),
    nodes: one(3, 4),
    leaderLeaseSeconds: one(15, 15, 15, 45),
    load,
    changeEveryMs: one(2_000, 5_000, 15_000),
    faultEveryMs: one(1_500, 4_000, 12_000),
    faults: {
      killControllers: 4,
      killControllersInWrite: 6,
      stopControllers: 2,
      killScheduler: 2,
      killSchedulerInWrite: 2,
      killApiServer: 2,
      killStore: 1,
      cutOff: 3,
      pause: 1.5,
      apiOutage: 0.5,
      touch: 6,
      killKubelet: 1,
      ...(!spares && { pauseKubelet: 1, killNode: 3, cutOffAllNodes: 0.5, crash: 8, deletePod: 3 }),
    },
    requests: {
      delayMsMax: one(5, 50, 500),
      lostBefore: one(0, 0.01, 0.05),
      lostAfter: one(0, 0.02, 0.1),
      watchMsMax: one(10_000, 60_000, 1_200_000),
      watchLagMsMax: one(5, 100, 2_000),
      expired: one(0, 0.2),
    },
    latencyMsMax: one(0.2, 5, 30),
    cacheLagMs: one(0, 25, 250),
    failures: random.next() < MITIGATED_SHARE ? 'mitigated' : 'upstream',
  };
}

/** With upstream's grace period of 50 s and toleration of 300 s, each run would be ten times as long. */
export function settingsOf({
  stores,
  apiservers,
  nodes,
  leaderLeaseSeconds,
  failures,
}: Profile): Partial<ClusterOptions> {
  const election = [
    `--leader-elect-lease-duration=${leaderLeaseSeconds}s`,
    `--leader-elect-renew-deadline=${leaderLeaseSeconds - 5}s`,
  ];
  const args = {
    apiserver: [
      '--default-not-ready-toleration-seconds=20',
      '--default-unreachable-toleration-seconds=20',
      '--etcd-compaction-interval=30s',
      '--service-node-port-range=30000-30031',
    ],
    'controller-manager': [
      '--node-monitor-period=2s',
      '--node-monitor-grace-period=16s',
      // Not 1: as upstream's, a limiter that has stopped seems to have that rate, and would never be replaced.
      '--node-eviction-rate=2',
      ...election,
    ],
    kubelet: ['--node-lease-duration-seconds=16', '--max-pods=12'],
  };
  return { stores, apiservers, nodes, schedulers: 2, controllerManagers: 2, failures, args };
}
