// Why the controllers of Jobs may create, delete, count and finish.
import {
  controllerOf,
  getCondition,
  isBeingDeleted,
  isConditionTrue,
  isPodActive,
  isPodTerminal,
  type Job,
  objectKey,
  type Pod,
  resources,
} from '@wherry/api';
import {
  backoffMs,
  countsAsFailure,
  earlierFailuresOf,
  hasSucceeded,
  indexesIn,
  indexOf,
  isDecided,
  isIndexed,
  isPastDeadline,
  isTracked,
  reasonsToEnd,
  TRACKING,
  tally,
} from '../history/jobs.ts';
import { hasFinished, keyBeside, ownedBy } from '../history/objects.ts';
import type { Snapshot } from '../history/view.ts';
import {
  activePods,
  creates,
  deletes,
  objectionTo,
  ownersSeen,
  type Rule,
  removesFinalizer,
  rule,
  unless,
  type WriteContext,
} from './rule.ts';

/** The versions of a pod's Job that the controller could have seen, without those that it had overwritten itself. */
function jobsSeen(decision: WriteContext<Pod>): readonly Job[] {
  const { earlier, view } = decision;
  return ownersSeen(decision, resources.jobs).filter((job) => {
    const write = view.history.writesOf('Job.batch', objectKey(job)).find(({ after }) => after === job);
    return !earlier.some(({ storeKey, revision }) => storeKey === write?.storeKey && revision > write.revision);
  });
}

/** How many pods a Job may have running. */
function wantedPods({ spec }: Job, succeeded: number): number {
  const { parallelism = 1, completions = Number.POSITIVE_INFINITY } = spec ?? {};
  return Math.min(parallelism, completions - succeeded);
}

/**
 * Whether a Job must still wait after its failed pods. A success resets the back-off, and an index may have its own.
 * As upstream, a new leader does not know the failures that its predecessor has counted.
 */
function isBackingOff({ spec, status }: Job, pods: readonly Pod[], { sentMs, ofProcess }: WriteContext<Pod>): boolean {
  if (spec?.backoffLimitPerIndex !== undefined || pods.some(hasSucceeded) || (status?.succeeded ?? 0) > 0) {
    return false;
  }
  const isKnown = (pod: Pod) => {
    const { uid = '' } = pod.metadata ?? {};
    const isNew = isTracked(pod) && status?.uncountedTerminatedPods?.failed?.includes(uid) !== true;
    return isNew || ofProcess.some((write) => creates(write) && write.after?.metadata?.uid === uid);
  };
  const failed = pods.filter((pod) => pod.status?.phase === 'Failed' && !isBeingDeleted(pod) && isKnown(pod));
  const containers = failed.flatMap(({ status }) => status?.containerStatuses ?? []);
  const ends = containers.map(({ state }) => Date.parse(state?.terminated?.finishedAt ?? ''));
  return sentMs < Math.max(...ends) + backoffMs(failed.length);
}

function objectionToCreation(decision: WriteContext<Pod>, job: Job, snapshot: Snapshot<Pod>): string | undefined {
  const { object: created, process } = decision;
  const { suspend, completions, podReplacementPolicy, backoffLimitPerIndex } = job.spec ?? {};
  if (isDecided(job) || suspend || isBeingDeleted(job)) {
    return 'its Job had finished, or was suspended or deleted';
  }
  const pods = ownedBy(job, snapshot.objects);
  const [reason] = reasonsToEnd(job, pods);
  if (reason !== undefined) {
    return `its Job had to end with ${reason}`;
  }

  const { succeeded, succeededIndexes, failedIndexes } = tally(job, pods);
  const terminating = pods.filter((pod) => isBeingDeleted(pod) && !isPodTerminal(pod));
  const present = [...activePods(job, snapshot, decision), ...(podReplacementPolicy === 'Failed' ? terminating : [])];
  if (present.length >= wantedPods(job, succeeded)) {
    return 'its Job had enough pods';
  }
  if (completions === undefined && succeeded > 0) {
    return 'its Job needed only one success';
  }

  const index = indexOf(created);
  const hasIndex = (pod: Pod) => indexOf(pod) === index;
  if (
    succeededIndexes.has(index) ||
    failedIndexes.has(index) ||
    index >= Number(completions) ||
    present.some(hasIndex)
  ) {
    return `the index ${index} needed no pod`;
  }
  const failures = pods.filter((pod) => hasIndex(pod) && isTracked(pod) && countsAsFailure(job, pod));
  const isForgotten =
    failures.length > 0 && failures.every((pod) => earlierFailuresOf(pod) >= earlierFailuresOf(created));
  if (backoffLimitPerIndex !== undefined && isForgotten) {
    return `the index ${index} had failed more often than it says`;
  }

  return unless(process.hadClockFault || !isBackingOff(job, pods, decision), 'the back-off of its Job had not passed');
}

function mayDeletePod({ object: pod, sentMs, process }: WriteContext<Pod>, job: Job, pods: readonly Pod[]): boolean {
  if (job.spec?.suspend || isDecided(job) || reasonsToEnd(job, pods).length > 0) {
    return true;
  }
  if (isPastDeadline(job, process.hadClockFault ? Number.POSITIVE_INFINITY : sentMs)) {
    return true;
  }
  const active = pods.filter(isPodActive);
  const isDuplicate = active.filter((each) => indexOf(each) === indexOf(pod)).length > 1;
  if (isDuplicate || indexOf(pod) >= Number(job.spec?.completions)) {
    return true;
  }
  return active.length > wantedPods(job, tally(job, pods).succeeded);
}

export const jobRules: readonly Rule[] = [
  rule({
    what: 'pods that a Job created',
    author: 'job-controller',
    resource: resources.pods,
    applies: creates,
    violation: (decision) =>
      objectionTo(decision, jobsSeen(decision), (job, pods) => objectionToCreation(decision, job, pods)),
  }),
  rule({
    what: 'pods that a Job deleted',
    author: 'job-controller',
    resource: resources.pods,
    applies: deletes,
    violation: (decision) =>
      objectionTo(decision, ownersSeen(decision, resources.jobs), (job, { objects }) =>
        unless(mayDeletePod(decision, job, ownedBy(job, objects)), 'its Job needed it'),
      ),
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
  if (history.writeAt(kind, key, history.firstRevision) !== undefined) {
    return Number.POSITIVE_INFINITY;
  }
  const versions = history.between<Pod>('Pod', 0, view.lastRevision).flatMap(({ after }) => after ?? []);
  const passed = ownedBy(job, versions).filter(test);
  return new Set(passed.map(({ metadata }) => metadata?.uid)).size;
}

/** A Job counts a pod that is being deleted as one that has failed. */
const mayHaveFailed = (pod: Pod): boolean => pod.status?.phase === 'Failed' || isBeingDeleted(pod);
const countedPods = (job: Job | undefined): number => (job?.status?.succeeded ?? 0) + (job?.status?.failed ?? 0);

function isRecorded(pod: Pod, job: Job): boolean {
  const { completedIndexes, uncountedTerminatedPods: { succeeded = [], failed = [] } = {} } = job.status ?? {};
  if ([...succeeded, ...failed].includes(pod.metadata?.uid ?? '')) {
    return true;
  }
  return hasSucceeded(pod) && indexesIn(completedIndexes).includes(indexOf(pod));
}

export const jobStatusRules: readonly Rule[] = [
  rule({
    what: 'changes of the status of a Job',
    author: 'job-controller',
    resource: resources.jobs,
    applies: ({ after }) => after !== undefined,
    violation({ object: job, after = {}, plannedMs, process }) {
      const had = tally(job, []);
      const has = tally(after, []);
      if (has.succeeded < had.succeeded || has.failed < had.failed || has.failedIndexes.size < had.failedIndexes.size) {
        return 'that forgets a pod that had ended';
      }
      const isSuspended = ({ status }: Job) => isConditionTrue(status?.conditions, 'Suspended');
      if (!isSuspended(job) || isSuspended(after) || process.hadClockFault) {
        return undefined;
      }
      // The API's times are cut to seconds.
      return unless(
        Date.parse(after.status?.startTime ?? '') + 1000 > plannedMs,
        'a Job that resumes starts its time anew',
      );
    },
  }),
  rule({
    what: 'Jobs that were ended early',
    author: 'job-controller',
    resource: resources.jobs,
    applies: ({ before = {}, after = {} }) => isDecided(after) && !isDecided(before),
    violation({ object: job, after = {}, view, sentMs, process }) {
      const { conditions } = after.status ?? {};
      const { reason } =
        getCondition(conditions, 'FailureTarget') ?? getCondition(conditions, 'SuccessCriteriaMet') ?? {};
      if (reason === undefined || reason === 'CompletionsReached') {
        return undefined;
      }
      if (reason === 'DeadlineExceeded') {
        return unless(process.hadClockFault || isPastDeadline(after, sentMs), 'its deadline had not passed');
      }
      const holds = view.some(resources.pods, ({ objects }) =>
        reasonsToEnd(job, ownedBy(job, objects)).includes(reason),
      );
      return unless(holds, `its pods gave no cause for ${reason}`);
    },
  }),
  rule({
    what: 'pods that a Job counted',
    author: 'job-controller',
    resource: resources.jobs,
    applies: ({ before, after }) => countedPods(after) > countedPods(before),
    violation(decision) {
      const { succeeded = 0, failed = 0 } = decision.after?.status ?? {};
      if (succeeded > podsEver(decision, hasSucceeded)) {
        return `fewer than ${succeeded} of its pods had succeeded`;
      }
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
      if (owner === undefined || !isPodTerminal(pod) || isBeingDeleted(pod)) {
        return undefined;
      }
      const key = keyBeside(pod, owner.name);
      const isCounting = (job: Job | undefined) =>
        job?.metadata?.uid === owner.uid &&
        !isBeingDeleted(job) &&
        !job.spec?.suspend &&
        !job.status?.conditions?.length &&
        (hasSucceeded(pod) || countsAsFailure(job, pod)) &&
        (!isIndexed(job) || indexOf(pod) < Number(job.spec?.completions));
      if (!view.versions(resources.jobs, key).every(isCounting)) {
        return undefined;
      }
      // The Job controller also stops tracking a running pod that it is about to delete.
      if (!view.existing(resources.pods, keyBeside(pod, pod.metadata?.name)).every(isPodTerminal)) {
        return undefined;
      }
      const writes = view.history
        .writesOf<Job>('Job.batch', key)
        .filter(({ revision }) => revision <= view.lastRevision);
      return unless(
        writes.some(({ after = {} }) => isRecorded(pod, after)),
        `its Job had not recorded its ${hasSucceeded(pod) ? 'success' : 'failure'}`,
      );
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
      if (template?.spec?.restartPolicy !== 'Never') {
        return undefined;
      }
      if (getCondition(status?.conditions, 'Failed')?.reason !== 'BackoffLimitExceeded') {
        return undefined;
      }
      return unless(podsEver(decision, mayHaveFailed) > backoffLimit, 'it had not exceeded its backoffLimit');
    },
  }),
];
