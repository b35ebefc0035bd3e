// What a Deployment does next. This is a pure function; controller.ts makes the writes.
//
// The problem. A new pod template must replace the running pods without an outage, and the user may scale, pause,
// change the template again or go back at any point, while the controller-manager may be replaced.
//
// The idea. A Deployment touches no pod. It has one ReplicaSet for each version of its template, and a rollout moves
// replicas from the old ones to the newest, a few in each call. The progress is stored nowhere but in those numbers, so
// each call works it out again. A rollback is a rollout to a template whose ReplicaSet still exists.
//
// The invariant. A rolling update asks for at most `replicas + maxSurge` pods, and gives up an available one only while
// more than `replicas - maxUnavailable` are available (`rollingStep` in scaling.ts).
//
// So a rollout whose pods never become ready stops after its first step, and the other old pods go on serving:
// `wherry lab run bad-rollout`.
//
// Upstream: pkg/controller/deployment: sync.go, rolling.go and recreate.go.

import {
  type Deployment,
  type DeploymentStatus,
  getCondition,
  isPodTerminal,
  type Pod,
  type ReplicaSet,
} from '@wherry/api';
import type { Owner } from '../../pods/ownership.ts';
import type { PlannedEvent } from '../../status/events.ts';
import { omitZeros, sameStatus } from '../../status/zeros.ts';
import { DESIRED_REPLICAS, newestAnnotations, REVISION, revisionOf } from './annotations.ts';
import { annotatedNumber, desiredReplicas, isRolling, specReplicas, statusReplicas, sumOf } from './arithmetic.ts';
import { type DeploymentAction, Draft } from './draft.ts';
import { buildReplicaSet, byRevision, findNewest, nextRevision } from './replica-sets.ts';
import { rollingStep, scaleProportionally } from './scaling.ts';
import {
  type Conditions,
  computeStatus,
  deadlineCheckMs,
  hasDeadline,
  isComplete,
  rolloutStatus,
  withCondition,
} from './status.ts';

export interface DeploymentInput {
  readonly deployment: Deployment;
  readonly owner: Owner;
  /** The ReplicaSets that the Deployment owns. */
  readonly replicaSets: readonly ReplicaSet[];
  /** The pods of a ReplicaSet; called only for the Recreate strategy. */
  readonly podsOf: (replicaSet: ReplicaSet) => readonly Pod[];
  readonly nowMs: number;
  /** `nowMs` in RFC 3339. */
  readonly now: string;
}

export interface DeploymentPlan {
  readonly actions: readonly DeploymentAction[];
  /** Undefined if unchanged. */
  readonly status: DeploymentStatus | undefined;
  /** New value of the Deployment's revision annotation, written along with the status. */
  readonly revision: string | undefined;
  readonly events: readonly PlannedEvent[];
  readonly requeueAfterMs: number | undefined;
  readonly why: string;
}

const OPTIONAL_COUNTS = [
  'replicas',
  'updatedReplicas',
  'readyReplicas',
  'availableReplicas',
  'unavailableReplicas',
] as const;

const SELECTS_ALL: PlannedEvent = {
  type: 'Warning',
  reason: 'SelectingAll',
  message: 'This deployment is selecting all pods. A non-empty selector is required.',
};

/** Plans one step of a Deployment: the changes to its ReplicaSets, and the status to write if they succeed. */
export function planDeployment(input: DeploymentInput): DeploymentPlan {
  const selector = input.deployment.spec?.selector;
  const selectsAll =
    Object.keys(selector?.matchLabels ?? {}).length === 0 && (selector?.matchExpressions ?? []).length === 0;
  if (selectsAll) {
    return rejectEmptySelector(input.deployment);
  }

  const deployment = withPauseCondition(input.deployment, input.now);
  const draft = new Draft(deployment, input.replicaSets);
  const newest = findNewest(deployment, input.replicaSets);
  // While it is being deleted, the garbage collector removes its ReplicaSets, and none may be created.
  if (deployment.metadata?.deletionTimestamp !== undefined) {
    return finish(input, draft, computeStatus(deployment, draft.all, newest, input.now), undefined);
  }

  const old = input.replicaSets.filter((replicaSet) => replicaSet !== newest);
  const paused = deployment.spec?.paused === true;
  // A change of `replicas` comes before the rollout's next step, and is shared among the ReplicaSets that have pods.
  if (paused || isScalingEvent(deployment, input.replicaSets)) {
    const known = newest === undefined ? undefined : adjustNewest(draft, newest, old, input.now);
    scaleProportionally(draft, known?.newest, old);
    if (paused) {
      cleanUp(draft, old);
    }
    const current = known === undefined ? undefined : draft.current(known.newest);
    const basis = known?.deployment ?? deployment;
    return finish(input, draft, computeStatus(basis, draft.all, current, input.now), known?.revision);
  }

  return isRolling(deployment) ? rollOut(input, draft, newest, old) : recreate(input, draft, newest, old);
}

function rejectEmptySelector(deployment: Deployment): DeploymentPlan {
  const generation = deployment.metadata?.generation ?? 0;
  const observed = deployment.status?.observedGeneration ?? 0;
  return {
    actions: [],
    status: observed < generation ? { ...deployment.status, observedGeneration: generation } : undefined,
    revision: undefined,
    events: [SELECTS_ALL],
    requeueAfterMs: undefined,
    why: 'the selector is empty',
  };
}

/** The strategy RollingUpdate. */
function rollOut(
  input: DeploymentInput,
  draft: Draft,
  found: ReplicaSet | undefined,
  old: readonly ReplicaSet[],
): DeploymentPlan {
  const { deployment, newest, revision } = ensureNewest(input, draft, found, old);
  const scaled = rollingStep(draft, newest, old);
  if (!scaled && isComplete(deployment, deployment.status ?? {})) {
    cleanUp(draft, old);
  }
  return finish(input, draft, rolloutStatus(deployment, draft.all, draft.current(newest), input), revision);
}

/** The strategy Recreate: the newest ReplicaSet gets pods only when all old pods have ended. */
function recreate(
  input: DeploymentInput,
  draft: Draft,
  found: ReplicaSet | undefined,
  old: readonly ReplicaSet[],
): DeploymentPlan {
  const known = found === undefined ? undefined : adjustNewest(draft, found, old, input.now);
  let scaledDown = false;
  for (const replicaSet of old.filter((entry) => specReplicas(entry) > 0)) {
    scaledDown = draft.scale(replicaSet, 0, 'old pods must terminate before new ones start') || scaledDown;
  }
  if (scaledDown || oldPodsRun(input, old)) {
    const current = known === undefined ? undefined : draft.current(known.newest);
    const basis = known?.deployment ?? draft.deployment;
    return finish(input, draft, rolloutStatus(basis, draft.all, current, input), known?.revision);
  }

  const { deployment, newest, revision } = known ?? ensureNewest(input, draft, found, old);
  const desired = desiredReplicas(deployment);
  if (specReplicas(newest) !== desired) {
    draft.scale(newest, desired, 'all old pods have terminated');
  }
  if (isComplete(deployment, deployment.status ?? {})) {
    cleanUp(draft, old);
  }
  return finish(input, draft, rolloutStatus(deployment, draft.all, draft.current(newest), input), revision);
}

function oldPodsRun(input: DeploymentInput, old: readonly ReplicaSet[]): boolean {
  if (sumOf(old, statusReplicas) > 0) {
    return true;
  }
  return old.some((replicaSet) => input.podsOf(replicaSet).some((pod) => !isPodTerminal(pod)));
}

/** The ReplicaSet of the current template (upstream's "new ReplicaSet"). */
interface Newest {
  readonly newest: ReplicaSet;
  /** The Deployment with its Progressing condition updated. */
  readonly deployment: Deployment;
  readonly revision: string | undefined;
}

function ensureNewest(
  input: DeploymentInput,
  draft: Draft,
  found: ReplicaSet | undefined,
  old: readonly ReplicaSet[],
): Newest {
  if (found !== undefined) {
    return adjustNewest(draft, found, old, input.now);
  }
  const created = buildReplicaSet(draft.deployment, input.owner, old);
  draft.create(created);
  const name = created.metadata?.name ?? '';
  const deployment = hasDeadline(draft.deployment)
    ? withProgress(draft.deployment, 'NewReplicaSetCreated', `Created new replica set "${name}"`, input.now)
    : draft.deployment;
  return { newest: created, deployment, revision: changedRevision(deployment, created) };
}

function adjustNewest(draft: Draft, found: ReplicaSet, old: readonly ReplicaSet[], now: string): Newest {
  const annotations = newestAnnotations(draft.deployment, found, nextRevision(old));
  const wanted = draft.deployment.spec?.minReadySeconds ?? 0;
  draft.adjust(found, annotations, (found.spec?.minReadySeconds ?? 0) === wanted ? undefined : wanted);
  const newest = draft.current(found);
  const unknown = getCondition(draft.deployment.status?.conditions, 'Progressing') === undefined;
  const deployment =
    hasDeadline(draft.deployment) && unknown
      ? withProgress(draft.deployment, 'FoundNewReplicaSet', `Found new replica set "${found.metadata?.name}"`, now)
      : draft.deployment;
  return { newest, deployment, revision: changedRevision(deployment, newest) };
}

function changedRevision(deployment: Deployment, newest: ReplicaSet): string | undefined {
  const revision = String(revisionOf(newest));
  return deployment.metadata?.annotations?.[REVISION] === revision ? undefined : revision;
}

function withProgress(deployment: Deployment, reason: string, message: string, now: string): Deployment {
  return withConditions(deployment, (conditions) =>
    withCondition(conditions, { type: 'Progressing', status: 'True', reason, message }, now),
  );
}

function withPauseCondition(deployment: Deployment, now: string): Deployment {
  const progressing = getCondition(deployment.status?.conditions, 'Progressing');
  if (!hasDeadline(deployment) || progressing?.reason === 'ProgressDeadlineExceeded') {
    return deployment;
  }
  const paused = deployment.spec?.paused === true;
  if (paused === (progressing?.reason === 'DeploymentPaused')) {
    return deployment;
  }
  const condition = paused
    ? { reason: 'DeploymentPaused', message: 'Deployment is paused' }
    : { reason: 'DeploymentResumed', message: 'Deployment is resumed' };
  return withConditions(deployment, (conditions) =>
    withCondition(conditions, { type: 'Progressing', status: 'Unknown', ...condition }, now),
  );
}

function withConditions(deployment: Deployment, change: (conditions: Conditions) => Conditions): Deployment {
  const conditions = change(deployment.status?.conditions ?? []);
  return { ...deployment, status: { ...deployment.status, conditions } };
}

/** Whether spec.replicas changed since the ReplicaSets were last scaled (upstream's isScalingEvent). */
function isScalingEvent(deployment: Deployment, replicaSets: readonly ReplicaSet[]): boolean {
  const desired = desiredReplicas(deployment);
  return replicaSets.some((replicaSet) => {
    const annotated = annotatedNumber(replicaSet, DESIRED_REPLICAS);
    return specReplicas(replicaSet) > 0 && annotated !== undefined && annotated !== desired;
  });
}

/** Deletes the oldest ReplicaSets beyond revisionHistoryLimit, unless they have or want pods. */
function cleanUp(draft: Draft, old: readonly ReplicaSet[]): void {
  const limit = draft.deployment.spec?.revisionHistoryLimit;
  if (limit === undefined) {
    return;
  }
  const alive = old.filter((replicaSet) => replicaSet.metadata?.deletionTimestamp === undefined).sort(byRevision);
  for (const replicaSet of alive.slice(0, Math.max(0, alive.length - limit))) {
    const { generation = 0 } = replicaSet.metadata ?? {};
    const isObserved = generation <= (replicaSet.status?.observedGeneration ?? 0);
    if (specReplicas(draft.current(replicaSet)) === 0 && statusReplicas(replicaSet) === 0 && isObserved) {
      draft.remove(replicaSet);
    }
  }
}

function finish(
  input: DeploymentInput,
  draft: Draft,
  status: DeploymentStatus,
  revision: string | undefined,
): DeploymentPlan {
  const changed = !sameStatus(status, input.deployment.status);
  return {
    actions: draft.actions,
    status: changed || revision !== undefined ? omitZeros(status, OPTIONAL_COUNTS) : undefined,
    revision,
    events: [],
    requeueAfterMs: deadlineCheckMs(input.deployment, status, input.nowMs),
    why: draft.why.join('; ') || `status changed: ${describeReplicas(input.deployment, status)}`,
  };
}

function describeReplicas({ spec }: DeploymentInput['deployment'], status: DeploymentStatus): string {
  const { availableReplicas = 0, updatedReplicas = 0, unavailableReplicas = 0 } = status;
  return `${spec?.replicas ?? 1} desired, ${updatedReplicas} updated, ${availableReplicas} available, ${unavailableReplicas} unavailable`;
}
