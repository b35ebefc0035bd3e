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
