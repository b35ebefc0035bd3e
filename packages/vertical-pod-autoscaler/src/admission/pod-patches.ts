// Upstream: vertical-pod-autoscaler/pkg/admission-controller/resource/pod/patch/resource_updates.go.
import { canonicalQuantity, type Pod } from '@wherry/api';
import type { Quantities, VerticalPodAutoscaler } from '../api/types.ts';
import { capRecommendations } from '../recommendation/capping.ts';
import type { Ranges } from '../recommendation/limits.ts';

export interface JsonPatch {
  readonly op: 'add';
  readonly path: string;
  readonly value: unknown;
}

/** Annotation that lists the containers present at admission. Containers injected later are not updated. */
export const OBSERVED = 'vpaObservedContainers';

/** The patches for a new pod: the recommended resources, and annotations that record them. */
export function admissionPatches(pod: Pod, autoscaler: VerticalPodAutoscaler, ranges: Ranges): readonly JsonPatch[] {
  const { patches, updates } = resourcePatches(pod, autoscaler, ranges);
  const observed = pod.spec?.containers.map(({ name }) => name).join(', ') ?? '';
  const added = {
    ...(updates.length > 0 && {
      vpaUpdates: `Pod resources updated by ${autoscaler.metadata?.name}: ${updates.join('; ')}`,
    }),
    [OBSERVED]: observed,
  };
  const annotations = { ...pod.metadata?.annotations, ...added };
  return [...patches, { op: 'add', path: '/metadata/annotations', value: annotations }];
}

/** The patches that apply the recommended requests and limits, and a description of each container's changes. */
export function resourcePatches(pod: Pod, autoscaler: VerticalPodAutoscaler, ranges: Ranges) {
  const patches: JsonPatch[] = [];
  const updates: string[] = [];
  const cappedByName = capRecommendations(autoscaler, pod, ranges);
  for (const [index, container] of (pod.spec?.containers ?? []).entries()) {
    const capped = cappedByName.get(container.name);
    if (capped === undefined || Object.keys(capped.target).length === 0) {
      continue;
    }
    const { requests, limits } = container.resources ?? {};
    const resources = {
      ...container.resources,
      requests: { ...requests, ...canonical(capped.target) },
      ...(Object.keys(capped.limits).length > 0 && { limits: { ...limits, ...canonical(capped.limits) } }),
    };
    patches.push({ op: 'add', path: `/spec/containers/${index}/resources`, value: resources });
    const changes = [
      ...capped.notes,
      ...Object.keys(capped.target).map((resource) => `${resource} request`),
      ...Object.keys(capped.limits).map((resource) => `${resource} limit`),
    ];
    updates.push(`container ${index}: ${changes.join(', ')}`);
  }
  return { patches, updates };
}

const canonical = (amounts: Quantities) =>
  Object.fromEntries(Object.entries(amounts).map(([resource, amount]) => [resource, canonicalQuantity(amount)]));
