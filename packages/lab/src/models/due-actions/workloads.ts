// What the controllers of workloads must do. A due action depends only on what its own controller reads, so a pod that cannot
// be scheduled or does not get ready leaves none open.

import {
  type ApiObject,
  controllerOf,
  type DaemonSet,
  type Deployment,
  getCondition,
  isBeingDeleted,
  isConditionTrue,
  isPodActive,
  isPodReady,
  isPodTerminal,
  labelFilterOf,
  labelSelectorMatches,
  labelsMatch,
  type Node,
  type Pod,
  type ReplicaSet,
  resources,
  type StatefulSet,
} from '@wherry/api';
import { counted } from '@wherry/formats';
import {
  daemonNodeOf,
  isSameTemplate,
  isServing,
  keyBeside,
  ordinalOf,
  ownedBy,
  progressDeadlineMs,
  revisionHashOf,
  revisionOf,
  rolloutBounds,
  shunsNode,
  wantsNode,
} from '../history/objects.ts';
import {
  type DueAction,
  dueAction,
  type Moment,
  mayCreatePods,
  PROMPTLY_MS,
  podsOf,
  statusDueActions,
} from './due-action.ts';
import { cronJobDueActions, jobDueActions } from './jobs.ts';

export function workloadDueActions(moment: Moment): readonly DueAction[] {
  const isLive = (object: ApiObject) =>
    !isBeingDeleted(object) &&
    moment.get(resources.namespaces, object.metadata?.namespace ?? '')?.status?.phase === 'Active';
  return [
    ...moment
      .list(resources.replicasets)
      .filter(isLive)
      .flatMap((set) => [...replicaSetDueActions(set, moment)]),
    ...moment
      .list(resources.deployments)
      .filter(isLive)
      .flatMap((each) => [...deploymentDueActions(each, moment)]),
    ...moment
      .list(resources.statefulsets)
      .filter(isLive)
      .flatMap((set) => [...statefulSetDueActions(set, moment)]),
    ...moment
      .list(resources.daemonsets)
      .filter(isLive)
      .flatMap((set) => [...daemonSetDueActions(set, moment)]),
    ...moment
      .list(resources.jobs)
      .filter(isLive)
      .flatMap((job) => [...jobDueActions(job, moment)]),
    ...moment
      .list(resources.cronjobs)
      .filter(isLive)
      .flatMap((each) => [...cronJobDueActions(each, moment)]),
  ];
}

/**
 * The time in which a controller notices that a ready pod is available. As upstream, it sets a timer for what its clock
 * says is left of minReadySeconds, and keeps that timer when the clock is corrected.
 */
function availabilityMs(minReadySeconds: number, { hadClockFault }: Moment): number {
  if (minReadySeconds > 0 && hadClockFault) {
    return Number.POSITIVE_INFINITY;
  }
  return PROMPTLY_MS + 1000 * minReadySeconds;
}

function* replicaSetDueActions(set: ReplicaSet, moment: Moment): Generator<DueAction> {
  const author = 'replicaset-controller';
  const { replicas = 1, selector, minReadySeconds = 0 } = set.spec ?? {};
  const active = podsOf(set, moment).filter(isPodActive);
  if (active.length > replicas || (active.length < replicas && mayCreatePods(set, moment))) {
    yield dueAction(author, set, `has ${counted(active.length, 'pod')}, not ${replicas}`);
  }
  for (const pod of moment.list(resources.pods).filter(isPodActive)) {
    const isSelected =
      pod.metadata?.namespace === set.metadata?.namespace && labelSelectorMatches(selector, pod.metadata?.labels);
    if (isSelected && controllerOf(pod.metadata) === undefined) {
      yield dueAction(author, pod, 'is not adopted');
    }
    if (!isSelected && active.includes(pod)) {
      yield dueAction(author, pod, 'is not released');
    }
  }
  const readyReplicas = active.filter(isPodReady).length;
  const { generation } = set.metadata ?? {};
  yield* statusDueActions(author, set, { observedGeneration: generation, replicas: active.length, readyReplicas });
  for (const each of statusDueActions(author, set, { availableReplicas: readyReplicas })) {
    yield { ...each, withinMs: availabilityMs(minReadySeconds, moment) };
  }
}

const asked = (sets: readonly ReplicaSet[]): number => sets.reduce((sum, { spec }) => sum + (spec?.replicas ?? 1), 0);

/** Whether a rolling update may add a new pod, or remove an old one. Old pods that are not available go first. */
function canRollOn(deployment: Deployment, sets: readonly ReplicaSet[], current: readonly ReplicaSet[]): boolean {
  const { strategy, replicas = 1 } = deployment.spec ?? {};
  if (strategy?.type !== 'RollingUpdate' || current.length !== 1) {
    return false;
  }
  const { most, leastAvailable } = rolloutBounds(deployment);
  if (asked(current) < replicas && asked(sets) < most) {
    return true;
  }
  const old = asked(sets) - asked(current);
  return old > 0 && old + (current[0]?.status?.availableReplicas ?? 0) > leastAvailable;
}

function* deploymentDueActions(deployment: Deployment, moment: Moment): Generator<DueAction> {
  const author = 'deployment-controller';
  const { replicas = 1, template, paused } = deployment.spec ?? {};
  const sets = ownedBy(deployment, moment.list(resources.replicasets));
  const total = (field: 'replicas' | 'readyReplicas' | 'availableReplicas') =>
    sets.reduce((sum, { status }) => sum + (status?.[field] ?? 0), 0);
  const { generation } = deployment.metadata ?? {};
  const pods = sets.flatMap((set) => podsOf(set, moment)).filter((pod) => !isPodTerminal(pod));
  const isRecreating = deployment.spec?.strategy?.type === 'Recreate' && pods.some(isBeingDeleted);
  if (isRecreating) {
    return;
  }
  yield* statusDueActions(author, deployment, {
    observedGeneration: generation,
    replicas: total('replicas'),
    readyReplicas: total('readyReplicas'),
    availableReplicas: total('availableReplicas'),
  });
  const [only, second] = sets.filter(({ spec }) => spec?.replicas !== 0);
  if (paused === true && only !== undefined && second === undefined && only.spec?.replicas !== replicas) {
    yield dueAction(author, deployment, `is paused, and not scaled to ${replicas}`);
  }
  if (paused === true || sets.some(isBeingDeleted)) {
    return;
  }
  const current = sets.filter(({ spec }) => isSameTemplate(spec?.template, template));
  if (current.length === 0) {
    yield dueAction(author, deployment, 'has no ReplicaSet for its template');
  }
  const [newest] = current;
  if (newest !== undefined && current.length === 1) {
    yield* rolloutRecordDueActions(deployment, newest, sets, moment);
  }
  // A rollout waits only for pods that are not available, and only if its bounds allow no further step.
  const isAvailable = sets.every(({ spec, status }) => (status?.availableReplicas ?? 0) === spec?.replicas);
  if (!isAvailable && !canRollOn(deployment, sets, current)) {
    return;
  }
  if (asked(current) !== replicas || asked(sets) !== replicas) {
    yield dueAction(
      author,
      deployment,
      `stays at ${asked(current)} new and ${asked(sets) - asked(current)} old replicas of ${replicas}`,
    );
  }
}

/** What `rollout status` and `rollout undo` rely on. */
function* rolloutRecordDueActions(
  deployment: Deployment,
  current: ReplicaSet,
  sets: readonly ReplicaSet[],
  { nowMs, hadClockFault }: Moment,
): Generator<DueAction> {
  const author = 'deployment-controller';
  const { replicas = 1, minReadySeconds = 0, revisionHistoryLimit = 10, strategy } = deployment.spec ?? {};
  const { availableReplicas = 0, conditions } = deployment.status ?? {};
  const old = sets.filter((set) => set !== current);
  yield* statusDueActions(author, deployment, { updatedReplicas: current.status?.replicas });
  if (old.some((set) => revisionOf(set) >= revisionOf(current))) {
    yield dueAction(author, current, 'lacks the highest revision');
  }
  if ((current.spec?.minReadySeconds ?? 0) !== minReadySeconds) {
    yield dueAction(author, current, 'lacks the minReadySeconds of its Deployment');
  }

  const needed = strategy?.type === 'Recreate' ? replicas : rolloutBounds(deployment).leastAvailable;
  const hasEnough = availableReplicas >= needed;
  if (isConditionTrue(conditions, 'Available') !== hasEnough) {
    yield dueAction(author, deployment, 'has a wrong condition Available');
  }
  const { reason } = getCondition(conditions, 'Progressing') ?? {};
  if (!hadClockFault && reason !== 'ProgressDeadlineExceeded' && progressDeadlineMs(deployment) < nowMs) {
    yield dueAction(author, deployment, 'does not report that its progress deadline has passed');
  }

  const isComplete = current.status?.availableReplicas === replicas && deployment.status?.replicas === replicas;
  if (isComplete && asked(old) === 0 && old.length > revisionHistoryLimit) {
    yield dueAction(author, deployment, `keeps more than ${revisionHistoryLimit} old ReplicaSets`);
  }
}

/**
 * Revisions that pods use do not count against the limit.
 * @param named how many more the set itself may use
 */
function* historyDueActions(
  author: string,
  set: StatefulSet | DaemonSet,
  named: number,
  moment: Moment,
): Generator<DueAction> {
  const { revisionHistoryLimit = 10 } = set.spec ?? {};
  const used = podsOf(set, moment).map(revisionHashOf);
  const revisions = ownedBy(set, moment.list(resources.controllerrevisions));
  const unused = revisions.filter((each) => !used.includes(revisionHashOf(each) ?? each.metadata?.name));
  if (unused.length > revisionHistoryLimit + named) {
    yield dueAction(author, set, `keeps more than ${revisionHistoryLimit} old revisions`);
  }
}

/** A claim goes with its StatefulSet because it names that as its owner. */
function* retentionDueActions(set: StatefulSet, pod: Pod, moment: Moment): Generator<DueAction> {
  const { whenDeleted = 'Retain' } = set.spec?.persistentVolumeClaimRetentionPolicy ?? {};
  for (const { metadata } of set.spec?.volumeClaimTemplates ?? []) {
    const claim = moment.get(
      resources.persistentvolumeclaims,
      keyBeside(pod, `${metadata?.name}-${pod.metadata?.name}`),
    );
    const owners = (claim?.metadata?.ownerReferences ?? []).map(({ uid }) => uid);
    const isForeign = owners.some((uid) => uid !== set.metadata?.uid && uid !== pod.metadata?.uid);
    const wanted = whenDeleted === 'Delete' ? set.metadata?.uid : undefined;
    if (claim !== undefined && !isForeign && owners[0] !== wanted) {
      yield dueAction('statefulset-controller', claim, `has owners that do not fit the policy ${whenDeleted}`);
    }
  }
}

function* statefulSetDueActions(set: StatefulSet, moment: Moment): Generator<DueAction> {
  const author = 'statefulset-controller';
  const { replicas = 1, ordinals, podManagementPolicy, updateStrategy, minReadySeconds = 0 } = set.spec ?? {};
  const pods = podsOf(set, moment);
  const readyReplicas = pods.filter((pod) => isPodReady(pod) && pod.status?.phase === 'Running').length;
  const withinMs = availabilityMs(minReadySeconds, moment);
  const isWaiting = !pods.every(isServing);
  const isLeftByPod = (claim: ApiObject) =>
    controllerOf(claim.metadata)?.kind === 'Pod' && !pods.some((pod) => ownedBy(pod, [claim]).length > 0);
  // A pod or a claim of the same name that belongs to nobody, or is being deleted, keeps it from creating its own.
  const isBlocked =
    !mayCreatePods(set, moment) ||
    moment.list(resources.persistentvolumeclaims).some((claim) => isBeingDeleted(claim) || isLeftByPod(claim)) ||
    moment
      .list(resources.pods)
      .some(
        (pod) => pod.metadata?.name?.startsWith(`${set.metadata?.name}-`) && !pods.includes(pod) && isBeingDeleted(pod),
      );
  if (isBlocked) {
    return;
  }
  yield* statusDueActions(author, set, {
    observedGeneration: set.metadata?.generation,
    replicas: pods.length,
    readyReplicas,
    updatedReplicas: pods.filter((pod) => !isBeingDeleted(pod) && revisionHashOf(pod) === set.status?.updateRevision)
      .length,
  });
  for (const each of statusDueActions(author, set, { availableReplicas: readyReplicas })) {
    yield { ...each, withinMs };
  }
  yield* historyDueActions(author, set, 2, moment);
  if (isWaiting && podManagementPolicy !== 'Parallel') {
    return;
  }
  const wanted = Array.from({ length: replicas }, (_, index) => index + (ordinals?.start ?? 0));
  for (const ordinal of wanted) {
    if (!pods.some((pod) => ordinalOf(pod) === ordinal)) {
      yield dueAction(author, set, `lacks pod ${ordinal}`, withinMs + 1000 * ordinal);
    }
  }
  for (const pod of pods.filter((each) => !isBeingDeleted(each))) {
    if (!wanted.includes(ordinalOf(pod)) || isPodTerminal(pod)) {
      yield dueAction(author, pod, 'is not deleted by its StatefulSet', withinMs);
    } else {
      yield* retentionDueActions(set, pod, moment);
    }
  }
  const isRolling = updateStrategy?.type === 'RollingUpdate';
  const updated = wanted.slice(updateStrategy?.rollingUpdate?.partition ?? 0);
  const outdated = pods
    .filter((pod) => updated.includes(ordinalOf(pod)))
    .filter((pod) => revisionHashOf(pod) !== set.status?.updateRevision);
  if (isRolling && !isWaiting && outdated.length > 0) {
    yield dueAction(author, set, `stays at ${counted(outdated.length, 'old pod')}`, withinMs);
  }
}

function* daemonSetDueActions(set: DaemonSet, moment: Moment): Generator<DueAction> {
  const author = 'daemon-set-controller';
  const { updateStrategy, minReadySeconds = 0, template } = set.spec ?? {};
  const pods = podsOf(set, moment);
  const nodes = moment.list(resources.nodes);
  const podsOn = Map.groupBy(pods, daemonNodeOf);
  for (const node of nodes.filter((each) => wantsNode(set, each))) {
    const own = podsOn.get(node.metadata?.name) ?? [];
    if (own.length === 0 && mayCreatePods(set, moment)) {
      yield dueAction(author, set, `has no pod for ${node.metadata?.name}`);
    }
    if (own.filter(isPodActive).length > 1 && !updateStrategy?.rollingUpdate?.maxSurge) {
      yield dueAction(author, set, `has several pods for ${node.metadata?.name}`);
    }
  }
  for (const { metadata } of nodes) {
    const isSelected = labelsMatch(labelFilterOf(template?.spec?.nodeSelector ?? {}), metadata?.labels);
    if (!isSelected && podsOn.get(metadata?.name)?.some(isPodActive)) {
      yield dueAction(author, set, `has a pod for ${metadata?.name}, which it does not select`);
    }
  }
  // A failed pod stays for a back-off, which doubles up to 15 minutes.
  for (const pod of pods.filter((each) => isPodTerminal(each) && !isBeingDeleted(each))) {
    yield dueAction(author, pod, 'has ended, and is not replaced', PROMPTLY_MS + 900_000);
  }
  yield* historyDueActions(author, set, 1, moment);

  const wanted = nodes.filter((node) => !shunsNode(set, node));
  const hasItsPod = (node: Node) => wantsNode(set, node) && podsOn.get(node.metadata?.name)?.every(isPodActive);
  if (!wanted.every(hasItsPod) || podsOn.size !== wanted.length || !mayCreatePods(set, moment)) {
    return;
  }
  const withinMs = availabilityMs(minReadySeconds, moment);
  const images = (spec: Pod['spec']) => spec?.containers.map(({ image }) => image).join();
  const outdated = pods.filter(({ spec }) => images(spec) !== images(template?.spec));
  // An old pod that is not ready is replaced whatever the bounds are, or no broken rollout could be undone.
  const canGoOn = pods.every(isServing) || !outdated.every(isServing);
  if (updateStrategy?.type === 'RollingUpdate' && outdated.length > 0 && canGoOn) {
    yield dueAction(author, set, `stays at ${counted(outdated.length, 'old pod')} of ${pods.length}`, withinMs);
  }

  if (pods.length !== wanted.length) {
    return;
  }
  const numberReady = pods.filter(isPodReady).length;
  yield* statusDueActions(author, set, {
    observedGeneration: set.metadata?.generation,
    desiredNumberScheduled: wanted.length,
    currentNumberScheduled: wanted.length,
    numberMisscheduled: 0,
    numberReady,
  });
  for (const each of statusDueActions(author, set, { numberAvailable: numberReady })) {
    yield { ...each, withinMs };
  }
}
