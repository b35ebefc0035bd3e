// Upstream: pkg/controller/statefulset/stateful_set.go and stateful_pod_control.go.

import {
  ignoreErrors,
  isAlreadyExists,
  isNamespaceTerminating,
  isNotFound,
  objectKey,
  resources,
  type StatefulSet,
  type StatefulSetStatus,
} from '@wherry/api';
import type { Outcome } from '@wherry/client';
import { messageOf } from '@wherry/formats';
import { PodControl, type PodEventMessages } from '../../clients/pod-control.ts';
import { claimPodsAndRevisions, ensureRevision, pruneRevisions } from '../../clients/revision-control.ts';
import { type Workload, workloadReconciler } from '../../clients/workload.ts';
import { type BatchResult, forEachConcurrently, throwIfFailed } from '../../runtime/batches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { ownerKeys } from '../../runtime/owner-keys.ts';
import { isClaimOf } from './claims.ts';
import { ordinalOf } from './identity.ts';
import { planStatefulSet, type StatefulSetPlan } from './plan.ts';

const POD_EVENT_MESSAGES: PodEventMessages = {
  created: (pod, set) => `create Pod ${pod} in StatefulSet ${set} successful`,
  notCreated: (pod, set, error) => `create Pod ${pod} in StatefulSet ${set} failed error: ${error}`,
  deleted: (pod, set) => `delete Pod ${pod} in StatefulSet ${set} successful`,
  notDeleted: (pod, set, error) => `delete Pod ${pod} in StatefulSet ${set} failed error: ${error}`,
};

const podControl = new PodControl(POD_EVENT_MESSAGES);

export function startStatefulSets(context: ControllerContext): void {
  const { caches, options } = context;
  const sets = caches.of(resources.statefulsets);
  const revisions = caches.of(resources.controllerrevisions);
  const claims = caches.of(resources.persistentvolumeclaims);
  const controller = new Controller(context, 'statefulset-controller');
  const reconciler = workloadReconciler(resources.statefulsets, context.recorder('statefulset-controller'), reconcile);
  controller.watchPrimary(sets);
  controller.watch(caches.pods, (change) => ownerKeys(change, 'StatefulSet', sets, (set) => set.spec?.selector));
  controller.watch(revisions, (change) => ownerKeys(change, 'StatefulSet', sets, (set) => set.spec?.selector));
  // A pod may be waiting for the deletion of its predecessor's claim.
  controller.watch(claims, ({ kind, object }) => {
    if (kind !== 'deleted') return [];
    const { name, namespace } = object.metadata;
    const waiting = sets.list().filter((set) => set.metadata.namespace === namespace && isClaimOf(set, name));
    return waiting.map(objectKey);
  });
  controller.run(options.concurrent.statefulSet, [sets, caches.pods, revisions, claims], reconciler);
}

async function reconcile(workload: Workload<StatefulSet>): Promise<Outcome | undefined> {
  const { sync, object: set, owner } = workload;
  const { caches, clock } = sync.context;
  const candidates = workload.candidates(resources.pods).filter((pod) => ordinalOf(set, pod) !== undefined);
  const owned = await claimPodsAndRevisions(workload, set.spec.selector, candidates);
  if (owned === undefined) return undefined;
  const claimOf = (name: string) => caches.of(resources.persistentvolumeclaims).get(`${owner.namespace}/${name}`);
  const plan = planStatefulSet({ set, owner, ...owned, claimOf, nowMs: clock.now() });
  await act(workload, plan).finally(() => sync.logPlan([set, ...owned.pods], plan.why));
  return { requeueAfterMs: plan.requeueAfterMs };
}

async function act(workload: Workload<StatefulSet>, plan: StatefulSetPlan): Promise<void> {
  const { sync, owner } = workload;
  if (!(await ensureRevision(sync, plan.revision))) {
    const status: StatefulSetStatus = workload.object.status ?? { replicas: 0 };
    return workload.writeStatus({ ...status, collisionCount: (status.collisionCount ?? 0) + 1 });
  }
  await forEachConcurrently(plan.claimOwners, ({ claim, ownerReferences }) => {
    const patch = { metadata: { resourceVersion: claim.metadata?.resourceVersion, ownerReferences } };
    return sync.patch(resources.persistentvolumeclaims, claim, 'set-owner', patch).catch(ignoreErrors(isNotFound));
  });
  for (const name of plan.claimConflicts) {
    // "manging" is upstream's spelling.
    const message = `PersistentVolumeClaim ${name} has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim`;
    workload.event('Warning', 'ConflictingController', message);
  }
  await forEachConcurrently(plan.relabel, async ({ pod, labels }) => {
    await podControl.patch(sync, pod, 'relabel', { metadata: { labels } });
    const message = `update Pod ${pod.metadata.name} in StatefulSet ${owner.name} successful`;
    workload.event('Normal', 'SuccessfulUpdate', message);
  });
  for (const { pod, error } of plan.failures) {
    workload.event('Warning', 'FailedCreate', POD_EVENT_MESSAGES.notCreated(pod, owner.name, error));
  }
  const created = await createClaimsAndPods(workload, plan);
  await forEachConcurrently(plan.delete, (pod) => podControl.delete(workload, pod));
  if (plan.status !== undefined) await workload.writeStatus(plan.status);
  await pruneRevisions(sync, plan.deleteRevisions);
  throwIfFailed(created);
}

/** Creates the claims before the pods that mount them. */
async function createClaimsAndPods(workload: Workload, plan: StatefulSetPlan): Promise<BatchResult> {
  const { sync, owner } = workload;
  try {
    await forEachConcurrently(plan.createClaims, async (claim) => {
      const created = await sync.create(resources.persistentvolumeclaims, claim).catch(ignoreErrors(isAlreadyExists));
      if (created === undefined) return;
      const { name } = created.metadata;
      const pod = plan.create.find(({ spec }) =>
        spec?.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === name),
      );
      const message = `create Claim ${name} Pod ${pod?.metadata?.name ?? ''} in StatefulSet ${owner.name} success`;
      workload.event('Normal', 'SuccessfulCreate', message);
    });
  } catch (error) {
    const message = `create Claim for StatefulSet ${owner.name} failed error: ${messageOf(error)}`;
    if (!isNamespaceTerminating(error)) workload.event('Warning', 'FailedCreate', message);
    return { succeeded: 0, failed: true, failure: error };
  }
  return podControl.createAll(workload, plan.create);
}
