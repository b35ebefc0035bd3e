import type { CronJob, CronJobSpec } from '@wherry/api';
import { parseSchedule, ScheduleError, since, zoneOffset } from '@wherry/formats';
import { workloadWarnings } from '../core/pod/warnings.ts';
import { ageColumn, count, nameColumn, none, podColumns, selectorText, text, trueFalse } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import { checkNonNegative, checkOneOf, checkRequired } from '../validation/common.ts';
import { type Findings, invalid, notSupported, required } from '../validation/errors.ts';
import { asPrefix, dns1123Subdomain } from '../validation/names.ts';
import { checkJobSpec } from './job-spec.ts';

/** Jobs are named after their CronJob, a dash and the minute, in at most 63 letters. */
const nameLengthMax = 52;
const emptySpec: CronJobSpec = { schedule: '', jobTemplate: {} };

export const cronJobStrategy = strategyOf<CronJob>({
  validateName: asPrefix(dns1123Subdomain),
  generation: true,
  checkCreate: (findings, job) => {
    checkCronJobSpec(findings, job.spec, undefined);
    const name = job.metadata?.name ?? '';
    if (name.length > nameLengthMax) {
      findings.push(invalid('metadata.name', name, `must be no more than ${nameLengthMax} characters`));
    }
  },
  checkUpdate: (findings, next, old) => checkCronJobSpec(findings, next.spec, old.spec ?? emptySpec),
  warnings: (next, old) =>
    workloadWarnings(next, old, next.spec?.jobTemplate.spec?.template, 'spec.jobTemplate.spec.template'),
  columns: [
    nameColumn,
    text('Schedule', (job) => job.spec?.schedule ?? ''),
    text('Timezone', (job) => job.spec?.timeZone ?? none),
    { ...text<CronJob>('Suspend', (job) => trueFalse(job.spec?.suspend)), type: 'boolean' },
    count('Active', (job) => (job.status?.active ?? []).length),
    text('Last Schedule', (job, nowMs) =>
      job.status?.lastScheduleTime === undefined ? none : since(job.status.lastScheduleTime, nowMs),
    ),
    ageColumn,
    ...podColumns<CronJob>(
      (job) => job.spec?.jobTemplate.spec?.template.spec?.containers,
      (job) => selectorText(job.spec?.jobTemplate.spec?.selector),
    ),
  ],
});

/** `old` is undefined for a new CronJob. */
function checkCronJobSpec(findings: Findings, spec: CronJobSpec = emptySpec, old: CronJobSpec | undefined): void {
  if (checkRequired(findings, spec.schedule, 'spec.schedule')) checkSchedule(findings, spec, old?.schedule ?? '');
  checkNonNegative(findings, spec.startingDeadlineSeconds, 'spec.startingDeadlineSeconds');
  if (spec.timeZone !== undefined && spec.timeZone !== old?.timeZone) checkTimeZone(findings, spec.timeZone);
  checkOneOf(findings, spec.concurrencyPolicy, ['Allow', 'Forbid', 'Replace'], 'spec.concurrencyPolicy');
  const template = spec.jobTemplate?.spec;
  const path = 'spec.jobTemplate.spec';
  if (template === undefined) findings.push(required(`${path}.template`, ''));
  else {
    checkJobSpec(findings, template, path);
    if (template.selector !== undefined) {
      findings.push(invalid(`${path}.selector`, template.selector, '`selector` will be auto-generated'));
    }
    if (template.manualSelector === true) {
      findings.push(notSupported(`${path}.manualSelector`, true, ['nil', 'false']));
    }
  }
  checkNonNegative(findings, spec.successfulJobsHistoryLimit, 'spec.successfulJobsHistoryLimit');
  checkNonNegative(findings, spec.failedJobsHistoryLimit, 'spec.failedJobsHistoryLimit');
}

/** A schedule that already names its zone may go on doing so; no new one may. */
function checkSchedule(findings: Findings, { schedule, timeZone }: CronJobSpec, old: string): void {
  try {
    parseSchedule(schedule);
  } catch (error) {
    if (!(error instanceof ScheduleError)) throw error;
    findings.push(invalid('spec.schedule', schedule, error.message));
  }
  if (!schedule.includes('TZ')) return;
  if (!old.includes('TZ')) {
    const detail = 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead';
    findings.push(invalid('spec.schedule', schedule, detail));
  } else if (timeZone !== undefined) {
    const detail = 'cannot use both timeZone field and TZ or CRON_TZ in schedule';
    findings.push(invalid('spec.schedule', schedule, detail));
  }
}

function checkTimeZone(findings: Findings, zone: string): void {
  const refuse = (detail: string): void => {
    findings.push(invalid('spec.timeZone', zone, detail));
  };
  if (zone === '') refuse('timeZone must be nil or non-empty string');
  else if (zone.toLowerCase() === 'local') {
    refuse('timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones');
  } else if (zoneOffset(zone) === undefined) refuse(`unknown time zone ${zone}`);
}
