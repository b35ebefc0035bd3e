// Why the controller of CronJobs may start, delete and forget a Job.
import { type CronJob, isBeingDeleted, isConditionTrue, type Job, resources } from '@wherry/api';
import { hasFinished, keyBeside, ownedBy } from '../history/objects.ts';
import { creates, deletes, ownersSeen, type Rule, rule, unless, type WriteContext } from './rule.ts';

const isComplete = ({ status }: Job): boolean => isConditionTrue(status?.conditions, 'Complete');
const isRunning = (job: Job | undefined): boolean => job !== undefined && !hasFinished(job) && !isBeingDeleted(job);
const startedMs = ({ status }: Job): number => Date.parse(status?.startTime ?? '');

/** Whether the history is full without a finished Job, and without those that are older. */
function isBeyondHistory({ object: job, view }: WriteContext<Job>, cronJob: CronJob): boolean {
  const { successfulJobsHistoryLimit = 3, failedJobsHistoryLimit = 1 } = cronJob.spec ?? {};
  const limit = isComplete(job) ? successfulJobsHistoryLimit : failedJobsHistoryLimit;
  return view.some(resources.jobs, ({ objects }) => {
    const alike = ownedBy(cronJob, objects).filter((each) => hasFinished(each) && isComplete(each) === isComplete(job));
    const older = alike.filter((each) => startedMs(each) < startedMs(job));
    return alike.length - older.length > limit;
  });
}

export const cronJobRules: readonly Rule[] = [
  rule({
    what: 'Jobs that a CronJob created',
    author: 'cronjob-controller',
    resource: resources.jobs,
    applies: creates,
    violation(decision) {
      const { view, object, atMs, plannedMs, process } = decision;
      const scheduledMs = Date.parse(
        object.metadata?.annotations?.['batch.kubernetes.io/cronjob-scheduled-timestamp'] ?? '',
      );
      if (scheduledMs > atMs && !process.hadClockFault) {
        return 'its time had not come';
      }
      const mayStart = (cronJob: CronJob) =>
        cronJob.spec?.concurrencyPolicy !== 'Forbid' ||
        (cronJob.status?.active ?? []).length === 0 ||
        view.some(resources.jobs, ({ objects }) => ownedBy(cronJob, objects).every(hasFinished));
      const cronJobs = ownersSeen(decision, resources.cronjobs).filter(({ spec }) => spec?.suspend !== true);
      if (!cronJobs.some(mayStart)) {
        return 'its CronJob was suspended, or forbids a second Job';
      }
      const isLate = ({ spec }: CronJob) => scheduledMs + 1000 * Number(spec?.startingDeadlineSeconds) < plannedMs;
      if (cronJobs.every(isLate) && !process.hadClockFault) {
        return 'its startingDeadlineSeconds had passed';
      }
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
      const { view, key, object } = decision;
      const cronJobs = ownersSeen(decision, resources.cronjobs);
      const replaces = cronJobs.some(({ spec }) => spec?.concurrencyPolicy === 'Replace');
      if (replaces && !view.existing(resources.jobs, key).every(hasFinished)) {
        return undefined;
      }
      if (!hasFinished(object)) {
        return 'it had not finished';
      }
      return unless(
        cronJobs.some((each) => isBeyondHistory(decision, each)),
        'the history had room for it',
      );
    },
  }),
  rule({
    what: 'Jobs that a CronJob listed as active',
    author: 'cronjob-controller',
    resource: resources.cronjobs,
    applies: ({ after }) => after !== undefined,
    violation({ object: cronJob, after, view }) {
      const { active = [], lastScheduleTime } = after?.status ?? {};
      const { concurrencyPolicy = 'Allow' } = cronJob.spec ?? {};
      const hasStartedOne = lastScheduleTime !== cronJob.status?.lastScheduleTime;
      if (hasStartedOne && concurrencyPolicy !== 'Allow' && active.length > 1) {
        return `its policy ${concurrencyPolicy} allows only one active Job`;
      }
      const dropped = cronJob.status?.active?.filter(({ uid }) => !active.some((each) => each.uid === uid));
      const running = dropped?.find(({ name, uid }) =>
        view
          .versions(resources.jobs, keyBeside(cronJob, name))
          .every((job) => job?.metadata?.uid === uid && isRunning(job)),
      );
      return running && `the Job ${running.name}, which it dropped, still ran`;
    },
  }),
];
