// What the status of a Job may say, and become: other controllers than ours may write it (KEP-4368).
import { isConditionTrue, type Job, type JobSpec, type JobStatus } from '@wherry/api';
import { checkNonNegative } from '../validation/common.ts';
import { semanticEqual } from '../validation/equality.ts';
import { duplicate, type Findings, invalid, invalidWithoutValue, required } from '../validation/errors.ts';
import { countIndexes, firstSharedIndex } from './indexes.ts';

/** Most rules only hold for what the update changes, so that a Job from before a rule can still be finished. */
export function checkJobStatus(findings: Findings, next: Job, old: Job): void {
  const status = next.status ?? {};
  const before = old.status ?? {};
  const spec = next.spec;
  const is = (type: string): boolean => isConditionTrue(status.conditions, type);
  const was = (type: string): boolean => isConditionTrue(before.conditions, type);
  const changes: Changes = {
    of: (...fields) => fields.some((field) => !semanticEqual(status[field], before[field])),
    to: (...types) => types.some((type) => is(type) !== was(type)),
  };
  checkCounters(findings, status);
  checkConditions(findings, is, changes);
  checkTimes(findings, status, is, changes);
  if (is('Complete') || is('Failed')) checkFinished(findings, next, changes);
  if (spec !== undefined) checkIndexes(findings, status, spec, changes);
  const isReadyChanged = changes.of('ready', 'active');
  if (isReadyChanged && (status.ready ?? 0) > (status.active ?? 0)) {
    findings.push(invalid('status.ready', status.ready, 'cannot set more ready pods than active'));
  }
  checkSuccess(findings, spec, is);
  checkNothingUndone(findings, next, old);
}

interface Changes {
  readonly of: (...fields: (keyof JobStatus)[]) => boolean;
  readonly to: (...conditionTypes: string[]) => boolean;
}

type IsTrue = (conditionType: string) => boolean;

function checkCounters(findings: Findings, status: JobStatus): void {
  for (const counter of ['active', 'succeeded', 'failed', 'ready', 'terminating'] as const) {
    checkNonNegative(findings, status[counter], `status.${counter}`);
  }
  const seen = new Set<string>();
  for (const part of ['succeeded', 'failed'] as const) {
    for (const [index, uid] of (status.uncountedTerminatedPods?.[part] ?? []).entries()) {
      const at = `status.uncountedTerminatedPods.${part}[${index}]`;
      if (uid === '') findings.push(invalid(at, uid, 'must not be empty'));
      else if (seen.has(uid)) findings.push(duplicate(at, uid));
      seen.add(uid);
    }
  }
}

function refuseConditions(findings: Findings, detail: string): void {
  findings.push(invalidWithoutValue('status.conditions', detail));
}

function checkConditions(findings: Findings, is: IsTrue, changes: Changes): void {
  if (!is('Complete')) return;
  if (changes.to('Complete', 'Failed') && is('Failed')) {
    refuseConditions(findings, 'cannot set Complete=True and Failed=true conditions');
  }
  if (changes.to('Complete', 'FailureTarget') && is('FailureTarget')) {
    refuseConditions(findings, 'cannot set Complete=True and FailureTarget=true conditions');
  }
}

function checkTimes(findings: Findings, status: JobStatus, is: IsTrue, changes: Changes): void {
  const { completionTime, startTime } = status;
  const at = 'status.completionTime';
  const isComplete = is('Complete');
  const isAboutEnd = changes.to('Complete') || changes.of('completionTime');
  if (isAboutEnd && completionTime !== undefined && !isComplete) {
    const detail = 'cannot set completionTime when there is no Complete=True condition';
    findings.push(invalid(at, completionTime, detail));
  }
  if (isAboutEnd && completionTime === undefined && isComplete) {
    findings.push(required(at, 'completionTime is required for Complete jobs'));
  }
  const isBefore =
    startTime !== undefined && completionTime !== undefined && Date.parse(completionTime) < Date.parse(startTime);
  if (isBefore && changes.of('startTime', 'completionTime')) {
    findings.push(invalid(at, completionTime, 'completionTime cannot be set before startTime'));
  }
  // Each end is announced first, so that pods can be cleared away before the Job is over.
  if (changes.to('Failed', 'FailureTarget') && is('Failed') && !is('FailureTarget')) {
    refuseConditions(findings, 'cannot set Failed=True condition without the FailureTarget=true condition');
  }
  if (changes.to('Complete', 'SuccessCriteriaMet') && isComplete && !is('SuccessCriteriaMet')) {
    refuseConditions(findings, 'cannot set Complete=True condition without the SuccessCriteriaMet=true condition');
  }
}

function checkFinished(findings: Findings, { spec, status = {} }: Job, changes: Changes): void {
  const isNews = changes.to('Complete', 'Failed');
  if ((isNews || changes.of('active')) && (status.active ?? 0) > 0) {
    findings.push(invalid('status.active', status.active, 'active>0 is invalid for finished job'));
  }
  const endsUnstarted = spec?.suspend === true && spec.completions === 0;
  if ((isNews || changes.of('startTime')) && status.startTime === undefined && !endsUnstarted) {
    findings.push(required('status.startTime', 'startTime is required for finished job'));
  }
  const uncounted = status.uncountedTerminatedPods;
  const count = (uncounted?.failed ?? []).length + (uncounted?.succeeded ?? []).length;
  if ((isNews || changes.of('uncountedTerminatedPods')) && count > 0) {
    const detail = 'uncountedTerminatedPods needs to be empty for finished job';
    findings.push(invalid('status.uncountedTerminatedPods', uncounted, detail));
  }
  if ((isNews || changes.of('terminating')) && (status.terminating ?? 0) > 0) {
    findings.push(invalid('status.terminating', status.terminating, 'terminating>0 is invalid for finished job'));
  }
}

function checkIndexes(findings: Findings, status: JobStatus, spec: JobSpec, changes: Changes): void {
  const { completedIndexes = '', failedIndexes } = status;
  const { completions } = spec;
  for (const field of ['completedIndexes', 'failedIndexes'] as const) {
    const value = status[field];
    const isMeant = field === 'completedIndexes' || spec.backoffLimitPerIndex !== undefined;
    if (completions === undefined || value === undefined || !isMeant || !changes.of(field)) continue;
    const problem = countIndexes(value, completions);
    if (typeof problem === 'string') {
      findings.push(invalid(`status.${field}`, value, `error parsing ${field}: ${problem}`));
    }
  }
  if (completedIndexes !== '' && spec.completionMode !== 'Indexed' && changes.of('completedIndexes')) {
    const detail = 'cannot set non-empty completedIndexes when non-indexed completion mode';
    findings.push(invalid('status.completedIndexes', completedIndexes, detail));
  }
  if (failedIndexes === undefined) return;
  if (spec.backoffLimitPerIndex === undefined && changes.of('failedIndexes')) {
    const detail = 'cannot set non-null failedIndexes when backoffLimitPerIndex is null';
    findings.push(invalid('status.failedIndexes', failedIndexes, detail));
  }
  if (completions === undefined || !changes.of('failedIndexes', 'completedIndexes')) return;
  const shared = firstSharedIndex(completedIndexes, failedIndexes);
  if (shared === undefined) return;
  const detail = `failedIndexes and completedIndexes overlap at index: ${shared}`;
  findings.push(invalid('status.failedIndexes', failedIndexes, detail));
}

function checkSuccess(findings: Findings, spec: JobSpec | undefined, is: IsTrue): void {
  if (!is('SuccessCriteriaMet')) {
    if (spec?.successPolicy === undefined || !is('Complete')) return;
    refuseConditions(findings, 'cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True');
    return;
  }
  for (const other of ['Failed', 'FailureTarget']) {
    if (is(other)) refuseConditions(findings, `cannot set SuccessCriteriaMet=True and ${other}=true conditions`);
  }
}

function checkNothingUndone(findings: Findings, next: Job, old: Job): void {
  const status = next.status ?? {};
  const before = old.status ?? {};
  const isUndone = (type: string): boolean =>
    isConditionTrue(before.conditions, type) && !isConditionTrue(status.conditions, type);
  for (const type of ['Failed', 'Complete', 'FailureTarget']) {
    if (isUndone(type)) refuseConditions(findings, `cannot disable the terminal ${type}=True condition`);
  }
  if ((status.failed ?? 0) < (before.failed ?? 0)) {
    findings.push(invalid('status.failed', status.failed ?? 0, 'cannot decrease the failed counter'));
  }
  // Indexed Jobs whose completions follow their parallelism can shrink, and then count fewer successes.
  const { completionMode, completions, parallelism, suspend } = next.spec ?? {};
  const canShrink = completionMode === 'Indexed' && completions === parallelism;
  if (!canShrink && (status.succeeded ?? 0) < (before.succeeded ?? 0)) {
    findings.push(invalid('status.succeeded', status.succeeded ?? 0, 'cannot decrease the succeeded counter'));
  }
  const { completionTime, startTime } = status;
  const isMoved = completionTime !== undefined && before.completionTime !== undefined;
  if (isMoved && completionTime !== before.completionTime) {
    findings.push(invalid('status.completionTime', completionTime, 'completionTime cannot be mutated'));
  }
  const isResuming =
    isConditionTrue(before.conditions, 'Suspended') &&
    status.conditions?.some((condition) => condition.type === 'Suspended' && condition.status === 'False');
  if (before.startTime !== undefined && startTime !== before.startTime && suspend !== true && !isResuming) {
    findings.push(required('status.startTime', 'startTime cannot be removed for unsuspended job'));
  }
  if (isUndone('SuccessCriteriaMet')) {
    refuseConditions(findings, 'cannot disable the SuccessCriteriaMet=True condition');
  }
  const isLate =
    isConditionTrue(before.conditions, 'Complete') &&
    !isConditionTrue(before.conditions, 'SuccessCriteriaMet') &&
    isConditionTrue(status.conditions, 'SuccessCriteriaMet');
  if (isLate) {
    refuseConditions(findings, 'cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions');
  }
}
