// The selector and pod template that Deployments, ReplicaSets, StatefulSets and DaemonSets share.
// Upstream: pkg/apis/apps/validation/validation.go, ValidatePodTemplateSpecForReplicaSet.
import {
  compileLabelSelector,
  type LabelFilter,
  type LabelSelector,
  labelSelectorErrors,
  labelsMatch,
  type PodTemplateSpec,
  resources,
} from '@wherry/api';
import { validatePodTemplate } from '../core/pod/validation.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, forbidden, invalid, notSupported, required } from '../validation/errors.ts';
import { isEmptySelector, validateImmutable, validateLabelSelector } from '../validation/fields.ts';

const selectorSchema = schemaOf(resources.deployments).field('spec').field('selector');

/** `owner` is the kind in upstream's message, which says "deployment" for a ReplicaSet too. */
export function validateWorkloadSelector(errors: ErrorList, selector: LabelSelector | undefined, owner: string): void {
  if (selector === undefined) {
    errors.push(required('spec.selector'));
    return;
  }
  validateLabelSelector(errors, selector, 'spec.selector');
  if (isEmptySelector(selector)) {
    errors.push(invalid('spec.selector', selector, `empty selector is invalid for ${owner}`));
  }
}

/**
 * The extra error for an invalid selector, which ends validation. A DaemonSet has none, and its template is still
 * validated.
 */
const invalidSelectorDetails = { ReplicaSet: 'invalid label selector', StatefulSet: '', DaemonSet: undefined } as const;

/** `kind` appears in the error about `activeDeadlineSeconds`; upstream says "ReplicaSet" for a Deployment too. */
export function validateWorkloadTemplate(
  errors: ErrorList,
  template: PodTemplateSpec | undefined,
  selector: LabelSelector | undefined,
  kind: keyof typeof invalidSelectorDetails,
): void {
  const detail = invalidSelectorDetails[kind];
  if (detail !== undefined && readSelector(selector) === undefined) {
    errors.push(invalid('spec.selector', selector, detail));
    return;
  }
  validateTemplateLabels(errors, template, selector, 'spec');
  validatePodTemplate(errors, template, 'spec.template');
  const policy = template?.spec?.restartPolicy;
  if (policy !== 'Always') {
    errors.push(notSupported('spec.template.spec.restartPolicy', policy ?? '', ['Always']));
  }
  if (template?.spec?.activeDeadlineSeconds !== undefined) {
    const detail = `activeDeadlineSeconds in ${kind} is not Supported`;
    errors.push(forbidden('spec.template.spec.activeDeadlineSeconds', detail));
  }
}

/** The selector must match the template's labels. `path` is that of the spec with both. */
export function validateTemplateLabels(
  errors: ErrorList,
  template: PodTemplateSpec | undefined,
  selector: LabelSelector | undefined,
  path: string,
): void {
  const filter = readSelector(selector);
  const labels = template?.metadata?.labels;
  if (filter === undefined || labelsMatch(filter, labels)) {
    return;
  }
  const detail = '`selector` does not match template `labels`';
  errors.push(invalid(`${path}.template.metadata.labels`, labels, detail));
}

export function validateSelectorImmutable(
  errors: ErrorList,
  next: { readonly selector?: LabelSelector } | undefined,
  old: { readonly selector?: LabelSelector } | undefined,
): void {
  validateImmutable(errors, selectorSchema, next?.selector, old?.selector, 'spec.selector');
}

/** Undefined for an invalid selector, which the caller reports. A missing selector matches nothing. */
export function readSelector(selector: LabelSelector | undefined): LabelFilter | undefined {
  const isValid = selector === undefined || labelSelectorErrors(selector, '').length === 0;
  return isValid ? compileLabelSelector(selector) : undefined;
}
