// The strategies of Deployment and ReplicaSet: all that the API server knows about these kinds, besides their defaults.
//
// The problem. A controller cannot answer the user who wrote an object. A spec that it cannot act on would be stored,
// and then fail without a word, or do harm.
//
// The idea. Reject such a spec at the write, with the path of the field. Nothing here creates a pod or reads another
// object: the API server stores the desired state, and controllers act on it later.
//
// The invariant. The selector is not empty, matches the template's labels, and never changes. A ReplicaSet counts its
// pods by that selector. If its own new pods did not match, it would count none and create more without end, which
// `wherry lab run endless-pods` shows by corrupting a label behind the validation.
//
// Upstream: pkg/registry/apps/deployment/strategy.go; pkg/apis/apps/validation/validation.go, ValidateDeployment.

import type { Deployment, DeploymentSpec, DeploymentStrategy, ReplicaSet } from '@wherry/api';
import { workloadWarnings } from '../core/pod/warnings.ts';
import { ageColumn, count, nameColumn, podColumns, selectorText, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { withOldMetadataFields } from '../strategy/old-metadata.ts';
import { metadataSchema } from '../validation/equality.ts';
import { type ErrorList, forbidden, invalid, notSupported, required } from '../validation/errors.ts';
import {
  countOrPercentNumber,
  validateAtMostAllPercent,
  validateCountOrPercent,
  validateNonNegative,
  validateNotDecremented,
} from '../validation/fields.ts';
import { validateReplicaCounts } from '../validation/replica-status.ts';
import { validateSelectorImmutable, validateWorkloadSelector, validateWorkloadTemplate } from './workload.ts';

export const deploymentStrategy = defineStrategy<Deployment>({
  generation: true,
  validateObject: (errors, deployment) => {
    if (deployment.spec !== undefined) {
      validateDeploymentSpec(errors, deployment.spec);
    } else {
      errors.push(required('spec.selector'));
    }
  },
  validateChange: (errors, next, old) => validateSelectorImmutable(errors, next.spec, old.spec),
  // Annotations are copied to the ReplicaSets, so changing them increments the generation too.
  prepareForUpdate: (next, old) => {
    if (metadataSchema.field('annotations').equal(next.metadata?.annotations, old.metadata?.annotations)) {
      return next;
    }
    return { ...next, metadata: { ...next.metadata, generation: (old.metadata?.generation ?? 0) + 1 } };
  },
  prepareForStatus: (next, old) => withOldMetadataFields(next, old, 'labels'),
  validateStatus: (errors, next, old) => {
    validateReplicaCounts(errors, next.status ?? {}, 'Deployment');
    validateNotDecremented(errors, next.status?.collisionCount, old.status?.collisionCount, 'status.collisionCount');
  },
  warnings: (next, old) => workloadWarnings(next, old, next.spec?.template),
  columns: [
    nameColumn,
    text('Ready', ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas ?? 0}`),
    text('Up-to-date', (deployment) => deployment.status?.updatedReplicas ?? 0),
    text('Available', (deployment) => deployment.status?.availableReplicas ?? 0),
    ageColumn,
    ...podColumns<Deployment>(
      (deployment) => deployment.spec?.template.spec?.containers,
      (deployment) => selectorText(deployment.spec?.selector, ''),
    ),
  ],
});

export const replicaSetStrategy = defineStrategy<ReplicaSet>({
  generation: true,
  validateObject: (errors, set) => {
    const { spec } = set;
    validateNonNegative(errors, spec?.replicas, 'spec.replicas');
    validateNonNegative(errors, spec?.minReadySeconds, 'spec.minReadySeconds');
    validateWorkloadSelector(errors, spec?.selector, 'deployment');
    validateWorkloadTemplate(errors, spec?.template, spec?.selector, 'ReplicaSet');
  },
  validateChange: (errors, next, old) => validateSelectorImmutable(errors, next.spec, old.spec),
  validateStatus: (errors, next) => validateReplicaCounts(errors, next.status ?? {}, 'ReplicaSet'),
  warnings: (next, old) => workloadWarnings(next, old, next.spec?.template),
  fieldSelectors: { 'status.replicas': (set) => String(set.status?.replicas ?? 0) },
  columns: [
    nameColumn,
    count('Desired', (set) => set.spec?.replicas),
    count('Current', (set) => set.status?.replicas),
    count('Ready', (set) => set.status?.readyReplicas),
    ageColumn,
    ...podColumns<ReplicaSet>(
      (set) => set.spec?.template?.spec?.containers,
      (set) => selectorText(set.spec?.selector),
    ),
  ],
});

function validateDeploymentSpec(errors: ErrorList, spec: DeploymentSpec): void {
  validateNonNegative(errors, spec.replicas, 'spec.replicas');
  validateWorkloadSelector(errors, spec.selector, 'deployment');
  validateWorkloadTemplate(errors, spec.template, spec.selector, 'ReplicaSet');
  validateStrategy(errors, spec.strategy ?? {});
  validateNonNegative(errors, spec.minReadySeconds, 'spec.minReadySeconds');
  validateNonNegative(errors, spec.revisionHistoryLimit, 'spec.revisionHistoryLimit');
  const deadline = spec.progressDeadlineSeconds;
  if (deadline === undefined) {
    return;
  }
  validateNonNegative(errors, deadline, 'spec.progressDeadlineSeconds');
  if (deadline <= (spec.minReadySeconds ?? 0)) {
    errors.push(invalid('spec.progressDeadlineSeconds', deadline, 'must be greater than minReadySeconds'));
  }
}

function validateStrategy(errors: ErrorList, strategy: DeploymentStrategy): void {
  const { rollingUpdate, type } = strategy;
  const path = 'spec.strategy.rollingUpdate';
  if (type === 'Recreate') {
    if (rollingUpdate !== undefined) {
      errors.push(forbidden(path, "may not be specified when strategy `type` is 'Recreate'"));
    }
    return;
  }
  if (type !== 'RollingUpdate') {
    errors.push(notSupported('spec.strategy', strategy, ['Recreate', 'RollingUpdate']));
    return;
  }
  if (rollingUpdate === undefined) {
    errors.push(required(path, 'this should be defaulted and never be nil'));
    return;
  }

  const { maxSurge, maxUnavailable } = rollingUpdate;
  validateCountOrPercent(errors, maxUnavailable, `${path}.maxUnavailable`);
  validateCountOrPercent(errors, maxSurge, `${path}.maxSurge`);
  if (countOrPercentNumber(maxUnavailable) === 0 && countOrPercentNumber(maxSurge) === 0) {
    errors.push(invalid(`${path}.maxUnavailable`, maxUnavailable, 'may not be 0 when `maxSurge` is 0'));
  }
  validateAtMostAllPercent(errors, maxUnavailable, `${path}.maxUnavailable`);
}
