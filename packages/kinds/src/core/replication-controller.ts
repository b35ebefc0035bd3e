// Upstream: pkg/apis/core/validation/validation.go, ValidateReplicationController, ValidatePodTemplate.
import type { PodTemplate, ReplicationController, ReplicationControllerSpec } from '@wherry/api';
import { labelSelectorMatches } from '@wherry/api';
import { ageColumn, count, labelsText, nameColumn, podColumns, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { withDefaultLabels } from '../strategy/old-metadata.ts';
import { type ErrorList, forbidden, invalid, notSupported, required } from '../validation/errors.ts';
import { validateNonNegative } from '../validation/fields.ts';
import { declaredName } from '../validation/names.ts';
import { validateReplicaCounts } from '../validation/replica-status.ts';
import { validatePodTemplate } from './pod/validation.ts';
import { templateWarnings, workloadWarnings } from './pod/warnings.ts';

export const replicationControllerStrategy = defineStrategy<ReplicationController>({
  validateName: declaredName,
  generation: true,
  defaultDeletion: 'orphan',
  validateObject: (errors, controller) => validateController(errors, controller.spec ?? {}),
  prepareForStatus: (next) => withDefaultLabels(next, next.spec?.template?.metadata?.labels),
  validateStatus: (errors, next) => validateReplicaCounts(errors, next.status ?? { replicas: 0 }, 'ReplicaSet'),
  warnings: (next, old) => workloadWarnings(next, old, next.spec?.template),
  fieldSelectors: { 'status.replicas': (controller) => String(controller.status?.replicas ?? 0) },
  columns: [
    nameColumn,
    count('Desired', (controller) => controller.spec?.replicas),
    count('Current', (controller) => controller.status?.replicas),
    count('Ready', (controller) => controller.status?.readyReplicas),
    ageColumn,
    ...podColumns<ReplicationController>(
      (controller) => controller.spec?.template?.spec?.containers,
      (controller) => labelsText(controller.spec?.selector),
    ),
  ],
});

export const podTemplateStrategy = defineStrategy<PodTemplate>({
  generation: true,
  validateObject: (errors, template) => validatePodTemplate(errors, template.template, 'template'),
  warnings: (next, old) => templateWarnings(next, old, next.template, 'template'),
  columns: [
    nameColumn,
    text('Containers', ({ template }) => (template?.spec?.containers ?? []).map(({ name }) => name).join(',')),
    text('Images', ({ template }) => (template?.spec?.containers ?? []).map(({ image }) => image ?? '').join(',')),
    text('Pod Labels', ({ template }) => labelsText(template?.metadata?.labels)),
  ],
});

function validateController(errors: ErrorList, spec: ReplicationControllerSpec): void {
  const selector = spec.selector ?? {};
  const { template } = spec;
  validateNonNegative(errors, spec.minReadySeconds, 'spec.minReadySeconds');
  const isEmpty = Object.keys(selector).length === 0;
  if (isEmpty) {
    errors.push(required('spec.selector'));
  }
  validateNonNegative(errors, spec.replicas, 'spec.replicas');
  if (template === undefined) {
    errors.push(required('spec.template'));
    return;
  }
  const labels = template.metadata?.labels;
  if (!isEmpty && !labelSelectorMatches({ matchLabels: selector }, labels)) {
    errors.push(invalid('spec.template.metadata.labels', labels, '`selector` does not match template `labels`'));
  }
  validatePodTemplate(errors, template, 'spec.template');
  const policy = template.spec?.restartPolicy;
  if (policy !== 'Always') {
    errors.push(notSupported('spec.template.spec.restartPolicy', policy, ['Always']));
  }
  if (template.spec?.activeDeadlineSeconds !== undefined) {
    const detail = 'activeDeadlineSeconds in ReplicationController is not Supported';
    errors.push(forbidden('spec.template.spec.activeDeadlineSeconds', detail));
  }
}
