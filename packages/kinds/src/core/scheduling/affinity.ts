// Upstream: pkg/apis/core/validation/validation.go, validateAffinity.
import type {
  Affinity,
  LabelSelector,
  NodeAffinity,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  PodAffinity,
  PodAffinityTerm,
} from '@wherry/api';
import { type ErrorList, forbidden, invalid, required } from '../../validation/errors.ts';
import { validateLabelSelector, validateQualifiedName, validateWith } from '../../validation/fields.ts';
import { dns1123Label, dns1123Subdomain, labelValue } from '../../validation/names.ts';

export function validateAffinity(errors: ErrorList, affinity: Affinity | undefined, path: string): void {
  if (affinity === undefined) {
    return;
  }
  if (affinity.nodeAffinity !== undefined) {
    validateNodeAffinity(errors, affinity.nodeAffinity, `${path}.nodeAffinity`);
  }
  if (affinity.podAffinity !== undefined) {
    validatePodAffinity(errors, affinity.podAffinity, `${path}.podAffinity`);
  }
  if (affinity.podAntiAffinity !== undefined) {
    validatePodAffinity(errors, affinity.podAntiAffinity, `${path}.podAntiAffinity`);
  }
}

export function validateNodeSelector(errors: ErrorList, selector: NodeSelector, path: string): void {
  const at = `${path}.nodeSelectorTerms`;
  const terms = selector.nodeSelectorTerms ?? [];
  if (terms.length === 0) {
    errors.push(required(at, 'must have at least one node selector term'));
  }
  for (const [index, term] of terms.entries()) {
    validateNodeSelectorTerm(errors, term, true, `${at}[${index}]`);
  }
}

function validateNodeAffinity(errors: ErrorList, affinity: NodeAffinity, path: string): void {
  const requiredSelector = affinity.requiredDuringSchedulingIgnoredDuringExecution;
  if (requiredSelector !== undefined) {
    validateNodeSelector(errors, requiredSelector, `${path}.requiredDuringSchedulingIgnoredDuringExecution`);
  }
  const preferred = affinity.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  for (const [index, term] of preferred.entries()) {
    const at = `${path}.preferredDuringSchedulingIgnoredDuringExecution[${index}]`;
    validateWeight(errors, term.weight, at);
    // The values of a preferred term are not validated: an invalid one matches no label, which is harmless.
    validateNodeSelectorTerm(errors, term.preference, false, `${at}.preference`);
  }
}

function validateNodeSelectorTerm(errors: ErrorList, term: NodeSelectorTerm, isRequired: boolean, path: string): void {
  for (const [index, requirement] of (term.matchExpressions ?? []).entries()) {
    const at = `${path}.matchExpressions[${index}]`;
    validateNodeRequirement(errors, requirement, at);
    if (!isRequired) {
      continue;
    }
    for (const [position, value] of (requirement.values ?? []).entries()) {
      validateWith(errors, labelValue, value, `${at}.values[${position}]`);
    }
  }
  for (const [index, requirement] of (term.matchFields ?? []).entries()) {
    validateNodeFieldRequirement(errors, requirement, `${path}.matchFields[${index}]`);
  }
}

function validateNodeRequirement(errors: ErrorList, requirement: NodeSelectorRequirement, path: string): void {
  const values = requirement.values ?? [];
  switch (requirement.operator) {
    case 'In':
    case 'NotIn':
      if (values.length === 0) {
        errors.push(required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'"));
      }
      break;
    case 'Exists':
    case 'DoesNotExist':
      if (values.length > 0) {
        errors.push(forbidden(`${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"));
      }
      break;
    case 'Gt':
    case 'Lt':
      if (values.length !== 1) {
        errors.push(required(`${path}.values`, "must be specified single value when `operator` is 'Lt' or 'Gt'"));
      }
      break;
    default:
      errors.push(invalid(`${path}.operator`, requirement.operator, 'not a valid selector operator'));
  }
  validateQualifiedName(errors, requirement.key, `${path}.key`);
}

/** `metadata.name` is the only selectable field, and takes exactly one value. */
function validateNodeFieldRequirement(errors: ErrorList, requirement: NodeSelectorRequirement, path: string): void {
  const values = requirement.values ?? [];
  if (requirement.operator !== 'In' && requirement.operator !== 'NotIn') {
    errors.push(invalid(`${path}.operator`, requirement.operator, 'not a valid selector operator'));
  } else if (values.length !== 1) {
    errors.push(
      required(`${path}.values`, "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"),
    );
  }
  if (requirement.key !== 'metadata.name') {
    errors.push(invalid(`${path}.key`, requirement.key, 'not a valid field selector key'));
    return;
  }
  for (const [index, value] of values.entries()) {
    validateWith(errors, dns1123Subdomain, value, `${path}.values[${index}]`);
  }
}

/** Affinity and anti-affinity have the same shape. */
function validatePodAffinity(errors: ErrorList, affinity: PodAffinity, path: string): void {
  for (const [index, term] of (affinity.requiredDuringSchedulingIgnoredDuringExecution ?? []).entries()) {
    validatePodAffinityTerm(errors, term, `${path}.requiredDuringSchedulingIgnoredDuringExecution[${index}]`);
  }
  for (const [index, weighted] of (affinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).entries()) {
    const at = `${path}.preferredDuringSchedulingIgnoredDuringExecution[${index}]`;
    validateWeight(errors, weighted.weight, at);
    validatePodAffinityTerm(errors, weighted.podAffinityTerm, `${at}.podAffinityTerm`);
  }
}

function validatePodAffinityTerm(errors: ErrorList, term: PodAffinityTerm, path: string): void {
  validateLabelSelector(errors, term.labelSelector, `${path}.labelSelector`);
  validateLabelSelector(errors, term.namespaceSelector, `${path}.namespaceSelector`);
  for (const name of term.namespaces ?? []) {
    validateWith(errors, dns1123Label, name, `${path}.namespace`);
  }
  validateLabelKeys(errors, term, path);
  if (term.topologyKey === '') {
    errors.push(required(`${path}.topologyKey`, 'can not be empty'));
  }
  validateQualifiedName(errors, term.topologyKey, `${path}.topologyKey`);
}

interface KeyedSelector {
  readonly labelSelector?: LabelSelector;
  readonly matchLabelKeys?: readonly string[];
  readonly mismatchLabelKeys?: readonly string[];
}

/** Validates `matchLabelKeys` and `mismatchLabelKeys`. */
export function validateLabelKeys(errors: ErrorList, term: KeyedSelector, path: string): void {
  const match = term.matchLabelKeys ?? [];
  const mismatch = term.mismatchLabelKeys ?? [];
  for (const [name, keys] of [
    ['matchLabelKeys', match],
    ['mismatchLabelKeys', mismatch],
  ] as const) {
    if (keys.length === 0) {
      continue;
    }
    if (term.labelSelector === undefined) {
      errors.push(forbidden(`${path}.${name}`, 'must not be specified when labelSelector is not set'));
      continue;
    }
    for (const [index, key] of keys.entries()) {
      validateQualifiedName(errors, key, `${path}.${name}[${index}]`);
    }
  }
  // These keys were merged into the selector on create, so each is expected there once.
  const seen = new Set(Object.keys(term.labelSelector?.matchLabels ?? {}));
  for (const { key } of term.labelSelector?.matchExpressions ?? []) {
    if (seen.has(key) && match.includes(key)) {
      const at = `${path}[${match.lastIndexOf(key)}]`;
      errors.push(invalid(at, key, 'exists in both matchLabelKeys and labelSelector'));
    }
    seen.add(key);
  }
  for (const [index, key] of match.entries()) {
    if (!mismatch.includes(key)) {
      continue;
    }
    const detail = 'exists in both matchLabelKeys and mismatchLabelKeys';
    errors.push(invalid(`${path}.matchLabelKeys[${index}]`, key, detail));
  }
}

function validateWeight(errors: ErrorList, weight: number, path: string): void {
  if (weight <= 0 || weight > 100) {
    errors.push(invalid(`${path}.weight`, weight, 'must be in the range 1-100'));
  }
}
