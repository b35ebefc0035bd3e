// Upstream: pkg/controller/daemon/daemon_controller.go, syncDaemonSet.

import {
  type DaemonSet,
  type DaemonSetStatus,
  isPodActive,
  type Node,
  objectKey,
  type Pod,
  resources,
  type Stored,
} from '@wherry/api';
import type { Outcome } from '@wherry/client';
import { PodControl } from '../../clients/pod-control.ts';
import { claimPodsAndRevisions, ensureRevision, pruneRevisions } from '../../clients/revision-control.ts';
import { type Workload, workloadReconciler } from '../../clients/workload.ts';
import { canonicalJson } from '../../pods/template-hash.ts';
import { batchMs, forEachConcurrently, throwIfFailed } from '../../runtime/batches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { ownerKeys } from '../../runtime/owner-keys.ts';
import type { Sync } from '../../runtime/sync.ts';
import { targetNode } from './placement.ts';
import { type DaemonSetPlan, planDaemonSet } from './plan.ts';

/** Back-off for replacing a terminated daemon pod on one node. */
const TERMINATED_BACKOFF = { baseMs: 1_000, maxMs: 15 * 60_000 };

/** By DaemonSet and node: when a pod may next be replaced (monotonic clock), and the last delay. */
type Backoffs = Map<string, { readonly untilMs: number; readonly waitMs: number }>;

const podControl = new PodControl();

export function startDaemonSets(context: ControllerContext): void {
  const { caches, options } = context;
  const sets = caches.of(resources.daemonsets);
  const nodes = caches.of(resources.nodes);
  const revisions = caches.of(resources.controllerrevisions);
  const controller = new Controller(context, 'daemonset-controller');
  const recorder = context.recorder('daemonset-controller');
  const backoffs: Backoffs = new Map();
  // Each reconcile reads all nodes. Pods that must be replaced, and changes of the spec, do not wait.
  controller.watch(
    sets,
    ({ key }) => [key],
    (_, { object, previous }) =>
      object.metadata.generation === previous?.metadata.generation ? batchMs(nodes.size) : 0,
  );
  controller.watch(
    caches.pods,
    (change) => ownerKeys(change, 'DaemonSet', sets, (set) => set.spec?.selector),
    (_, { kind, object }) => (kind === 'updated' && isPodActive(object) ? batchMs(nodes.size) : 0),
  );
  controller.watch(revisions, (change) => ownerKeys(change, 'DaemonSet', sets, (set) => set.spec?.selector));
  controller.watch(
    nodes,
    ({ kind, object, previous }) =>
      sets.size === 0 || (kind === 'updated' && placementKey(object) === placementKey(previous))
        ? []
        : sets.list().map(objectKey),
    () => batchMs(nodes.size),
  );
  const reconciler = workloadReconciler(resources.daemonsets, recorder, (workload) => reconcile(workload, backoffs));
  controller.run(options.concurrent.daemonSet, [sets, caches.pods, nodes, revisions], reconciler);
}

async function reconcile(workload: Workload<DaemonSet>, backoffs: Backoffs): Promise<Outcome | undefined> {
  const { sync, object: set, owner } = workload;
  const { caches, clock } = sync.context;
  const owned = await claimPodsAndRevisions(workload, set.spec.selector, workload.candidates(resources.pods));
  if (owned === undefined) return undefined;
  const plan = planDaemonSet({ set, owner, ...owned, nodes: caches.of(resources.nodes).list(), nowMs: clock.now() });
  const waits = await act(workload, plan, backoffs).finally(() => sync.logPlan([set, ...owned.pods], plan.why));
  if (plan.requeueAfterMs !== undefined) waits.push(plan.requeueAfterMs);
  return waits.length === 0 ? undefined : { requeueAfterMs: Math.min(...waits) };
}

/** @returns the remaining back-off of each terminated pod that was not deleted yet */
async function act(workload: Workload<DaemonSet>, plan: DaemonSetPlan, backoffs: Backoffs): Promise<number[]> {
  const { sync } = workload;
  if (!(await ensureRevision(sync, plan.revision))) {
    const status = workload.object.status ?? EMPTY_STATUS;
    await workload.writeStatus({ ...status, collisionCount: (status.collisionCount ?? 0) + 1 });
    return [];
  }
  const created = await podControl.createAll(workload, plan.create);
  const waits: number[] = [];
  await forEachConcurrently(plan.delete, async ({ pod, terminated, event }) => {
    const leftMs = terminated ? backoffLeftMs(backoffs, sync, pod) : 0;
    if (leftMs > 0) {
      waits.push(leftMs);
      return;
    }
    if (event !== undefined) workload.events([event]);
    await podControl.delete(workload, pod);
  });
  if (plan.status !== undefined) await workload.writeStatus(plan.status);
  await pruneRevisions(sync, plan.deleteRevisions);
  throwIfFailed(created);
  return waits;
}

/**
 * Applies the back-off, which resets after twice its maximum without a failure.
 * @returns 0 if the pod may be deleted now
 */
function backoffLeftMs(backoffs: Backoffs, { key, context }: Sync, pod: Stored<Pod>): number {
  const { baseMs, maxMs } = TERMINATED_BACKOFF;
  const backoffKey = `${key} ${targetNode(pod) ?? ''}`;
  const nowMs = context.clock.monotonicMs();
  const untilMs = backoffs.get(backoffKey)?.untilMs ?? nowMs;
  if (untilMs > nowMs) return untilMs - nowMs;
  // Expired entries are dropped here, or those of deleted nodes and DaemonSets would stay.
  for (const [other, backoff] of backoffs) if (nowMs - backoff.untilMs > 2 * maxMs) backoffs.delete(other);
  const known = backoffs.get(backoffKey);
  const waitMs = known === undefined ? baseMs : Math.min(known.waitMs * 2, maxMs);
  backoffs.set(backoffKey, { untilMs: nowMs + waitMs, waitMs });
  return 0;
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
