import {
  type HorizontalPodAutoscaler,
  type HPAScalingRules,
  type MetricSpec,
  type MetricStatus,
  type MetricTarget,
  type MetricValueStatus,
  resources,
} from '@wherry/api';
import { type Describer, describeMetadata } from './describer.ts';
import type { Outline } from './outline.ts';
import { timeText } from './times.ts';

export const describeAutoscaler: Describer<HorizontalPodAutoscaler> = async (given, outline, { client }) => {
  const { name = '', namespace = '' } = given.metadata ?? {};
  // A manifest may name autoscaling/v1, which has other fields.
  const isCurrent = given.apiVersion === 'autoscaling/v2';
  const autoscaler = isCurrent ? given : await client.get(resources.horizontalpodautoscalers, name, { namespace });
  const { metadata, spec, status } = autoscaler;
  const target = spec?.scaleTargetRef;
  describeMetadata(outline, autoscaler)
    .field('CreationTimestamp', timeText(metadata?.creationTimestamp))
    .field('Reference', `${target?.kind}/${target?.name}`)
    .field('Metrics', '( current / target )');
  for (const [index, metric] of (spec?.metrics ?? []).entries()) {
    outline.inner().row(...metricRow(metric, status?.currentMetrics?.[index]));
  }
  outline.field('Min replicas', spec?.minReplicas ?? '<unset>').field('Max replicas', spec?.maxReplicas);
  if (spec?.behavior !== undefined) {
    outline.row('Behavior:');
    describeRules(outline.inner(), 'Scale Up', spec.behavior.scaleUp);
    describeRules(outline.inner(), 'Scale Down', spec.behavior.scaleDown);
  }
  const replicas = `${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`;
  outline.field(`${target?.kind} pods`, replicas);
  const conditions = status?.conditions ?? [];
  const rows = conditions.map(({ type, status: value, reason = '', message = '' }) => [type, value, reason, message]);
  if (rows.length > 0) {
    outline.table('Conditions', ['Type', 'Status', 'Reason', 'Message'], rows);
  }
};

function metricRow(metric: MetricSpec, status: MetricStatus | undefined): readonly string[] {
  const { resource, containerResource, pods, object, external } = metric;
  if (resource !== undefined) {
    return resourceRow(`resource ${resource.name} on pods`, resource.target, status?.resource?.current);
  }
  if (containerResource !== undefined) {
    const { name, container, target } = containerResource;
    const subject = `resource ${name} of container "${container}" on pods`;
    return resourceRow(subject, target, status?.containerResource?.current);
  }
  if (pods !== undefined) {
    return [`"${pods.metric.name}" on pods:`, comparison('averageValue', pods.target, status?.pods?.current)];
  }
  if (object !== undefined) {
    const { kind, name } = object.describedObject;
    const field = object.target.type === 'AverageValue' ? 'averageValue' : 'value';
    return valueRow(`"${object.metric.name}" on ${kind}/${name}`, field, object.target, status?.object?.current);
  }
  if (external !== undefined) {
    const field = external.target.averageValue === undefined ? 'value' : 'averageValue';
    return valueRow(`"${external.metric.name}"`, field, external.target, status?.external?.current);
  }
  return [`<unknown metric type "${metric.type}">`];
}

type ValueField = 'value' | 'averageValue';
type Current = MetricValueStatus | undefined;

function comparison(field: ValueField, target: MetricTarget, current: Current): string {
  return `${current?.[field] ?? '<unknown>'} / ${target[field]}`;
}

function valueRow(subject: string, field: ValueField, target: MetricTarget, current: Current): readonly string[] {
  return [`${subject} (target ${field === 'value' ? 'value' : 'average value'}):`, comparison(field, target, current)];
}

function resourceRow(subject: string, target: MetricTarget, current: Current): readonly string[] {
  if (target.averageValue !== undefined) {
    return [`${subject}:`, comparison('averageValue', target, current)];
  }
  const percent = current?.averageUtilization;
  const now = percent === undefined ? '<unknown>' : `${percent}% (${current?.averageValue ?? '<nil>'})`;
  const wanted = target.averageUtilization === undefined ? '<auto>' : `${target.averageUtilization}%`;
  return [`${subject}  (as a percentage of request):`, `${now} / ${wanted}`];
}

function describeRules(outline: Outline, label: string, rules: HPAScalingRules | undefined): void {
  if (rules === undefined) {
    return;
  }
  const { stabilizationWindowSeconds: windowSeconds, selectPolicy = 'Max', policies = [] } = rules;
  outline.block(label, (inner) => {
    if (windowSeconds !== undefined) {
      inner.row(`Stabilization Window: ${windowSeconds} seconds`);
    }
    if (policies.length === 0) {
      return;
    }
    inner.row(`Select Policy: ${selectPolicy}`).row('Policies:');
    for (const { type, value, periodSeconds } of policies) {
      inner.inner().row(`- Type: ${type}`, `Value: ${value}`, `Period: ${periodSeconds} seconds`);
    }
  });
}
