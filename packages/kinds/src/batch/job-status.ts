// Validation of a Job's status and its transitions. External controllers may write it (`managedBy`, KEP-4368).
// Upstream: pkg/apis/batch/validation/validation.go, ValidateJobUpdateStatus.
import { isConditionTrue, type Job, type JobSpec, type JobStatus, resources } from '@wherry/api';
import { schemaOf } from '../validation/equality.ts';
import { duplicate, type ErrorList, invalid, invalidWithoutValue, required } from '../validation/errors.ts';
import { validateNonNegative } from '../validation/fields.ts';
import { countIndexes, firstSharedIndex } from './indexes.ts';

const statusSchema = schemaOf(resources.jobs).field('status');

/** Most rules apply only to fields that the update changes, so a Job that predates a rule can still finish. */
export function validateJobStatus(errors: ErrorList, next: Job, old: Job): void {
  const status = next.status ?? {};
  const oldStatus = old.status ?? {};
  const spec = next.spec;
  const isTrue = (type: string): boolean => isConditionTrue(status.conditions, type);
  const wasTrue = (type: string): boolean => isConditionTrue(oldStatus.conditions, type);
  const changed: Changed = {
    field: (...fields) => fields.some((field) => !statusSchema.field(field).equal(status[field], oldStatus[field])),
    condition: (...types) => types.some((type) => isTrue(type) !== wasTrue(type)),
  };
  validateCounters(errors, status);
  validateConditions(errors, isTrue, changed);
  validateTimes(errors, status, isTrue, changed);
  if (isTrue('Complete') || isTrue('Failed')) {
    validateFinished(errors, next, changed);
  }
  if (spec !== undefined) {
    validateIndexes(errors, status, spec, changed);
  }
  const isReadyChanged = changed.field('ready', 'active');
  if (isReadyChanged && (status.ready ?? 0) > (status.active ?? 0)) {
    errors.push(invalid('status.ready', status.ready, 'cannot set more ready pods than active'));
  }
  validateSuccess(errors, spec, isTrue);
  validateNoRegression(errors, next, old);
}

interface Changed {
  readonly field: (...fields: (keyof JobStatus)[]) => boolean;
  readonly condition: (...conditionTypes: string[]) => boolean;
}

type IsTrue = (conditionType: string) => boolean;

function validateCounters(errors: ErrorList, status: JobStatus): void {
  for (const counter of ['active', 'succeeded', 'failed', 'ready', 'terminating'] as const) {
    validateNonNegative(errors, status[counter], `status.${counter}`);
  }
  const seen = new Set<string>();
  for (const part of ['succeeded', 'failed'] as const) {
    for (const [index, uid] of (status.uncountedTerminatedPods?.[part] ?? []).entries()) {
      const at = `status.uncountedTerminatedPods.${part}[${index}]`;
      if (uid === '') {
        errors.push(invalid(at, uid, 'must not be empty'));
      } else if (seen.has(uid)) {
        errors.push(duplicate(at, uid));
      }
      seen.add(uid);
    }
  }
}

function addConditionsError(errors: ErrorList, detail: string): void {
  errors.push(invalidWithoutValue('status.conditions', detail));
}

function validateConditions(errors: ErrorList, isTrue: IsTrue, changed: Changed): void {
  if (!isTrue('Complete')) {
    return;
  }
  if (changed.condition('Complete', 'Failed') && isTrue('Failed')) {
    addConditionsError(errors, 'cannot set Complete=True and Failed=true conditions');
  }
  if (changed.condition('Complete', 'FailureTarget') && isTrue('FailureTarget')) {
    addConditionsError(errors, 'cannot set Complete=True and FailureTarget=true conditions');
  }
}

function validateTimes(errors: ErrorList, status: JobStatus, isTrue: IsTrue, changed: Changed): void {
  const { completionTime, startTime } = status;
  const at = 'status.completionTime';
  const isComplete = isTrue('Complete');
  const isCompletionChanged = changed.condition('Complete') || changed.field('completionTime');
  if (isCompletionChanged && completionTime !== undefined && !isComplete) {
    const detail = 'cannot set completionTime when there is no Complete=True condition';
    errors.push(invalid(at, completionTime, detail));
  }
  if (isCompletionChanged && completionTime === undefined && isComplete) {
    errors.push(required(at, 'completionTime is required for Complete jobs'));
  }
  const isBefore =
    startTime !== undefined && completionTime !== undefined && Date.parse(completionTime) < Date.parse(startTime);
  if (isBefore && changed.field('startTime', 'completionTime')) {
    errors.push(invalid(at, completionTime, 'must be equal to or after `startTime`'));
  }
  // An interim condition precedes each terminal one, so that the pods are terminated before the Job finishes.
  if (changed.condition('Failed', 'FailureTarget') && isTrue('Failed') && !isTrue('FailureTarget')) {
    addConditionsError(errors, 'cannot set Failed=True condition without the FailureTarget=true condition');
  }
  if (changed.condition('Complete', 'SuccessCriteriaMet') && isComplete && !isTrue('SuccessCriteriaMet')) {
    addConditionsError(errors, 'cannot set Complete=True condition without the SuccessCriteriaMet=true condition');
  }
}

function validateFinished(errors: ErrorList, { spec, status = {} }: Job, changed: Changed): void {
  const isNewlyFinished = changed.condition('Complete', 'Failed');
  if ((isNewlyFinished || changed.field('active')) && (status.active ?? 0) > 0) {
    errors.push(invalid('status.active', status.active, 'active>0 is invalid for finished job'));
  }
  const endsUnstarted = spec?.suspend === true && spec.completions === 0;
  if ((isNewlyFinished || changed.field('startTime')) && status.startTime === undefined && !endsUnstarted) {
    errors.push(required('status.startTime', 'startTime is required for finished job'));
  }
  const uncounted = status.uncountedTerminatedPods;
  const count = (uncounted?.failed ?? []).length + (uncounted?.succeeded ?? []).length;
  if ((isNewlyFinished || changed.field('uncountedTerminatedPods')) && count > 0) {
    const detail = 'must be empty for finished job';
    errors.push(invalid('status.uncountedTerminatedPods', uncounted, detail));
  }
  if ((isNewlyFinished || changed.field('terminating')) && (status.terminating ?? 0) > 0) {
    errors.push(invalid('status.terminating', status.terminating, 'terminating>0 is invalid for finished job'));
  }
}

function validateIndexes(errors: ErrorList, status: JobStatus, spec: JobSpec, changed: Changed): void {
  const { completedIndexes = '', failedIndexes } = status;
  const { completions } = spec;
  for (const field of ['completedIndexes', 'failedIndexes'] as const) {
    const value = status[field];
    const isApplicable = field === 'completedIndexes' || spec.backoffLimitPerIndex !== undefined;
    if (completions === undefined || value === undefined || !isApplicable || !changed.field(field)) {
      continue;
    }
    const problem = countIndexes(value, completions);
    if (typeof problem === 'string') {
      errors.push(invalid(`status.${field}`, value, `error parsing ${field}: ${problem}`));
    }
  }
  if (completedIndexes !== '' && spec.completionMode !== 'Indexed' && changed.field('completedIndexes')) {
    const detail = 'cannot set non-empty completedIndexes when non-indexed completion mode';
    errors.push(invalid('status.completedIndexes', completedIndexes, detail));
  }
  if (failedIndexes === undefined) {
    return;
  }
  if (spec.backoffLimitPerIndex === undefined && changed.field('failedIndexes')) {
    const detail = 'cannot set non-null failedIndexes when backoffLimitPerIndex is null';
    errors.push(invalid('status.failedIndexes', failedIndexes, detail));
  }
  if (completions === undefined || !changed.field('failedIndexes', 'completedIndexes')) {
    return;
  }
  const shared = firstSharedIndex(completedIndexes, failedIndexes);
  if (shared === undefined) {
    return;
  }
  const detail = `failedIndexes and completedIndexes overlap at index: ${shared}`;
  errors.push(invalid('status.failedIndexes', failedIndexes, detail));
}

function validateSuccess(errors: ErrorList, spec: JobSpec | undefined, isTrue: IsTrue): void {
  if (!isTrue('SuccessCriteriaMet')) {
    if (spec?.successPolicy === undefined || !isTrue('Complete')) {
      return;
    }
    addConditionsError(errors, 'cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True');
    return;
  }
  for (const other of ['Failed', 'FailureTarget']) {
    if (isTrue(other)) {
      addConditionsError(errors, `cannot set SuccessCriteriaMet=True and ${other}=true conditions`);
    }
  }
}

function validateNoRegression(errors: ErrorList, next: Job, old: Job): void {
  const status = next.status ?? {};
  const oldStatus = old.status ?? {};
  const isDisabled = (type: string): boolean =>
    isConditionTrue(oldStatus.conditions, type) && !isConditionTrue(status.conditions, type);
  for (const type of ['Failed', 'Complete', 'FailureTarget']) {
    if (isDisabled(type)) {
      addConditionsError(errors, `cannot disable the terminal ${type}=True condition`);
    }
  }
  if ((status.failed ?? 0) < (oldStatus.failed ?? 0)) {
    errors.push(invalid('status.failed', status.failed ?? 0, 'cannot decrease the failed counter'));
  }
  // An elastic Indexed Job, whose completions equal its parallelism, can scale down and then count fewer successes.
  const { completionMode, completions, parallelism, suspend } = next.spec ?? {};
  const canShrink = completionMode === 'Indexed' && completions === parallelism;
  if (!canShrink && (status.succeeded ?? 0) < (oldStatus.succeeded ?? 0)) {
    errors.push(invalid('status.succeeded', status.succeeded ?? 0, 'cannot decrease the succeeded counter'));
  }
  const { completionTime, startTime } = status;
  const hasBothTimes = completionTime !== undefined && oldStatus.completionTime !== undefined;
  if (hasBothTimes && completionTime !== oldStatus.completionTime) {
    errors.push(invalid('status.completionTime', completionTime, 'field is immutable'));
  }
  const isResuming =
    isConditionTrue(oldStatus.conditions, 'Suspended') &&
    status.conditions?.some((condition) => condition.type === 'Suspended' && condition.status === 'False');
  if (oldStatus.startTime !== undefined && startTime !== oldStatus.startTime && suspend !== true && !isResuming) {
    errors.push(invalid('status.startTime', startTime ?? null, 'field is immutable for unsuspended job once set'));
  }
  if (isDisabled('SuccessCriteriaMet')) {
    addConditionsError(errors, 'cannot disable the SuccessCriteriaMet=True condition');
  }
  const isLate =
    isConditionTrue(oldStatus.conditions, 'Complete') &&
    !isConditionTrue(oldStatus.conditions, 'SuccessCriteriaMet') &&
    isConditionTrue(status.conditions, 'SuccessCriteriaMet');
  if (isLate) {
    addConditionsError(errors, 'cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions');
  }
}
