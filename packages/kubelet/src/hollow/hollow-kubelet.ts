// One hollow node. Pod sync, status and lease are the real kubelet's; only what would touch a machine is simulated.
// Upstream: pkg/kubemark/hollow_kubelet.go.

import { isConditionTrue, type Node, type NodeSystemInfo, podCidrsOf, quantityToNumber } from '@wherry/api';
import type { ApiClient, Informer } from '@wherry/client';
import { type Clock, jitter, type Logger, type Metrics, type Random, type Scope } from '@wherry/daemon';
import { assemble, type SharedDependencies } from '../assembly/assemble.ts';
import type { Semaphore } from '../concurrency/semaphore.ts';
import { describeNode, type KubeletConfig } from '../config/kubelet-config.ts';
import { configz } from '../config/plan/configz.ts';
import type { OnMissingNode } from '../node/missing-node.ts';
import { keepNodeLease, type LeaseRetry, leasePeriodMs } from '../node/node-lease.ts';
import { NodeStatusManager } from '../node/node-status-manager.ts';
import { STATUS_REPORT } from '../node/waits.ts';
import type { ServedNode } from '../server/routes.ts';
import { nodeStats } from '../stats/node-stats.ts';
import { hollowAdapters } from './adapters.ts';
import type { HollowDefaults } from './plan/behaviour.ts';
import { HollowRuntime } from './runtime/hollow-runtime.ts';
import { simulateDevices } from './simulated-devices.ts';

export interface HollowKubeletOptions {
  readonly config: KubeletConfig;
  readonly defaults: HollowDefaults;
  /** Impersonates this node. */
  readonly client: ApiClient;
  /** Impersonates this node too, but has no request limit. */
  readonly heartbeatClient: ApiClient;
  /** Shared by all nodes of the process. */
  readonly nodes: Informer<Node>;
  readonly shared: SharedDependencies;
  /** Limits concurrent writes of Node objects, across all nodes. */
  readonly nodeWrites: Semaphore;
  readonly onMissingNode: OnMissingNode;
  readonly leaseRetry: LeaseRetry;
  readonly architecture: string;
  readonly systemInfo: () => Promise<NodeSystemInfo>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly scope: Scope;
}

export interface HollowKubelet {
  readonly served: ServedNode;
  /** Whether this process has reported the node as Ready. */
  isReady(): boolean;
  /** Called with the node's current object; undefined if it has none. */
  nodeChanged(node: Node | undefined): void;
}

/**
 * The nodes renew their leases in this many groups, whose writes share fsyncs and wake-ups. An idle cluster of 5,000 nodes
 * with three stores then takes 0.7 cores instead of 1.5.
 */
const LEASE_GROUPS = 40;
/** Jitter, so that the status reports of nodes that started together drift apart. */
const REPORT_SHARE_MIN = 0.8;

export async function startHollowKubelet(options: HollowKubeletOptions): Promise<HollowKubelet> {
  const { config, client, nodes, shared, architecture, clock, random, logger, metrics, scope } = options;
  const { nodeName } = config;
  const ownReportMs = jitter(random, STATUS_REPORT.ms * REPORT_SHARE_MIN, 1 / REPORT_SHARE_MIN - 1);
  // A hollow node has no machine. Its disk is as large as its memory.
  const memoryBytes = quantityToNumber(config.memory ?? '1Gi');
  const description = describeNode(config, { cpuMillis: 1_000, memoryBytes, diskBytes: memoryBytes, architecture });
  const runtime = new HollowRuntime({ clock, random, defaults: options.defaults });
  const adapters = { client, ...hollowAdapters(runtime, options), clock, random, logger, metrics, scope };
  const { workers, cache, network, probes } = await assemble(config, adapters, description, shared, scope);
  const nodeStatus = new NodeStatusManager({
    client: options.heartbeatClient,
    nodes,
    runtime,
    clock,
    logger,
    events: discardEvents,
    description,
    register: true,
    onMissingNode: options.onMissingNode,
    random,
    runtimeWaitMs: 0,
    // Every change on a hollow node triggers `checkNow`, so there is no need to poll.
    checkMs: ownReportMs + 1_000,
    reportMs: ownReportMs,
    writes: options.nodeWrites,
    systemInfo: options.systemInfo,
    health: () =>
      Promise.resolve({ pressures: [], problems: [network?.problem].filter((problem) => problem !== undefined) }),
  });
  await network?.start();
  scope.run('node status', (signal) => nodeStatus.run(signal));
  const periodMs = leasePeriodMs(config.leaseSeconds);
  const lease = { nodeName, durationSeconds: config.leaseSeconds, node: () => nodeStatus.node };
  scope.run('node lease', async (signal) => {
    await nodeStatus.registered;
    const timing = {
      firstWaitMs: random.next() * periodMs,
      retry: options.leaseRetry,
      random,
      alignMs: periodMs / LEASE_GROUPS,
    };
    await keepNodeLease({ client: options.heartbeatClient, clock, logger, ...lease, ...timing }, signal);
  });
  cache.start();
  scope.run('pods', (signal) => workers.start(signal));
  const publishDevices = simulateDevices({ client, clock, logger, scope });
  const nodeChanged = (node: Node | undefined) => {
    if (node !== undefined) {
      publishDevices(node);
    }
    const cidrs = podCidrsOf(node);
    const hadNetwork = network?.problem === undefined;
    scope.run('node network', async () => {
      if (cidrs.length > 0) {
        await network?.setPodCidrs(cidrs);
      }
      const hasNetwork = network?.problem === undefined;
      if (hasNetwork && !hadNetwork) {
        workers.wakeAll();
      }
      // The Ready condition is out of date: the pod CIDR has just arrived, or the node controller marked the node as
      // lost.
      if (node !== undefined && hasNetwork !== isConditionTrue(node.status?.conditions, 'Ready')) {
        nodeStatus.checkNow();
      }
    });
  };
  nodeChanged(nodes.get(nodeName));
  const directory = {
    find: workers.find.bind(workers),
    list: () => workers.list(),
    runtimePod: (uid: string) => cache.get(uid),
  };
  const isReady = () => nodeStatus.hasReported && isConditionTrue(nodes.get(nodeName)?.status?.conditions, 'Ready');
  const stats = nodeStats({
    description,
    directory,
    runtime,
    clock,
    logger,
    probes: () => probes.families(),
    place: undefined,
  });
  const configuration = configz(config);
  const served = { nodeName, directory, runtime, stats, configuration, logFolder: undefined, isHollow: true };
  return { served, isReady, nodeChanged };
}

/** Hollow nodes record no events about themselves; the node controller records the important ones. */
const discardEvents = { event: () => undefined };
