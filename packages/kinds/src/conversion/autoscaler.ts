// HorizontalPodAutoscaler: autoscaling/v1 has only a CPU target, and keeps the other v2 fields in annotations.
// Upstream: pkg/apis/autoscaling/v1/conversion.go.
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerBehavior,
  HorizontalPodAutoscalerCondition,
  HorizontalPodAutoscalerV1,
  MetricSpec,
  MetricStatus,
  ObjectMeta,
} from '@wherry/api';
import { isObject, parseJson, pick } from '@wherry/formats';
import { readMetric, readMetricStatus, writeMetric, writeMetricStatus } from './autoscaler-metrics.ts';

const METRICS_ANNOTATION = 'autoscaling.alpha.kubernetes.io/metrics';
const CURRENT_METRICS_ANNOTATION = 'autoscaling.alpha.kubernetes.io/current-metrics';
const CONDITIONS_ANNOTATION = 'autoscaling.alpha.kubernetes.io/conditions';
const BEHAVIOR_ANNOTATION = 'autoscaling.alpha.kubernetes.io/behavior';
const roundTripAnnotations = [
  METRICS_ANNOTATION,
  CURRENT_METRICS_ANNOTATION,
  CONDITIONS_ANNOTATION,
  BEHAVIOR_ANNOTATION,
];

const UTILIZATION_PERCENT_DEFAULT = 80;

export function autoscalerToV2(old: HorizontalPodAutoscalerV1): HorizontalPodAutoscaler {
  const annotations = old.metadata?.annotations ?? {};
  const others = readList(annotations[METRICS_ANNOTATION])?.map(readMetric) ?? [];
  const percent = old.spec?.targetCPUUtilizationPercentage;
  const usesDefault = percent === undefined && others.length === 0;
  const cpu = percent ?? (usesDefault ? UTILIZATION_PERCENT_DEFAULT : undefined);
  const metrics = cpu === undefined ? others : [...others, cpuMetric(cpu)];
  const behavior = readObject(annotations[BEHAVIOR_ANNOTATION]) as HorizontalPodAutoscalerBehavior | undefined;
  return {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    ...(old.metadata === undefined ? {} : { metadata: withoutRoundTripAnnotations(old.metadata) }),
    ...(old.spec && {
      spec: {
        ...pick(old.spec, 'scaleTargetRef', 'maxReplicas', 'minReplicas'),
        metrics,
        ...(behavior && { behavior }),
      },
    }),
    ...(old.status === undefined ? {} : { status: statusToV2(old.status, annotations) }),
  };
}

export function autoscalerToV1(next: HorizontalPodAutoscaler): HorizontalPodAutoscalerV1 {
  const metrics = next.spec?.metrics ?? [];
  const cpuIndex = metrics.findIndex(isCpuUtilization);
  const percent = metrics[cpuIndex]?.resource?.target.averageUtilization;
  const others = metrics.filter((_, index) => index !== cpuIndex);
  const { conditions, currentMetrics, ...status } = next.status ?? { desiredReplicas: 0 };
  const cpuStatus = (currentMetrics ?? []).find(isCpuStatus);
  const annotations = {
    ...annotation(METRICS_ANNOTATION, others.map(writeMetric)),
    ...annotation(CURRENT_METRICS_ANNOTATION, (currentMetrics ?? []).map(writeMetricStatus)),
    ...annotation(CONDITIONS_ANNOTATION, conditions ?? []),
    ...(next.spec?.behavior === undefined ? {} : { [BEHAVIOR_ANNOTATION]: JSON.stringify(next.spec.behavior) }),
  };
  const currentPercent = cpuStatus?.resource?.current.averageUtilization;
  return {
    apiVersion: 'autoscaling/v1',
    kind: 'HorizontalPodAutoscaler',
    ...(next.metadata === undefined ? {} : { metadata: withAnnotations(next.metadata, annotations) }),
    ...(next.spec && {
      spec: {
        ...pick(next.spec, 'scaleTargetRef', 'maxReplicas', 'minReplicas'),
        ...(percent !== undefined && { targetCPUUtilizationPercentage: percent }),
      },
    }),
    ...(next.status && {
      status: {
        ...status,
        currentReplicas: status.currentReplicas ?? 0,
        ...(currentPercent !== undefined && { currentCPUUtilizationPercentage: currentPercent }),
      },
    }),
  };
}

function statusToV2(
  status: NonNullable<HorizontalPodAutoscalerV1['status']>,
  annotations: Readonly<Record<string, string>>,
): NonNullable<HorizontalPodAutoscaler['status']> {
  const { currentCPUUtilizationPercentage: percent, currentReplicas, ...rest } = status;
  const cpu: MetricStatus[] =
    percent === undefined
      ? []
      : [{ type: 'Resource', resource: { name: 'cpu', current: { averageUtilization: percent } } }];
  const conditions = readList(annotations[CONDITIONS_ANNOTATION]) as HorizontalPodAutoscalerCondition[] | undefined;
  // The annotation lists every metric, so it takes the place of the field.
  const currentMetrics = readList(annotations[CURRENT_METRICS_ANNOTATION])?.map(readMetricStatus) ?? cpu;
  return {
    ...rest,
    // v1 always has `currentReplicas`; v2 omits a zero.
    ...(currentReplicas ? { currentReplicas } : {}),
    ...(currentMetrics.length === 0 ? {} : { currentMetrics }),
    ...(conditions === undefined ? {} : { conditions }),
  };
}

function cpuMetric(averageUtilization: number): MetricSpec {
  return { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } } };
}

function isCpuUtilization(metric: MetricSpec): boolean {
  return metric.resource?.name === 'cpu' && metric.resource.target.averageUtilization !== undefined;
}

function isCpuStatus(metric: MetricStatus): boolean {
  return metric.resource?.name === 'cpu' && metric.resource.current.averageUtilization !== undefined;
}

function annotation(key: string, values: readonly unknown[]): Record<string, string> {
  return values.length === 0 ? {} : { [key]: JSON.stringify(values) };
}

function withAnnotations(metadata: ObjectMeta, annotations: Readonly<Record<string, string>>): ObjectMeta {
  if (Object.keys(annotations).length === 0) {
    return metadata;
  }
  return { ...metadata, annotations: { ...metadata.annotations, ...annotations } };
}

function withoutRoundTripAnnotations(metadata: ObjectMeta): ObjectMeta {
  const { annotations, ...rest } = metadata;
  if (annotations === undefined) {
    return metadata;
  }
  const kept = Object.entries(annotations).filter(([key]) => !roundTripAnnotations.includes(key));
  return kept.length === 0 ? rest : { ...rest, annotations: Object.fromEntries(kept) };
}

type Json = Readonly<Record<string, unknown>>;

/** Users can write these annotations, so a malformed one is ignored, as upstream does. */
function readList(text: string | undefined): Json[] | undefined {
  const value = readJson(text);
  return Array.isArray(value) && value.every(isObject) ? value : undefined;
}

function readObject(text: string | undefined): Json | undefined {
  const value = readJson(text);
  return isObject(value) ? value : undefined;
}

function readJson(text: string | undefined): unknown {
  if (text === undefined) {
    return undefined;
  }
  try {
    return parseJson(text);
  } catch (error) {
    if (error instanceof SyntaxError) {
      return undefined;
    }
    throw error;
  }
}
