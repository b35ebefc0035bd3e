// Turns the reading of one metric into a proposed replica count and a MetricStatus.
// Upstream: pkg/controller/podautoscaler/horizontal.go, computeReplicasForMetric.
import {
  type LabelSelector,
  type MetricSpec,
  type MetricStatus,
  type MetricTarget,
  type MetricValueStatus,
  milliValue,
  quantityOfMilli,
} from '@wherry/api';
import { MetricFailure, type PodMetrics, type Reading } from './readings.ts';
import { byAverageValue, byUsage, byUtilization, byValue, type Proposal, type ReplicaInput } from './replicas.ts';

export interface MetricProposal {
  readonly replicas: number;
  /** The metric's name in conditions and events. */
  readonly name: string;
  readonly status: MetricStatus;
}

/** How the failure to get a metric is reported. */
export interface FailureText {
  readonly reason: string;
  /** Prefix of the error in the FailedComputeMetricsReplicas event. */
  readonly prefix: string;
}

export function failureText({ type, resource, containerResource, object, external }: MetricSpec): FailureText {
  switch (type) {
    case 'Resource':
      return { reason: 'FailedGetResourceMetric', prefix: `failed to get ${resource?.name} resource metric value` };
    case 'ContainerResource':
      return {
        reason: 'FailedGetContainerResourceMetric',
        prefix: `failed to get ${containerResource?.container} container metric value`,
      };
    case 'Pods':
      return { reason: 'FailedGetPodsMetric', prefix: 'failed to get pods metric value' };
    case 'Object': {
      const inner = object?.target.type === 'AverageValue' ? `: failed to get ${object.metric.name} object metric` : '';
      return { reason: 'FailedGetObjectMetric', prefix: `failed to get object metric value${inner}` };
    }
    default: {
      const name = external?.metric.name;
      const inner = external?.target.averageValue === undefined ? `external metric ${name}` : `${name} external metric`;
      return {
        reason: 'FailedGetExternalMetric',
        prefix: `failed to get ${name} external metric value: failed to get ${inner}`,
      };
    }
  }
}

/** A selector as Go prints it, which upstream's messages contain. */
export function selectorText(selector: LabelSelector | undefined): string {
  if (selector === undefined) {
    return 'nil';
  }
  const labels = Object.entries(selector.matchLabels ?? {})
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}: ${value},`);
  const rules = (selector.matchExpressions ?? []).map(
    ({ key, operator, values = [] }) =>
      `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(' ')}],},`,
  );
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${rules.join('')}},}`;
}

const average = (usage: number, resource?: string): MetricValueStatus => ({
  averageValue: quantityOfMilli(usage, resource === 'memory' ? 'binarySI' : 'decimalSI'),
});
const total = (usage: number): MetricValueStatus => ({ value: quantityOfMilli(usage) });

function podMetrics(reading: Reading): PodMetrics {
  if (reading.kind === 'pods') {
    return reading.metrics;
  }
  throw new MetricFailure(reading.kind === 'failed' ? reading.message : 'no pod metrics returned');
}

function singleValue(reading: Reading): number {
  if (reading.kind === 'value') {
    return reading.value;
  }
  throw new MetricFailure(reading.kind === 'failed' ? reading.message : 'no metric value returned');
}

/** @throws MetricFailure */
function resourceProposal(
  state: ReplicaInput,
  reading: Reading,
  { name, target, container }: { readonly name: string; readonly target: MetricTarget; readonly container: string },
): Proposal & { readonly current: MetricValueStatus; readonly metricName: string } {
  const kind = container === '' ? '' : 'container ';
  if (target.averageValue !== undefined) {
    const proposal = wrapError(`failed to get ${name} usage`, () =>
      byUsage(state, podMetrics(reading), name, milliValue(target.averageValue ?? '0')),
    );
    return { ...proposal, current: average(proposal.usage, name), metricName: `${name} resource` };
  }
  const wanted = target.averageUtilization;
  if (wanted === undefined) {
    throw new MetricFailure(
      'invalid resource metric source: neither an average utilization target nor an average value (usage) target was set',
    );
  }
  const proposal = wrapError(`failed to get ${name} utilization`, () =>
    byUtilization(state, podMetrics(reading), name, container, wanted),
  );
  const { utilization, usage } = proposal;
  const current = { ...(utilization !== undefined && { averageUtilization: utilization }), ...average(usage, name) };
  return { ...proposal, current, metricName: `${name} ${kind}resource utilization (percentage of request)` };
}

function wrapError<T>(prefix: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof MetricFailure) {
      throw new MetricFailure(`${prefix}: ${error.message}`, { cause: error });
    }
    throw error;
  }
}

/**
 * @param statusReplicas the target's status.replicas
 * @throws MetricFailure with upstream's message
 */
export function proposeReplicas(
  spec: MetricSpec,
  reading: Reading,
  state: ReplicaInput,
  statusReplicas: number,
): MetricProposal {
  const { type, resource, containerResource, pods, object, external } = spec;
  if (resource !== undefined) {
    const { replicas, current, metricName } = resourceProposal(state, reading, { ...resource, container: '' });
    return { replicas, name: metricName, status: { type, resource: { name: resource.name, current } } };
  }
  if (containerResource !== undefined) {
    const { name, container } = containerResource;
    const { replicas, current, metricName } = resourceProposal(state, reading, containerResource);
    return { replicas, name: metricName, status: { type, containerResource: { name, container, current } } };
  }
  if (pods !== undefined) {
    const { metric, target } = pods;
    const { replicas, usage } = byUsage(state, podMetrics(reading), undefined, milliValue(target.averageValue ?? '0'));
    return {
      replicas,
      name: `pods metric ${metric.name}`,
      status: { type, pods: { metric, current: average(usage) } },
    };
  }
  const source = object ?? external;
  if (source === undefined) {
    throw new MetricFailure(`unknown metric source type ${JSON.stringify(type)}`);
  }
  const { metric, target } = source;
  const value = singleValue(reading);
  // Upstream reads the target's type only for an object metric.
  const isAverage =
    target.averageValue !== undefined &&
    !(object !== undefined && target.type === 'Value' && target.value !== undefined);
  const proposal = isAverage
    ? byAverageValue(state.tolerances, statusReplicas, value, milliValue(target.averageValue))
    : byValue(state, value, milliValue(target.value ?? '0'));
  const current = isAverage ? average(proposal.usage) : total(proposal.usage);
  const { replicas } = proposal;
  if (object !== undefined) {
    const { describedObject } = object;
    const name = isAverage
      ? `external metric ${metric.name}(${selectorText(metric.selector)})`
      : `${describedObject.kind} metric ${metric.name}`;
    return { replicas, name, status: { type, object: { describedObject, metric, current } } };
  }
  const name = `external metric ${metric.name}(${selectorText(metric.selector)})`;
  return { replicas, name, status: { type, external: { metric, current } } };
}
