// Converts metrics between autoscaling/v2 and the flat JSON that autoscaling/v1 keeps in annotations.
// Upstream: pkg/apis/autoscaling/v1/conversion.go.
import type {
  CrossVersionObjectReference,
  LabelSelector,
  MetricIdentifier,
  MetricSpec,
  MetricStatus,
  MetricTarget,
  MetricValueStatus,
  ObjectMetricSource,
} from '@wherry/api';
import { pick } from '@wherry/formats';

type Json = Readonly<Record<string, unknown>>;

/** The result is meant for `JSON.stringify`, which leaves out the undefined fields. */
export function writeMetric({ containerResource, external, object, pods, resource, type }: MetricSpec): Json {
  return {
    type,
    object: object && {
      ...writeObject(object),
      targetValue: object.target.value ?? '0',
      averageValue: object.target.averageValue,
    },
    pods: pods && { ...writeIdentifier(pods.metric), targetAverageValue: pods.target.averageValue },
    resource: resource && { name: resource.name, ...writeResourceTarget(resource.target) },
    containerResource: containerResource && {
      ...pick(containerResource, 'name', 'container'),
      ...writeResourceTarget(containerResource.target),
    },
    external: external && {
      metricName: external.metric.name,
      metricSelector: external.metric.selector,
      targetValue: external.target.value,
      targetAverageValue: external.target.averageValue,
    },
  };
}

export function readMetric(json: Json): MetricSpec {
  const { containerResource, external, object, pods, resource } = json as Readonly<Record<string, Json | undefined>>;
  return {
    type: String(json['type'] ?? ''),
    ...(object && {
      object: {
        describedObject: object['target'] as CrossVersionObjectReference,
        metric: identifier(object['metricName'], object['selector']),
        target: target(object['targetValue'], object['averageValue'], undefined),
      },
    }),
    ...(pods && {
      pods: {
        metric: identifier(pods['metricName'], pods['selector']),
        target: target(undefined, pods['targetAverageValue'], undefined),
      },
    }),
    ...(resource && { resource: { name: String(resource['name']), target: readResourceTarget(resource) } }),
    ...(containerResource && {
      containerResource: {
        name: String(containerResource['name']),
        container: String(containerResource['container']),
        target: readResourceTarget(containerResource),
      },
    }),
    ...(external && {
      external: {
        metric: identifier(external['metricName'], external['metricSelector']),
        target: target(external['targetValue'], external['targetAverageValue'], undefined),
      },
    }),
  };
}

/** Like {@link writeMetric}, for the status of a metric. */
export function writeMetricStatus({ containerResource, external, object, pods, resource, type }: MetricStatus): Json {
  return {
    type,
    object: object && {
      ...writeObject(object),
      currentValue: object.current.value ?? '0',
      averageValue: object.current.averageValue,
    },
    pods: pods && { ...writeIdentifier(pods.metric), currentAverageValue: pods.current.averageValue },
    resource: resource && { name: resource.name, ...writeCurrent(resource.current) },
    containerResource: containerResource && {
      ...pick(containerResource, 'name', 'container'),
      ...writeCurrent(containerResource.current),
    },
    external: external && {
      metricName: external.metric.name,
      metricSelector: external.metric.selector,
      currentValue: external.current.value ?? '0',
      currentAverageValue: external.current.averageValue,
    },
  };
}

export function readMetricStatus(json: Json): MetricStatus {
  const { containerResource, external, object, pods, resource } = json as Readonly<Record<string, Json | undefined>>;
  return {
    type: String(json['type'] ?? ''),
    ...(object && {
      object: {
        describedObject: object['target'] as CrossVersionObjectReference,
        metric: identifier(object['metricName'], object['selector']),
        current: amounts(object['currentValue'], object['averageValue'], undefined),
      },
    }),
    ...(pods && {
      pods: {
        metric: identifier(pods['metricName'], pods['selector']),
        current: amounts(undefined, pods['currentAverageValue'], undefined),
      },
    }),
    ...(resource && { resource: { name: String(resource['name']), current: readCurrent(resource) } }),
    ...(containerResource && {
      containerResource: {
        name: String(containerResource['name']),
        container: String(containerResource['container']),
        current: readCurrent(containerResource),
      },
    }),
    ...(external && {
      external: {
        metric: identifier(external['metricName'], external['metricSelector']),
        current: amounts(external['currentValue'], external['currentAverageValue'], undefined),
      },
    }),
  };
}

function writeIdentifier({ name, selector }: MetricIdentifier): Json {
  return { metricName: name, selector };
}

function writeObject({ describedObject, metric }: Omit<ObjectMetricSource, 'target'>): Json {
  return { target: describedObject, ...writeIdentifier(metric) };
}

function writeResourceTarget({ averageUtilization, averageValue }: MetricTarget): Json {
  return { targetAverageUtilization: averageUtilization, targetAverageValue: averageValue };
}

function readResourceTarget(json: Json): MetricTarget {
  return target(undefined, json['targetAverageValue'], json['targetAverageUtilization']);
}

function writeCurrent({ averageUtilization, averageValue }: MetricValueStatus): Json {
  return { currentAverageUtilization: averageUtilization, currentAverageValue: averageValue ?? '0' };
}

function readCurrent(json: Json): MetricValueStatus {
  return amounts(undefined, json['currentAverageValue'], json['currentAverageUtilization']);
}

function amounts(value: unknown, averageValue: unknown, averageUtilization: unknown): MetricValueStatus {
  return {
    ...(typeof value === 'string' ? { value } : {}),
    ...(typeof averageValue === 'string' ? { averageValue } : {}),
    ...(typeof averageUtilization === 'number' ? { averageUtilization } : {}),
  };
}

/** v1 has no target type, so it is inferred from which value is set. */
function target(value: unknown, averageValue: unknown, averageUtilization: unknown): MetricTarget {
  const values = amounts(averageValue === undefined ? value : undefined, averageValue, averageUtilization);
  const type =
    values.averageUtilization !== undefined
      ? 'Utilization'
      : values.averageValue !== undefined
        ? 'AverageValue'
        : 'Value';
  return { type, ...values };
}

function identifier(name: unknown, selector: unknown): MetricIdentifier {
  return { name: String(name ?? ''), ...(selector ? { selector: selector as LabelSelector } : {}) };
}
