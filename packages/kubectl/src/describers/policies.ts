import type {
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricStatus,
  PodDisruptionBudget,
  PriorityClass,
} from '@wherry/api';
import { selectorText } from '../printers/selector-text.ts';
import { type Describer, describeConditions, describeMetadata, describeName } from './describer.ts';
import { timeText } from './times.ts';

export const describeDisruptionBudget: Describer<PodDisruptionBudget> = (budget, outline) => {
  const { spec, status } = budget;
  describeName(outline, budget)
    .field('Min available', spec?.minAvailable)
    .field('Max unavailable', spec?.maxUnavailable)
    .field('Selector', spec?.selector === undefined ? '<unset>' : selectorText(spec.selector))
    .row('Status:')
    .inner('    ')
    .field('Allowed disruptions', status?.disruptionsAllowed ?? 0)
    .field('Current', status?.currentHealthy ?? 0)
    .field('Desired', status?.desiredHealthy ?? 0)
    .field('Total', status?.expectedPods ?? 0);
};

export const describePriorityClass: Describer<PriorityClass> = (priorityClass, outline) => {
  const { metadata, value, globalDefault = false, preemptionPolicy, description = '' } = priorityClass;
  outline
    .field('Name', metadata?.name)
    .field('Value', value)
    .field('GlobalDefault', globalDefault)
    .field('PreemptionPolicy', preemptionPolicy)
    .field('Description', description)
    .annotations('Annotations', metadata?.annotations);
};

export const describeAutoscaler: Describer<HorizontalPodAutoscaler> = (autoscaler, outline) => {
  const { metadata, spec, status } = autoscaler;
  const target = spec?.scaleTargetRef;
  describeMetadata(outline, autoscaler)
    .field('CreationTimestamp', timeText(metadata?.creationTimestamp))
    .field('Reference', `${target?.kind}/${target?.name}`)
    .field('Metrics', '( current / target )');
  const inner = outline.inner();
  for (const [index, metric] of (spec?.metrics ?? []).entries()) {
    inner.row(...metricRow(metric, status?.currentMetrics?.[index]));
  }
  outline
    .field('Min replicas', spec?.minReplicas ?? '<unset>')
    .field('Max replicas', spec?.maxReplicas)
    .field(`${target?.kind} pods`, `${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`);
  describeConditions(outline, status?.conditions);
};

function metricRow(metric: MetricSpec, status: MetricStatus | undefined): readonly string[] {
  const { resource, pods, object, external } = metric;
  if (resource !== undefined) {
    const { target, name } = resource;
    if (target.averageUtilization !== undefined) {
      const current = status?.resource?.current;
      const text =
        current?.averageUtilization === undefined
          ? '<unknown>'
          : `${current.averageUtilization}% (${current.averageValue})`;
      return [`resource ${name} on pods  (as a percentage of request):`, `${text} / ${target.averageUtilization}%`];
    }
    return [
      `resource ${name} on pods:`,
      `${status?.resource?.current.averageValue ?? '<unknown>'} / ${target.averageValue}`,
    ];
  }
  if (pods !== undefined) {
    return [
      `"${pods.metric.name}" on pods:`,
      `${status?.pods?.current.averageValue ?? '<unknown>'} / ${pods.target.averageValue}`,
    ];
  }
  if (object !== undefined) {
    const { kind, name } = object.describedObject;
    const current = status?.object?.current;
    return [
      `"${object.metric.name}" on ${kind}/${name}:`,
      `${current?.value ?? current?.averageValue ?? '<unknown>'} / ${object.target.value ?? object.target.averageValue}`,
    ];
  }
  const current = status?.external?.current;
  return [
    `"${external?.metric.name}" (external):`,
    `${current?.value ?? current?.averageValue ?? '<unknown>'} / ${external?.target.value ?? external?.target.averageValue}`,
  ];
}
