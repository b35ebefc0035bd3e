// Upstream: pkg/controller/statefulset/stateful_set.go and stateful_pod_control.go.

import {
  ignoreErrors,
  isAlreadyExists,
  isNamespaceTerminating,
  isNotFound,
  objectKey,
  type PersistentVolumeClaim,
  resources,
  type StatefulSet,
  type StatefulSetStatus,
} from '@wherry/api';
import type { Outcome } from '@wherry/client';
import { messageOf } from '@wherry/formats';
import { PodControl, type PodEventMessages } from '../../clients/pod-control.ts';
import { claimPodsAndRevisions, ensureRevision, pruneRevisions } from '../../clients/revision-control.ts';
import { type Workload, workloadReconciler } from '../../clients/workload.ts';
import { reportUnavailableReplicas } from '../../metrics/stateful-sets.ts';
import { type BatchResult, forEachConcurrently, slowStart, throwIfFailed } from '../../runtime/batches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { ownerKeys } from '../../runtime/owner-keys.ts';
import { isClaimOf } from './claims.ts';
import { ordinalOf } from './identity.ts';
import { planStatefulSet, type StatefulSetPlan, unavailableMax } from './plan.ts';
import { AVAILABILITY } from './waits.ts';

const POD_EVENT_MESSAGES: PodEventMessages = {
  created: (pod, set) => `Create Pod ${pod} in StatefulSet ${set} successful`,
  notCreated: (pod, set, error) => `Create Pod ${pod} in StatefulSet ${set} failed error: ${error}`,
  deleted: (pod, set) => `Delete Pod ${pod} in StatefulSet ${set} successful`,
  notDeleted: (pod, set, error) => `Delete Pod ${pod} in StatefulSet ${set} failed error: ${error}`,
};

const podControl = new PodControl(POD_EVENT_MESSAGES);

export function startStatefulSets(context: ControllerContext): void {
  const { caches, controller } = context;
  const sets = caches.of(resources.statefulsets);
  const revisions = caches.of(resources.controllerrevisions);
  const claims = caches.of(resources.persistentvolumeclaims);
  const reconciler = workloadReconciler(resources.statefulsets, context.recorder('statefulset-controller'), reconcile);
  if (context.options.hasMaxUnavailableStatefulSet) {
    reportUnavailableReplicas(context, unavailableMax);
  }
  controller.watchPrimary(sets);
  controller.watch(caches.pods, (change) => ownerKeys(change, 'StatefulSet', sets, (set) => set.spec?.selector));
  controller.watch(revisions, (change) => ownerKeys(change, 'StatefulSet', sets, (set) => set.spec?.selector));
  // A pod may be waiting for the deletion of its predecessor's claim.
  controller.watch(claims, ({ kind, object }) => {
    if (kind !== 'deleted') {
      return [];
    }
    const { name, namespace } = object.metadata;
    const waiting = sets.list().filter((set) => set.metadata.namespace === namespace && isClaimOf(set, name));
    return waiting.map(objectKey);
  });
  controller.logDeletions(sets, 'key', 'StatefulSet has been deleted');
  controller.run([sets, caches.pods, revisions, claims], reconciler);
}

async function reconcile(workload: Workload<StatefulSet>): Promise<Outcome | undefined> {
  const { sync, object: set, owner } = workload;
  const { caches, clock, options } = sync.context;
  const candidates = workload.candidates(resources.pods).filter((pod) => ordinalOf(set, pod) !== undefined);
  const owned = await claimPodsAndRevisions(workload, set.spec.selector, candidates);
  if (owned === undefined) {
    return undefined;
  }
  const claimOf = (name: string) => caches.of(resources.persistentvolumeclaims).get(`${owner.namespace}/${name}`);
  const hasMaxUnavailable = options.hasMaxUnavailableStatefulSet;
  const plan = planStatefulSet({ set, owner, ...owned, claimOf, hasMaxUnavailable, nowMs: clock.now() });
  await act(workload, plan).finally(() => sync.logPlan([set, ...owned.pods], plan.why));
  const waitsFor = { ...AVAILABILITY, ms: (set.spec.minReadySeconds ?? 0) * 1000 };
  return { requeueAfterMs: plan.requeueAfterMs, waitsFor };
}

async function act(workload: Workload<StatefulSet>, plan: StatefulSetPlan): Promise<void> {
  const { sync, owner } = workload;
  if (!(await ensureRevision(sync, plan.revision))) {
    const status: StatefulSetStatus = workload.object.status ?? { replicas: 0 };
    return workload.writeStatus({ ...status, collisionCount: (status.collisionCount ?? 0) + 1 });
  }
  await forEachConcurrently(plan.claimOwners, ({ claim, ownerReferences }) => {
    const owned = { ...claim, metadata: { ...claim.metadata, ownerReferences } };
    return sync.update(resources.persistentvolumeclaims, owned, 'set-owner').catch(ignoreErrors(isNotFound));
  });
  for (const name of plan.claimConflicts) {
    // "manging" is upstream's spelling.
    const message = `PersistentVolumeClaim ${name} has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim`;
    workload.event('Warning', 'ConflictingController', message);
  }
  await forEachConcurrently(plan.relabel, async ({ pod, labels }) => {
    await podControl.patch(sync, pod, 'relabel', { metadata: { labels } });
    const message = `Update Pod ${pod.metadata.name} in StatefulSet ${owner.name} successful`;
    workload.event('Normal', 'SuccessfulUpdate', message);
  });
  for (const { pod, error } of plan.failures) {
    workload.event('Warning', 'FailedCreate', POD_EVENT_MESSAGES.notCreated(pod, owner.name, error));
  }
  const created = await createClaimsAndPods(workload, plan);
  await podControl.forEach(sync, plan.delete, (pod) => podControl.delete(workload, pod));
  if (plan.status !== undefined) {
    await workload.writeStatus(plan.status);
  }
  await pruneRevisions(sync, plan.deleteRevisions);
  throwIfFailed(created);
}

/** Creates the claims before the pods that mount them. */
async function createClaimsAndPods(workload: Workload, plan: StatefulSetPlan): Promise<BatchResult> {
  const { createClaims } = plan;
  const claimed = await slowStart(createClaims.length, (index) =>
    createClaim(workload, createClaims[index] as PersistentVolumeClaim),
  );
  return claimed.failed ? claimed : podControl.createAll(workload, plan.create);
}

async function createClaim(workload: Workload, claim: PersistentVolumeClaim): Promise<void> {
  const set = workload.owner.name;
  const name = claim.metadata?.name ?? '';
  // A claim's name ends with the ordinal of its pod.
  const pod = `${set}${name.slice(name.lastIndexOf('-'))}`;
  try {
    await workload.sync.create(resources.persistentvolumeclaims, claim);
    workload.event('Normal', 'SuccessfulCreate', `Create Claim ${name} Pod ${pod} in StatefulSet ${set} success`);
  } catch (error) {
    if (isAlreadyExists(error)) {
      return;
    }
    if (isNamespaceTerminating(error)) {
      throw error;
    }
    const why = messageOf(error);
    workload.event(
      'Warning',
      'FailedCreate',
      `Create Claim ${name} for Pod ${pod} in StatefulSet ${set} failed error: ${why}`,
    );
    workload.event(
      'Warning',
      'FailedCreate',
      POD_EVENT_MESSAGES.notCreated(pod, set, `failed to create PVC ${name}: ${why}`),
    );
    throw error;
  }
}
