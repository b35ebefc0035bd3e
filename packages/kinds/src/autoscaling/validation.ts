// Upstream: pkg/apis/autoscaling/validation/validation.go.
import type {
  CrossVersionObjectReference,
  HorizontalPodAutoscalerSpec,
  HPAScalingPolicy,
  HPAScalingRules,
  MetricIdentifier,
  MetricSpec,
  MetricTarget,
} from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { declared, type ErrorList, forbidden, invalid, notSupported, required } from '../validation/errors.ts';
import {
  NOT_NEGATIVE,
  validateDnsLabel,
  validateRequired,
  validateSupported,
  validateWith,
} from '../validation/fields.ts';
import { pathSegment } from '../validation/names.ts';
import { isNegativeQuantity, isPositiveQuantity } from '../validation/quantities.ts';
import { validateContainerResourceName } from '../validation/resource-names.ts';

const metricTypes = ['ContainerResource', 'External', 'Object', 'Pods', 'Resource'];
const sourceOfType: Readonly<Record<string, Source>> = {
  Object: 'object',
  Pods: 'pods',
  Resource: 'resource',
  External: 'external',
  ContainerResource: 'containerResource',
};
const sources = ['object', 'external', 'pods', 'resource', 'containerResource'] as const;
const STABILIZATION_SECONDS_MAX = 3600;
const PERIOD_SECONDS_MAX = 1800;

type Source = (typeof sources)[number];

export function validateAutoscaler(errors: ErrorList, spec: HorizontalPodAutoscalerSpec): void {
  const { maxReplicas, minReplicas } = spec;
  if (minReplicas !== undefined && minReplicas < 0) {
    errors.push(declared(invalid('spec.minReplicas', minReplicas, 'must be greater than or equal to 0')));
  }
  if (maxReplicas === 0) {
    errors.push(declared(required('spec.maxReplicas')));
  }
  if (maxReplicas < 0) {
    errors.push(declared(invalid('spec.maxReplicas', maxReplicas, 'must be greater than or equal to 1')));
  }
  if (minReplicas !== undefined && maxReplicas < minReplicas) {
    errors.push(invalid('spec.maxReplicas', maxReplicas, 'must be greater than or equal to `minReplicas`'));
  }
  validateReference(errors, spec.scaleTargetRef, 'spec.scaleTargetRef');
  const needsGroup = spec.scaleTargetRef.kind !== 'ReplicationController';
  validateApiVersion(errors, spec.scaleTargetRef, needsGroup, 'spec.scaleTargetRef.apiVersion');
  const metrics = spec.metrics ?? [];
  for (const [index, metric] of metrics.entries()) {
    validateMetric(errors, metric, `spec.metrics[${index}]`);
  }
  if (minReplicas === 0 && !metrics.some(({ type }) => type === 'Object' || type === 'External')) {
    const detail = 'must specify at least one Object or External metric to support scaling to zero replicas';
    errors.push(forbidden('spec.metrics', detail));
  }
  for (const direction of ['scaleUp', 'scaleDown'] as const) {
    const rules = spec.behavior?.[direction];
    if (rules !== undefined) {
      validateRules(errors, rules, `spec.behavior.${direction}`);
    }
  }
}

function validateReference(errors: ErrorList, reference: CrossVersionObjectReference, path: string): void {
  for (const field of ['kind', 'name'] as const) {
    if (!validateRequired(errors, reference[field], `${path}.${field}`)) {
      continue;
    }
    validateWith(errors, pathSegment, reference[field], `${path}.${field}`);
  }
}

/** ReplicationController is the only scalable kind in the core group. */
function validateApiVersion(
  errors: ErrorList,
  { apiVersion = '' }: CrossVersionObjectReference,
  needsGroup: boolean,
  path: string,
): void {
  const parts = apiVersion.split('/');
  if (parts.length > 2) {
    errors.push(invalid(path, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
  } else if ((parts.length === 1 || parts[0] === '') && needsGroup) {
    errors.push(invalid(path, apiVersion, 'apiVersion must specify API group'));
  }
}

function validateRules(errors: ErrorList, rules: HPAScalingRules, path: string): void {
  const seconds = rules.stabilizationWindowSeconds;
  const at = `${path}.stabilizationWindowSeconds`;
  if (seconds !== undefined && seconds < 0) {
    errors.push(invalid(at, seconds, 'must be greater than or equal to zero'));
  }
  if (seconds !== undefined && seconds > STABILIZATION_SECONDS_MAX) {
    errors.push(invalid(at, seconds, `must be less than or equal to ${STABILIZATION_SECONDS_MAX}`));
  }
  validateSupported(errors, rules.selectPolicy, ['Disabled', 'Max', 'Min'], `${path}.selectPolicy`);
  const policies = rules.policies ?? [];
  if (policies.length === 0) {
    errors.push(required(`${path}.policies`, 'must specify at least one Policy'));
  }
  for (const [index, policy] of policies.entries()) {
    validatePolicy(errors, policy, `${path}.policies[${index}]`);
  }
  if (rules.tolerance !== undefined && isNegativeQuantity(rules.tolerance)) {
    errors.push(invalid(`${path}.tolerance`, rules.tolerance, NOT_NEGATIVE));
  }
}

function validatePolicy(errors: ErrorList, policy: HPAScalingPolicy, path: string): void {
  validateSupported(errors, policy.type, ['Percent', 'Pods'], `${path}.type`);
  if (policy.value <= 0) {
    errors.push(invalid(`${path}.value`, policy.value, 'must be greater than zero'));
  }
  const seconds = policy.periodSeconds;
  if (seconds <= 0) {
    errors.push(invalid(`${path}.periodSeconds`, seconds, 'must be greater than zero'));
  }
  if (seconds > PERIOD_SECONDS_MAX) {
    errors.push(invalid(`${path}.periodSeconds`, seconds, `must be less than or equal to ${PERIOD_SECONDS_MAX}`));
  }
}

function validateMetric(errors: ErrorList, metric: MetricSpec, path: string): void {
  if (metric.type === '') {
    errors.push(required(`${path}.type`, 'must specify a metric source type'));
  }
  if (!metricTypes.includes(metric.type)) {
    errors.push(notSupported(`${path}.type`, metric.type, metricTypes));
  }
  const present = sources.filter((source) => metric[source] !== undefined);
  const first = present[0];
  if (first !== undefined) {
    validateSource(errors, metric, first, `${path}.${first}`);
  }
  const expected = ownValue(sourceOfType, metric.type);
  if (expected !== undefined && metric[expected] === undefined) {
    errors.push(required(`${path}.${expected}`, 'must populate information for the given metric source'));
  }
  if (present.length === 1) {
    return;
  }
  for (const source of present) {
    if (source !== expected) {
      errors.push(forbidden(`${path}.${source}`, 'must populate the given metric source only'));
    }
  }
}

function validateSource(errors: ErrorList, metric: MetricSpec, source: Source, path: string): void {
  if (metric.object !== undefined && source === 'object') {
    validateReference(errors, metric.object.describedObject, `${path}.describedObject`);
    validateApiVersion(errors, metric.object.describedObject, false, `${path}.describedObject.apiVersion`);
    validateIdentifier(errors, metric.object.metric, `${path}.metric`);
    validateTarget(errors, metric.object.target, `${path}.target`);
    validateOneValue(errors, metric.object.target, 'must set either a target value or averageValue', path);
  } else if (metric.external !== undefined && source === 'external') {
    const { target } = metric.external;
    validateIdentifier(errors, metric.external.metric, `${path}.metric`);
    validateTarget(errors, target, `${path}.target`);
    validateOneValue(errors, target, 'must set either a target value for metric or a per-pod target', path);
    if (target.value !== undefined && target.averageValue !== undefined) {
      const detail = 'may not set both a target value for metric and a per-pod target';
      errors.push(forbidden(`${path}.target.value`, detail));
    }
  } else if (metric.pods !== undefined && source === 'pods') {
    validateIdentifier(errors, metric.pods.metric, `${path}.metric`);
    validateTarget(errors, metric.pods.target, `${path}.target`);
    if (metric.pods.target.averageValue === undefined) {
      errors.push(required(`${path}.target.averageValue`, 'must specify a positive target averageValue'));
    }
  } else if (metric.resource !== undefined && source === 'resource') {
    validateRequired(errors, metric.resource.name, `${path}.name`, 'must specify a resource name');
    validateResourceTarget(errors, metric.resource.target, path);
  } else if (metric.containerResource !== undefined) {
    const { container, name, target } = metric.containerResource;
    if (validateRequired(errors, name, `${path}.name`, 'must specify a resource name')) {
      validateContainerResourceName(errors, name, `${path}.name`);
    }
    if (validateRequired(errors, container, `${path}.container`, 'must specify a container')) {
      validateDnsLabel(errors, container, `${path}.container`);
    }
    validateResourceTarget(errors, target, path);
  }
}

function validateOneValue(errors: ErrorList, target: MetricTarget, detail: string, path: string): void {
  if (target.value === undefined && target.averageValue === undefined) {
    errors.push(required(`${path}.target.averageValue`, detail));
  }
}

function validateResourceTarget(errors: ErrorList, target: MetricTarget, path: string): void {
  validateTarget(errors, target, `${path}.target`);
  const { averageUtilization, averageValue } = target;
  if (averageUtilization === undefined && averageValue === undefined) {
    const detail = 'must set either a target raw value or a target utilization';
    errors.push(required(`${path}.target.averageUtilization`, detail));
  }
  if (averageUtilization !== undefined && averageValue !== undefined) {
    const detail = 'may not set both a target raw value and a target utilization';
    errors.push(forbidden(`${path}.target.averageValue`, detail));
  }
}

function validateTarget(errors: ErrorList, target: MetricTarget, path: string): void {
  if (target.type === '') {
    errors.push(required(`${path}.type`, 'must specify a metric target type'));
  }
  if (!['Utilization', 'Value', 'AverageValue'].includes(target.type)) {
    errors.push(invalid(`${path}.type`, target.type, 'must be either Utilization, Value, or AverageValue'));
  }
  for (const field of ['value', 'averageValue'] as const) {
    const quantity = target[field];
    if (quantity !== undefined && !isPositiveQuantity(quantity)) {
      errors.push(invalid(`${path}.${field}`, quantity, 'must be positive'));
    }
  }
  const utilization = target.averageUtilization;
  if (utilization !== undefined && utilization < 1) {
    errors.push(invalid(`${path}.averageUtilization`, utilization, 'must be greater than 0'));
  }
}

function validateIdentifier(errors: ErrorList, metric: MetricIdentifier, path: string): void {
  if (validateRequired(errors, metric.name, `${path}.name`, 'must specify a metric name')) {
    validateWith(errors, pathSegment, metric.name, `${path}.name`);
  }
}
