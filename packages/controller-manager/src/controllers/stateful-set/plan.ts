// Upstream: pkg/controller/statefulset/stateful_set_control.go, updateStatefulSet.

import type { Stored } from '@wherry/api';
import {
  type ControllerRevision,
  isPodAvailable,
  isPodReady,
  type PersistentVolumeClaim,
  type Pod,
  type StatefulSet,
  type StatefulSetStatus,
  scaledValue,
} from '@wherry/api';
import { counted } from '@wherry/formats';
import type { Owner } from '../../pods/ownership.ts';
import { nextAvailabilityMs } from '../../pods/readiness.ts';
import { type CurrentRevision, findCurrentRevision, surplusRevisions, templateOf } from '../../revisions/revisions.ts';
import { omitZeros, sameStatus } from '../../status/zeros.ts';
import { type ClaimOwnership, findBlockingClaim, planClaimOwners } from './claims.ts';
import { buildClaims, buildPod, identityLabels, ordinalOf, POD_NAME_LABEL, REVISION_LABEL } from './identity.ts';

const OPTIONAL_COUNTS = ['readyReplicas', 'currentReplicas', 'updatedReplicas'] as const;

export const REVISION_HASH_LABEL = 'controller.kubernetes.io/hash';

export interface StatefulSetInput {
  readonly set: StatefulSet;
  readonly owner: Owner;
  /** The pods that the StatefulSet owns. */
  readonly pods: readonly Stored<Pod>[];
  readonly revisions: readonly Stored<ControllerRevision>[];
  readonly claimOf: (name: string) => PersistentVolumeClaim | undefined;
  /** The feature gate MaxUnavailableStatefulSet is on. */
  readonly hasMaxUnavailable: boolean;
  readonly nowMs: number;
}

export interface StatefulSetPlan {
  readonly revision: CurrentRevision['step'] & { readonly of: ControllerRevision };
  readonly deleteRevisions: readonly Stored<ControllerRevision>[];
  /** Created before the pods that use them. */
  readonly createClaims: readonly PersistentVolumeClaim[];
  readonly claimOwners: readonly ClaimOwnership[];
  /** Names of claims that have another controller. */
  readonly claimConflicts: readonly string[];
  readonly create: readonly Pod[];
  /** Missing pods that cannot be created now, with the reason. */
  readonly failures: readonly { readonly pod: string; readonly error: string }[];
  readonly delete: readonly Stored<Pod>[];
  /** Pods whose identity labels must be restored. */
  readonly relabel: readonly { readonly pod: Stored<Pod>; readonly labels: Readonly<Record<string, string>> }[];
  readonly status: StatefulSetStatus | undefined;
  readonly requeueAfterMs: number | undefined;
  readonly why: string;
}

interface View extends StatefulSetInput {
  readonly first: number;
  readonly replicas: number;
  readonly minReadySeconds: number;
  /** podManagementPolicy is OrderedReady. */
  readonly ordered: boolean;
  readonly current: ControllerRevision;
  readonly update: ControllerRevision;
  readonly byOrdinal: ReadonlyMap<number, Stored<Pod>>;
}

interface Steps {
  readonly create: Pod[];
  readonly delete: Stored<Pod>[];
  readonly why: string;
}

export function planStatefulSet(input: StatefulSetInput): StatefulSetPlan {
  const { set, owner, revisions, nowMs } = input;
  const found = findCurrentRevision({
    owner,
    template: set.spec?.template ?? {},
    hashLabel: REVISION_HASH_LABEL,
    annotations: set.metadata?.annotations,
    collisionCount: set.status?.collisionCount,
    existing: revisions,
    ignoresDefaults: true,
  });
  const update = found.revision;
  const stored = revisions.find((revision) => revision.metadata?.name === set.status?.currentRevision);
  const byOrdinal = new Map<number, Stored<Pod>>();
  for (const pod of input.pods) {
    const ordinal = ordinalOf(set, pod);
    if (ordinal !== undefined) {
      byOrdinal.set(ordinal, pod);
    }
  }
  const view: View = {
    ...input,
    first: set.spec?.ordinals?.start ?? 0,
    replicas: set.spec?.replicas ?? 1,
    minReadySeconds: set.spec?.minReadySeconds ?? 0,
    ordered: (set.spec?.podManagementPolicy ?? 'OrderedReady') === 'OrderedReady',
    current: stored ?? update,
    update,
    byOrdinal,
  };
  const steps = owner.deleting ? { create: [], delete: [], why: 'the StatefulSet is being deleted' } : decide(view);
  const failures: { readonly pod: string; readonly error: string }[] = [];
  const create = steps.create.filter((pod) => {
    const blocking = findBlockingClaim(view, pod, ordinalOf(set, pod) ?? 0);
    if (blocking?.error !== undefined) {
      failures.push({ pod: pod.metadata?.name ?? '', error: blocking.error });
    }
    return blocking === undefined;
  });
  const needed = new Set(create.map((pod) => ordinalOf(set, pod) ?? 0));
  const status = computeStatus(view, steps.delete);
  // A set that is being deleted must not re-adopt claims that the garbage collector has orphaned.
  const owners = owner.deleting
    ? { changes: [], conflicts: [] }
    : planClaimOwners(view, new Set(condemned(view).map(([ordinal]) => ordinal)));
  const inUse = new Set(input.pods.map(revisionOf));
  const isLive = ({ metadata }: Stored<ControllerRevision>) =>
    [view.current.metadata?.name, update.metadata?.name].includes(metadata.name) || inUse.has(metadata.name);
  return {
    revision: { ...found.step, of: update },
    deleteRevisions: surplusRevisions(revisions, isLive, set.spec?.revisionHistoryLimit),
    createClaims: owner.deleting ? [] : missingClaims(view, needed),
    claimOwners: owners.changes,
    claimConflicts: owners.conflicts,
    create,
    failures,
    delete: steps.delete,
    relabel: podsToRelabel(view),
    status: sameStatus(status, set.status) ? undefined : omitZeros(status, OPTIONAL_COUNTS),
    requeueAfterMs: nextAvailabilityMs(input.pods, view.minReadySeconds, nowMs),
    why: steps.why,
  };
}

/** Creates missing pods, then scales down, then updates. Under OrderedReady it changes one pod at a time. */
function decide(view: View): Steps {
  const steps = { create: [] as Pod[], delete: [] as Stored<Pod>[] };
  for (let ordinal = view.first; ordinal < view.first + view.replicas; ordinal++) {
    const waits = ensurePod(view, ordinal, steps);
    if (waits !== undefined && view.ordered) {
      return { ...steps, why: waits };
    }
  }
  const unhealthy = firstUnhealthy(view);
  for (const [ordinal, pod] of condemned(view)) {
    if (pod.metadata.deletionTimestamp !== undefined) {
      if (view.ordered) {
        return { ...steps, why: `pod ${ordinal} is terminating` };
      }
      continue;
    }
    if (view.ordered && !isAvailable(view, pod) && pod !== unhealthy) {
      return { ...steps, why: `another pod must be available before pod ${ordinal} is deleted` };
    }
    steps.delete.push(pod);
    if (view.ordered) {
      return { ...steps, why: `pod ${ordinal} is beyond ${counted(view.replicas, 'replica')}` };
    }
  }
  if (steps.create.length + steps.delete.length > 0) {
    return { ...steps, why: 'pods must be created or deleted' };
  }
  return rollingUpdate(view);
}

/** @returns why the next ordinal must wait; undefined if this pod is available */
function ensurePod(view: View, ordinal: number, steps: { create: Pod[]; delete: Stored<Pod>[] }): string | undefined {
  const pod = view.byOrdinal.get(ordinal);
  if (pod === undefined) {
    steps.create.push(newPod(view, ordinal));
    return `pod ${ordinal} is missing`;
  }
  const terminating = pod.metadata.deletionTimestamp !== undefined;
  const { phase } = pod.status ?? {};
  if (phase === 'Failed' || phase === 'Succeeded') {
    if (!terminating) {
      steps.delete.push(pod);
    }
    return `pod ${ordinal} has terminated`;
  }
  if (terminating) {
    return `pod ${ordinal} is terminating`;
  }
  return isAvailable(view, pod) ? undefined : `pod ${ordinal} is not available`;
}

/**
 * Pods below the partition are recreated at the current revision, the others at the update revision. A RollingUpdate
 * strategy without `rollingUpdate` takes status.currentReplicas as its partition.
 */
function newPod(view: View, ordinal: number): Pod {
  const { set, owner, current, update, first } = view;
  const { type, rollingUpdate } = set.spec?.updateStrategy ?? {};
  const partition =
    type === 'RollingUpdate' && rollingUpdate === undefined ? set.status?.currentReplicas : rollingUpdate?.partition;
  const revision = ordinal < first + (partition ?? 0) ? current : update;
  return buildPod(set, owner, templateOf(revision), revision.metadata?.name ?? '', ordinal);
}

/** How many pods a rolling update may take away. Upstream rounds down, although the field's documentation says up. */
export function unavailableMax({ spec }: StatefulSet): number {
  const configured = spec?.updateStrategy?.rollingUpdate?.maxUnavailable ?? 1;
  return Math.max(1, scaledValue(configured, spec?.replicas ?? 1, 'down') ?? 1);
}

/** Deletes outdated pods from the highest ordinal down to the partition. */
function rollingUpdate(view: View): Steps {
  const { set, update, first } = view;
  const strategy = set.spec?.updateStrategy;
  const steps = { create: [], delete: [] };
  if ((strategy?.type ?? 'RollingUpdate') !== 'RollingUpdate') {
    return { ...steps, why: 'pods are updated when deleted' };
  }
  const members = [...view.byOrdinal]
    .filter(([ordinal]) => !isCondemned(view, ordinal))
    .sort(([left], [right]) => right - left);
  const partition = strategy?.rollingUpdate?.partition ?? 0;
  const candidates = members.filter(([ordinal]) => ordinal >= first + partition).map(([, pod]) => pod);
  const isOutdated = (pod: Stored<Pod>) =>
    revisionOf(pod) !== update.metadata?.name && pod.metadata.deletionTimestamp === undefined;
  let replaced: Stored<Pod>[];
  if (view.hasMaxUnavailable) {
    const unavailable = members.filter(([, pod]) => !isAvailable(view, pod)).length;
    const outdated = candidates.filter(isOutdated);
    // With the policy Parallel, a pod that is not available anyway is replaced outside the budget. So a rollout of a
    // revision that never becomes ready can be followed by one that repairs it.
    const free = view.ordered ? [] : outdated.filter((pod) => !isAvailable(view, pod));
    const others = outdated.filter((pod) => !free.includes(pod));
    replaced = [...free, ...others.slice(0, Math.max(0, unavailableMax(set) - unavailable))];
  } else {
    // One at a time, and only when all pods above it are updated and available.
    const next = candidates.find((pod) => isOutdated(pod) || !isAvailable(view, pod));
    replaced = next !== undefined && isOutdated(next) ? [next] : [];
  }
  const why = replaced.length > 0 ? `pods are not at revision ${update.metadata?.name}` : 'status changed';
  return { ...steps, delete: replaced, why };
}

/** Pods outside the range of ordinals, highest first. */
function condemned(view: View): readonly (readonly [number, Stored<Pod>])[] {
  return [...view.byOrdinal].filter(([ordinal]) => isCondemned(view, ordinal)).sort(([left], [right]) => right - left);
}

function isCondemned({ first, replicas }: View, ordinal: number): boolean {
  return ordinal < first || ordinal >= first + replicas;
}

function firstUnhealthy(view: View): Pod | undefined {
  const sorted = [...view.byOrdinal].sort(([left], [right]) => left - right).map(([, pod]) => pod);
  return sorted.find((pod) => !isAvailable(view, pod));
}

function isAvailable(view: View, pod: Stored<Pod>): boolean {
  if (pod.metadata.deletionTimestamp !== undefined) {
    return false;
  }
  return pod.status?.phase === 'Running' && isPodAvailable(pod, view.minReadySeconds, view.nowMs);
}

export function revisionOf(pod: Stored<Pod>): string {
  return pod.metadata.labels?.[REVISION_LABEL] ?? '';
}

/** The missing claims of the pods about to be created and of pending pods. */
function missingClaims(view: View, needed: ReadonlySet<number>): readonly PersistentVolumeClaim[] {
  const ordinals = new Set(needed);
  for (const [ordinal, pod] of view.byOrdinal) {
    if (pod.status?.phase === 'Pending' && !isCondemned(view, ordinal)) {
      ordinals.add(ordinal);
    }
  }
  return [...ordinals]
    .flatMap((ordinal) => buildClaims(view.set, ordinal))
    .filter((claim) => view.claimOf(claim.metadata?.name ?? '') === undefined);
}

function podsToRelabel(view: View): StatefulSetPlan['relabel'] {
  return [...view.byOrdinal].flatMap(([ordinal, pod]) => {
    const labels = identityLabels(view.set, ordinal);
    if (isCondemned(view, ordinal) || pod.metadata.deletionTimestamp !== undefined) {
      return [];
    }
    const isLabelled = pod.metadata.labels?.[POD_NAME_LABEL] === pod.metadata.name;
    return isLabelled ? [] : [{ pod, labels }];
  });
}

/** @param deleted these count for no revision, which `newPod` relies on if they are gone before the next plan */
function computeStatus(view: View, deleted: readonly Stored<Pod>[]): StatefulSetStatus {
  const { set, update, current, replicas } = view;
  const pods = [...view.byOrdinal.values()];
  const alive = pods.filter((pod) => pod.metadata.deletionTimestamp === undefined && !deleted.includes(pod));
  const running = pods.filter((pod) => pod.status?.phase === 'Running' && isPodReady(pod));
  const currentName = current.metadata?.name ?? '';
  const updateName = update.metadata?.name ?? '';
  const ofRevision = (name: string) => alive.filter((pod) => revisionOf(pod) === name).length;
  const updated = ofRevision(updateName);
  const complete = updated === replicas && running.length === replicas && pods.length === replicas;
  const { collisionCount, conditions } = set.status ?? {};
  return {
    observedGeneration: set.metadata?.generation ?? 0,
    replicas: pods.length,
    readyReplicas: running.length,
    availableReplicas: running.filter((pod) => isPodAvailable(pod, view.minReadySeconds, view.nowMs)).length,
    currentReplicas: complete ? updated : ofRevision(currentName),
    updatedReplicas: updated,
    currentRevision: complete ? updateName : currentName,
    updateRevision: updateName,
    collisionCount: collisionCount ?? 0,
    ...(conditions !== undefined && { conditions }),
  };
}
