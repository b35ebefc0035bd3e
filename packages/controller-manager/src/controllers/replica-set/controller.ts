// The ReplicaSet controller: the I/O around plan.ts. Most controllers have this shape, so read `reconcile` first.
//
// The problem. The plan is a number, but carrying it out takes many requests, and any of them can fail. If a quota or
// a webhook rejects the template, all of them will.
//
// The idea. Read the caches, plan, write, report. Pods are created in batches of 1, 2, 4 and so on, which end at the
// first failure. Nothing is rolled back or remembered: the error queues the key again with a back-off, and the next
// plan starts from the pods that exist then.
//
// The invariant. The status is written even if a step failed, and has the failure as a condition. Without that, a user
// would see a set that stays too small, and no reason.
//
// The request for a pod has no name, only a prefix, so repeating one whose answer was lost can create a pod too many.
// The next plan deletes it. In `wherry lab run guard-gone` every create fails, because a webhook is down.
//
// Upstream: pkg/controller/replicaset/replica_set.go, syncReplicaSet.

import {
  controllerOf,
  ignoreErrors,
  isNamespaceTerminating,
  isNotFound,
  isPodActive,
  type LabelSelector,
  type ReplicaSet,
  type ReplicaSetSpec,
  type ReplicaSetStatus,
  type Resource,
  resources,
  type Stored,
} from '@wherry/api';
import type { Change, Outcome } from '@wherry/client';
import { messageOf, rfc3339 } from '@wherry/formats';
import { PodControl } from '../../clients/pod-control.ts';
import { type Workload, type WorkloadObject, workloadReconciler } from '../../clients/workload.ts';
import { podFromTemplate } from '../../pods/template.ts';
import { BY_CONTROLLER } from '../../runtime/caches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { ownerKeys } from '../../runtime/owner-keys.ts';
import { planReplicas, type ReplicaFailure, type ReplicaPlan, type ReplicaTarget, replicaStatus } from './plan.ts';
import { AVAILABILITY } from './waits.ts';

/** What a ReplicaSet and a ReplicationController have in common. */
interface Replicated extends WorkloadObject {
  readonly spec?: Pick<ReplicaSetSpec, 'replicas' | 'minReadySeconds' | 'template'>;
  readonly status?: ReplicaSetStatus;
}

/** Adapts ReplicaSet or ReplicationController to the plan that they share. */
export interface ReplicaKind<T extends Replicated> {
  readonly component: string;
  readonly resource: Resource<T>;
  /** Whether the status reports terminating replicas. */
  readonly countsTerminating: boolean;
  selector(object: T): LabelSelector | undefined;
  /** The uids of all sets with the same owner, whose pods are used to spread deletions over nodes. */
  related(object: Stored<T>): readonly string[];
}

const podControl = new PodControl();

export function startReplicaSets(context: ControllerContext): void {
  const sets = context.caches.of(resources.replicasets);
  startReplicaController<ReplicaSet>(context, {
    component: 'replicaset-controller',
    resource: resources.replicasets,
    countsTerminating: true,
    selector: ({ spec }) => spec?.selector,
    related: (set) => {
      const owner = controllerOf(set.metadata);
      const siblings = owner === undefined ? [set] : sets.byIndex(BY_CONTROLLER, owner.uid);
      return siblings.map(({ metadata }) => metadata.uid);
    },
  });
}

export function startReplicaController<T extends Replicated>(context: ControllerContext, kind: ReplicaKind<T>): void {
  const { controller } = context;
  const { resource } = kind;
  const sets = context.caches.of(resource);
  const { pods } = context.caches;
  const reconciler = workloadReconciler(resource, context.recorder(kind.component), (set) => reconcile(set, kind));
  const batchMsOf = (key: string) => context.workloadBatchMs(sets.get(key)?.status?.replicas ?? 0);
  controller.watch(
    sets,
    ({ key }) => [key],
    (key, change) => (isStatusUpdate(change) ? batchMsOf(key) : 0),
  );
  controller.watch(
    pods,
    (change) => ownerKeys(change, resource.kind, sets, kind.selector),
    // A pod that must be replaced does not wait.
    (key, { kind, object }) => (kind === 'updated' && isPodActive(object) ? batchMsOf(key) : 0),
  );
  controller.run([sets, pods], reconciler);
}

/** Whether only the status of a complete set changed. A set that lacks pods or has too many goes on at once. */
function isStatusUpdate({ kind, object, previous }: Change<Stored<Replicated>>): boolean {
  const isComplete = object.status?.replicas === object.spec?.replicas;
  return kind === 'updated' && isComplete && object.metadata.generation === previous?.metadata.generation;
}

async function reconcile<T extends Replicated>(workload: Workload<T>, kind: ReplicaKind<T>): Promise<Outcome> {
  const { sync, object: set, owner } = workload;
  const { caches, clock } = sync.context;
  const target: ReplicaTarget = {
    owner,
    generation: set.metadata.generation ?? 0,
    replicas: set.spec.replicas ?? 1,
    minReadySeconds: set.spec.minReadySeconds ?? 0,
    selector: kind.selector(set) ?? {},
    template: set.spec.template ?? {},
    status: set.status ?? { replicas: 0 },
    countsTerminating: kind.countsTerminating,
  };
  const related = kind.related(set).flatMap((uid) => caches.pods.byIndex(BY_CONTROLLER, uid));
  const plan = planReplicas(target, workload.candidates(resources.pods), related, clock.now());

  try {
    const failed = await act(workload, target, plan);
    const status = replicaStatus(target, plan.counts, replicaFailure(failed), rfc3339(clock.now()));
    if (status !== undefined) {
      await workload.writeStatus(status).catch(ignoreErrors(isNotFound));
    }
    if (failed !== undefined && !isNamespaceTerminating(failed.error)) {
      throw failed.error;
    }
  } finally {
    sync.logPlan([set, ...plan.adopt, ...plan.release, ...plan.delete], plan.why);
  }
  const waitsFor = { ...AVAILABILITY, ms: (set.spec.minReadySeconds ?? 0) * 1000 };
  return { requeueAfterMs: plan.requeueAfterMs, waitsFor };
}

/** The step of a plan that failed. It is thrown only after the status is written. */
interface Failed {
  readonly error: unknown;
  /** Undefined for an adoption or release, which sets no condition. */
  readonly reason?: ReplicaFailure['reason'];
}

async function act(workload: Workload, target: ReplicaTarget, plan: ReplicaPlan): Promise<Failed | undefined> {
  try {
    await podControl.adoptAndRelease(workload, plan);
  } catch (error) {
    return { error };
  }
  const pod = podFromTemplate(target.template, target.owner);
  const created = await podControl.createAll(
    workload,
    Array.from({ length: plan.create }, () => pod),
  );
  if (created.failed) {
    return { error: created.failure, reason: 'FailedCreate' };
  }
  try {
    await podControl.forEach(workload.sync, plan.delete, (surplus) => podControl.delete(workload, surplus));
  } catch (error) {
    return { error, reason: 'FailedDelete' };
  }
  return undefined;
}

function replicaFailure(failed: Failed | undefined): ReplicaFailure | undefined {
  if (failed?.reason === undefined || isNamespaceTerminating(failed.error)) {
    return undefined;
  }
  const prefix = failed.reason === 'FailedDelete' ? 'unable to delete pods: ' : '';
  return { reason: failed.reason, message: prefix + messageOf(failed.error) };
}
