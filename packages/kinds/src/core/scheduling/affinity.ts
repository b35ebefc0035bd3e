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
import { checkLabelName, checkLabelSelector, checkName } from '../../validation/common.ts';
import { type Findings, forbidden, invalid, required } from '../../validation/errors.ts';
import { dns1123Label, dns1123Subdomain, labelValue } from '../../validation/names.ts';

export function checkAffinity(findings: Findings, affinity: Affinity | undefined, path: string): void {
  if (affinity === undefined) return;
  if (affinity.nodeAffinity !== undefined) checkNodeAffinity(findings, affinity.nodeAffinity, `${path}.nodeAffinity`);
  if (affinity.podAffinity !== undefined) checkPodAffinity(findings, affinity.podAffinity, `${path}.podAffinity`);
  if (affinity.podAntiAffinity !== undefined) {
    checkPodAffinity(findings, affinity.podAntiAffinity, `${path}.podAntiAffinity`);
  }
}

export function checkNodeSelector(findings: Findings, selector: NodeSelector, path: string): void {
  const at = `${path}.nodeSelectorTerms`;
  const terms = selector.nodeSelectorTerms ?? [];
  if (terms.length === 0) findings.push(required(at, 'must have at least one node selector term'));
  for (const [index, term] of terms.entries()) checkNodeSelectorTerm(findings, term, true, `${at}[${index}]`);
}

function checkNodeAffinity(findings: Findings, affinity: NodeAffinity, path: string): void {
  const needed = affinity.requiredDuringSchedulingIgnoredDuringExecution;
  if (needed !== undefined) {
    checkNodeSelector(findings, needed, `${path}.requiredDuringSchedulingIgnoredDuringExecution`);
  }
  const preferred = affinity.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  for (const [index, term] of preferred.entries()) {
    const at = `${path}.preferredDuringSchedulingIgnoredDuringExecution[${index}]`;
    checkWeight(findings, term.weight, at);
    // Wrong values match no label, which a preference survives.
    checkNodeSelectorTerm(findings, term.preference, false, `${at}.preference`);
  }
}

function checkNodeSelectorTerm(findings: Findings, term: NodeSelectorTerm, isNeeded: boolean, path: string): void {
  for (const [index, requirement] of (term.matchExpressions ?? []).entries()) {
    const at = `${path}.matchExpressions[${index}]`;
    checkNodeRequirement(findings, requirement, at);
    if (!isNeeded) continue;
    for (const [position, value] of (requirement.values ?? []).entries()) {
      checkName(findings, labelValue, value, `${at}.values[${position}]`);
    }
  }
  for (const [index, requirement] of (term.matchFields ?? []).entries()) {
    checkNodeFieldRequirement(findings, requirement, `${path}.matchFields[${index}]`);
  }
}

function checkNodeRequirement(findings: Findings, requirement: NodeSelectorRequirement, path: string): void {
  const values = requirement.values ?? [];
  switch (requirement.operator) {
    case 'In':
    case 'NotIn':
      if (values.length === 0) {
        findings.push(required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'"));
      }
      break;
    case 'Exists':
    case 'DoesNotExist':
      if (values.length > 0) {
        findings.push(
          forbidden(`${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"),
        );
      }
      break;
    case 'Gt':
    case 'Lt':
      if (values.length !== 1) {
        findings.push(required(`${path}.values`, "must be specified single value when `operator` is 'Lt' or 'Gt'"));
      }
      break;
    default:
      findings.push(invalid(`${path}.operator`, requirement.operator, 'not a valid selector operator'));
  }
  checkLabelName(findings, requirement.key, `${path}.key`);
}

/** Only a node's name can be matched as a field, by exactly one value. */
function checkNodeFieldRequirement(findings: Findings, requirement: NodeSelectorRequirement, path: string): void {
  const values = requirement.values ?? [];
  if (requirement.operator !== 'In' && requirement.operator !== 'NotIn') {
    findings.push(invalid(`${path}.operator`, requirement.operator, 'not a valid selector operator'));
  } else if (values.length !== 1) {
    findings.push(
      required(`${path}.values`, "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"),
    );
  }
  if (requirement.key !== 'metadata.name') {
    findings.push(invalid(`${path}.key`, requirement.key, 'not a valid field selector key'));
    return;
  }
  for (const [index, value] of values.entries()) {
    checkName(findings, dns1123Subdomain, value, `${path}.values[${index}]`);
  }
}

/** Affinity and anti-affinity have the same shape. */
function checkPodAffinity(findings: Findings, affinity: PodAffinity, path: string): void {
  for (const [index, term] of (affinity.requiredDuringSchedulingIgnoredDuringExecution ?? []).entries()) {
    checkPodAffinityTerm(findings, term, `${path}.requiredDuringSchedulingIgnoredDuringExecution[${index}]`);
  }
  for (const [index, weighted] of (affinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).entries()) {
    const at = `${path}.preferredDuringSchedulingIgnoredDuringExecution[${index}]`;
    checkWeight(findings, weighted.weight, at);
    checkPodAffinityTerm(findings, weighted.podAffinityTerm, `${at}.podAffinityTerm`);
  }
}

function checkPodAffinityTerm(findings: Findings, term: PodAffinityTerm, path: string): void {
  checkLabelSelector(findings, term.labelSelector, `${path}.labelSelector`);
  checkLabelSelector(findings, term.namespaceSelector, `${path}.namespaceSelector`);
  for (const name of term.namespaces ?? []) checkName(findings, dns1123Label, name, `${path}.namespace`);
  checkLabelKeys(findings, term, path);
  if (term.topologyKey === '') findings.push(required(`${path}.topologyKey`, 'can not be empty'));
  checkLabelName(findings, term.topologyKey, `${path}.topologyKey`);
}

interface KeyedSelector {
  readonly labelSelector?: LabelSelector;
  readonly matchLabelKeys?: readonly string[];
  readonly mismatchLabelKeys?: readonly string[];
}

/** Keys whose labels the pod shares with the ones that are selected, or does not. */
export function checkLabelKeys(findings: Findings, term: KeyedSelector, path: string): void {
  const match = term.matchLabelKeys ?? [];
  const mismatch = term.mismatchLabelKeys ?? [];
  for (const [name, keys] of [
    ['matchLabelKeys', match],
    ['mismatchLabelKeys', mismatch],
  ] as const) {
    if (keys.length === 0) continue;
    if (term.labelSelector === undefined) {
      findings.push(forbidden(`${path}.${name}`, 'must not be specified when labelSelector is not set'));
      continue;
    }
    for (const [index, key] of keys.entries()) checkLabelName(findings, key, `${path}.${name}[${index}]`);
  }
  // The keys' own requirements were merged into the selector on create, so one mention each is expected.
  const seen = new Set(Object.keys(term.labelSelector?.matchLabels ?? {}));
  for (const { key } of term.labelSelector?.matchExpressions ?? []) {
    if (seen.has(key) && match.includes(key)) {
      const at = `${path}[${match.lastIndexOf(key)}]`;
      findings.push(invalid(at, key, 'exists in both matchLabelKeys and labelSelector'));
    }
    seen.add(key);
  }
  for (const [index, key] of match.entries()) {
    if (!mismatch.includes(key)) continue;
    const detail = 'exists in both matchLabelKeys and mismatchLabelKeys';
    findings.push(invalid(`${path}.matchLabelKeys[${index}]`, key, detail));
  }
}

function checkWeight(findings: Findings, weight: number, path: string): void {
  if (weight <= 0 || weight > 100) findings.push(invalid(`${path}.weight`, weight, 'must be in the range 1-100'));
}
