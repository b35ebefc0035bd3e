// How many pods a ReplicaSet creates or deletes. This is a pure function; controller.ts makes the writes.
//
// The problem. Pods end, are evicted, and are deleted or relabelled by people. A list of "my pods" that the controller
// kept would be wrong after each of these, and lost with the controller.
//
// The idea. Count. A pod belongs to the set if the selector matches it and its ownerReference names the set. A matching
// pod without a controller is adopted, and an owned one that does not match is released. The difference between the
// count and `replicas` is the plan.
//
// The invariant. Only active pods count: none that has ended or is being deleted. A pod on a dead node stays
// Terminating until the node returns, so a set that counted it would never replace it (`wherry lab run node-dies`). In
// return, a ReplicaSet does not promise that at most `replicas` pods run.
//
// `wherry lab run label-lost` shows adoption and release.
//
// Upstream: pkg/controller/replicaset/replica_set.go, manageReplicas.

import type { Stored } from '@wherry/api';
import {
  isPodActive,
  isPodAvailable,
  isPodReady,
  type LabelSelector,
  type Pod,
  type PodTemplateSpec,
  type ReplicaSetCondition,
  type ReplicaSetStatus,
} from '@wherry/api';
import { claim, type Owner } from '../../pods/ownership.ts';
import { podsToDelete } from '../../pods/ranking.ts';
import { isPodTerminating, nextAvailabilityMs } from '../../pods/readiness.ts';
import { omitZeros, sameStatus } from '../../status/zeros.ts';

/** Most pods created or deleted in one reconcile (upstream's BurstReplicas). */
export const BURST_REPLICAS_MAX = 500;

const OPTIONAL_COUNTS = ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'] as const;

/** What a ReplicaSet and a ReplicationController have in common. */
export interface ReplicaTarget {
  readonly owner: Owner;
  readonly generation: number;
  readonly replicas: number;
  readonly minReadySeconds: number;
  readonly selector: LabelSelector;
  readonly template: PodTemplateSpec;
  readonly status: ReplicaSetStatus;
  /** ReplicationControllers do not report terminating replicas. */
  readonly countsTerminating: boolean;
}

export interface ReplicaPlan {
  readonly adopt: readonly Stored<Pod>[];
  readonly release: readonly Stored<Pod>[];
  readonly create: number;
  readonly delete: readonly Stored<Pod>[];
  /** The counts for the status; `replicaStatus` adds the failure condition. */
  readonly counts: ReplicaCounts;
  readonly requeueAfterMs: number | undefined;
  readonly why: string;
}

export interface ReplicaCounts {
  readonly replicas: number;
  readonly fullyLabeledReplicas: number;
  readonly readyReplicas: number;
  readonly availableReplicas: number;
  readonly terminatingReplicas: number;
}

/**
 * @param candidates the target's pods, and the orphans of its namespace
 * @param related the pods of all ReplicaSets of the same Deployment, used to spread deletions over nodes
 */
export function planReplicas(
  target: ReplicaTarget,
  candidates: Iterable<Stored<Pod>>,
  related: readonly Stored<Pod>[],
  nowMs: number,
): ReplicaPlan {
  // Inactive pods are neither counted, adopted nor released.
  const claimed = claim(target.owner, target.selector, candidates);
  const active = claimed.owned.filter(isPodActive);
  const adopt = claimed.adopt.filter((pod) => isPodActive(pod));
  const release = claimed.release.filter((pod) => isPodActive(pod));

  const difference = target.replicas - active.length - adopt.length;
  const manages = !target.owner.deleting;
  const create = manages && difference > 0 ? Math.min(difference, BURST_REPLICAS_MAX) : 0;
  const surplus = manages && difference < 0 ? Math.min(-difference, BURST_REPLICAS_MAX) : 0;

  const counts = countReplicas(target, active, claimed.owned, nowMs);
  return {
    adopt,
    release,
    create,
    delete: surplus > 0 ? podsToDelete([...active, ...adopt], related.filter(isPodActive), surplus, nowMs) : [],
    counts,
    requeueAfterMs: nextAvailabilityMs(active, target.minReadySeconds, nowMs),
    why: `${active.length} of ${target.replicas} replicas exist`,
  };
}

function countReplicas(
  target: ReplicaTarget,
  active: readonly Stored<Pod>[],
  owned: readonly Stored<Pod>[],
  nowMs: number,
): ReplicaCounts {
  const templateLabels = Object.entries(target.template.metadata?.labels ?? {});
  const isFullyLabeled = (pod: Stored<Pod>) =>
    templateLabels.every(([key, value]) => pod.metadata.labels?.[key] === value);
  return {
    replicas: active.length,
    fullyLabeledReplicas: active.filter(isFullyLabeled).length,
    readyReplicas: active.filter(isPodReady).length,
    availableReplicas: active.filter((pod) => isPodAvailable(pod, target.minReadySeconds, nowMs)).length,
    terminatingReplicas: owned.filter(isPodTerminating).length,
  };
}

/** Why pods could not be created or deleted. */
export interface ReplicaFailure {
  readonly reason: 'FailedCreate' | 'FailedDelete';
  readonly message: string;
}

/** The status to write; undefined if unchanged. */
export function replicaStatus(
  target: ReplicaTarget,
  counts: ReplicaCounts,
  failure: ReplicaFailure | undefined,
  now: string,
): ReplicaSetStatus | undefined {
  const { terminatingReplicas, ...others } = counts;
  const conditions = failureConditions(target.status.conditions ?? [], failure, now);
  const next: ReplicaSetStatus = {
    ...others,
    ...(target.countsTerminating && { terminatingReplicas }),
    observedGeneration: target.generation,
    ...(conditions.length > 0 && { conditions }),
  };
  return sameStatus(next, target.status) ? undefined : omitZeros(next, OPTIONAL_COUNTS);
}

function failureConditions(
  conditions: readonly ReplicaSetCondition[],
  failure: ReplicaFailure | undefined,
  now: string,
): readonly ReplicaSetCondition[] {
  const others = conditions.filter((condition) => condition.type !== 'ReplicaFailure');
  if (failure === undefined) {
    return others;
  }
  // Keep the first failure, so that lastTransitionTime shows when the failures began.
  const current = conditions.find((condition) => condition.type === 'ReplicaFailure');
  if (current !== undefined) {
    return conditions;
  }
  return [...others, { type: 'ReplicaFailure', status: 'True', lastTransitionTime: now, ...failure }];
}
