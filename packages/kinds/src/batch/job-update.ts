// Upstream: pkg/apis/batch/validation/validation.go, ValidateJobSpecUpdate.

import { isConditionTrue, type Job, type JobSpec, type PodTemplateSpec, resources } from '@wherry/api';
import { pick } from '@wherry/formats';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, invalid } from '../validation/errors.ts';
import { validateImmutable } from '../validation/fields.ts';

const specSchema = schemaOf(resources.jobs).field('spec');

const immutableFields = [
  'completionMode',
  'podFailurePolicy',
  'backoffLimitPerIndex',
  'managedBy',
  'successPolicy',
] as const;

/** A Job's selector and template are immutable, and so are `immutableFields`. */
export function validateJobUpdate(errors: ErrorList, next: Job, old: Job): void {
  if (next.spec === undefined || old.spec === undefined) return;
  validateCompletions(errors, next.spec, old.spec);
  validateImmutable(errors, specSchema.field('selector'), next.spec.selector, old.spec.selector, 'spec.selector');
  validateImmutable(
    errors,
    specSchema.field('template'),
    templateToCompare(next.spec, old),
    old.spec.template,
    'spec.template',
  );
  for (const field of immutableFields)
    validateImmutable(errors, specSchema.field(field), next.spec[field], old.spec[field], `spec.${field}`);
}

/** Only an Indexed Job may change `completions`, and only together with `parallelism`. */
function validateCompletions(errors: ErrorList, next: JobSpec, old: JobSpec): void {
  if (next.completions === old.completions) return;
  if (next.completionMode !== 'Indexed') {
    validateImmutable(errors, specSchema.field('completions'), next.completions, old.completions, 'spec.completions');
  } else if (next.completions === undefined || next.completions !== next.parallelism) {
    const detail = 'can only be modified in tandem with spec.parallelism';
    errors.push(invalid('spec.completions', next.completions, detail));
  }
}

/**
 * The new template, with its scheduling directives reset to the old values if they may change: while the Job is
 * suspended and has never started.
 */
function templateToCompare(next: JobSpec, old: Job): PodTemplateSpec {
  const { template } = next;
  const before = old.spec?.template;
  const mayChangeScheduling =
    old.spec?.suspend === true &&
    old.status?.startTime === undefined &&
    !isConditionTrue(old.status?.conditions, 'Complete');
  if (!mayChangeScheduling || before === undefined || specSchema.field('template').equal(template, before))
    return template;
  const {
    affinity,
    nodeSelector: _selector,
    schedulingGates: _gates,
    tolerations: _tolerations,
    ...immutable
  } = template.spec ?? { containers: [] };
  const oldSpec = before.spec ?? { containers: [] };
  const { nodeAffinity: _nodeAffinity, ...podAffinity } = affinity ?? {};
  const oldNodeAffinity = oldSpec.affinity?.nodeAffinity;
  const merged = oldNodeAffinity === undefined ? podAffinity : { ...podAffinity, nodeAffinity: oldNodeAffinity };
  const { annotations: _annotations, labels: _labels, ...metadata } = template.metadata ?? {};
  return {
    ...template,
    metadata: { ...metadata, ...pick(before.metadata ?? {}, 'annotations', 'labels') },
    spec: {
      ...immutable,
      ...pick(oldSpec, 'nodeSelector', 'schedulingGates', 'tolerations'),
      ...(oldSpec.affinity === undefined && Object.keys(merged).length === 0 ? {} : { affinity: merged }),
    },
  };
}
