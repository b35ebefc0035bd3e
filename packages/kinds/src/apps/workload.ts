// What Deployments, ReplicaSets, StatefulSets and DaemonSets have in common: a selector and pods made from a template.
import {
  compileLabelSelector,
  type LabelFilter,
  type LabelSelector,
  labelSelectorErrors,
  labelsMatch,
  type PodTemplateSpec,
} from '@wherry/api';
import { checkPodTemplate } from '../core/pod/validation.ts';
import { checkImmutable, checkLabelSelector, isEmptySelector } from '../validation/common.ts';
import { type Findings, forbidden, invalid, notSupported, required } from '../validation/errors.ts';

/** `owner` as upstream calls it in the message: ReplicaSets speak of deployments. */
export function checkWorkloadSelector(findings: Findings, selector: LabelSelector | undefined, owner: string): void {
  if (selector === undefined) {
    findings.push(required('spec.selector', ''));
    return;
  }
  checkLabelSelector(findings, selector, 'spec.selector');
  if (isEmptySelector(selector)) {
    findings.push(invalid('spec.selector', selector, `empty selector is invalid for ${owner}`));
  }
}

/** What upstream adds to a selector that cannot be read; only a DaemonSet's template is looked at all the same. */
const unreadable = { ReplicaSet: 'invalid label selector', StatefulSet: '', DaemonSet: undefined } as const;

/** `kind` stands in the message about deadlines; a Deployment's pods belong to its ReplicaSets. */
export function checkWorkloadTemplate(
  findings: Findings,
  template: PodTemplateSpec | undefined,
  selector: LabelSelector | undefined,
  kind: keyof typeof unreadable,
): void {
  const detail = unreadable[kind];
  if (detail !== undefined && readSelector(selector) === undefined) {
    findings.push(invalid('spec.selector', selector, detail));
    return;
  }
  checkTemplateLabels(findings, template, selector, 'spec');
  checkPodTemplate(findings, template, 'spec.template');
  const policy = template?.spec?.restartPolicy;
  if (policy !== 'Always') findings.push(notSupported('spec.template.spec.restartPolicy', policy ?? '', ['Always']));
  if (template?.spec?.activeDeadlineSeconds !== undefined) {
    const detail = `activeDeadlineSeconds in ${kind} is not Supported`;
    findings.push(forbidden('spec.template.spec.activeDeadlineSeconds', detail));
  }
}

/** `path` is that of the spec that holds both. */
export function checkTemplateLabels(
  findings: Findings,
  template: PodTemplateSpec | undefined,
  selector: LabelSelector | undefined,
  path: string,
): void {
  const filter = readSelector(selector);
  const labels = template?.metadata?.labels;
  if (filter === undefined || labelsMatch(filter, labels)) return;
  const detail = '`selector` does not match template `labels`';
  findings.push(invalid(`${path}.template.metadata.labels`, labels, detail));
}

export function checkSelectorFixed(
  findings: Findings,
  next: { readonly selector?: LabelSelector } | undefined,
  old: { readonly selector?: LabelSelector } | undefined,
): void {
  checkImmutable(findings, next?.selector, old?.selector, 'spec.selector');
}

/** Undefined for a selector that cannot be read, which is reported as such; a missing one selects nothing. */
export function readSelector(selector: LabelSelector | undefined): LabelFilter | undefined {
  const isGood = selector === undefined || labelSelectorErrors(selector, '').length === 0;
  return isGood ? compileLabelSelector(selector) : undefined;
}
