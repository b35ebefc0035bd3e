// Upstream: pkg/apis/core/helper/qos/qos.go, ComputePodQOS.
import type { Pod, PodSpec, ResourceRequirements } from '@wherry/api';
import { compareQuantities, isPositiveQuantity } from '../../validation/quantities.ts';
import { isPodLevelResource } from './pod-resources.ts';

export type QosClass = 'Guaranteed' | 'Burstable' | 'BestEffort';

const computeResources = ['cpu', 'memory'] as const;

/**
 * The QoS class according to the spec: Guaranteed if every container has CPU and memory limits equal to its requests,
 * BestEffort if none requests or limits either. Pod-level resources take the place of the containers'.
 */
export function podQosClass(pod: Pod): QosClass {
  const spec = pod.spec;
  if (spec === undefined) {
    return 'BestEffort';
  }
  let hasResources = false;
  let isGuaranteed = true;
  for (const resources of effectiveResources(spec)) {
    for (const name of computeResources) {
      const request = positive(resources?.requests?.[name]);
      const limit = positive(resources?.limits?.[name]);
      hasResources ||= request !== undefined || limit !== undefined;
      isGuaranteed &&= limit !== undefined && request !== undefined && compareQuantities(request, limit) === 0;
    }
  }
  if (!hasResources) {
    return 'BestEffort';
  }
  return isGuaranteed ? 'Guaranteed' : 'Burstable';
}

function effectiveResources(spec: PodSpec): readonly (ResourceRequirements | undefined)[] {
  const names = Object.keys({ ...spec.resources?.requests, ...spec.resources?.limits });
  if (names.some(isPodLevelResource)) {
    return [spec.resources];
  }
  return [...spec.containers, ...(spec.initContainers ?? [])].map((container) => container.resources);
}

function positive(quantity: string | undefined): string | undefined {
  return quantity !== undefined && isPositiveQuantity(quantity) ? quantity : undefined;
}
