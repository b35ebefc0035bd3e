// Upstream: pkg/apis/core/validation/validation.go, ValidatePodUpdate.

import {
  type Container,
  type NodeAffinity,
  type NodeSelectorTerm,
  type Pod,
  type PodSpec,
  resources,
  type Toleration,
} from '@wherry/api';
import { pick } from '@wherry/formats';
import { schemaOf } from '../../validation/equality.ts';
import { type ErrorList, forbidden, invalid, required } from '../../validation/errors.ts';
import { inclusiveRange, type StringMap } from '../../validation/fields.ts';
import { validateTolerations } from '../scheduling/constraints.ts';
import { APP_ARMOR_ANNOTATION_PREFIX, MIRROR_POD_ANNOTATION, validatePodAnnotations } from './annotations.ts';
import { validatePod } from './validation.ts';

const specSchema = schemaOf(resources.pods).field('spec');
const affinitySchema = specSchema.field('affinity').field('nodeAffinity');
const termSchema = affinitySchema
  .field('requiredDuringSchedulingIgnoredDuringExecution')
  .field('nodeSelectorTerms')
  .item();

const INT32_MAX = 2_147_483_647;

const updatableFields = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',');

/** A pod's spec is immutable, except for `updatableFields`, and for scheduling directives while the pod is gated. */
export function validatePodUpdate(errors: ErrorList, next: Pod, old: Pod): void {
  const spec = next.spec ?? { containers: [] };
  const oldSpec = old.spec ?? { containers: [] };
  validatePod(errors, next);
  validateAnnotationUpdates(errors, next, old);
  if (!validateImages(errors, spec.containers, oldSpec.containers, 'spec.containers')) {
    return;
  }
  if (!validateImages(errors, spec.initContainers, oldSpec.initContainers, 'spec.initContainers')) {
    return;
  }
  if (!validateDeadline(errors, spec, oldSpec)) {
    return;
  }
  validateOnlyAddedTolerations(errors, spec.tolerations, oldSpec.tolerations);
  validateOnlyRemovedGates(errors, spec, oldSpec);
  if (specSchema.equal(spec, oldSpec)) {
    return;
  }
  const rest = withMutableFieldsReset(errors, spec, oldSpec);
  if (specSchema.equal(rest, oldSpec)) {
    return;
  }
  const difference = specSchema.describeDifference(oldSpec, rest);
  errors.push(forbidden('spec', `pod updates may not change fields other than ${updatableFields}\n${difference}`));
}

export function validateAnnotationUpdates(errors: ErrorList, next: Pod, old: Pod): void {
  const after = next.metadata?.annotations ?? {};
  const before = old.metadata?.annotations ?? {};
  const isMirror = (key: string): boolean => key === MIRROR_POD_ANNOTATION;
  const isAppArmor = (key: string): boolean => key.startsWith(APP_ARMOR_ANNOTATION_PREFIX);
  for (const key in before) {
    if (before[key] === after[key]) {
      continue;
    }
    const at = `metadata.annotations[${key}]`;
    if (isAppArmor(key)) {
      errors.push(forbidden(at, 'may not remove or update AppArmor annotations'));
    }
    if (isMirror(key)) {
      errors.push(forbidden(at, 'may not remove or update mirror pod annotation'));
    }
  }
  for (const key in after) {
    if (Object.hasOwn(before, key)) {
      continue;
    }
    const at = `metadata.annotations[${key}]`;
    if (isAppArmor(key)) {
      errors.push(forbidden(at, 'may not add AppArmor annotations'));
    }
    if (isMirror(key)) {
      errors.push(forbidden(at, 'may not add mirror pod annotation'));
    }
  }
  validatePodAnnotations(errors, next.metadata, next.spec ?? { containers: [] }, 'metadata.annotations');
}

/** Returns false if the number of containers changed, so that they cannot be compared by index. */
function validateImages(
  errors: ErrorList,
  next: readonly Container[] = [],
  old: readonly Container[] = [],
  path: string,
): boolean {
  if (next.length !== old.length) {
    errors.push(forbidden(path, 'pod updates may not add or remove containers'));
    return false;
  }
  for (const [index, { image = '' }] of next.entries()) {
    if (image === '') {
      errors.push(required(`${path}[${index}].image`));
    }
    if (image.trim() !== image) {
      errors.push(invalid(`${path}[${index}].image`, image, 'must not have leading or trailing whitespace'));
    }
  }
  return true;
}

/** `activeDeadlineSeconds` may be set, and after that only decreased. */
function validateDeadline(errors: ErrorList, spec: PodSpec, oldSpec: PodSpec): boolean {
  const next = spec.activeDeadlineSeconds;
  const old = oldSpec.activeDeadlineSeconds;
  const at = 'spec.activeDeadlineSeconds';
  if (next === undefined) {
    if (old !== undefined) {
      errors.push(invalid(at, next, 'must not update from a positive integer to nil value'));
    }
    return true;
  }
  if (next < 0 || next > INT32_MAX) {
    errors.push(invalid(at, next, inclusiveRange(0, INT32_MAX)));
    return false;
  }
  if (old !== undefined && old < next) {
    errors.push(invalid(at, next, 'must be less than or equal to previous value'));
    return false;
  }
  return true;
}

function validateOnlyAddedTolerations(
  errors: ErrorList,
  next: readonly Toleration[] = [],
  old: readonly Toleration[] = [],
): void {
  const textOf = ({ key, operator, value, effect }: Toleration): string =>
    JSON.stringify([key ?? '', operator ?? '', value ?? '', effect ?? '']);
  const kept = new Set(next.map(textOf));
  if (!old.every((toleration) => kept.has(textOf(toleration)))) {
    const detail = 'existing toleration can not be modified except its tolerationSeconds';
    errors.push(forbidden('spec.tolerations', detail));
    return;
  }
  validateTolerations(errors, next, 'spec.tolerations');
}

function validateOnlyRemovedGates(errors: ErrorList, spec: PodSpec, oldSpec: PodSpec): void {
  const old = new Set((oldSpec.schedulingGates ?? []).map((gate) => gate.name));
  for (const [index, gate] of (spec.schedulingGates ?? []).entries()) {
    if (old.has(gate.name)) {
      continue;
    }
    const detail = `only deletion is allowed, but found new scheduling gate '${gate.name}'`;
    errors.push(forbidden(`spec.schedulingGates[${index}].name`, detail));
  }
}

/** The new spec with every mutable field reset to its old value: any remaining difference is forbidden. */
function withMutableFieldsReset(errors: ErrorList, spec: PodSpec, old: PodSpec): PodSpec {
  const { activeDeadlineSeconds: _deadline, schedulingGates: _gates, tolerations: _tolerations, ...immutable } = spec;
  let rest: PodSpec = {
    ...immutable,
    containers: withOldImages(spec.containers, old.containers),
    ...pick(old, 'activeDeadlineSeconds', 'schedulingGates', 'tolerations'),
  };
  if (spec.initContainers !== undefined) {
    rest = { ...rest, initContainers: withOldImages(spec.initContainers, old.initContainers ?? []) };
  }
  const oldGrace = old.terminationGracePeriodSeconds;
  if (oldGrace !== undefined && oldGrace < 0 && rest.terminationGracePeriodSeconds === 1) {
    rest = { ...rest, terminationGracePeriodSeconds: oldGrace };
  }
  return (old.schedulingGates ?? []).length === 0 ? rest : withSchedulingDirectivesReset(errors, rest, old);
}

function withOldImages(containers: readonly Container[], old: readonly Container[]): Container[] {
  return containers.map((container, index) => {
    const image = old[index]?.image;
    return image === undefined ? container : { ...container, image };
  });
}

/** While a pod has scheduling gates, its node selector and node affinity may be narrowed. */
function withSchedulingDirectivesReset(errors: ErrorList, spec: PodSpec, old: PodSpec): PodSpec {
  let rest = spec;
  if (!specSchema.field('nodeSelector').equal(spec.nodeSelector, old.nodeSelector)) {
    validateNarrowedSelector(errors, spec.nodeSelector, old.nodeSelector);
    const { nodeSelector: _selector, ...others } = rest;
    rest = old.nodeSelector === undefined ? others : { ...others, nodeSelector: old.nodeSelector };
  }
  const next = spec.affinity?.nodeAffinity;
  const before = old.affinity?.nodeAffinity;
  if (affinitySchema.equal(next, before)) {
    return rest;
  }
  validateNarrowedAffinity(errors, next, before);
  const { nodeAffinity: _affinity, ...affinity } = rest.affinity ?? {};
  const kept = before === undefined ? affinity : { ...affinity, nodeAffinity: before };
  const { affinity: _whole, ...others } = rest;
  return Object.keys(kept).length === 0 && old.affinity === undefined ? others : { ...others, affinity: kept };
}

function validateNarrowedSelector(errors: ErrorList, next: StringMap = {}, old: StringMap = {}): void {
  if (Object.entries(old).every(([key, value]) => next[key] === value)) {
    return;
  }
  const detail = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)';
  errors.push(invalid('spec.nodeSelector', next, detail));
}

function validateNarrowedAffinity(
  errors: ErrorList,
  next: NodeAffinity | undefined,
  old: NodeAffinity | undefined,
): void {
  const path = 'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms';
  const oldTerms = old?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const terms = next?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  if (oldTerms.length === 0) {
    return;
  }
  if (oldTerms.length !== terms.length) {
    const detail = 'no additions/deletions to non-empty NodeSelectorTerms list are allowed';
    errors.push(invalid(path, terms, detail));
    return;
  }
  for (const [index, oldTerm] of oldTerms.entries()) {
    const term = terms[index] ?? {};
    if (onlyAdds(term, oldTerm)) {
      continue;
    }
    errors.push(invalid(`${path}[${index}]`, term, 'only additions are allowed (no mutations or deletions)'));
  }
}

function onlyAdds(next: NodeSelectorTerm, old: NodeSelectorTerm): boolean {
  const oldExpressions = old.matchExpressions ?? [];
  const oldFields = old.matchFields ?? [];
  const expressions = next.matchExpressions ?? [];
  const fields = next.matchFields ?? [];
  // An empty term matches no node, so adding to it would widen it.
  if (oldExpressions.length + oldFields.length === 0) {
    return expressions.length + fields.length === 0;
  }
  return (
    termSchema.field('matchExpressions').equal(expressions.slice(0, oldExpressions.length), oldExpressions) &&
    termSchema.field('matchFields').equal(fields.slice(0, oldFields.length), oldFields)
  );
}
