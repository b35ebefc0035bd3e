// Upstream: vertical-pod-autoscaler/pkg/admission-controller/resource/vpa/validation.go.
import { compareQuantities, parseQuantity } from '@wherry/api';
import type { ContainerPolicy, VerticalPodAutoscaler } from '../api/types.ts';

/**
 * Validates what the CRD's schema cannot.
 * @returns upstream's error message, or undefined if the object is valid
 */
export function validateAutoscaler({ spec = {} }: VerticalPodAutoscaler, isNew: boolean): string | undefined {
  const { updatePolicy, resourcePolicy, targetRef, recommenders = [] } = spec;
  if (updatePolicy !== undefined) {
    const { updateMode, minReplicas = 1 } = updatePolicy;
    if (updateMode === undefined) {
      return 'updateMode is required if UpdatePolicy is used';
    }
    if (minReplicas <= 0) {
      return `minReplicas has to be positive, got ${minReplicas}`;
    }
  }
  for (const policy of resourcePolicy?.containerPolicies ?? []) {
    const problem = validatePolicy(policy);
    if (problem !== undefined) {
      return problem;
    }
  }
  if (isNew && targetRef === undefined) {
    return "targetRef is required. If you're using v1beta1 version of the API, please migrate to v1";
  }
  if (recommenders.length > 1) {
    return "the current version of VPA object shouldn't specify more than one recommenders";
  }
  return undefined;
}

function validatePolicy(policy: ContainerPolicy): string | undefined {
  const { containerName = '', mode, controlledValues, minAllowed = {}, maxAllowed = {} } = policy;
  if (containerName === '') {
    return 'containerPolicies.ContainerName is required';
  }
  for (const [field, amounts] of Object.entries({ minAllowed, maxAllowed })) {
    for (const [resource, amount] of Object.entries(amounts)) {
      const { nano } = parseQuantity(amount);
      if (resource === 'cpu' && nano % 1_000_000n !== 0n) {
        return `${field}: CPU [${amount}] must be a whole number of milli CPUs`;
      }
      if (resource === 'memory' && nano % 1_000_000_000n !== 0n) {
        return `${field}: memory [${amount}] must be a whole number of bytes`;
      }
    }
  }
  const crossed = Object.entries(minAllowed).find(
    ([resource, min]) => maxAllowed[resource] !== undefined && compareQuantities(maxAllowed[resource], min) < 0,
  );
  if (crossed !== undefined) {
    return `max resource for ${crossed[0]} is lower than min`;
  }
  if (mode === 'Off' && controlledValues === 'RequestsAndLimits') {
    return "controlledValues shouldn't be specified if container scaling mode is off";
  }
  return undefined;
}
