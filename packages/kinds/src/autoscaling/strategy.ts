// Upstream: pkg/registry/autoscaling/horizontalpodautoscaler/strategy.go; pkg/printers/internalversion/printers.go,
// formatHPAMetrics.
import type { HorizontalPodAutoscaler, MetricSpec, MetricStatus, MetricValueStatus } from '@wherry/api';
import { ageColumn, NONE, nameColumn, shortList, text, UNSET } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { required } from '../validation/errors.ts';
import { validateNonNegative } from '../validation/fields.ts';
import { validateAutoscaler } from './validation.ts';

const UNKNOWN = '<unknown>';
const SHOWN_MAX = 2;

/** Receives autoscaling/v2 objects only; v1 is converted first. */
export const autoscalerStrategy = defineStrategy<HorizontalPodAutoscaler>({
  generation: true,
  validateObject: (errors, { spec }) => {
    if (spec === undefined) {
      errors.push(required('spec.maxReplicas'));
    } else {
      validateAutoscaler(errors, spec);
    }
  },
  validateStatus: (errors, next) => {
    for (const [index, { observedGeneration }] of (next.status?.conditions ?? []).entries()) {
      validateNonNegative(errors, observedGeneration, `status.conditions[${index}].observedGeneration`);
    }
    validateNonNegative(errors, next.status?.currentReplicas, 'status.currentReplicas');
    validateNonNegative(errors, next.status?.desiredReplicas, 'status.desiredReplicas');
  },
  columns: [
    nameColumn,
    text('Reference', ({ spec }) => `${spec?.scaleTargetRef.kind ?? ''}/${spec?.scaleTargetRef.name ?? ''}`),
    text('Targets', metricsText),
    text('MinPods', (autoscaler) => (autoscaler.spec?.minReplicas ?? UNSET).toString()),
    text('MaxPods', (autoscaler) => autoscaler.spec?.maxReplicas ?? 0),
    text('Replicas', (autoscaler) => autoscaler.status?.currentReplicas ?? 0),
    ageColumn,
  ],
});

function metricsText(autoscaler: HorizontalPodAutoscaler): string {
  const metrics = autoscaler.spec?.metrics ?? [];
  if (metrics.length === 0) {
    return NONE;
  }
  const current = autoscaler.status?.currentMetrics ?? [];
  const texts = metrics.map((metric, index) => metricText(metric, current[index]));
  return shortList(texts, SHOWN_MAX, ', ');
}

function metricText(metric: MetricSpec, status: MetricStatus | undefined): string {
  switch (metric.type) {
    case 'External':
      return valueText(metric.external?.target, status?.external?.current);
    case 'Object':
      return valueText(metric.object?.target, status?.object?.current);
    case 'Pods':
      return `${status?.pods?.current.averageValue ?? UNKNOWN}/${metric.pods?.target.averageValue ?? ''}`;
    case 'Resource':
      return `${metric.resource?.name}: ${utilizationText(metric.resource?.target, status?.resource?.current)}`;
    case 'ContainerResource': {
      const share = utilizationText(metric.containerResource?.target, status?.containerResource?.current);
      return `${metric.containerResource?.name}: ${share}`;
    }
    default:
      return '<unknown type>';
  }
}

function valueText(target: MetricValueStatus | undefined, current: MetricValueStatus | undefined): string {
  if (target?.averageValue !== undefined) {
    return `${current?.averageValue ?? UNKNOWN}/${target.averageValue} (avg)`;
  }
  return `${current?.value ?? UNKNOWN}/${target?.value ?? ''}`;
}

function utilizationText(target: MetricValueStatus | undefined, current: MetricValueStatus | undefined): string {
  if (target?.averageValue !== undefined) {
    return `${current?.averageValue ?? UNKNOWN}/${target.averageValue}`;
  }
  return `${percent(current?.averageUtilization, UNKNOWN)}/${percent(target?.averageUtilization, '<auto>')}`;
}

function percent(value: number | undefined, otherwise: string): string {
  return value === undefined ? otherwise : `${value}%`;
}
