// Upstream: pkg/controller/daemon/daemon_controller.go, syncDaemonSet.
import type { Stored } from '@wherry/api';
import {
  type ControllerRevision,
  type DaemonSet,
  type DaemonSetStatus,
  isNamespaceTerminating,
  type Node,
  objectKey,
  type Pod,
  resources,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { confirmCanAdopt } from '../../clients/adoption.ts';
import { PodControl, type SyncContext } from '../../clients/pod-control.ts';
import { RevisionControl } from '../../clients/revision-control.ts';
import { claim, ownerOf } from '../../pods/ownership.ts';
import { canonicalJson } from '../../pods/template-hash.ts';
import { forEachConcurrently, slowStart } from '../../runtime/batches.ts';
import { BY_CONTROLLER, ORPHANS } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { ownerKeys } from '../../runtime/owner-keys.ts';
import { targetNode } from './placement.ts';
import { type DaemonSetPlan, planDaemonSet } from './plan.ts';

/** Back-off for replacing a terminated daemon pod on one node. */
const TERMINATED_BACKOFF = { baseMs: 1_000, maxMs: 15 * 60_000 };

export function startDaemonSets(context: ControllerContext): void {
  new DaemonSetReconciler(context).start();
}

class DaemonSetReconciler {
  readonly #context: ControllerContext;
  readonly #sets: Informer<Stored<DaemonSet>>;
  readonly #nodes: Informer<Stored<Node>>;
  readonly #revisions: Informer<Stored<ControllerRevision>>;
  readonly #controller: Controller;
  readonly #pods: PodControl;
  readonly #history: RevisionControl;
  readonly #recorder: EventRecorder;
  /** Back-off by DaemonSet and node: when a pod may next be replaced (monotonic clock), and the last delay. */
  readonly #backoffs = new Map<string, { readonly untilMs: number; readonly waitMs: number }>();

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#sets = context.caches.of(resources.daemonsets);
    this.#nodes = context.caches.of(resources.nodes);
    this.#revisions = context.caches.of(resources.controllerrevisions);
    this.#controller = new Controller(context, 'daemonset-controller');
    this.#recorder = context.recorder('daemonset-controller');
    this.#pods = new PodControl(context, this.#controller, this.#recorder);
    this.#history = new RevisionControl(context, this.#controller);
  }

  start(): void {
    const { caches, options } = this.#context;
    this.#controller.watchPrimary(this.#sets);
    this.#controller.watch(caches.pods, (change) =>
      ownerKeys(change, 'DaemonSet', this.#sets, (set) => set.spec?.selector),
    );
    this.#controller.watch(this.#nodes, ({ kind, object, previous }) => {
      if (kind === 'updated' && placementKey(object) === placementKey(previous)) return [];
      return this.#sets.list().map(objectKey);
    });
    const needed = [this.#sets, caches.pods, this.#nodes, this.#revisions];
    this.#controller.run(options.concurrent.daemonSet, needed, (key, signal) => this.#reconcile(key, signal));
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const set = this.#sets.get(key);
    if (set?.spec === undefined) {
      this.#controller.ownWrites.forget(key);
      return undefined;
    }
    const { caches, clock } = this.#context;
    const owner = ownerOf('apps/v1', 'DaemonSet', set);
    const sync: SyncContext = { key, regarding: referenceTo('apps/v1', 'DaemonSet', set), signal, done: [] };
    const claimed = claim(owner, set.spec.selector, [
      ...caches.pods.byIndex(BY_CONTROLLER, owner.uid),
      ...caches.pods.byIndex(ORPHANS, owner.namespace),
    ]);
    const history = claim(owner, set.spec.selector, [
      ...this.#revisions.byIndex(BY_CONTROLLER, owner.uid),
      ...this.#revisions.byIndex(ORPHANS, owner.namespace),
    ]);
    if (claimed.adopt.length + claimed.release.length + history.adopt.length > 0) {
      if (claimed.adopt.length + history.adopt.length > 0)
        await confirmCanAdopt(this.#context.client, resources.daemonsets, owner, signal);
      await forEachConcurrently(claimed.adopt, (pod) => this.#pods.adopt(sync, owner, pod));
      await forEachConcurrently(claimed.release, (pod) => this.#pods.release(sync, owner.uid, pod));
      await forEachConcurrently(history.adopt, (revision) => this.#history.adopt(sync, owner, revision));
      this.#controller.logPlan(
        key,
        [set, ...claimed.adopt, ...claimed.release],
        'adopting or releasing objects to match the selector',
        sync.done,
      );
      this.#controller.queue.add(key);
      return undefined;
    }
    const plan = planDaemonSet({
      set,
      owner,
      nodes: this.#nodes.list(),
      pods: claimed.owned,
      revisions: history.owned,
      nowMs: clock.now(),
    });
    const waits: number[] = plan.requeueAfterMs === undefined ? [] : [plan.requeueAfterMs];
    try {
      await this.#act(sync, set, plan, waits);
    } finally {
      this.#controller.logPlan(key, [set, ...claimed.owned], plan.why, sync.done);
    }
    return waits.length === 0 ? undefined : { requeueAfterMs: Math.min(...waits) };
  }

  async #act(sync: SyncContext, set: Stored<DaemonSet>, plan: DaemonSetPlan, waits: number[]): Promise<void> {
    if (!(await this.#history.ensure(sync, plan.revision))) {
      const status = set.status ?? EMPTY_STATUS;
      await this.#writeStatus(sync, set, { ...status, collisionCount: (status.collisionCount ?? 0) + 1 });
      return;
    }
    const created = await slowStart(plan.create.length, async (index) => {
      const pod = plan.create[index];
      if (pod !== undefined) await this.#pods.create(sync, pod);
    });
    await forEachConcurrently(plan.delete, async ({ pod, terminated, event }) => {
      const leftMs = terminated ? this.#backoffLeftMs(sync.key, pod) : 0;
      if (leftMs > 0) {
        waits.push(leftMs);
        return;
      }
      if (event !== undefined) this.#recorder.event(sync.regarding, event.type, event.reason, event.message);
      await this.#pods.delete(sync, pod);
    });
    if (plan.status !== undefined) await this.#writeStatus(sync, set, plan.status);
    await this.#history.prune(sync, plan.deleteRevisions);
    if (created.failed && !isNamespaceTerminating(created.failure)) throw created.failure;
  }

  /**
   * Applies the back-off, which resets after twice its maximum without a failure. @returns 0 if the pod may be deleted
   * now
   */
  #backoffLeftMs(key: string, pod: Stored<Pod>): number {
    const backoffKey = `${key} ${targetNode(pod) ?? ''}`;
    const nowMs = this.#context.clock.monotonicMs();
    const known = this.#backoffs.get(backoffKey);
    if (known !== undefined && known.untilMs > nowMs) return known.untilMs - nowMs;
    const isReset = known === undefined || nowMs - known.untilMs > 2 * TERMINATED_BACKOFF.maxMs;
    const waitMs = isReset ? TERMINATED_BACKOFF.baseMs : Math.min(known.waitMs * 2, TERMINATED_BACKOFF.maxMs);
    // Expired entries are dropped here, or those of deleted nodes and DaemonSets would stay.
    for (const [other, { untilMs }] of this.#backoffs)
      if (nowMs - untilMs > 2 * TERMINATED_BACKOFF.maxMs) this.#backoffs.delete(other);
    this.#backoffs.set(backoffKey, { untilMs: nowMs + waitMs, waitMs });
    return 0;
  }

  async #writeStatus(sync: SyncContext, set: Stored<DaemonSet>, status: DaemonSetStatus): Promise<void> {
    const options = { subresource: 'status', signal: sync.signal };
    const written = await this.#context.client.update(resources.daemonsets, { ...set, status }, options);
    const { resourceVersion } = written.metadata;
    this.#controller.ownWrites.wrote(sync.key, this.#sets, resourceVersion);
    sync.done.push({ verb: 'update-status', key: `daemonsets/${sync.key}`, resourceVersion });
  }
}

const EMPTY_STATUS: DaemonSetStatus = {
  currentNumberScheduled: 0,
  desiredNumberScheduled: 0,
  numberMisscheduled: 0,
  numberReady: 0,
};

/** The node fields that affect daemon placement; heartbeats do not change them. */
function placementKey(node: Stored<Node> | undefined): string {
  return canonicalJson([node?.metadata.labels, node?.spec?.taints, node?.spec?.unschedulable]);
}
