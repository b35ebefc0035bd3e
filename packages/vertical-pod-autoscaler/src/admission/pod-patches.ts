import { canonicalQuantity, type Pod } from '@wherry/api';
import type { Quantities, VerticalPodAutoscaler } from '../api/types.ts';
import { fit } from '../recommendation/capping.ts';
import type { Ranges } from '../recommendation/limits.ts';

export interface JsonPatch {
  readonly op: 'add';
  readonly path: string;
  readonly value: unknown;
}

/** Names the containers that were there when the pod was admitted: others were added later, by somebody else. */
export const OBSERVED = 'vpaObservedContainers';

/** What a new pod gets: the recommended requests, and notes of it. */
export function admissionPatches(pod: Pod, autoscaler: VerticalPodAutoscaler, ranges: Ranges): readonly JsonPatch[] {
  const { patches, updates } = resourcePatches(pod, autoscaler, ranges);
  const observed = pod.spec?.containers.map(({ name }) => name).join(', ') ?? '';
  const notes = {
    ...(updates.length > 0 && {
      vpaUpdates: `Pod resources updated by ${autoscaler.metadata?.name}: ${updates.join('; ')}`,
    }),
    [OBSERVED]: observed,
  };
  const annotations = { ...pod.metadata?.annotations, ...notes };
  return [...patches, { op: 'add', path: '/metadata/annotations', value: annotations }];
}

/** The recommended requests and limits. @returns also what is changed, a text for each container */
export function resourcePatches(pod: Pod, autoscaler: VerticalPodAutoscaler, ranges: Ranges) {
  const patches: JsonPatch[] = [];
  const updates: string[] = [];
  const fittedByName = fit(autoscaler, pod, ranges);
  for (const [index, container] of (pod.spec?.containers ?? []).entries()) {
    const fitted = fittedByName.get(container.name);
    if (fitted === undefined || Object.keys(fitted.target).length === 0) continue;
    const { requests, limits } = container.resources ?? {};
    const resources = {
      ...container.resources,
      requests: { ...requests, ...canonical(fitted.target) },
      ...(Object.keys(fitted.limits).length > 0 && { limits: { ...limits, ...canonical(fitted.limits) } }),
    };
    patches.push({ op: 'add', path: `/spec/containers/${index}/resources`, value: resources });
    const changes = [
      ...fitted.notes,
      ...Object.keys(fitted.target).map((resource) => `${resource} request`),
      ...Object.keys(fitted.limits).map((resource) => `${resource} limit`),
    ];
    updates.push(`container ${index}: ${changes.join(', ')}`);
  }
  return { patches, updates };
}

const canonical = (amounts: Quantities) =>
  Object.fromEntries(Object.entries(amounts).map(([resource, amount]) => [resource, canonicalQuantity(amount)]));
