// Upstream: pkg/apis/scheduling/validation/validation.go; pkg/apis/scheduling/v1/helpers.go.
import { type PriorityClass, resources } from '@wherry/api';
import { ageColumn, count, flag, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, forbidden, required } from '../validation/errors.ts';
import { validateImmutable, validateSupported } from '../validation/fields.ts';

const policySchema = schemaOf(resources.priorityclasses).field('preemptionPolicy');

const SYSTEM_PREFIX = 'system-';
const USER_PRIORITY_MAX = 1_000_000_000;

/** The built-in classes for critical pods. Their priority is above any that a user can define. */
export const systemPriorityClasses: readonly PriorityClass[] = [
  systemClass('system-node-critical', 2_000_001_000, 'For pods that must stay on the node they run on'),
  systemClass('system-cluster-critical', 2_000_000_000, 'For pods the cluster needs, on whichever node they run'),
];

export const priorityClassStrategy = defineStrategy<PriorityClass>({
  // As upstream, the generation is set to 1 and never incremented.
  prepareForCreate: (priorityClass) => ({
    ...priorityClass,
    metadata: { ...priorityClass.metadata, generation: 1 },
  }),
  whyUndeletable: (name) =>
    systemPriorityClasses.some(({ metadata }) => metadata?.name === name)
      ? 'this is a system priority class and cannot be deleted'
      : undefined,
  validateObject: validatePriorityClass,
  validationOnUpdate: 'change only',
  validateChange: (errors, next, old) => {
    if (next.value !== old.value) {
      errors.push(forbidden('value', 'may not be changed in an update.'));
    }
    validateImmutable(errors, policySchema, next.preemptionPolicy, old.preemptionPolicy, 'preemptionPolicy');
  },
  columns: [
    nameColumn,
    count('Value', (priorityClass) => priorityClass.value),
    flag('Global-Default', (priorityClass) => priorityClass.globalDefault),
    ageColumn,
    text('PreemptionPolicy', (priorityClass) => priorityClass.preemptionPolicy ?? ''),
  ],
});

function validatePriorityClass(errors: ErrorList, priorityClass: PriorityClass): void {
  const name = priorityClass.metadata?.name ?? '';
  if (name.startsWith(SYSTEM_PREFIX)) {
    const problem = systemProblem(priorityClass, name);
    if (problem !== undefined) {
      const detail = `priority class names with '${SYSTEM_PREFIX}' prefix are reserved for system use only. error: ${problem}`;
      errors.push(forbidden('metadata.name', detail));
    }
  } else if (priorityClass.value > USER_PRIORITY_MAX) {
    const detail = `maximum allowed value of a user defined priority is ${USER_PRIORITY_MAX}`;
    errors.push(forbidden('value', detail));
  }
  if (priorityClass.preemptionPolicy === '') {
    errors.push(required('preemptionPolicy'));
  } else {
    validateSupported(errors, priorityClass.preemptionPolicy, ['PreemptLowerPriority', 'Never'], 'preemptionPolicy');
  }
}

function systemProblem(priorityClass: PriorityClass, name: string): string | undefined {
  const known = systemPriorityClasses.find(({ metadata }) => metadata?.name === name);
  if (known === undefined) {
    return `${name} is not a known system priority class`;
  }
  if (known.value !== priorityClass.value) {
    return `value of ${name} PriorityClass must be ${known.value}`;
  }
  return priorityClass.globalDefault === true ? `globalDefault of ${name} PriorityClass must be false` : undefined;
}

function systemClass(name: string, value: number, description: string): PriorityClass {
  return {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name },
    value,
    description,
    preemptionPolicy: 'PreemptLowerPriority',
  };
}
