// Makes the scheduler put a workload's pods as close together as the workload's own rules allow, and all workloads on the
// same nodes. Then one node's death is the worst case of many of them, and none is spared by luck.
import { type ApiObject, allContainers, type Node, type PodSpec, type PodTemplateSpec } from '@wherry/api';
import { ZONE_LABEL } from '../steps/nodes.ts';
import { labelOf } from '../steps/workload-of.ts';
import { HOSTNAME_LABEL, isPretended, templateOf } from './pod-templates.ts';

/** The weights of the first nodes, in their order. The gaps outweigh the scores for free CPU and memory. */
const weights = [100, 45, 20, 9, 4, 2, 1];
const WEIGHT_MAX = 100;
/** Upstream's default for a probe. */
const PERIOD_SECONDS = 10;
const FAILURES = 3;
/** A delay counts from a time in whole seconds, so it can end this much early, and the time would be rounded by chance. */
const EARLY_SECONDS_MAX = 1;

/** Any constraint turns the scheduler's default spreading off. This one counts no pod. */
const NO_SPREADING = {
  maxSkew: 1,
  topologyKey: HOSTNAME_LABEL,
  whenUnsatisfiable: 'ScheduleAnyway',
  labelSelector: { matchLabels: { 'lab.wherry.io/no-pod': 'true' } },
} as const;

/** Zone by zone, beginning with that of the first node. Pods fill the nodes in this order, and a drain follows it. */
export function inCrowdingOrder(workers: readonly Node[]): readonly Node[] {
  return [...Map.groupBy(workers, ({ metadata }) => metadata?.labels?.[ZONE_LABEL]).values()].flat();
}

/**
 * Changes the objects in place.
 * @param keepsRequests the one workload that needs room. The others take none, so that no workload displaces another
 */
export function crowd(objects: readonly ApiObject[], workers: readonly Node[], keepsRequests?: string): void {
  for (const object of objects) {
    const template = templateOf(object);
    if (template?.spec === undefined) {
      continue;
    }
    attract(template.spec, inCrowdingOrder(workers));
    probeEverySecond(template);
    if (labelOf(object.kind, object) !== keepsRequests) {
      requestNothing(template.spec);
    }
  }
}

function attract(spec: PodSpec, nodes: readonly Node[]): void {
  const { affinity, topologySpreadConstraints: spread } = spec;
  const terms = nodes.slice(0, weights.length).map(({ metadata }, index) => {
    const values = [metadata?.labels?.[HOSTNAME_LABEL]];
    return {
      weight: weights[index],
      preference: { matchExpressions: [{ key: HOSTNAME_LABEL, operator: 'In', values }] },
    };
  });
  // Scores are relative to the highest. Terms that all nodes meet make the attraction weaker than the pod's own preferences.
  const everywhere = {
    weight: WEIGHT_MAX,
    preference: { matchExpressions: [{ key: HOSTNAME_LABEL, operator: 'Exists' }] },
  };
  const hasPreferences =
    spread?.some(({ whenUnsatisfiable }) => whenUnsatisfiable === 'ScheduleAnyway') ||
    affinity?.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution?.length;
  const nodeAffinity = {
    ...affinity?.nodeAffinity,
    preferredDuringSchedulingIgnoredDuringExecution: [
      ...(affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []),
      ...terms,
      ...(hasPreferences ? [everywhere, everywhere] : []),
    ],
  };
  Object.assign(spec, {
    affinity: { ...affinity, nodeAffinity },
    topologySpreadConstraints: spread?.length ? spread : [NO_SPREADING],
  });
}

/** Chance decides whether a probe's first run after its delay comes at once or a whole period later. */
function probeEverySecond(template: PodTemplateSpec): void {
  const containers = isPretended(template) ? allContainers(template.spec) : [];
  for (const probe of containers.flatMap(({ startupProbe, readinessProbe }) => [startupProbe, readinessProbe])) {
    if (probe) {
      const period = probe.periodSeconds || PERIOD_SECONDS;
      const delay = (probe.initialDelaySeconds ?? 0) + ((probe.successThreshold || 1) - 1) * period;
      Object.assign(probe, {
        initialDelaySeconds: delay > 0 ? delay + EARLY_SECONDS_MAX : delay,
        periodSeconds: 1,
        successThreshold: 1,
        failureThreshold: (probe.failureThreshold || FAILURES) * period,
      });
    }
  }
}

function requestNothing(spec: PodSpec): void {
  Object.assign(spec, { resources: undefined });
  for (const container of allContainers(spec)) {
    // Without a request, a limit would count as one.
    const requests = { cpu: '0', memory: '0', 'ephemeral-storage': '0' };
    Object.assign(container, { resources: { ...container.resources, requests } });
  }
}
