// Upstream: pkg/apis/batch/validation/validation.go, ValidateJobSpecUpdate.

import { type Container, isConditionTrue, type Job, type JobSpec, type PodSpec, resources } from '@wherry/api';
import { pick } from '@wherry/formats';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, invalid } from '../validation/errors.ts';
import { validateImmutable } from '../validation/fields.ts';

const specSchema = schemaOf(resources.jobs).field('spec');

const noSpec: PodSpec = { containers: [] };

const immutableFields = [
  'completionMode',
  'podFailurePolicy',
  'backoffLimitPerIndex',
  'managedBy',
  'successPolicy',
] as const;

/** A Job's selector and template are immutable, and so are `immutableFields`. */
export function validateJobUpdate(errors: ErrorList, next: Job, old: Job): void {
  if (next.spec === undefined || old.spec === undefined) {
    return;
  }
  validateCompletions(errors, next.spec, old.spec);
  validateImmutable(errors, specSchema.field('selector'), next.spec.selector, old.spec.selector, 'spec.selector');
  const templateSchema = specSchema.field('template');
  if (mayChangeTemplate(old)) {
    const spec = withMutableFieldsOf(old.spec.template.spec ?? noSpec, next.spec.template.spec ?? noSpec);
    validateImmutable(errors, templateSchema.field('spec'), spec, old.spec.template.spec, 'spec.template.spec');
  } else {
    validateImmutable(errors, templateSchema, next.spec.template, old.spec.template, 'spec.template');
  }
  for (const field of immutableFields) {
    validateImmutable(errors, specSchema.field(field), next.spec[field], old.spec[field], `spec.${field}`);
  }
}

/** Only an Indexed Job may change `completions`, and only together with `parallelism`. */
function validateCompletions(errors: ErrorList, next: JobSpec, old: JobSpec): void {
  if (next.completions === old.completions) {
    return;
  }
  if (next.completionMode !== 'Indexed') {
    validateImmutable(errors, specSchema.field('completions'), next.completions, old.completions, 'spec.completions');
  } else if (next.completions === undefined || next.completions !== next.parallelism) {
    const detail = 'can only be modified in tandem with spec.parallelism';
    errors.push(invalid('spec.completions', next.completions, detail));
  }
}

/** The Job is suspended, and has no pods. */
function mayChangeTemplate({ spec, status }: Job): boolean {
  const isStopped = status?.startTime === undefined || isConditionTrue(status.conditions, 'Suspended');
  return spec?.suspend === true && isStopped && !status?.active;
}

/** The new spec, with the old values of what may change: the scheduling directives and the containers' resources. */
function withMutableFieldsOf(old: PodSpec, next: PodSpec): PodSpec {
  const { affinity, nodeSelector: _selector, schedulingGates: _gates, tolerations: _tolerations, ...immutable } = next;
  const { nodeAffinity: _nodeAffinity, ...podAffinity } = affinity ?? {};
  const merged = { ...podAffinity, ...pick(old.affinity ?? {}, 'nodeAffinity') };
  return {
    ...immutable,
    ...pick(old, 'nodeSelector', 'schedulingGates', 'tolerations'),
    ...(old.affinity === undefined && Object.keys(merged).length === 0 ? {} : { affinity: merged }),
    containers: withResourcesOf(old.containers, next.containers),
    ...(next.initContainers && { initContainers: withResourcesOf(old.initContainers ?? [], next.initContainers) }),
  };
}

function withResourcesOf(old: readonly Container[], next: readonly Container[]): readonly Container[] {
  return next.map(({ resources: _resources, ...container }, index) => ({
    ...container,
    ...(old[index] && pick(old[index], 'resources')),
  }));
}
