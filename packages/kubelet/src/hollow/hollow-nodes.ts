// Many hollow nodes in one process. They share one connection pool, one pod watch, one node watch, one set of status
// writers and one event recorder.

import { type Node, type NodeSystemInfo, resources, type Stored, type Taint } from '@wherry/api';
import {
  ApiClient,
  ClientThrottle,
  EventRecorder,
  InformerFactory,
  type RequestLimit,
  type Transport,
} from '@wherry/client';
import {
  type Clock,
  type FaultInjector,
  Health,
  type Logger,
  type Metrics,
  type Mitigated,
  type Random,
  type Scope,
} from '@wherry/daemon';
import { boundPods } from '../apiclient/pod-source.ts';
import { failureChoices } from '../assembly/mitigations.ts';
import { Semaphore } from '../concurrency/semaphore.ts';
import type { KubeletConfig } from '../config/kubelet-config.ts';
import type { PullLimits } from '../images/pull-queue.ts';
import { PodCounters } from '../metrics/pod-counters.ts';
import { podTimings } from '../metrics/pod-timings.ts';
import { EventedPleg } from '../pods/pleg/evented-pleg.ts';
import { RunningCounts } from '../pods/pleg/running-counts.ts';
import { StatusManager } from '../pods/status-manager.ts';
import type { ServedNode } from '../server/routes.ts';
import { type HollowKubelet, startHollowKubelet } from './hollow-kubelet.ts';
import { hollowAddress } from './plan/address.ts';
import type { HollowDefaults } from './plan/behaviour.ts';
import { podProjection } from './pod-projection.ts';
import { PodsByNode, podIndexers } from './pods-by-node.ts';
import { type EventBudget, RateLimitedEvents } from './rate-limited-events.ts';
import { rateLimitedLogger } from './rate-limited-logger.ts';
import { SilentNodes } from './silent-nodes.ts';

export interface HollowNodesConfig {
  readonly count: number;
  readonly prefix: string;
  /** CIDR of their addresses. */
  readonly network: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
  readonly podsMax: number;
  /** The amounts are Kubernetes quantities. */
  readonly cpu: string;
  readonly memory: string;
  readonly port: number;
  readonly leaseSeconds: number;
  readonly defaults: HollowDefaults;
  readonly pulls?: PullLimits;
  /** The limit of each node's own requests. */
  readonly requestLimit?: RequestLimit | undefined;
  readonly statusWriters: number;
  readonly events: EventBudget;
}

export interface HollowNodesAdapters extends Mitigated {
  readonly transport: Transport;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly scope: Scope;
  readonly faults?: FaultInjector | undefined;
  /** What all nodes report is that of the machine that simulates them. */
  readonly architecture: string;
  readonly systemInfo: () => Promise<NodeSystemInfo>;
}

export interface HollowNodes {
  readonly health: Health;
  readonly servedAt: (address: string) => ServedNode | undefined;
}

/** Concurrent writes of Node objects, limited to leave capacity for the API server's other clients. */
const NODE_WRITES_MAX = 16;
/**
 * Concurrent requests for leases and events. On a busy machine each takes a second or more, and with 157 at once the
 * leases of 5,000 nodes queued here until they expired. With 64 status writers, 400 fit the transport's 512 connections.
 */
const otherRequestsMax = (nodes: number): number => Math.min(400, Math.max(16, Math.ceil(nodes / 12)));

/** Returns at once: the API server need not be up yet. */
export function startHollowNodes(config: HollowNodesConfig, adapters: HollowNodesAdapters): HollowNodes {
  const { architecture, clock, random, metrics } = adapters;
  const logger = rateLimitedLogger(adapters.logger, clock);
  const transport = boundedTransport(adapters.transport, NODE_WRITES_MAX + otherRequestsMax(config.count));
  // Statuses have their own queue, so leases and statuses never wait behind thousands of each other.
  const statusTransport = boundedTransport(adapters.transport, config.statusWriters);
  const scope = adapters.scope.child('hollow-nodes', (work, error) =>
    logger.error({ err: error, work }, 'background work failed'),
  );
  const names = Array.from({ length: config.count }, (_, index) => `${config.prefix}-${index + 1}`);
  const silent = new SilentNodes(adapters.faults?.registry, config.prefix, (name) =>
    kubelets.get(name)?.nodeChanged(nodes.get(name)),
  );
  const clientOn = (shared: Transport, name: string) => impersonateNode(silent.transportOf(name, shared), name);
  const clients = new Map(names.map((name) => [name, clientOn(transport, name)]));
  const own = new ApiClient(transport);
  const clientOf = (name: string): ApiClient => clients.get(name) ?? own;
  const limited = limitedClients(names, (name) => clientOn(statusTransport, name), config.requestLimit, {
    clock,
    logger,
    metrics,
  });
  const statusClientOf = (name: string): ApiClient => limited.get(name) ?? clientOn(statusTransport, name);
  const isOurs = (name: string): boolean => clients.has(name);
  const factory = new InformerFactory({ ...adapters, client: new ApiClient(adapters.transport), logger, scope });
  const pods = factory.informer(boundPods, {
    fieldSelector: 'spec.nodeName!=',
    indexers: podIndexers,
    project: podProjection(isOurs),
    interned: true,
  });
  const nodes = factory.informer(resources.nodes, { project: nodeProjection(isOurs), interned: true });
  const recorder = new EventRecorder({ client: own, clock, random, logger, scope, component: 'kubelet' });
  const choices = failureChoices(adapters);
  const writing = { ...choices.status, writers: config.statusWriters };
  const status = new StatusManager({ client: statusClientOf, pods, clock, logger, scope, ...writing });
  status.start();
  let info: Promise<NodeSystemInfo> | undefined;
  const systemInfo = () => {
    info ??= adapters.systemInfo();
    return info;
  };
  const podsByNode = new PodsByNode(pods);
  const nodeWrites = new Semaphore(NODE_WRITES_MAX);
  const { defaults } = config;
  const common = {
    nodes,
    nodeWrites,
    onMissingNode: choices.onMissingNode,
    leaseRetry: choices.hollowLeaseRetry,
    defaults,
    architecture,
    systemInfo,
    clock,
    random,
    logger,
    metrics,
  };
  const shared = {
    // A hollow runtime is in this process. Polling it would only cost a timer for each idle node.
    Pleg: EventedPleg,
    lengthOf: choices.lengthOf,
    services: () => [],
    status,
    counts: new RunningCounts(metrics),
    timings: podTimings(metrics),
    counters: new PodCounters(metrics),
    admission: undefined,
  };
  const events = new RateLimitedEvents(config.events, clock, metrics);
  const kubelets = new Map<string, HollowKubelet>();
  const byAddress = new Map<string, HollowKubelet>();
  scope.run('start nodes', async (signal) => {
    // One list tells which nodes exist already, instead of a request for each node.
    await nodes.synced(signal);
    for (const [index, name] of names.entries()) {
      const ip = hollowAddress(config.network, index);
      const sink = events.limit((regarding, type, reason, message) => {
        if (!silent.has(name)) {
          recorder.event(regarding, type, reason, message, name);
        }
      });
      const kubelet = await startHollowKubelet({
        ...common,
        config: kubeletConfig(config, name, ip),
        client: limited.get(name) ?? clientOf(name),
        heartbeatClient: clientOf(name),
        shared: { ...shared, pods: podsByNode.of(name), events: { event: sink } },
        scope: scope.child(name),
      });
      kubelets.set(name, kubelet);
      byAddress.set(ip, kubelet);
    }
    nodes.onChange(({ kind, key, object }) => {
      if (kind !== 'deleted') {
        kubelets.get(key)?.nodeChanged(object);
      }
    });
  });
  return { health: createHealth(config.count, kubelets), servedAt: (address) => byAddress.get(address)?.served };
}

/** A client with a token bucket for each node, or none if there is no limit. */
function limitedClients(
  names: readonly string[],
  clientOf: (name: string) => ApiClient,
  limit: RequestLimit | undefined,
  host: Pick<HollowNodesAdapters, 'clock' | 'logger' | 'metrics'>,
): ReadonlyMap<string, ApiClient> {
  if (limit === undefined) {
    return new Map();
  }
  const throttle = new ClientThrottle(host);
  return new Map(names.map((name) => [name, throttle.limited(clientOf(name), limit)]));
}

/** Ready once all nodes have been Ready at the same time. Later failures of single nodes show in the API. */
function createHealth(count: number, kubelets: ReadonlyMap<string, HollowKubelet>): Health {
  const health = new Health();
  let allWereReady = false;
  health.addReady('hollow-nodes', () => {
    if (allWereReady) {
      return undefined;
    }
    const ready = [...kubelets.values()].filter((kubelet) => kubelet.isReady()).length;
    allWereReady = ready === count;
    return allWereReady ? undefined : `${ready} of ${count} nodes are Ready`;
  });
  return health;
}

/** Keeps only the identity of other processes' nodes. */
function nodeProjection(isOurs: (name: string) => boolean): (node: Stored<Node>) => Node {
  return (node) => {
    const { name, uid, resourceVersion } = node.metadata;
    return isOurs(name) ? node : { metadata: { name, uid, resourceVersion } };
  };
}

function kubeletConfig(config: HollowNodesConfig, nodeName: string, nodeIp: string): KubeletConfig {
  return {
    nodeName,
    nodeIps: [nodeIp],
    labels: config.labels,
    taints: config.taints,
    register: true,
    rootDirectory: '',
    resolvConf: '',
    clusterDns: [],
    clusterDomain: 'cluster.local',
    clusterCidrs: [],
    podCidrs: [],
    podsMax: config.podsMax,
    cpu: config.cpu,
    memory: config.memory,
    capacityDivisor: 1,
    port: config.port,
    statusCheckMs: 0,
    leaseSeconds: config.leaseSeconds,
    drainMs: 0,
    allowedUnsafeSysctls: [],
    manifestPath: undefined,
    ...(config.pulls && { pulls: config.pulls }),
    imageGc: { high: 1, low: 1, ageMsMin: 0 },
    eviction: { thresholds: [], transitionMs: 0, softGraceMs: 0 },
    shutdown: { allMs: 0, criticalMs: 0 },
  };
}

/**
 * Limits the requests in flight. Each holds a connection, which costs the API server more memory than a node does.
 * A watch counts only until its response begins.
 */
function boundedTransport(transport: Transport, requestsMax: number): Transport {
  const semaphore = new Semaphore(requestsMax);
  return {
    request: (request) => semaphore.run(() => transport.request(request)),
    close: () => transport.close(),
  };
}

/**
 * A client that impersonates a node. The process's own identity may do little more than impersonate its nodes, so each
 * request is authorized exactly as that node's kubelet would be.
 */
function impersonateNode(transport: Transport, nodeName: string): ApiClient {
  const names = { 'impersonate-user': `system:node:${nodeName}`, 'impersonate-group': 'system:nodes' };
  return new ApiClient({
    request: (request) => transport.request({ ...request, headers: Object.assign({}, request.headers, names) }),
    close: () => Promise.resolve(),
  });
}
