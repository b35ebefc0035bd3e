// Upstream: pkg/registry/apps/daemonset/strategy.go; pkg/apis/apps/validation/validation.go, ValidateDaemonSet.
import {
  type ControllerRevision,
  controllerOf,
  type DaemonSet,
  type DaemonSetSpec,
  type DaemonSetUpdateStrategy,
  type ObjectMeta,
  parseGroupVersion,
  resources,
} from '@wherry/api';
import { templateWarnings } from '../core/pod/warnings.ts';
import { ageColumn, count, labelsText, NONE, nameColumn, podColumns, selectorText, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, invalid, notSupported, required } from '../validation/errors.ts';
import {
  countOrPercentNumber,
  isEmptySelector,
  validateAtMostAllPercent,
  validateCountOrPercent,
  validateImmutable,
  validateLabelSelector,
  validateNonNegative,
  validateNotDecremented,
} from '../validation/fields.ts';
import { validateSelectorImmutable, validateWorkloadTemplate } from './workload.ts';

const templateSchema = schemaOf(resources.daemonsets).field('spec').field('template');

/** Counts changes of the template. Older tools compare it with a label on the pods. */
export const TEMPLATE_GENERATION_ANNOTATION = 'deprecated.daemonset.template.generation';

const counters = [
  'currentNumberScheduled',
  'numberMisscheduled',
  'desiredNumberScheduled',
  'numberReady',
  'observedGeneration',
  'updatedNumberScheduled',
  'numberAvailable',
  'numberUnavailable',
  'collisionCount',
] as const;

export const daemonSetStrategy = defineStrategy<DaemonSet>({
  generation: true,
  validationOnUpdate: 'change first',
  prepareForCreate: (set) => withTemplateGeneration(set, Math.max(1, templateGeneration(set.metadata))),
  prepareForUpdate: (next, old) => {
    const changed = !templateSchema.equal(next.spec?.template, old.spec?.template);
    return withTemplateGeneration(next, templateGeneration(old.metadata) + (changed ? 1 : 0));
  },
  validateObject: (errors, set) => {
    if (set.spec === undefined) {
      errors.push(required('spec.selector'));
    } else {
      validateDaemonSetSpec(errors, set.spec);
    }
  },
  validateChange: (errors, next, old) => validateSelectorImmutable(errors, next.spec, old.spec),
  // Upstream keeps the number in the spec, which a status update cannot change.
  prepareForStatus: (next, old) => withTemplateGeneration(next, templateGeneration(old.metadata)),
  validateStatus: (errors, next, old) => {
    for (const counter of counters) {
      validateNonNegative(errors, next.status?.[counter], `status.${counter}`);
    }
    validateNotDecremented(errors, next.status?.collisionCount, old.status?.collisionCount, 'status.collisionCount');
  },
  warnings: (next, old) => {
    const keepsTemplate = old !== undefined && templateGeneration(next.metadata) === templateGeneration(old.metadata);
    return keepsTemplate ? [] : templateWarnings(next, old, next.spec?.template, 'spec.template');
  },
  columns: [
    nameColumn,
    count('Desired', (set) => set.status?.desiredNumberScheduled),
    count('Current', (set) => set.status?.currentNumberScheduled),
    count('Ready', (set) => set.status?.numberReady),
    count('Up-to-date', (set) => set.status?.updatedNumberScheduled),
    count('Available', (set) => set.status?.numberAvailable),
    text('Node Selector', (set) => labelsText(set.spec?.template.spec?.nodeSelector)),
    ageColumn,
    ...podColumns<DaemonSet>(
      (set) => set.spec?.template.spec?.containers,
      (set) => selectorText(set.spec?.selector),
    ),
  ],
});

export const controllerRevisionStrategy = defineStrategy<ControllerRevision>({
  validateCreate: (errors, revision) => {
    if (revision.data === undefined || revision.data === null) {
      errors.push(required('data', 'data is mandatory'));
    } else if (typeof revision.data !== 'object' || Array.isArray(revision.data)) {
      errors.push(required('data', 'data must be a valid JSON object'));
    }
  },
  validateObject: (errors, { revision }) => {
    validateNonNegative(errors, revision, 'revision');
  },
  validateChange: (errors, next, old) => {
    validateImmutable(errors, schemaOf(resources.controllerrevisions).field('data'), next.data, old.data, 'data');
  },
  columns: [
    nameColumn,
    text('Controller', (revision) => {
      const owner = controllerOf(revision.metadata);
      if (owner === undefined) {
        return NONE;
      }
      const group = parseGroupVersion(owner.apiVersion)?.group ?? '';
      return `${(group === '' ? owner.kind : `${owner.kind}.${group}`).toLowerCase()}/${owner.name}`;
    }),
    text('Revision', (revision) => revision.revision),
    ageColumn,
  ],
});

function templateGeneration(metadata: ObjectMeta | undefined): number {
  const value = Number.parseInt(metadata?.annotations?.[TEMPLATE_GENERATION_ANNOTATION] ?? '0', 10);
  return Number.isNaN(value) ? 0 : value;
}

function withTemplateGeneration(set: DaemonSet, generation: number): DaemonSet {
  const annotations = { ...set.metadata?.annotations, [TEMPLATE_GENERATION_ANNOTATION]: String(generation) };
  return { ...set, metadata: { ...set.metadata, annotations } };
}

function validateDaemonSetSpec(errors: ErrorList, spec: DaemonSetSpec): void {
  validateLabelSelector(errors, spec.selector, 'spec.selector');
  if (spec.selector !== undefined && isEmptySelector(spec.selector)) {
    errors.push(invalid('spec.selector', spec.selector, 'empty selector is invalid for daemonset'));
  }
  validateWorkloadTemplate(errors, spec.template, spec.selector, 'DaemonSet');
  validateNonNegative(errors, spec.minReadySeconds, 'spec.minReadySeconds');
  validateUpdateStrategy(errors, spec.updateStrategy ?? {});
  validateNonNegative(errors, spec.revisionHistoryLimit, 'spec.revisionHistoryLimit');
}

function validateUpdateStrategy(errors: ErrorList, strategy: DaemonSetUpdateStrategy): void {
  const { rollingUpdate, type } = strategy;
  if (type === 'OnDelete') {
    return;
  }
  if (type !== 'RollingUpdate') {
    errors.push(notSupported('spec.updateStrategy', strategy, ['RollingUpdate', 'OnDelete']));
    return;
  }
  const path = 'spec.updateStrategy.rollingUpdate';
  if (rollingUpdate === undefined) {
    errors.push(required(path));
    return;
  }
  const { maxSurge, maxUnavailable } = rollingUpdate;
  validateCountOrPercent(errors, maxUnavailable, `${path}.maxUnavailable`);
  validateCountOrPercent(errors, maxSurge, `${path}.maxSurge`);
  validateAtMostAllPercent(errors, maxUnavailable, `${path}.maxUnavailable`);
  validateAtMostAllPercent(errors, maxSurge, `${path}.maxSurge`);
  const hasUnavailable = countOrPercentNumber(maxUnavailable) !== 0;
  const hasSurge = countOrPercentNumber(maxSurge) !== 0;
  if (hasUnavailable && hasSurge) {
    errors.push(invalid(`${path}.maxSurge`, maxSurge, 'may not be set when maxUnavailable is non-zero'));
  } else if (!hasUnavailable && !hasSurge) {
    errors.push(required(`${path}.maxUnavailable`, 'cannot be 0 when maxSurge is 0'));
  }
}
