// Why the controllers of Jobs and CronJobs may create, delete, count and finish.
import {
  type CronJob,
  controllerOf,
  getCondition,
  isBeingDeleted,
  isConditionTrue,
  isPodActive,
  type Job,
  objectKey,
  type Pod,
  resources,
} from '@wherry/api';
import { hasFinished, keyBeside, ownedBy } from '../history/objects.ts';
import type { View } from '../history/view.ts';
import {
  activePods,
  creates,
  deletes,
  ownersSeen,
  type Rule,
  removesFinalizer,
  rule,
  unless,
  type WriteContext,
} from './rule.ts';

const TRACKING = 'batch.kubernetes.io/job-tracking';

/**
 * How many pods a Job may have running, given those that have succeeded.
 * @param succeeded how many successes its pods show, which its status may not have counted yet
 */
function wantedPods({ spec, status }: Job, succeeded = 0): number {
  const { parallelism = 1, completions = Number.POSITIVE_INFINITY } = spec ?? {};
  return Math.min(parallelism, completions - Math.max(succeeded, status?.succeeded ?? 0));
}

/** The pods whose success a Job's status has recorded so far. */
function recordedSuccesses(view: View, jobKey: string): readonly string[] {
  return view.history
    .writesOf<Job>('Job.batch', jobKey)
    .filter(({ revision }) => revision <= view.lastRevision)
    .flatMap(({ after }) => after?.status?.uncountedTerminatedPods?.succeeded ?? []);
}

/** The successes that count for a Job. One that it has stopped tracking without a record does not, nor do two of one index. */
function successesAmong(pods: readonly Pod[], job: Job, view: View): number {
  if (job.spec?.completionMode === 'Indexed') return 0;
  const recorded = recordedSuccesses(view, objectKey(job));
  const counts = (pod: Pod) =>
    recorded.includes(pod.metadata?.uid ?? '') ||
    (pod.metadata?.finalizers?.includes(TRACKING) && !isBeingDeleted(pod));
  return ownedBy(job, pods).filter((pod) => hasSucceeded(pod) && counts(pod)).length;
}

/** Whether nothing but its parallelism can make it delete pods. */
function isPlainJob({ spec, status }: Job): boolean {
  const mayEndEarly =
    spec?.suspend === true ||
    (spec?.activeDeadlineSeconds ?? spec?.successPolicy ?? spec?.podFailurePolicy) !== undefined;
  return (
    !mayEndEarly &&
    spec?.completionMode !== 'Indexed' &&
    spec?.template.spec?.restartPolicy === 'Never' &&
    !status?.failed
  );
}

const indexOf = ({ metadata }: Pod): string | undefined =>
  metadata?.annotations?.['batch.kubernetes.io/job-completion-index'];

export const jobRules: readonly Rule[] = [
  rule({
    what: 'pods that a Job created',
    author: 'job-controller',
    resource: resources.pods,
    applies: creates,
    violation(decision) {
      const lacksPods = (job: Job) =>
        decision.view.some(resources.pods, (snapshot) => {
          const active = activePods(job, snapshot, decision);
          const index = indexOf(decision.object);
          const isIndexTaken = index !== undefined && active.some((pod) => indexOf(pod) === index);
          const succeeded = successesAmong(snapshot.objects, job, decision.view);
          return active.length < wantedPods(job, succeeded) && !isIndexTaken;
        });
      const jobs = ownersSeen(decision, resources.jobs).filter(
        (job) => !hasFinished(job) && job.spec?.suspend !== true,
      );
      if (!jobs.some(lacksPods)) return 'its Job had enough pods, had finished or was suspended';
      const mayRetry = ({ spec, status }: Job) => (status?.failed ?? 0) <= (spec?.backoffLimit ?? 0);
      return unless(jobs.some(mayRetry), 'its Job had exceeded its backoffLimit');
    },
  }),
  rule({
    what: 'pods that a Job deleted',
    author: 'job-controller',
    resource: resources.pods,
    applies: deletes,
    violation(decision) {
      const hasSurplus = (job: Job) =>
        !isPlainJob(job) ||
        decision.view.some(resources.pods, ({ objects }) => {
          const pods = ownedBy(job, objects);
          return !pods.every(isPodActive) || pods.length > wantedPods(job);
        });
      return unless(ownersSeen(decision, resources.jobs).some(hasSurplus), 'its Job needed it');
    },
  }),
  rule({
    what: 'Jobs that a CronJob created',
    author: 'cronjob-controller',
    resource: resources.jobs,
    applies: creates,
    violation(decision) {
      const { view, object, atMs, process } = decision;
      const scheduledMs = Date.parse(
        object.metadata?.annotations?.['batch.kubernetes.io/cronjob-scheduled-timestamp'] ?? '',
      );
      if (scheduledMs > atMs && !process.hadClockFault) return 'its time had not come';
      const mayStart = (cronJob: CronJob) =>
        cronJob.spec?.concurrencyPolicy !== 'Forbid' ||
        (cronJob.status?.active ?? []).length === 0 ||
        view.some(resources.jobs, ({ objects }) => ownedBy(cronJob, objects).every(hasFinished));
      const cronJobs = ownersSeen(decision, resources.cronjobs).filter(({ spec }) => spec?.suspend !== true);
      if (!cronJobs.some(mayStart)) return 'its CronJob was suspended, or forbids a second Job';
      const hasRun = ({ status }: CronJob) => Date.parse(status?.lastScheduleTime ?? '') >= scheduledMs;
      return cronJobs.every(hasRun) ? 'its CronJob had already run for that time' : undefined;
    },
  }),
  rule({
    what: 'Jobs that a CronJob deleted',
    author: 'cronjob-controller',
    resource: resources.jobs,
    applies: deletes,
    violation(decision) {
      const isReplaced = ownersSeen(decision, resources.cronjobs).some(
        ({ spec }) => spec?.concurrencyPolicy === 'Replace',
      );
      return unless(isReplaced || hasFinished(decision.object), 'it had not finished');
    },
  }),
  rule({
    what: 'Jobs that were deleted after their TTL',
    author: 'ttl-after-finished-controller',
    resource: resources.jobs,
    applies: deletes,
    violation({ object: job, atMs, process }) {
      const end = job.status?.conditions?.find(({ type }) => type === 'Complete' || type === 'Failed');
      const expiresMs = Date.parse(end?.lastTransitionTime ?? '') + 1000 * Number(job.spec?.ttlSecondsAfterFinished);
      return unless(process.hadClockFault ? hasFinished(job) : expiresMs <= atMs, 'its TTL had not passed');
    },
  }),
];

/** How many pods of a Job have ever passed a test. Infinite if the Job is older than the history. */
function podsEver({ object: job, view, kind, key }: WriteContext<Job>, test: (pod: Pod) => boolean): number {
  const { history } = view;
  if (history.writeAt(kind, key, history.firstRevision) !== undefined) return Number.POSITIVE_INFINITY;
  const versions = history.between<Pod>('Pod', 0, view.lastRevision).flatMap(({ after }) => after ?? []);
  const passed = ownedBy(job, versions).filter(test);
  return new Set(passed.map(({ metadata }) => metadata?.uid)).size;
}

const hasSucceeded = ({ status }: Pod): boolean => status?.phase === 'Succeeded';
/** A Job counts a pod that is being deleted as one that has failed. */
const mayHaveFailed = (pod: Pod): boolean => pod.status?.phase === 'Failed' || isBeingDeleted(pod);
const countedPods = (job: Job | undefined): number => (job?.status?.succeeded ?? 0) + (job?.status?.failed ?? 0);

export const jobStatusRules: readonly Rule[] = [
  rule({
    what: 'pods that a Job counted',
    author: 'job-controller',
    resource: resources.jobs,
    applies: ({ before, after }) => countedPods(after) > countedPods(before),
    violation(decision) {
      const { succeeded = 0, failed = 0 } = decision.after?.status ?? {};
      if (succeeded > podsEver(decision, hasSucceeded)) return `fewer than ${succeeded} of its pods had succeeded`;
      return unless(failed <= podsEver(decision, mayHaveFailed), `fewer than ${failed} of its pods had failed`);
    },
  }),
  rule({
    what: 'pods that a Job stopped tracking',
    author: 'job-controller',
    resource: resources.pods,
    applies: removesFinalizer(TRACKING),
    violation({ object: pod, view }) {
      const owner = controllerOf(pod.metadata);
      // An Indexed Job records the index, and not the pod.
      if (owner === undefined || !hasSucceeded(pod) || isBeingDeleted(pod) || indexOf(pod) !== undefined)
        return undefined;
      const key = keyBeside(pod, owner.name);
      const isCounting = (job: Job | undefined) =>
        job?.metadata?.uid === owner.uid &&
        !isBeingDeleted(job) &&
        !job.spec?.suspend &&
        !job.status?.conditions?.length;
      if (!view.versions(resources.jobs, key).every(isCounting)) return undefined;
      // It also stops tracking a running pod that it is about to delete.
      if (!view.existing(resources.pods, keyBeside(pod, pod.metadata?.name)).every(hasSucceeded)) return undefined;
      const recorded = recordedSuccesses(view, key);
      return unless(recorded.includes(pod.metadata?.uid ?? ''), 'its Job had not recorded its success');
    },
  }),
  rule({
    what: 'Jobs that finished',
    author: 'job-controller',
    resource: resources.jobs,
    applies: ({ before, after }) => hasFinished(after ?? {}) && !hasFinished(before ?? {}),
    violation(decision) {
      const { spec, status } = decision.after ?? {};
      const { completions = 1, backoffLimit = 0, successPolicy, template } = spec ?? {};
      if (isConditionTrue(status?.conditions, 'Complete')) {
        const hasEnough = successPolicy !== undefined || podsEver(decision, hasSucceeded) >= completions;
        return unless(hasEnough, `fewer than ${completions} of its pods had succeeded`);
      }
      // With another policy, the restarts of containers count too.
      if (template?.spec?.restartPolicy !== 'Never') return undefined;
      if (getCondition(status?.conditions, 'Failed')?.reason !== 'BackoffLimitExceeded') return undefined;
      return unless(podsEver(decision, mayHaveFailed) > backoffLimit, 'it had not exceeded its backoffLimit');
    },
  }),
];
