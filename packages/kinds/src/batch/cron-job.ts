// Upstream: pkg/apis/batch/validation/validation.go, ValidateCronJobCreate.
import type { CronJob, CronJobSpec } from '@wherry/api';
import { parseSchedule, ScheduleError, since, zoneOffset } from '@wherry/formats';
import { ageColumn, count, NONE, nameColumn, podColumns, selectorText, text, trueFalse } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { declared, type ErrorList, invalid, notSupported, required } from '../validation/errors.ts';
import { validateNonNegative, validateOneOf } from '../validation/fields.ts';
import { validateJobSpec } from './job-spec.ts';
import { jobWarnings } from './warnings.ts';

/** A Job's name is the CronJob's, a dash and the scheduled minute, and must fit into 63 characters. */
const NAME_LENGTH_MAX = 52;
const emptySpec: CronJobSpec = { schedule: '', jobTemplate: {} };

export const cronJobStrategy = defineStrategy<CronJob>({
  generation: true,
  validateCreate: (errors, job) => {
    validateCronJobSpec(errors, job.spec, undefined);
    const name = job.metadata?.name ?? '';
    if (name.length > NAME_LENGTH_MAX) {
      errors.push(invalid('metadata.name', name, `must be no more than ${NAME_LENGTH_MAX} characters`));
    }
  },
  validateChange: (errors, next, old) => validateCronJobSpec(errors, next.spec, old.spec ?? emptySpec),
  warnings: (next, old) => jobWarnings(next, old, next.spec?.jobTemplate.spec, 'spec.jobTemplate.spec'),
  columns: [
    nameColumn,
    text('Schedule', (job) => job.spec?.schedule ?? ''),
    text('Timezone', (job) => job.spec?.timeZone ?? NONE),
    { ...text<CronJob>('Suspend', (job) => trueFalse(job.spec?.suspend)), type: 'boolean' },
    count('Active', (job) => (job.status?.active ?? []).length),
    text('Last Schedule', (job, nowMs) =>
      job.status?.lastScheduleTime === undefined ? NONE : since(job.status.lastScheduleTime, nowMs),
    ),
    ageColumn,
    ...podColumns<CronJob>(
      (job) => job.spec?.jobTemplate.spec?.template.spec?.containers,
      (job) => selectorText(job.spec?.jobTemplate.spec?.selector),
    ),
  ],
});

/** `old` is undefined for a new CronJob. */
function validateCronJobSpec(errors: ErrorList, spec: CronJobSpec = emptySpec, old: CronJobSpec | undefined): void {
  if (spec.schedule) {
    validateSchedule(errors, spec, old?.schedule ?? '');
  } else {
    errors.push(declared(required('spec.schedule')));
  }
  validateNonNegative(errors, spec.startingDeadlineSeconds, 'spec.startingDeadlineSeconds');
  if (spec.timeZone !== undefined && spec.timeZone !== old?.timeZone) {
    validateTimeZone(errors, spec.timeZone);
  }
  validateOneOf(errors, spec.concurrencyPolicy, ['Allow', 'Forbid', 'Replace'], 'spec.concurrencyPolicy');
  const template = spec.jobTemplate?.spec;
  const path = 'spec.jobTemplate.spec';
  if (template === undefined) {
    errors.push(required(`${path}.template`));
  } else {
    validateJobSpec(errors, template, path);
    if (template.selector !== undefined) {
      errors.push(invalid(`${path}.selector`, template.selector, '`selector` will be auto-generated'));
    }
    if (template.manualSelector === true) {
      errors.push(notSupported(`${path}.manualSelector`, true, ['nil', 'false']));
    }
  }
  validateNonNegative(errors, spec.successfulJobsHistoryLimit, 'spec.successfulJobsHistoryLimit');
  validateNonNegative(errors, spec.failedJobsHistoryLimit, 'spec.failedJobsHistoryLimit');
}

/** TZ and CRON_TZ are allowed only in an update of a schedule that already had one. */
function validateSchedule(errors: ErrorList, { schedule, timeZone }: CronJobSpec, old: string): void {
  try {
    parseSchedule(schedule);
  } catch (error) {
    if (!(error instanceof ScheduleError)) {
      throw error;
    }
    errors.push(invalid('spec.schedule', schedule, error.message));
  }
  if (!schedule.includes('TZ')) {
    return;
  }
  if (!old.includes('TZ')) {
    const detail = 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead';
    errors.push(invalid('spec.schedule', schedule, detail));
  } else if (timeZone !== undefined) {
    const detail = 'cannot use both timeZone field and TZ or CRON_TZ in schedule';
    errors.push(invalid('spec.schedule', schedule, detail));
  }
}

function validateTimeZone(errors: ErrorList, zone: string): void {
  const addError = (detail: string): void => {
    errors.push(invalid('spec.timeZone', zone, detail));
  };
  if (zone === '') {
    addError('timeZone must be nil or non-empty string');
  } else if (zone.toLowerCase() === 'local') {
    addError('timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones');
  } else if (zoneOffset(zone) === undefined) {
    addError(`unknown time zone ${zone}`);
  }
}
