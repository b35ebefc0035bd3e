// Upstream: pkg/registry/batch/job/strategy.go; pkg/apis/batch/validation/validation.go, ValidateJob.
import { isConditionTrue, type Job, type JobSpec, labelsMatch } from '@wherry/api';
import { humanDuration } from '@wherry/formats';
import { readSelector, validateTemplateLabels } from '../apps/workload.ts';
import { ageColumn, nameColumn, podColumns, selectorText, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { withDefaultLabels } from '../strategy/old-metadata.ts';
import { type ErrorList, invalid, required } from '../validation/errors.ts';
import { validateLabelSelector } from '../validation/fields.ts';
import { dns1123Label } from '../validation/names.ts';
import { validateJobSpec } from './job-spec.ts';
import { validateJobStatus } from './job-status.ts';
import { validateJobUpdate } from './job-update.ts';
import { jobWarnings } from './warnings.ts';

const uidLabels = ['controller-uid', 'batch.kubernetes.io/controller-uid'] as const;
const nameLabels = ['job-name', 'batch.kubernetes.io/job-name'] as const;

export const jobStrategy = defineStrategy<Job>({
  generation: true,
  defaultDeletion: 'orphan',
  prepareForCreate: withGeneratedSelector,
  validateCreate: (errors, job) => {
    if (job.spec !== undefined) {
      validateGeneratedSelector(errors, job, job.spec);
    }
    validateJob(errors, job);
  },
  validateChange: (errors, next, old) => {
    validateJob(errors, next);
    validateJobUpdate(errors, next, old);
  },
  prepareForStatus: (next) => withDefaultLabels(next, next.spec?.template.metadata?.labels),
  validateStatus: validateJobStatus,
  warnings: (next, old) => jobWarnings(next, old, next.spec, 'spec'),
  fieldSelectors: { 'status.successful': (job) => String(job.status?.succeeded ?? 0) },
  columns: [
    nameColumn,
    text('Status', statusText),
    text('Completions', completionsText),
    text('Duration', durationText),
    ageColumn,
    ...podColumns<Job>(
      (job) => job.spec?.template.spec?.containers,
      (job) => selectorText(job.spec?.selector),
    ),
  ],
});

/**
 * Generates a selector on the Job's uid, so that two Jobs never select the same pods. A generated label that the user
 * has set to another value is kept, and fails validation.
 */
function withGeneratedSelector(job: Job): Job {
  const { metadata, spec } = job;
  if (spec === undefined || spec.manualSelector === true) {
    return job;
  }
  const name = metadata?.name ?? '';
  const uid = metadata?.uid ?? '';
  const generated: Record<string, string> = {};
  for (const label of nameLabels) {
    generated[label] = name;
  }
  for (const label of uidLabels) {
    generated[label] = uid;
  }
  const { template } = spec;
  const labels = { ...generated, ...template.metadata?.labels };
  // Defaulting gives a Job without labels the template's own map, as upstream does, so it gets the generated labels
  // too.
  const sharesLabels = metadata?.labels === template.metadata?.labels;
  const matchLabels = { 'batch.kubernetes.io/controller-uid': uid, ...spec.selector?.matchLabels };
  return {
    ...job,
    ...(sharesLabels ? { metadata: { ...metadata, labels } } : {}),
    spec: {
      ...spec,
      selector: { ...spec.selector, matchLabels },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  };
}

function validateJob(errors: ErrorList, job: Job): void {
  const { spec } = job;
  if (spec === undefined) {
    errors.push(required('spec.template'));
    return;
  }
  validateJobSpec(errors, spec, 'spec');
  if (spec.selector === undefined) {
    errors.push(required('spec.selector'));
  } else {
    validateLabelSelector(errors, spec.selector, 'spec.selector');
  }
  validateTemplateLabels(errors, spec.template, spec.selector, 'spec');
  if (spec.completionMode !== 'Indexed' || !spec.completions) {
    return;
  }
  const hostname = `${job.metadata?.name ?? ''}-${spec.completions - 1}`;
  if (dns1123Label(hostname).length > 0) {
    const detail = `will not able to create pod with invalid DNS label: ${hostname}`;
    errors.push(invalid('metadata.name', job.metadata?.name, detail));
  }
}

function validateGeneratedSelector(errors: ErrorList, job: Job, spec: JobSpec): void {
  if (spec.manualSelector === true || spec.selector === undefined) {
    return;
  }
  const uid = job.metadata?.uid ?? '';
  const name = job.metadata?.name ?? '';
  if (uid === '') {
    errors.push(required('metadata.uid'));
  }
  const labels = spec.template.metadata?.labels ?? {};
  const expected: Record<string, string> = {};
  const expectLabel = (label: string, value: string): void => {
    expected[label] = value;
    const actual = labels[label];
    const at = `spec.template.metadata.labels[${label}]`;
    if (actual === undefined) {
      errors.push(required(at, `must be '${value}'`));
    } else if (actual !== value) {
      errors.push(invalid(at, labels, `must be '${value}'`));
    }
  };
  for (const [index, label] of uidLabels.entries()) {
    expectLabel(label, uid);
    expectLabel(nameLabels[index] ?? '', name);
  }
  const filter = readSelector(spec.selector);
  if (filter !== undefined && !labelsMatch(filter, expected)) {
    errors.push(invalid('spec.selector', spec.selector, '`selector` not auto-generated'));
  }
}

function statusText(job: Job): string {
  const conditions = job.status?.conditions;
  if (isConditionTrue(conditions, 'Complete')) {
    return 'Complete';
  }
  if (isConditionTrue(conditions, 'Failed')) {
    return 'Failed';
  }
  if (job.metadata?.deletionTimestamp !== undefined) {
    return 'Terminating';
  }
  if (isConditionTrue(conditions, 'Suspended')) {
    return 'Suspended';
  }
  if (isConditionTrue(conditions, 'FailureTarget')) {
    return 'FailureTarget';
  }
  return isConditionTrue(conditions, 'SuccessCriteriaMet') ? 'SuccessCriteriaMet' : 'Running';
}

function completionsText(job: Job): string {
  const succeeded = job.status?.succeeded ?? 0;
  const { completions, parallelism = 0 } = job.spec ?? {};
  if (completions !== undefined) {
    return `${succeeded}/${completions}`;
  }
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`;
}

function durationText(job: Job, nowMs: number): string {
  const { completionTime, startTime } = job.status ?? {};
  if (!startTime) {
    return '';
  }
  return humanDuration((completionTime ? Date.parse(completionTime) : nowMs) - Date.parse(startTime));
}
