// A Job's `podFailurePolicy` and `successPolicy`.
// Upstream: pkg/apis/batch/validation/validation.go, validatePodFailurePolicy, validateSuccessPolicy.
import type {
  JobSpec,
  PodFailurePolicyOnExitCodesRequirement,
  PodFailurePolicyRule,
  SuccessPolicyRule,
} from '@wherry/api';
import {
  duplicate,
  type ErrorList,
  invalid,
  invalidWithoutValue,
  notSupported,
  required,
  tooLong,
  tooMany,
} from '../validation/errors.ts';
import { validateNonNegative, validateQualifiedName } from '../validation/fields.ts';
import { countIndexes } from './indexes.ts';

const actions = ['Count', 'FailIndex', 'FailJob', 'Ignore'];
const exitCodeOperators = ['In', 'NotIn'];
const conditionStatuses = ['False', 'True', 'Unknown'];
const RULES_MAX = 20;
const EXIT_CODES_MAX = 255;
const CONDITIONS_MAX = 20;
const INDEXES_LENGTH_MAX = 64 * 1024;

export function validateFailurePolicy(errors: ErrorList, spec: JobSpec, path: string): void {
  const rules = spec.podFailurePolicy?.rules ?? [];
  if (rules.length > RULES_MAX) {
    errors.push(tooMany(`${path}.rules`, rules.length, RULES_MAX));
  }
  const pod = spec.template.spec;
  const names = new Set([...(pod?.containers ?? []), ...(pod?.initContainers ?? [])].map(({ name }) => name));
  for (const [index, rule] of rules.entries()) {
    validateRule(errors, spec, rule, names, `${path}.rules[${index}]`);
  }
}

export function validateSuccessPolicy(errors: ErrorList, spec: JobSpec, path: string): void {
  const rules = spec.successPolicy?.rules ?? [];
  if (rules.length === 0) {
    const detail = 'at least one rules must be specified when the successPolicy is specified';
    errors.push(required(`${path}.rules`, detail));
  }
  if (rules.length > RULES_MAX) {
    errors.push(tooMany(`${path}.rules`, rules.length, RULES_MAX));
  }
  for (const [index, rule] of rules.entries()) {
    validateSuccessRule(errors, rule, spec.completions ?? 0, `${path}.rules[${index}]`);
  }
}

function validateRule(
  errors: ErrorList,
  spec: JobSpec,
  rule: PodFailurePolicyRule,
  containerNames: ReadonlySet<string>,
  path: string,
): void {
  if (rule.action === '') {
    errors.push(required(`${path}.action`, `valid values: ${quotedList(actions)}`));
  } else if (rule.action === 'FailIndex' && spec.backoffLimitPerIndex === undefined) {
    errors.push(invalid(`${path}.action`, rule.action, 'requires the backoffLimitPerIndex to be set'));
  } else if (!actions.includes(rule.action)) {
    errors.push(notSupported(`${path}.action`, rule.action, actions));
  }
  const { onExitCodes, onPodConditions = [] } = rule;
  if (onExitCodes !== undefined) {
    validateExitCodes(errors, onExitCodes, containerNames, `${path}.onExitCodes`);
  }
  if (onPodConditions.length > CONDITIONS_MAX) {
    errors.push(tooMany(`${path}.onPodConditions`, onPodConditions.length, CONDITIONS_MAX));
  }
  for (const [index, { status = '', type }] of onPodConditions.entries()) {
    const at = `${path}.onPodConditions[${index}]`;
    validateQualifiedName(errors, type, `${at}.type`);
    if (status === '') {
      errors.push(required(`${at}.status`, `valid values: ${quotedList(conditionStatuses)}`));
    } else if (!conditionStatuses.includes(status)) {
      errors.push(notSupported(`${at}.status`, status, conditionStatuses));
    }
  }
  const hasConditions = onPodConditions.length > 0;
  if (onExitCodes !== undefined && hasConditions) {
    const detail = 'specifying both OnExitCodes and OnPodConditions is not supported';
    errors.push(invalidWithoutValue(path, detail));
  }
  if (onExitCodes === undefined && !hasConditions) {
    const detail = 'specifying one of OnExitCodes and OnPodConditions is required';
    errors.push(invalidWithoutValue(path, detail));
  }
}

function validateExitCodes(
  errors: ErrorList,
  requirement: PodFailurePolicyOnExitCodesRequirement,
  containerNames: ReadonlySet<string>,
  path: string,
): void {
  const { containerName, operator, values } = requirement;
  if (operator === '') {
    errors.push(required(`${path}.operator`, `valid values: ${quotedList(exitCodeOperators)}`));
  } else if (!exitCodeOperators.includes(operator)) {
    errors.push(notSupported(`${path}.operator`, operator, exitCodeOperators));
  }
  if (containerName !== undefined && !containerNames.has(containerName)) {
    const detail = 'must be one of the container or initContainer names in the pod template';
    errors.push(invalid(`${path}.containerName`, containerName, detail));
  }
  const at = `${path}.values`;
  if (values.length === 0) {
    errors.push(invalid(at, values, 'at least one value is required'));
  } else if (values.length > EXIT_CODES_MAX) {
    errors.push(tooMany(at, values.length, EXIT_CODES_MAX));
  }
  let isOrdered = true;
  for (const [index, value] of values.entries()) {
    if (operator === 'In' && value === 0) {
      errors.push(invalid(`${at}[${index}]`, value, 'must not be 0 for the In operator'));
    }
    if (values.indexOf(value) < index) {
      errors.push(duplicate(`${at}[${index}]`, value));
    }
    if (index > 0 && (values[index - 1] ?? 0) > value) {
      isOrdered = false;
    }
  }
  if (!isOrdered) {
    errors.push(invalid(at, values, 'must be ordered'));
  }
}

function validateSuccessRule(errors: ErrorList, rule: SuccessPolicyRule, completions: number, path: string): void {
  const { succeededCount, succeededIndexes } = rule;
  if (succeededCount === undefined && succeededIndexes === undefined) {
    errors.push(required(path, 'at least one of succeededCount or succeededIndexes must be specified'));
  }
  let total: number | undefined;
  if (succeededIndexes !== undefined) {
    const at = `${path}.succeededIndexes`;
    if (succeededIndexes.length > INDEXES_LENGTH_MAX) {
      errors.push(tooLong(at, INDEXES_LENGTH_MAX));
    }
    const counted = countIndexes(succeededIndexes, completions);
    if (typeof counted === 'string') {
      errors.push(invalid(at, succeededIndexes, `error parsing succeededIndexes: ${counted}`));
    }
    total = typeof counted === 'string' ? 0 : counted;
  }
  if (succeededCount === undefined) {
    return;
  }
  const at = `${path}.succeededCount`;
  validateNonNegative(errors, succeededCount, at);
  if (succeededCount > completions) {
    const detail = `must be less than or equal to ${completions} (the number of specified completions)`;
    errors.push(invalid(at, succeededCount, detail));
  }
  if (total !== undefined && succeededCount > total) {
    const detail = `must be less than or equal to ${total} (the number of indexes in the specified succeededIndexes field)`;
    errors.push(invalid(at, succeededCount, detail));
  }
}

/** Formats the list as Go's `%q` does. */
function quotedList(values: readonly string[]): string {
  return `[${values.map((value) => `"${value}"`).join(' ')}]`;
}
