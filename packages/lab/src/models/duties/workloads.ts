// What the controllers of workloads must do. A duty depends only on what its own controller reads, so a pod that cannot
// be scheduled or does not get ready leaves none open.
import {
  type ApiObject,
  type CronJob,
  controllerOf,
  type DaemonSet,
  type Deployment,
  getCondition,
  isBeingDeleted,
  isPodActive,
  isPodReady,
  isPodTerminal,
  type Job,
  labelFilterOf,
  labelSelectorMatches,
  labelsMatch,
  type Pod,
  type ReplicaSet,
  resources,
  type StatefulSet,
} from '@wherry/api';
import {
  daemonNodeOf,
  hasFinished,
  isSameTemplate,
  isServing,
  ordinalOf,
  ownedBy,
  rolloutBounds,
  wantsNode,
} from '../history/objects.ts';
import { type Duty, duty, type Moment, PROMPTLY_MS, statusDuties } from './duty.ts';

export function workloadDuties(moment: Moment): readonly Duty[] {
  const isLive = (object: ApiObject) =>
    !isBeingDeleted(object) &&
    moment.get(resources.namespaces, object.metadata?.namespace ?? '')?.status?.phase === 'Active';
  return [
    ...moment
      .list(resources.replicasets)
      .filter(isLive)
      .flatMap((set) => [...replicaSetDuties(set, moment)]),
    ...moment
      .list(resources.deployments)
      .filter(isLive)
      .flatMap((each) => [...deploymentDuties(each, moment)]),
    ...moment
      .list(resources.statefulsets)
      .filter(isLive)
      .flatMap((set) => [...statefulSetDuties(set, moment)]),
    ...moment
      .list(resources.daemonsets)
      .filter(isLive)
      .flatMap((set) => [...daemonSetDuties(set, moment)]),
    ...moment
      .list(resources.jobs)
      .filter(isLive)
      .flatMap((job) => [...jobDuties(job, moment)]),
    ...moment
      .list(resources.cronjobs)
      .filter(isLive)
      .flatMap((each) => [...cronJobDuties(each, moment)]),
  ];
}

/** A quota may refuse pods for good. */
const mayCreatePods = ({ metadata }: ApiObject, moment: Moment): boolean =>
  !moment.list(resources.resourcequotas).some((quota) => quota.metadata?.namespace === metadata?.namespace);

const podsOf = (owner: ApiObject, moment: Moment): readonly Pod[] => ownedBy(owner, moment.list(resources.pods));

/**
 * The time in which a controller notices that a ready pod is available. As upstream, it sets a timer for what its clock
 * says is left of minReadySeconds, and keeps that timer when the clock is corrected.
 */
function availabilityMs(minReadySeconds: number, { hadClockFault }: Moment): number {
  if (minReadySeconds > 0 && hadClockFault) return Number.POSITIVE_INFINITY;
  return PROMPTLY_MS + 1000 * minReadySeconds;
}

function* replicaSetDuties(set: ReplicaSet, moment: Moment): Generator<Duty> {
  const author = 'replicaset-controller';
  const { replicas = 1, selector, minReadySeconds = 0 } = set.spec ?? {};
  const active = podsOf(set, moment).filter(isPodActive);
  if (active.length > replicas || (active.length < replicas && mayCreatePods(set, moment)))
    yield duty(author, set, `has ${active.length} pods, not ${replicas}`);
  for (const pod of moment.list(resources.pods).filter(isPodActive)) {
    const isSelected =
      pod.metadata?.namespace === set.metadata?.namespace && labelSelectorMatches(selector, pod.metadata?.labels);
    if (isSelected && controllerOf(pod.metadata) === undefined) yield duty(author, pod, 'is not adopted');
    if (!isSelected && active.includes(pod)) yield duty(author, pod, 'is not released');
  }
  const readyReplicas = active.filter(isPodReady).length;
  const { generation } = set.metadata ?? {};
  yield* statusDuties(author, set, { observedGeneration: generation, replicas: active.length, readyReplicas });
  for (const each of statusDuties(author, set, { availableReplicas: readyReplicas }))
    yield { ...each, withinMs: availabilityMs(minReadySeconds, moment) };
}

const asked = (sets: readonly ReplicaSet[]): number => sets.reduce((sum, { spec }) => sum + (spec?.replicas ?? 1), 0);

/** Whether a rolling update may add a new pod, or remove an old one. Old pods that are not available go first. */
function canRollOn(deployment: Deployment, sets: readonly ReplicaSet[], current: readonly ReplicaSet[]): boolean {
  const { strategy, replicas = 1 } = deployment.spec ?? {};
  if (strategy?.type !== 'RollingUpdate' || current.length !== 1) return false;
  const { most, leastAvailable } = rolloutBounds(deployment);
  if (asked(current) < replicas && asked(sets) < most) return true;
  const old = asked(sets) - asked(current);
  return old > 0 && old + (current[0]?.status?.availableReplicas ?? 0) > leastAvailable;
}

function* deploymentDuties(deployment: Deployment, moment: Moment): Generator<Duty> {
  const author = 'deployment-controller';
  const { replicas = 1, template, paused } = deployment.spec ?? {};
  const sets = ownedBy(deployment, moment.list(resources.replicasets));
  const total = (field: 'replicas' | 'availableReplicas') =>
    sets.reduce((sum, { status }) => sum + (status?.[field] ?? 0), 0);
  const { generation } = deployment.metadata ?? {};
  const pods = sets.flatMap((set) => podsOf(set, moment)).filter((pod) => !isPodTerminal(pod));
  const isRecreating = deployment.spec?.strategy?.type === 'Recreate' && pods.some(isBeingDeleted);
  if (isRecreating) return;
  yield* statusDuties(author, deployment, {
    observedGeneration: generation,
    replicas: total('replicas'),
    availableReplicas: total('availableReplicas'),
  });
  if (paused === true || sets.some(isBeingDeleted)) return;
  const current = sets.filter(({ spec }) => isSameTemplate(spec?.template, template));
  if (current.length === 0) yield duty(author, deployment, 'has no ReplicaSet for its template');
  // A rollout waits only for pods that are not available, and only if its bounds allow no further step.
  const isAvailable = sets.every(({ spec, status }) => (status?.availableReplicas ?? 0) === spec?.replicas);
  if (!isAvailable && !canRollOn(deployment, sets, current)) return;
  if (asked(current) !== replicas || asked(sets) !== replicas)
    yield duty(
      author,
      deployment,
      `stays at ${asked(current)} new and ${asked(sets) - asked(current)} old replicas of ${replicas}`,
    );
}

function* statefulSetDuties(set: StatefulSet, moment: Moment): Generator<Duty> {
  const author = 'statefulset-controller';
  const { replicas = 1, ordinals, podManagementPolicy, updateStrategy, minReadySeconds = 0 } = set.spec ?? {};
  const pods = podsOf(set, moment);
  const readyReplicas = pods.filter((pod) => isPodReady(pod) && pod.status?.phase === 'Running').length;
  const withinMs = availabilityMs(minReadySeconds, moment);
  const isWaiting = !pods.every(isServing);
  // A pod or a claim of the same name that belongs to nobody, or is being deleted, keeps it from creating its own.
  const isBlocked =
    !mayCreatePods(set, moment) ||
    moment.list(resources.persistentvolumeclaims).some(isBeingDeleted) ||
    moment
      .list(resources.pods)
      .some(
        (pod) => pod.metadata?.name?.startsWith(`${set.metadata?.name}-`) && !pods.includes(pod) && isBeingDeleted(pod),
      );
  if (isBlocked) return;
  yield* statusDuties(author, set, {
    observedGeneration: set.metadata?.generation,
    replicas: pods.length,
    readyReplicas,
  });
  if (isWaiting && podManagementPolicy !== 'Parallel') return;
  const wanted = Array.from({ length: replicas }, (_, index) => index + (ordinals?.start ?? 0));
  for (const ordinal of wanted)
    if (!pods.some((pod) => ordinalOf(pod) === ordinal))
      yield duty(author, set, `lacks pod ${ordinal}`, withinMs + 1000 * ordinal);
  for (const pod of pods.filter((each) => !isBeingDeleted(each))) {
    if (!wanted.includes(ordinalOf(pod)) || isPodTerminal(pod))
      yield duty(author, pod, 'is not deleted by its StatefulSet', withinMs);
  }
  const isRolling = updateStrategy?.type === 'RollingUpdate';
  const updated = wanted.slice(updateStrategy?.rollingUpdate?.partition ?? 0);
  const outdated = pods
    .filter((pod) => updated.includes(ordinalOf(pod)))
    .filter(({ metadata }) => metadata?.labels?.['controller-revision-hash'] !== set.status?.updateRevision);
  if (isRolling && !isWaiting && outdated.length > 0)
    yield duty(author, set, `stays at ${outdated.length} old pods`, withinMs);
}

function* daemonSetDuties(set: DaemonSet, moment: Moment): Generator<Duty> {
  const author = 'daemon-set-controller';
  const { updateStrategy, minReadySeconds = 0, template } = set.spec ?? {};
  const pods = podsOf(set, moment);
  const nodes = moment.list(resources.nodes);
  const podsOn = Map.groupBy(pods, daemonNodeOf);
  for (const node of nodes.filter((each) => wantsNode(set, each))) {
    const own = podsOn.get(node.metadata?.name) ?? [];
    if (own.length === 0 && mayCreatePods(set, moment))
      yield duty(author, set, `has no pod for ${node.metadata?.name}`);
    if (own.filter(isPodActive).length > 1 && !updateStrategy?.rollingUpdate?.maxSurge)
      yield duty(author, set, `has several pods for ${node.metadata?.name}`);
  }
  for (const { metadata } of nodes) {
    const isSelected = labelsMatch(labelFilterOf(template?.spec?.nodeSelector ?? {}), metadata?.labels);
    if (!isSelected && podsOn.get(metadata?.name)?.some(isPodActive))
      yield duty(author, set, `has a pod for ${metadata?.name}, which it does not select`);
  }
  if (!nodes.every((node) => wantsNode(set, node)) || pods.length !== nodes.length || !pods.every(isServing)) return;
  const withinMs = availabilityMs(minReadySeconds, moment);
  const images = (spec: Pod['spec']) => spec?.containers.map(({ image }) => image).join();
  const outdated = pods.filter(({ spec }) => images(spec) !== images(template?.spec));
  if (updateStrategy?.type === 'RollingUpdate' && outdated.length > 0)
    yield duty(author, set, `stays at ${outdated.length} old pods`, withinMs);
  const { generation } = set.metadata ?? {};
  yield* statusDuties(author, set, {
    observedGeneration: generation,
    desiredNumberScheduled: nodes.length,
    numberReady: nodes.length,
  });
}

/** After a failed pod a Job waits for 10 s, and twice as long after each further one. */
const JOB_BACKOFF_MS = 10_000;
const JOB_BACKOFF_MS_MAX = 600_000;
/** The longest wait before the Job controller repeats a write that failed. */
const JOB_RETRY_MS_MAX = 60_000;

function* jobDuties(job: Job, moment: Moment): Generator<Duty> {
  const author = 'job-controller';
  const { suspend, parallelism = 1, completions, ttlSecondsAfterFinished, managedBy } = job.spec ?? {};
  if (managedBy !== undefined) return;
  const pods = podsOf(job, moment);
  for (const pod of pods.filter((each) => isPodTerminal(each) && (each.metadata?.finalizers ?? []).length > 0))
    yield duty(author, pod, 'has ended, and its Job has not counted it');
  const { succeeded = 0, failed = 0 } = job.status ?? {};
  // As upstream, a clock that is behind lengthens the timer of a TTL or a back-off, and its correction does not shorten it.
  const areTimersRight = !moment.hadClockFault;
  if (hasFinished(job)) {
    if (areTimersRight && ttlSecondsAfterFinished !== undefined && ttlSecondsAfterFinished <= 60)
      yield duty(
        'ttl-after-finished-controller',
        job,
        'outlives its TTL',
        PROMPTLY_MS + 1000 * ttlSecondsAfterFinished,
      );
    return;
  }
  const active = pods.filter(isPodActive).length;
  if (suspend === true) {
    if (active > 0) yield duty(author, job, 'is suspended, and has active pods');
    return;
  }
  if (pods.some(isBeingDeleted) || !mayCreatePods(job, moment) || parallelism === 0) return;
  const backoffMs = failed === 0 ? 0 : Math.min(JOB_BACKOFF_MS_MAX, JOB_BACKOFF_MS * 2 ** (failed - 1));
  const wanted = completions === undefined ? 1 : Math.max(1, Math.min(parallelism, completions - succeeded));
  if (active < wanted && (failed === 0 || (active === 0 && areTimersRight)))
    yield duty(
      author,
      job,
      `has not finished, and has ${active} active pods after ${succeeded + failed} that ended`,
      PROMPTLY_MS + backoffMs + completionDelayMs(job),
    );
  if (active > parallelism) yield duty(author, job, `has ${active} active pods, not ${parallelism}`);
}

/**
 * A controller whose clock was ahead has given the Job a start time in the future. As upstream, the API server refuses
 * an earlier completion time, so the Job completes only with the first retry after that time.
 */
function completionDelayMs({ status }: Job): number {
  const succeededAt = getCondition(status?.conditions, 'SuccessCriteriaMet')?.lastTransitionTime;
  const aheadMs = Date.parse(status?.startTime ?? '') - Date.parse(succeededAt ?? '');
  return aheadMs > 0 ? aheadMs + JOB_RETRY_MS_MAX : 0;
}

function* cronJobDuties(cronJob: CronJob, moment: Moment): Generator<Duty> {
  const author = 'cronjob-controller';
  const {
    schedule,
    suspend,
    concurrencyPolicy,
    startingDeadlineSeconds,
    successfulJobsHistoryLimit = 3,
  } = cronJob.spec ?? {};
  const jobs = ownedBy(cronJob, moment.list(resources.jobs)).filter((job) => !isBeingDeleted(job));
  // Other schedules would need the parser of the controller that is being checked.
  if (schedule !== '* * * * *' || suspend === true) return;
  const successes = jobs.filter(({ status }) => status?.completionTime !== undefined).length;
  // As upstream, a deletion that was refused is not tried again before the next run.
  if (successes > successfulJobsHistoryLimit)
    yield duty(author, cronJob, `keeps more than ${successfulJobsHistoryLimit} successful Jobs`, PROMPTLY_MS + 60_000);
  if (startingDeadlineSeconds !== undefined) return;
  if (concurrencyPolicy === 'Forbid' && !jobs.every(hasFinished)) return;
  const last = cronJob.status?.lastScheduleTime ?? cronJob.metadata?.creationTimestamp ?? '';
  const dueMs = moment.nowMs - (moment.nowMs % 60_000);
  if (Date.parse(last) < dueMs) yield duty(author, cronJob, `has made no Job since ${last}`);
}
