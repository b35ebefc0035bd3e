import { declareWait } from '@wherry/daemon';

export const NEXT_TIME = declareWait({
  id: 'cron-job-schedule',
  kind: 'delay',
  reason: "until the CronJob's next time",
  setting: 'schedule',
  upstream: {
    source: 'pkg/controller/cronjob/utils.go, nextScheduleTimeDuration',
    length: 'until the next time of the schedule, and 100 ms',
  },
  standing: { kind: 'checked', experiment: 'workload-deadlines' },
});

export const STARTING_DEADLINE = declareWait({
  id: 'cron-job-starting-deadline',
  reason: 'a CronJob with @every and a deadline started a Job',
  upstream: {
    source: 'pkg/controller/cronjob/utils.go, mostRecentScheduleTime',
    length: 'a run that is later than startingDeadlineSeconds waits for the next time',
  },
  standing: {
    kind: 'differs',
    why: "With a schedule of @every and a deadline that is shorter than its period, Wherry runs the Job, and upstream never does. Other schedules follow upstream's source.",
  },
});
