import { mitigationNames } from '@wherry/daemon';
import type { Experiment } from '../experiments/experiment.ts';
import type { Script } from './script.ts';

export type Cluster = Experiment['cluster'];

const storeSizes = { store: [3, 3, 3, 5], workloads: [1, 1, 3], users: [1] };
const serverCounts = { store: [1, 2, 2, 2], workloads: [1, 2], users: [1] };

/**
 * Draws a trial's cluster. Its logs and histories are short, so that snapshots, compactions and 410 are common, and its
 * nodes are given up soon, because virtual time costs CPU.
 * @param focus a trial about the store has several members and no nodes, and one about users has one of each daemon
 * @param isMitigated whether it has every mitigation. Otherwise it rarely has a few.
 */
export function drawCluster(script: Script, focus: 'store' | 'workloads' | 'users', isMitigated = false): Cluster {
  const mitigations = mitigationNames.filter(() => script.happens(0.3));
  const toleration = script.between(2, 12);
  const graceSeconds = script.pick(16, 20);
  return {
    stores: script.pick(...storeSizes[focus]),
    apiservers: script.pick(...serverCounts[focus]),
    schedulers: focus === 'workloads' ? script.pick(1, 1, 2) : 1,
    controllerManagers: focus === 'workloads' ? script.pick(1, 1, 2) : 1,
    nodes: focus === 'store' ? 0 : script.pick(2, 3, 3, focus === 'users' ? 3 : 4),
    hollowNodes: 0,
    ...(isMitigated && { failures: 'mitigated' }),
    ...(!isMitigated && script.happens(0.15) && { mitigations }),
    etcdArg: [
      `snapshot-count=${script.pick(30, 200, focus === 'store' ? 60 : 10_000)}`,
      `snapshot-catchup-entries=${script.pick(0, 20, focus === 'store' ? 5 : 5_000)}`,
    ],
    kubeApiserverArg: [
      `etcd-compaction-interval=${script.pick('3s', '15s', '5m')}`,
      `default-not-ready-toleration-seconds=${toleration}`,
      `default-unreachable-toleration-seconds=${toleration}`,
    ],
    kubeControllerManagerArg: [`node-monitor-grace-period=${graceSeconds}s`],
    kubeletArg: [`node-lease-duration-seconds=${graceSeconds}`],
  };
}
