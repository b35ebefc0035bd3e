// Upstream: pkg/controller/nodelifecycle/node_lifecycle_controller.go.

import {
  getCondition,
  isConditionTrue,
  isConflict,
  isNotFound,
  isPodReady,
  type Lease,
  type Node,
  type Pod,
  resources,
  type Stored,
  type Taint,
  zoneKeyOf,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { pause, routineClock } from '@wherry/daemon';
import { jsonEqual, rfc3339 } from '@wherry/formats';
import { type CheckedNode, LEASE_NAMESPACE, leaseCheckOf } from '../../clients/lease-check.ts';
import { PodControl } from '../../clients/pod-control.ts';
import { type ZoneMetrics, zoneMetrics } from '../../metrics/zones.ts';
import { forEachConcurrently } from '../../runtime/batches.ts';
import { BY_NODE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import type { Controller } from '../../runtime/controller.ts';
import { NodeWaits } from '../../runtime/node-waits.ts';
import type { Sync } from '../../runtime/sync.ts';
import { type Health, observe } from './health.ts';
import { type Limiter, newLimiter, swapLimiter, takeToken, untilTokenMs } from './limiter.ts';
import { betaLabels, isBeingEvicted, type NodePlan, planNode, verbOfWrite, withEviction } from './plan.ts';
import { assessZones, type Zones, zoneStateNames } from './zones.ts';

/** A check takes time, so a grace period that is a multiple of the monitor's period has passed at that check. */
const CHECK_MS = 1;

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
  /** The nodes that this process has changed from Ready, until all their pods are marked. Upstream's `nodesToRetry`. */
  readonly #withPodsToMark = new Set<string>();
  readonly #queuedByMonitor = new Set<string>();
  /** The reconciles that the monitor has queued, while they run. */
  readonly #checks = new Set<Promise<unknown>>();
  readonly #limiters = new Map<string, Limiter>();
  /** Versions of nodes that are Ready and need no write. Only missed heartbeats can change their plan. */
  readonly #settled = new WeakSet<Stored<Node>>();
  #zones: Zones = { counts: new Map(), states: new Map(), rates: new Map(), allDown: false };
  /**
   * The nodes that `#zones` counts as not ready. Only they may get a NoExecute taint: otherwise the first node of a
   * full outage would be tainted before the outage is recognised as one.
   */
  #unready: ReadonlySet<string> = new Set();
  /** The nodes that the monitor's last pass could not judge. They count for no zone, and are not marked. */
  #skipped: ReadonlySet<string> = new Set();
  /** When the monitor last ran. Silence is measured up to this time. */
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
      if (kind === 'added') {
        this.#recordEvent(object, 'RegisteredNode', `Registered Node ${key} in Controller`);
      }
      if (kind === 'deleted') {
        this.#health.delete(key);
        this.#withPodsToMark.delete(key);
        this.#waits.removed(key);
        this.#recordEvent(object, 'RemovingNode', `Removing Node ${key} from Controller`);
      }
      return kind === 'deleted' ? [] : [key];
    });
    const needed = [this.#nodes, this.#leases, caches.pods];
    this.#controller.run(needed, (key, sync) => {
      if (!this.#queuedByMonitor.delete(key)) {
        return this.#reconcile(key, sync, false);
      }
      const check = this.#reconcile(key, sync, true).finally(() => this.#checks.delete(check));
      this.#checks.add(check);
      return check;
    });
    scope.run('node monitor', async (signal) => {
      await this.#controller.started(needed, signal);
      const leaseCheck = leaseCheckOf(this.#context);
      do {
        const monotonicMs = this.#context.clock.monotonicMs();
        const nodes = this.#nodes.list().map((node) => this.#checked(node, monotonicMs));
        this.#skipped = await leaseCheck.skipped(nodes, signal);
        this.#monitor(monotonicMs);
        await this.#checksEnded(signal);
      } while (await pause(this.#context.clock, this.#context.options.nodeMonitorPeriodMs, signal));
    });
  }

  /** Upstream's monitor makes its writes itself, so its period begins when they have ended. */
  async #checksEnded(signal: AbortSignal): Promise<void> {
    while ((await pause(this.#context.clock, CHECK_MS, signal)) && this.#checks.size > 0) {
      await Promise.allSettled(this.#checks);
    }
  }

  #recordEvent(node: Stored<Node>, reason: string, message: string): void {
    const text = `Node ${node.metadata.name} event: ${message}`;
    this.#recorder.event(referenceTo(resources.nodes, node), 'Normal', reason, text);
  }

  #checked(node: Stored<Node>, monotonicMs: number): CheckedNode {
    const { nodeMonitorGracePeriodMs, nodeStartupGracePeriodMs } = this.#context.options;
    const { probedMs, leaseVersion } = this.#observe(node, monotonicMs);
    const hasReported = getCondition(node.status?.conditions, 'Ready') !== undefined;
    const graceMs = hasReported ? nodeMonitorGracePeriodMs : nodeStartupGracePeriodMs;
    return { name: node.metadata.name, isSilent: monotonicMs - probedMs > graceMs, leaseVersion };
  }

  #cachedLease(name: string): Stored<Lease> | undefined {
    return this.#leases.get(`${LEASE_NAMESPACE}/${name}`);
  }

  /** Queues the nodes that may need a write, and updates the zone states that set the eviction rates. */
  #monitor(monotonicMs: number): void {
    const { options } = this.#context;
    const nodes = this.#nodes.list().filter(({ metadata }) => !this.#skipped.has(metadata.name));
    this.#monitoredMs = monotonicMs;
    const unready = new Set<string>();
    for (const node of nodes) {
      const { name } = node.metadata;
      const { probedMs } = this.#observe(node, monotonicMs);
      const isSilent = monotonicMs - probedMs > options.nodeMonitorGracePeriodMs;
      const isReady = isConditionTrue(node.status?.conditions, 'Ready');
      if (isSilent || !isReady) {
        unready.add(name);
      }
      if (isReady) {
        this.#waits.monitored(name, this.#cachedLease(name), probedMs);
      }
    }
    const before = this.#zones;
    const wasDown = before.allDown;
    const formerZones = [...this.#zones.counts.keys()];
    this.#zones = assessZones(nodes, ({ metadata }) => !unready.has(metadata?.name ?? ''), options);
    this.#unready = unready;
    const emptyZones = formerZones.filter((zone) => !this.#zones.counts.has(zone));
    for (const zone of emptyZones) {
      this.#limiters.delete(zone);
    }
    this.#setRates(monotonicMs);
    if (emptyZones.length > 0) {
      this.#metrics.removeEmptyZones();
    }
    for (const zone of this.#zones.counts.keys()) {
      this.#metrics.addEvictions(zone, 0);
    }
    this.#logZoneChanges(before);
    // Upstream counts a node only once its status is written, so an outage in which that failed is no disruption.
    const isMarked = (node: Node) => !isConditionTrue(node.status?.conditions, 'Ready');
    if (wasDown && !this.#zones.allDown && nodes.some(isMarked)) {
      // The control plane was probably partitioned from the nodes: give each of them a full grace period.
      for (const [name, health] of this.#health) {
        this.#health.set(name, { ...health, probedMs: monotonicMs });
      }
    }
    for (const node of nodes) {
      const { name } = node.metadata;
      if (!unready.has(name) && this.#settled.has(node)) {
        continue;
      }
      this.#queuedByMonitor.add(name);
      this.#controller.queue.add(name);
    }
  }

  /** A zone's state sets its eviction rate, and nothing in the API shows it. */
  #logZoneChanges(before: Zones): void {
    const { logger } = this.#controller;
    const { allDown, states } = this.#zones;
    if (allDown && !before.allDown) {
      logger.info({}, 'Controller detected that all Nodes are not-Ready. Entering master disruption mode');
      return;
    }
    if (before.allDown && !allDown && states.size > 0) {
      logger.info({}, 'Controller detected that some Nodes are Ready. Exiting master disruption mode');
      return;
    }
    for (const [zone, state] of states) {
      if (state !== before.states.get(zone)) {
        logger.info({ zone, newState: zoneStateNames[state] }, 'Controller detected that zone is now in new state');
      }
    }
  }

  #setRates(monotonicMs: number): void {
    for (const [zone, rate] of this.#zones.rates) {
      this.#limiters.set(
        zone,
        swapLimiter(this.#limiterOf(zone, monotonicMs), this.#zones.allDown ? 0 : rate, monotonicMs),
      );
    }
  }

  #limiterOf(zone: string, monotonicMs: number): Limiter {
    const rate = this.#context.options.nodeEvictionRate;
    return this.#limiters.get(zone) ?? swapLimiter(newLimiter(rate, monotonicMs), rate, monotonicMs);
  }

  /** @param isKept whether a new heartbeat counts from now. Upstream's count from the monitor's next check. */
  #observe(node: Stored<Node>, monotonicMs: number, isKept = true): Health {
    const { name } = node.metadata;
    const lease = this.#cachedLease(name);
    const health = observe(this.#health.get(name), { node, lease, nowMs: this.#context.clock.now(), monotonicMs });
    if (isKept) {
      if (!this.#health.has(name)) {
        this.#controller.logger.info({ node: name }, 'Missing timestamp for Node. Assuming now as a timestamp');
      }
      this.#health.set(name, health);
    }
    return health;
  }

  async #reconcile(name: string, sync: Sync, isByMonitor: boolean): Promise<Outcome | undefined> {
    const node = this.#nodes.get(name);
    if (node === undefined) {
      return undefined;
    }
    const { clock, options } = this.#context;
    const monotonicMs = clock.monotonicMs();
    const health = this.#observe(node, monotonicMs, false);
    const monitoredMs = this.#monitoredMs;
    const plan = planNode({
      node,
      health,
      monotonicMs: this.#skipped.has(name) ? health.probedMs : monitoredMs,
      now: rfc3339(clock.now()),
      gracePeriodMs: options.nodeMonitorGracePeriodMs,
      startupGracePeriodMs: options.nodeStartupGracePeriodMs,
      allDown: this.#zones.allDown,
      isBetweenChecks: !isByMonitor,
    });
    if (plan.eviction === undefined) {
      this.#waits.notEvicting(name);
    }
    const isReady = plan.conditions.length === 0 && isConditionTrue(node.status?.conditions, 'Ready');
    if (isReady) {
      this.#withPodsToMark.delete(name);
    }
    if (isReady && hasTaintsAndLabels(node, plan.taints)) {
      if (!isBeingEvicted(plan.taints)) {
        this.#settled.add(node);
      }
      return undefined;
    }
    const version = await this.#writeConditions(sync, node, plan);
    if (plan.conditions.length > 0) {
      this.#waits.markedUnknown(name, health.probedMs, getCondition(node.status?.conditions, 'Ready') !== undefined);
    }
    if (plan.becameNotReady) {
      this.#withPodsToMark.add(name);
    }
    const pods = this.#withPodsToMark.has(name) ? this.#context.caches.pods.byIndex(BY_NODE, name) : [];
    const marked = pods.filter(isPodReady);
    // Under a request limit many pods take seconds, and the taints do not wait for them.
    const writes = [
      () => this.#markPods(sync, marked),
      () => this.#writeTaintsAndLabels(sync, node, version, this.#rateLimitedTaints(node, plan)),
    ];
    await forEachConcurrently(writes, (write) => write());
    if (isByMonitor && sync.done.length > 0) {
      this.#waits.monitorWrote(name, monitoredMs, [node, ...marked]);
    }
    sync.logPlan([node], plan.why);
    return undefined;
  }

  /** @returns the resourceVersion for further writes to the node */
  async #writeConditions(sync: Sync, node: Stored<Node>, plan: NodePlan): Promise<string> {
    const { name, resourceVersion } = node.metadata;
    if (plan.conditions.length === 0) {
      return resourceVersion;
    }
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

  /** A node that gets no token is queued again for the zone's next one. */
  #rateLimitedTaints(node: Stored<Node>, plan: NodePlan): readonly Taint[] {
    const { eviction, taints } = plan;
    if (eviction === undefined) {
      return taints;
    }
    if (isBeingEvicted(taints)) {
      return withEviction(taints, eviction);
    }
    if (!this.#unready.has(node.metadata.name)) {
      return taints;
    }
    const zone = zoneKeyOf(node);
    const monotonicMs = this.#context.clock.monotonicMs();
    const limiter = this.#limiterOf(zone, monotonicMs);
    const emptied = takeToken(limiter, monotonicMs);
    const isUnhealthy = this.#zones.states.get(zone) === 'partial';
    this.#waits.evicting(node.metadata.name, emptied !== undefined, { isUnhealthy, isSwapped: limiter.isSwapped });
    if (emptied !== undefined) {
      this.#limiters.set(zone, emptied);
      return withEviction(taints, eviction);
    }
    const afterMs = untilTokenMs(limiter, monotonicMs);
    if (afterMs !== undefined) {
      this.#controller.queue.addAfter(node.metadata.name, afterMs);
    }
    return taints;
  }

  async #writeTaintsAndLabels(
    sync: Sync,
    node: Stored<Node>,
    resourceVersion: string,
    taints: readonly Taint[],
  ): Promise<void> {
    if (hasTaintsAndLabels(node, taints)) {
      return;
    }
    const labels = betaLabels(node);
    const isLabelled = Object.keys(labels).length === 0;
    try {
      const patch = { metadata: { resourceVersion, ...(!isLabelled && { labels }) }, spec: { taints } };
      await sync.patch(resources.nodes, node, verbOfWrite(node.spec?.taints ?? [], taints), patch);
      if (isBeingEvicted(taints) && !isBeingEvicted(node.spec?.taints ?? [])) {
        this.#metrics.addEvictions(zoneKeyOf(node), 1);
      }
    } catch (error) {
      if (isNotFound(error)) {
        return;
      }
      if (!isConflict(error)) {
        throw error;
      }
      this.#controller.queue.addRateLimited(sync.key);
    }
  }

  /** Marks the pods of an unreachable node as not ready, which removes them from their Services' endpoints. */
  async #markPods(sync: Sync, ready: readonly Stored<Pod>[]): Promise<void> {
    const mark = async (pod: Stored<Pod>): Promise<void> => {
      this.#recorder.event(referenceTo(resources.pods, pod), 'Warning', 'NodeNotReady', 'Node is not ready');
      const lastTransitionTime = rfc3339(this.#context.clock.now());
      const status = { conditions: [{ type: 'Ready', status: 'False', lastTransitionTime }] };
      await this.#pods.patch(sync, pod, 'mark-not-ready', { metadata: { uid: pod.metadata.uid }, status }, 'status');
    };
    // Upstream marks one pod after the other, so their events get half of the requests.
    await forEachConcurrently(ready, mark, 1);
    this.#withPodsToMark.delete(sync.key);
  }
}
