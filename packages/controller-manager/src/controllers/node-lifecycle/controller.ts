// Upstream: pkg/controller/nodelifecycle/node_lifecycle_controller.go.

import {
  getCondition,
  isConditionTrue,
  isConflict,
  isNotFound,
  isPodReady,
  type Lease,
  type Node,
  resources,
  type Stored,
  type Taint,
  zoneKeyOf,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { pause, routineClock } from '@wherry/daemon';
import { jsonEqual, rfc3339 } from '@wherry/formats';
import { outageMs } from '../../clients/outage-discount.ts';
import { PodControl } from '../../clients/pod-control.ts';
import { type ZoneMetrics, zoneMetrics } from '../../metrics/zones.ts';
import { forEachConcurrently } from '../../runtime/batches.ts';
import { BY_NODE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import type { Controller } from '../../runtime/controller.ts';
import { NodeWaits } from '../../runtime/node-waits.ts';
import type { Sync } from '../../runtime/sync.ts';
import { type Health, observe } from './health.ts';
import { betaLabels, isBeingEvicted, type NodePlan, planNode, withEviction } from './plan.ts';
import { assessZones, type TokenBucket, takeToken, type Zones } from './zones.ts';

const LEASE_NAMESPACE = 'kube-node-lease';

function hasTaintsAndLabels(node: Stored<Node>, taints: readonly Taint[]): boolean {
  return Object.keys(betaLabels(node)).length === 0 && jsonEqual(taints, node.spec?.taints ?? []);
}

export function startNodeLifecycle(context: ControllerContext): void {
  new NodeLifecycle({ ...context, clock: routineClock(context.clock) }).start();
}

/** Keys are node names. Each node is checked once in every monitor period, and queued whenever it changes. */
class NodeLifecycle {
  readonly #context: ControllerContext;
  readonly #nodes: Informer<Stored<Node>>;
  readonly #leases: Informer<Stored<Lease>>;
  readonly #controller: Controller;
  readonly #recorder: EventRecorder;
  readonly #metrics: ZoneMetrics;
  readonly #waits: NodeWaits;
  readonly #pods = new PodControl();
  readonly #health = new Map<string, Health>();
  readonly #queuedByMonitor = new Set<string>();
  readonly #buckets = new Map<string, TokenBucket>();
  /** Versions of nodes that are Ready and need no write. Only missed heartbeats can change their plan. */
  readonly #settled = new WeakSet<Stored<Node>>();
  #zones: Zones = { counts: new Map(), states: new Map(), rates: new Map(), allDown: false };
  /**
   * The nodes that `#zones` counts as not ready. Only they may get a NoExecute taint: otherwise the first node of a
   * full outage would be tainted before the outage is recognised as one.
   */
  #unready: ReadonlySet<string> = new Set();
  /** When the monitor last ran. Silence is measured up to this time, because a later outage is not yet known. */
  #monitoredMs: number;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#monitoredMs = context.clock.monotonicMs();
    this.#nodes = context.caches.of(resources.nodes);
    this.#leases = context.caches.of(resources.leases);
    this.#controller = context.controller;
    this.#waits = new NodeWaits(context);
    this.#recorder = context.recorder('node-controller');
    this.#metrics = zoneMetrics(context.metrics, () => this.#zones.counts);
  }

  start(): void {
    const { caches, scope } = this.#context;
    this.#controller.watch(this.#nodes, ({ kind, key, object }) => {
      if (kind === 'added') this.#recordEvent(object, 'RegisteredNode', `Registered Node ${key} in Controller`);
      if (kind === 'deleted') {
        this.#health.delete(key);
        this.#waits.removed(key);
        this.#recordEvent(object, 'RemovingNode', `Removing Node ${key} from Controller`);
      }
      return kind === 'deleted' ? [] : [key];
    });
    const needed = [this.#nodes, this.#leases, caches.pods];
    this.#controller.run(needed, (key, sync) => this.#reconcile(key, sync));
    scope.run('node monitor', async (signal) => {
      await Promise.all(needed.map((cache) => cache.synced(signal)));
      do {
        if (this.#context.discountsOutages) await this.#discountOutage(signal);
        this.#monitor();
      } while (await pause(this.#context.clock, this.#context.options.nodeMonitorPeriodMs, signal));
    });
  }

  #recordEvent(node: Stored<Node>, reason: string, message: string): void {
    const text = `Node ${node.metadata.name} event: ${message}`;
    this.#recorder.event(referenceTo(resources.nodes, node), 'Normal', reason, text);
  }

  /** Extends all grace periods by the time in which no heartbeat could reach this process. */
  async #discountOutage(signal: AbortSignal): Promise<void> {
    const { clock } = this.#context;
    const probedMs = new Map<string, number>();
    for (const node of this.#nodes.list()) {
      const health = this.#observe(node, clock.monotonicMs());
      const isMarked = getCondition(node.status?.conditions, 'Ready')?.status === 'Unknown';
      if (!isMarked) probedMs.set(node.metadata.name, health.probedMs);
    }
    const cachedLease = (name: string) => this.#cachedLease(name);
    const monitored = { monitoredMs: this.#monitoredMs, probedMs, cachedLease };
    const unseenMs = await outageMs(this.#context, this.#controller.logger, monitored, signal);
    if (unseenMs === 0) return;
    const nowMs = clock.monotonicMs();
    for (const [name, health] of this.#health) {
      this.#health.set(name, { ...health, probedMs: Math.min(nowMs, health.probedMs + unseenMs) });
    }
  }

  #cachedLease(name: string): Stored<Lease> | undefined {
    return this.#leases.get(`${LEASE_NAMESPACE}/${name}`);
  }

  /** Queues the nodes that may need a write, and updates the zone states that set the eviction rates. */
  #monitor(): void {
    const { clock, options } = this.#context;
    const nodes = this.#nodes.list();
    const monotonicMs = clock.monotonicMs();
    this.#monitoredMs = monotonicMs;
    const unready = new Set<string>();
    for (const node of nodes) {
      const { name } = node.metadata;
      const { probedMs } = this.#observe(node, monotonicMs);
      const isSilent = monotonicMs - probedMs > options.nodeMonitorGracePeriodMs;
      const isReady = isConditionTrue(node.status?.conditions, 'Ready');
      if (isSilent || !isReady) unready.add(name);
      if (isReady) this.#waits.monitored(name, this.#cachedLease(name), probedMs);
    }
    const wasDown = this.#zones.allDown;
    const formerZones = [...this.#zones.counts.keys()];
    this.#zones = assessZones(nodes, ({ metadata }) => !unready.has(metadata?.name ?? ''), options);
    this.#unready = unready;
    const emptyZones = formerZones.filter((zone) => !this.#zones.counts.has(zone));
    for (const zone of emptyZones) this.#buckets.delete(zone);
    if (emptyZones.length > 0) this.#metrics.removeEmptyZones();
    for (const zone of this.#zones.counts.keys()) this.#metrics.addEvictions(zone, 0);
    const { logger } = this.#controller;
    if (!wasDown && this.#zones.allDown)
      logger.info({}, 'Controller detected that all Nodes are not-Ready. Entering master disruption mode');
    if (wasDown && !this.#zones.allDown)
      logger.info({}, 'Controller detected that some Nodes are Ready. Exiting master disruption mode');
    // Upstream counts a node only once its status is written, so an outage in which that failed is no disruption.
    const isMarked = (node: Node) => !isConditionTrue(node.status?.conditions, 'Ready');
    if (wasDown && !this.#zones.allDown && nodes.some(isMarked)) {
      // The control plane was probably partitioned from the nodes: give each of them a full grace period.
      for (const [name, health] of this.#health) this.#health.set(name, { ...health, probedMs: monotonicMs });
    }
    for (const node of nodes) {
      const { name } = node.metadata;
      if (!unready.has(name) && this.#settled.has(node)) continue;
      this.#queuedByMonitor.add(name);
      this.#controller.queue.add(name);
    }
  }

  #observe(node: Stored<Node>, monotonicMs: number): Health {
    const { name } = node.metadata;
    const lease = this.#cachedLease(name);
    const health = observe(this.#health.get(name), { node, lease, nowMs: this.#context.clock.now(), monotonicMs });
    this.#health.set(name, health);
    return health;
  }

  async #reconcile(name: string, sync: Sync): Promise<Outcome | undefined> {
    const isByMonitor = this.#queuedByMonitor.delete(name);
    const node = this.#nodes.get(name);
    if (node === undefined) return undefined;
    const { clock, options } = this.#context;
    const monotonicMs = clock.monotonicMs();
    const health = this.#observe(node, monotonicMs);
    const monitoredMs = this.#monitoredMs;
    const plan = planNode({
      node,
      health,
      monotonicMs: monitoredMs,
      now: rfc3339(clock.now()),
      gracePeriodMs: options.nodeMonitorGracePeriodMs,
      startupGracePeriodMs: options.nodeStartupGracePeriodMs,
      allDown: this.#zones.allDown,
    });
    if (plan.eviction === undefined) this.#waits.notEvicting(name);
    const isReady = plan.conditions.length === 0 && isConditionTrue(node.status?.conditions, 'Ready');
    if (isReady && hasTaintsAndLabels(node, plan.taints)) {
      this.#settled.add(node);
      return undefined;
    }
    const version = await this.#writeConditions(sync, node, plan);
    if (plan.conditions.length > 0) this.#waits.markedUnknown(name, health.probedMs);
    const marked = plan.podsNotReady ? await this.#markPods(sync) : [];
    await this.#writeTaintsAndLabels(sync, node, version, this.#rateLimitedTaints(node, plan, monotonicMs));
    if (isByMonitor && sync.done.length > 0) this.#waits.monitorWrote(name, monitoredMs, [node, ...marked]);
    sync.logPlan([node], plan.why);
    return undefined;
  }

  /** @returns the resourceVersion for further writes to the node */
  async #writeConditions(sync: Sync, node: Stored<Node>, plan: NodePlan): Promise<string> {
    const { name, resourceVersion } = node.metadata;
    if (plan.conditions.length === 0) return resourceVersion;
    // The resourceVersion lets a concurrent status update from the kubelet win.
    const patch = { metadata: { resourceVersion }, status: { conditions: plan.conditions } };
    const options = { subresource: 'status', type: 'strategic' } as const;
    const written = await sync.patch(resources.nodes, node, 'update-status', patch, options);
    if (plan.becameNotReady) {
      const message = `Node ${name} status is now: NodeNotReady`;
      this.#recorder.event(referenceTo(resources.nodes, node), 'Normal', 'NodeNotReady', message);
    }
    return written.metadata.resourceVersion;
  }

  #rateLimitedTaints(node: Stored<Node>, plan: NodePlan, monotonicMs: number): readonly Taint[] {
    const { eviction, taints } = plan;
    if (eviction === undefined) return taints;
    if (isBeingEvicted(taints)) return withEviction(taints, eviction);
    if (!this.#unready.has(node.metadata.name)) return taints;
    const zone = zoneKeyOf(node);
    const rate = this.#zones.rates.get(zone) ?? this.#context.options.nodeEvictionRate;
    const { taken, next } = takeToken(this.#buckets.get(zone), rate, monotonicMs);
    this.#buckets.set(zone, next);
    this.#waits.evicting(node.metadata.name, taken);
    return taken ? withEviction(taints, eviction) : taints;
  }

  async #writeTaintsAndLabels(
    sync: Sync,
    node: Stored<Node>,
    resourceVersion: string,
    taints: readonly Taint[],
  ): Promise<void> {
    if (hasTaintsAndLabels(node, taints)) return;
    const labels = betaLabels(node);
    const isLabelled = Object.keys(labels).length === 0;
    try {
      const patch = { metadata: { resourceVersion, ...(!isLabelled && { labels }) }, spec: { taints } };
      await sync.patch(resources.nodes, node, 'taint', patch);
      if (isBeingEvicted(taints) && !isBeingEvicted(node.spec?.taints ?? []))
        this.#metrics.addEvictions(zoneKeyOf(node), 1);
    } catch (error) {
      if (isNotFound(error)) return;
      if (!isConflict(error)) throw error;
      this.#controller.queue.addRateLimited(sync.key);
    }
  }

  /** Marks the pods of an unreachable node as not ready, which removes them from their Services' endpoints. */
  async #markPods(sync: Sync): Promise<readonly Stored[]> {
    const ready = this.#context.caches.pods.byIndex(BY_NODE, sync.key).filter(isPodReady);
    await forEachConcurrently(ready, async (pod) => {
      this.#recorder.event(referenceTo(resources.pods, pod), 'Warning', 'NodeNotReady', 'Node is not ready');
      const lastTransitionTime = rfc3339(this.#context.clock.now());
      const status = { conditions: [{ type: 'Ready', status: 'False', lastTransitionTime }] };
      await this.#pods.patch(sync, pod, 'mark-not-ready', { metadata: { uid: pod.metadata.uid }, status }, 'status');
    });
    return ready;
  }
}
