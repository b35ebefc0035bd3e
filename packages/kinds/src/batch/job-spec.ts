// Upstream: pkg/apis/batch/validation/validation.go, validateJobSpec.
import type { JobSpec } from '@wherry/api';
import { validatePodTemplate } from '../core/pod/validation.ts';
import { type ErrorList, invalid, notSupported, required, tooLong } from '../validation/errors.ts';
import { validateNonNegative, validateSupported } from '../validation/fields.ts';
import { validateDomainPath } from '../validation/signer-names.ts';
import { validateFailurePolicy, validateSuccessPolicy } from './job-policies.ts';

const INDEXED_PARALLELISM_MAX = 100_000;
const FAILED_INDEXES_MAX = 100_000;
/** With `backoffLimitPerIndex` and more completions than this, lower limits apply, to bound the size of the status. */
const COMPLETIONS_SOFT_LIMIT = 100_000;
const HIGH_COMPLETIONS_PARALLELISM_MAX = 10_000;
const HIGH_COMPLETIONS_FAILED_INDEXES_MAX = 10_000;
const MANAGED_BY_LENGTH_MAX = 63;

const counters = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
] as const;

/** Validates all but the selector, which a Job needs and a job template may not have. */
export function validateJobSpec(errors: ErrorList, spec: JobSpec, path: string): void {
  for (const counter of counters) {
    validateNonNegative(errors, spec[counter], `${path}.${counter}`);
  }
  if (spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined) {
    errors.push(required(`${path}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified'));
  }
  if (spec.managedBy !== undefined) {
    validateDomainPath(errors, spec.managedBy, `${path}.managedBy`);
    if (spec.managedBy.length > MANAGED_BY_LENGTH_MAX) {
      errors.push(tooLong(`${path}.managedBy`, MANAGED_BY_LENGTH_MAX));
    }
  }
  validateSupported(errors, spec.completionMode, ['NonIndexed', 'Indexed'], `${path}.completionMode`);
  const isIndexed = spec.completionMode === 'Indexed';
  if (isIndexed) {
    validateIndexed(errors, spec, path);
  }
  if ((spec.completionMode ?? 'NonIndexed') === 'NonIndexed') {
    validateNotIndexed(errors, spec, path);
  }
  if (spec.podFailurePolicy !== undefined) {
    validateFailurePolicy(errors, spec, `${path}.podFailurePolicy`);
  }
  if (spec.successPolicy !== undefined) {
    if (isIndexed) {
      validateSuccessPolicy(errors, spec, `${path}.successPolicy`);
    } else {
      errors.push(invalid(`${path}.successPolicy`, spec.successPolicy, 'requires indexed completion mode'));
    }
  }
  const replacements = spec.podFailurePolicy === undefined ? ['Failed', 'TerminatingOrFailed'] : ['Failed'];
  validateSupported(errors, spec.podReplacementPolicy, replacements, `${path}.podReplacementPolicy`);
  validatePodTemplate(errors, spec.template, `${path}.template`);
  validateRestart(errors, spec, `${path}.template.spec.restartPolicy`);
}

function validateIndexed(errors: ErrorList, spec: JobSpec, path: string): void {
  const { backoffLimitPerIndex, completions, maxFailedIndexes, parallelism } = spec;
  const atMost = (field: string, value: number | undefined, max: number, when: string): void => {
    if (value === undefined || value <= max) {
      return;
    }
    errors.push(invalid(`${path}.${field}`, value, `must be less than or equal to ${max}${when}`));
  };
  if (completions === undefined) {
    errors.push(required(`${path}.completions`, 'when completion mode is Indexed'));
  }
  atMost('parallelism', parallelism, INDEXED_PARALLELISM_MAX, ' when completion mode is Indexed');
  if (completions !== undefined && maxFailedIndexes !== undefined && maxFailedIndexes > completions) {
    errors.push(invalid(`${path}.maxFailedIndexes`, maxFailedIndexes, 'must be less than or equal to completions'));
  }
  atMost('maxFailedIndexes', maxFailedIndexes, FAILED_INDEXES_MAX, '');
  if (completions === undefined || completions <= COMPLETIONS_SOFT_LIMIT || backoffLimitPerIndex === undefined) {
    return;
  }
  const when = ` when completions are above ${COMPLETIONS_SOFT_LIMIT} and used with backoff limit per index`;
  if (maxFailedIndexes === undefined) {
    const detail = `must be specified when completions is above ${COMPLETIONS_SOFT_LIMIT}`;
    errors.push(required(`${path}.maxFailedIndexes`, detail));
  }
  atMost('parallelism', parallelism, HIGH_COMPLETIONS_PARALLELISM_MAX, when);
  atMost('maxFailedIndexes', maxFailedIndexes, HIGH_COMPLETIONS_FAILED_INDEXES_MAX, when);
}

function validateNotIndexed(errors: ErrorList, spec: JobSpec, path: string): void {
  for (const field of ['backoffLimitPerIndex', 'maxFailedIndexes'] as const) {
    const value = spec[field];
    if (value !== undefined) {
      errors.push(invalid(`${path}.${field}`, value, 'requires indexed completion mode'));
    }
  }
}

function validateRestart(errors: ErrorList, spec: JobSpec, path: string): void {
  const policy = spec.template.spec?.restartPolicy ?? '';
  if (policy === '' || policy === 'Always') {
    errors.push(required(path, 'valid values: "OnFailure", "Never"'));
  } else if (policy !== 'OnFailure' && policy !== 'Never') {
    errors.push(notSupported(path, policy, ['OnFailure', 'Never']));
  } else if (spec.podFailurePolicy !== undefined && policy !== 'Never') {
    errors.push(invalid(path, policy, 'only "Never" is supported when podFailurePolicy is specified'));
  }
}
