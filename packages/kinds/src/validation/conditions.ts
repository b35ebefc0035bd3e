// Validation of metav1.Condition.
// Upstream: k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation.go, ValidateConditions.

import type { Condition } from '@wherry/api';
import { utf8Length } from '@wherry/formats';
import { duplicate, type ErrorList, invalid, required, tooLong } from './errors.ts';
import { validateQualifiedName, validateRequired, validateSupported } from './fields.ts';

const statuses = ['False', 'True', 'Unknown'];
const REASON_LENGTH_MAX = 1024;
const MESSAGE_LENGTH_MAX = 32 * 1024;
const REASON_PATTERN = '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?';
const reason = new RegExp(`^${REASON_PATTERN}$`);
const invalidReasonMessage = `a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is '${REASON_PATTERN}')`;

export function validateConditions(
  errors: ErrorList,
  conditions: readonly Condition[] | undefined,
  path: string,
): void {
  const types = new Set<string>();
  for (const [index, condition] of (conditions ?? []).entries()) {
    const at = `${path}[${index}]`;
    if (types.has(condition.type)) {
      errors.push(duplicate(`${at}.type`, condition.type));
    }
    types.add(condition.type);
    validateCondition(errors, condition, at);
  }
}

function validateCondition(errors: ErrorList, condition: Condition, path: string): void {
  validateQualifiedName(errors, condition.type, `${path}.type`);
  validateSupported(errors, condition.status, statuses, `${path}.status`);
  const generation = condition.observedGeneration ?? 0;
  if (generation < 0) {
    errors.push(invalid(`${path}.observedGeneration`, generation, 'must be greater than or equal to zero'));
  }
  if (!condition.lastTransitionTime) {
    errors.push(required(`${path}.lastTransitionTime`));
  }
  if (validateRequired(errors, condition.reason, `${path}.reason`)) {
    if (!reason.test(condition.reason)) {
      errors.push(invalid(`${path}.reason`, condition.reason, invalidReasonMessage));
    }
    if (condition.reason.length > REASON_LENGTH_MAX) {
      errors.push(tooLong(`${path}.reason`, REASON_LENGTH_MAX));
    }
  }
  if (utf8Length(condition.message) > MESSAGE_LENGTH_MAX) {
    errors.push(tooLong(`${path}.message`, MESSAGE_LENGTH_MAX));
  }
}
