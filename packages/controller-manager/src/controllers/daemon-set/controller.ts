// Upstream: pkg/controller/daemon/daemon_controller.go, syncDaemonSet.

import {
  type DaemonSet,
  type DaemonSetStatus,
  isPodActive,
  type Node,
  objectKey,
  resources,
  type Stored,
} from '@wherry/api';
import { PodControl } from '../../clients/pod-control.ts';
import { claimPodsAndRevisions, ensureRevision, pruneRevisions } from '../../clients/revision-control.ts';
import { type Workload, workloadReconciler } from '../../clients/workload.ts';
import { canonicalJson } from '../../pods/template-hash.ts';
import { throwIfFailed } from '../../runtime/batches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import type { Controller } from '../../runtime/controller.ts';
import { ownerKeys } from '../../runtime/owner-keys.ts';
import { Backoffs } from './backoffs.ts';
import { type DaemonSetPlan, planDaemonSet } from './plan.ts';

const podControl = new PodControl();

export function startDaemonSets(context: ControllerContext): void {
  const { caches, controller } = context;
  const sets = caches.of(resources.daemonsets);
  const nodes = caches.of(resources.nodes);
  const revisions = caches.of(resources.controllerrevisions);
  const recorder = context.recorder('daemonset-controller');
  const backoffs = new Backoffs();
  const batchMs = () => context.workloadBatchMs(nodes.size);
  // Each reconcile reads all nodes. Pods that must be replaced, and changes of the spec, do not wait.
  controller.watch(
    sets,
    ({ key }) => [key],
    (_, { object, previous }) => (object.metadata.generation === previous?.metadata.generation ? batchMs() : 0),
  );
  controller.watch(
    caches.pods,
    (change) => ownerKeys(change, 'DaemonSet', sets, (set) => set.spec?.selector),
    (_, { kind, object }) => (kind === 'updated' && isPodActive(object) ? batchMs() : 0),
  );
  controller.watch(revisions, (change) => ownerKeys(change, 'DaemonSet', sets, (set) => set.spec?.selector));
  controller.watch(
    nodes,
    ({ kind, object, previous }) =>
      sets.size === 0 || (kind === 'updated' && placementKey(object) === placementKey(previous))
        ? []
        : sets.list().map(objectKey),
    batchMs,
  );
  const reconciler = workloadReconciler(resources.daemonsets, recorder, (workload) =>
    reconcile(workload, backoffs, controller),
  );
  controller.run([sets, caches.pods, nodes, revisions], reconciler);
}

async function reconcile(
  workload: Workload<DaemonSet>,
  backoffs: Backoffs,
  controller: Controller,
): Promise<undefined> {
  const { sync, object: set, owner } = workload;
  const { caches, clock } = sync.context;
  const owned = await claimPodsAndRevisions(workload, set.spec.selector, workload.candidates(resources.pods));
  if (owned === undefined) {
    return undefined;
  }
  const plan = planDaemonSet({
    set,
    owner,
    ...owned,
    nodes: caches.of(resources.nodes).list(),
    backoffLeftMs: (node) => backoffs.leftMs(set, node, clock.monotonicMs()),
    nowMs: clock.now(),
  });
  await act(workload, plan, backoffs).finally(() => sync.logPlan([set, ...owned.pods], plan.why));
  // The first deadline holds, however many syncs follow before it.
  if (plan.requeue !== undefined) {
    controller.enqueue(sync.key, undefined, plan.requeue);
  }
  return undefined;
}

async function act(workload: Workload<DaemonSet>, plan: DaemonSetPlan, backoffs: Backoffs): Promise<void> {
  const { sync, object: set } = workload;
  if (!(await ensureRevision(sync, plan.revision))) {
    const status = set.status ?? EMPTY_STATUS;
    return workload.writeStatus({ ...status, collisionCount: (status.collisionCount ?? 0) + 1 });
  }
  const created = await podControl.createAll(workload, plan.create);
  await podControl.forEach(sync, plan.delete, ({ pod, backoffNode, event }) => {
    if (backoffNode !== undefined) {
      backoffs.extend(set, backoffNode, sync.context.clock.monotonicMs());
    }
    if (event !== undefined) {
      workload.events([event]);
    }
    return podControl.delete(workload, pod);
  });
  if (plan.status !== undefined) {
    await workload.writeStatus(plan.status);
  }
  await pruneRevisions(sync, plan.deleteRevisions);
  throwIfFailed(created);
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
