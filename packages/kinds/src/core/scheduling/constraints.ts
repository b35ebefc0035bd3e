// Tolerations, taints, topology spread constraints, and readiness and scheduling gates.
// Upstream: pkg/apis/core/validation/validation.go, ValidateTolerations, validateNodeTaints,
// validateTopologySpreadConstraints.
import type { PodSchedulingGate, PodSpec, Taint, Toleration, TopologySpreadConstraint } from '@wherry/api';
import {
  duplicate,
  duplicateBecause,
  type ErrorList,
  invalid,
  notSupported,
  required,
} from '../../validation/errors.ts';
import {
  NOT_POSITIVE,
  validateLabelSelector,
  validateQualifiedName,
  validateSupported,
} from '../../validation/fields.ts';
import { labelValue } from '../../validation/names.ts';
import { validateLabelKeys } from './affinity.ts';

const taintEffects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const tolerationOperators = ['Equal', 'Exists'];
const whenUnsatisfiable = ['DoNotSchedule', 'ScheduleAnyway'];
const inclusionPolicies = ['Honor', 'Ignore'];

export function validateTolerations(
  errors: ErrorList,
  tolerations: readonly Toleration[] | undefined,
  path: string,
): void {
  if (tolerations === undefined) {
    return;
  }
  for (let i = 0; i < tolerations.length; i++) {
    const toleration = tolerations[i];
    if (toleration !== undefined) {
      validateToleration(errors, toleration, `${path}[${i}]`);
    }
  }
}

export function validateTaints(errors: ErrorList, taints: readonly Taint[] | undefined, path: string): void {
  if (taints === undefined) {
    return;
  }
  const seen = new Set<string>();
  for (const [index, taint] of taints.entries()) {
    const at = `${path}[${index}]`;
    validateQualifiedName(errors, taint.key, `${at}.key`);
    const messages = labelValue(taint.value ?? '');
    if (messages.length > 0) {
      errors.push(invalid(`${at}.value`, taint.value, messages.join(';')));
    }
    if (taint.effect === '') {
      errors.push(required(`${at}.effect`));
    } else {
      validateSupported(errors, taint.effect, taintEffects, `${at}.effect`);
    }
    const key = `${taint.effect} ${taint.key}`;
    if (seen.has(key)) {
      errors.push(duplicateBecause(at, taint, 'taints must be unique by key and effect pair'));
    }
    seen.add(key);
  }
}

export function validateTopologySpread(
  errors: ErrorList,
  constraints: readonly TopologySpreadConstraint[] | undefined,
  path: string,
): void {
  if (constraints === undefined) {
    return;
  }
  for (const [index, constraint] of constraints.entries()) {
    const at = `${path}[${index}]`;
    const { maxSkew, minDomains, topologyKey } = constraint;
    if (maxSkew <= 0) {
      errors.push(invalid(`${at}.maxSkew`, maxSkew, NOT_POSITIVE));
    }
    if (topologyKey === '') {
      errors.push(required(`${at}.topologyKey`, 'can not be empty'));
    }
    validateSupported(errors, constraint.whenUnsatisfiable, whenUnsatisfiable, `${at}.whenUnsatisfiable`);
    if (constraints.some((other, position) => position > index && isSameSpread(constraint, other))) {
      const pair = `{${topologyKey}, ${constraint.whenUnsatisfiable}}`;
      errors.push(duplicate(`${at}.{topologyKey, whenUnsatisfiable}`, pair));
    }
    if (minDomains !== undefined) {
      validateMinDomains(errors, minDomains, constraint.whenUnsatisfiable, at);
    }
    validateSupported(errors, constraint.nodeAffinityPolicy, inclusionPolicies, `${at}.nodeAffinityPolicy`);
    validateSupported(errors, constraint.nodeTaintsPolicy, inclusionPolicies, `${at}.nodeTaintsPolicy`);
    validateLabelKeys(errors, constraint, at);
    validateLabelSelector(errors, constraint.labelSelector, `${at}.labelSelector`);
  }
}

export function validateGates(errors: ErrorList, spec: PodSpec, path: string): void {
  for (const [index, gate] of (spec.readinessGates ?? []).entries()) {
    validateQualifiedName(errors, gate.conditionType, `${path}.readinessGates[${index}].conditionType`);
  }
  if (spec.schedulingGates !== undefined) {
    validateSchedulingGates(errors, spec.schedulingGates, path);
  }
}

function validateSchedulingGates(errors: ErrorList, gates: readonly PodSchedulingGate[], path: string): void {
  const seen = new Set<string>();
  for (const [index, gate] of gates.entries()) {
    const at = `${path}.schedulingGates[${index}]`;
    validateQualifiedName(errors, gate.name, at);
    if (seen.has(gate.name)) {
      errors.push(duplicate(at, gate.name));
    }
    seen.add(gate.name);
  }
}

function validateToleration(errors: ErrorList, toleration: Toleration, path: string): void {
  const { effect, key, operator = '', value = '' } = toleration;
  if (key) {
    validateQualifiedName(errors, key, `${path}.key`);
  }
  if (!key && operator !== 'Exists') {
    const detail = 'operator must be Exists when `key` is empty, which means "match all values and all keys"';
    errors.push(invalid(`${path}.operator`, operator, detail));
  }
  if (toleration.tolerationSeconds !== undefined && effect !== 'NoExecute') {
    const detail = "effect must be 'NoExecute' when `tolerationSeconds` is set";
    errors.push(invalid(`${path}.effect`, effect ?? '', detail));
  }
  if (operator === '' || operator === 'Equal') {
    const messages = labelValue(value);
    if (messages.length > 0) {
      errors.push(invalid(`${path}.operator`, value, messages.join(';')));
    }
  } else if (operator === 'Exists') {
    if (value !== '') {
      errors.push(invalid(`${path}.operator`, value, "value must be empty when `operator` is 'Exists'"));
    }
  } else if (operator === 'Lt' || operator === 'Gt') {
    // Upstream refuses these alpha operators, and yet lists them as supported.
    errors.push(notSupported(`${path}.operator`, operator, [...tolerationOperators, 'Lt', 'Gt']));
  } else {
    errors.push(notSupported(`${path}.operator`, operator, tolerationOperators));
  }
  if (effect) {
    validateSupported(errors, effect, taintEffects, `${path}.effect`);
  }
}

function isSameSpread(left: TopologySpreadConstraint, right: TopologySpreadConstraint): boolean {
  return left.topologyKey === right.topologyKey && left.whenUnsatisfiable === right.whenUnsatisfiable;
}

function validateMinDomains(errors: ErrorList, minDomains: number, action: string, path: string): void {
  if (minDomains <= 0) {
    errors.push(invalid(`${path}.minDomains`, minDomains, NOT_POSITIVE));
  }
  if (action !== 'DoNotSchedule') {
    const detail = `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${action}`;
    errors.push(invalid(`${path}.minDomains`, minDomains, detail));
  }
}
