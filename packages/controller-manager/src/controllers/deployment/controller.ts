// Upstream: pkg/controller/deployment/deployment_controller.go, syncDeployment.

import {
  controllerOf,
  type Deployment,
  ignoreErrors,
  isAlreadyExists,
  isNamespaceTerminating,
  isNotFound,
  objectKey,
  type ReplicaSet,
  resources,
  type Stored,
} from '@wherry/api';
import type { Outcome } from '@wherry/client';
import { messageOf, pick, rfc3339 } from '@wherry/formats';
import { PatchedReplicaSets } from '../../clients/patched-replica-sets.ts';
import { type Workload, workloadReconciler } from '../../clients/workload.ts';
import { adoptionPatch, type Claim, claim, releasePatch } from '../../pods/ownership.ts';
import { forEachConcurrently } from '../../runtime/batches.ts';
import { BY_CONTROLLER } from '../../runtime/caches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { controllerKey, ownerKeys } from '../../runtime/owner-keys.ts';
import { actionKey, type Sync } from '../../runtime/sync.ts';
import { REVISION } from './annotations.ts';
import type { DeploymentAction } from './draft.ts';
import { type DeploymentPlan, planDeployment } from './plan.ts';
import { sameTemplate } from './replica-sets.ts';
import { planRollback } from './rollback.ts';
import { hasDeadline, withCondition } from './status.ts';
import { PROGRESS_DEADLINE } from './waits.ts';

export function startDeployments(context: ControllerContext): void {
  const { caches, controller } = context;
  const deployments = caches.of(resources.deployments);
  const replicaSets = caches.of(resources.replicasets);
  const patched = new PatchedReplicaSets();
  const reconciler = workloadReconciler(resources.deployments, context.recorder('deployment-controller'), (workload) =>
    reconcile(workload, patched),
  );
  controller.watchPrimary(deployments);
  controller.watch(replicaSets, (change) => ownerKeys(change, 'Deployment', deployments, ({ spec }) => spec?.selector));
  // Recreate waits until the last old pod is deleted, which the ReplicaSet's status does not show.
  controller.watch(caches.pods, ({ kind, object }) => {
    if (kind !== 'deleted') {
      return [];
    }
    const key = controllerKey(replicaSets.get(controllerKey(object, 'ReplicaSet') ?? ''), 'Deployment');
    return deployments.get(key ?? '')?.spec?.strategy?.type === 'Recreate' ? [key] : [];
  });
  // In a namespace that is being deleted no retry can succeed.
  controller.run([deployments, replicaSets, caches.pods], (key, sync) =>
    reconciler(key, sync).catch(ignoreErrors(isNamespaceTerminating)),
  );
}

async function reconcile(workload: Workload<Deployment>, patched: PatchedReplicaSets): Promise<Outcome | undefined> {
  const { sync, object: deployment, owner } = workload;
  const claimed = claim(owner, deployment.spec.selector, workload.candidates(resources.replicasets));
  if (claimed.adopt.length + claimed.release.length > 0) {
    await adoptAndRelease(workload, claimed);
    return workload.requeueAfterAdoption(claimed);
  }
  const rollback = planRollback(deployment, claimed.owned);
  if (rollback !== undefined && !owner.deleting && deployment.spec.paused !== true) {
    await sync.update(resources.deployments, rollback.deployment, 'rollback');
    workload.events([rollback.event]);
    sync.logPlan([deployment, ...claimed.owned], rollback.event.message);
    return undefined;
  }
  const { caches, clock } = sync.context;
  const nowMs = clock.now();
  const plan = planDeployment({
    deployment,
    owner,
    replicaSets: claimed.owned,
    podsOf: (replicaSet) => caches.pods.byIndex(BY_CONTROLLER, replicaSet.metadata?.uid ?? ''),
    nowMs,
    now: rfc3339(nowMs),
  });
  if (await patched.isCacheBehind(sync, claimed.owned, plan.actions)) {
    sync.controller.queue.add(sync.key);
    return undefined;
  }
  workload.events(plan.events);
  await act(workload, plan, patched).finally(() => sync.logPlan([deployment, ...claimed.owned], plan.why));
  return { requeueAfterMs: plan.requeueAfterMs, waitsFor: PROGRESS_DEADLINE };
}

async function adoptAndRelease(workload: Workload, { adopt, release }: Claim<Stored<ReplicaSet>>): Promise<void> {
  const { sync, owner } = workload;
  const patch = (set: ReplicaSet, verb: string, body: object) =>
    sync.patch(resources.replicasets, set, verb, body, { type: 'strategic' });
  if (adopt.length > 0) {
    await workload.confirmCanAdopt();
  }
  await forEachConcurrently(adopt, (set) => patch(set, 'adopt', adoptionPatch(owner, set.metadata.uid)));
  await forEachConcurrently(release, (set) => patch(set, 'release', releasePatch(owner, set.metadata.uid)));
}

async function act(
  workload: Workload<Deployment>,
  { actions, status, revision }: DeploymentPlan,
  patched: PatchedReplicaSets,
): Promise<void> {
  const { sync, object: deployment } = workload;
  for (const action of actions) {
    switch (action.kind) {
      case 'create':
        if (!(await createReplicaSet(workload, action.replicaSet))) {
          return;
        }
        break;
      case 'update':
        patched.note(sync, action.replicaSet);
        await updateReplicaSet(sync, action);
        break;
      case 'delete':
        await deleteReplicaSet(sync, action.replicaSet);
        continue;
    }
    if (action.event !== undefined) {
      workload.events([action.event]);
    }
  }
  if (status === undefined) {
    return;
  }
  // A Deployment's status subresource also accepts annotations.
  const annotations = { ...deployment.metadata.annotations, ...(revision !== undefined && { [REVISION]: revision }) };
  await sync.updateStatus(resources.deployments, {
    ...deployment,
    metadata: { ...deployment.metadata, annotations },
    status,
  });
}

async function updateReplicaSet(sync: Sync, action: Extract<DeploymentAction, { kind: 'update' }>): Promise<void> {
  const { replicaSet, replicas, annotations } = action;
  const written = sync.done.findLast(({ key }) => key === actionKey(resources.replicasets, replicaSet));
  // The patch must conflict if anybody else has changed the ReplicaSet since the plan read it. The cache may be newer by now.
  const resourceVersion = written?.resourceVersion ?? replicaSet.metadata?.resourceVersion;
  const patch = { metadata: { resourceVersion, annotations }, spec: pick(action, 'replicas', 'minReadySeconds') };
  await sync.patch(resources.replicasets, replicaSet, replicas === undefined ? 'update' : 'scale', patch);
}

async function deleteReplicaSet(sync: Sync, replicaSet: ReplicaSet): Promise<void> {
  const { name = '', namespace = '', uid = '' } = replicaSet.metadata ?? {};
  const options = { namespace, preconditions: { uid }, signal: sync.signal };
  await sync.context.client.delete(resources.replicasets, name, options).catch(ignoreErrors(isNotFound));
  sync.deleted(resources.replicasets, replicaSet);
}

/** @returns false if the name is taken, and the rest of the plan must be dropped */
async function createReplicaSet(workload: Workload<Deployment>, replicaSet: ReplicaSet): Promise<boolean> {
  try {
    await workload.sync.create(resources.replicasets, replicaSet);
    return true;
  } catch (error) {
    if (isAlreadyExists(error)) {
      await resolveCollision(workload, replicaSet);
      return false;
    }
    if (!isNamespaceTerminating(error)) {
      await reportFailedCreate(workload, replicaSet, error);
    }
    throw error;
  }
}

/**
 * Handles AlreadyExists. If the ReplicaSet is ours, the cache is only behind. Otherwise it is a hash collision, and
 * collisionCount is incremented to change the hash.
 */
async function resolveCollision(workload: Workload<Deployment>, replicaSet: ReplicaSet): Promise<void> {
  const {
    sync,
    object: { status },
    owner,
  } = workload;
  const existing = await sync.get(resources.replicasets, objectKey(replicaSet));
  const ours = controllerOf(existing.metadata)?.uid === owner.uid;
  if (ours && sameTemplate(existing.spec?.template, replicaSet.spec?.template)) {
    sync.wrote(resources.replicasets, 'collide', existing);
    sync.controller.queue.add(sync.key);
    return;
  }
  await workload.writeStatus({ ...status, collisionCount: (status?.collisionCount ?? 0) + 1 });
  const { resourceVersion } = existing.metadata;
  sync.done.push({ verb: 'collide', key: actionKey(resources.replicasets, existing), resourceVersion });
}

async function reportFailedCreate(workload: Workload<Deployment>, set: ReplicaSet, error: unknown): Promise<void> {
  const { status } = workload.object;
  const message = `Failed to create new replica set "${set.metadata?.name}": ${messageOf(error)}`;
  const reason = 'ReplicaSetCreateError';
  workload.event('Warning', reason, message);
  if (!hasDeadline(workload.object)) {
    return;
  }
  const failed = { type: 'Progressing', status: 'False', reason, message };
  const conditions = withCondition(status?.conditions ?? [], failed, rfc3339(workload.sync.context.clock.now()));
  if (conditions !== status?.conditions) {
    await workload.writeStatus({ ...status, conditions });
  }
}
