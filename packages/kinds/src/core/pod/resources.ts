// Upstream: pkg/apis/core/validation/validation.go, validateResourceRequirements, validatePodResourceClaims.

import type { ContainerResizePolicy, PodResourceClaim, ResourceRequirements } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { duplicate, type ErrorList, forbidden, invalid, notFound, required } from '../../validation/errors.ts';
import { type StringMap, validateDnsLabel, validateDnsSubdomain, validateOneOf } from '../../validation/fields.ts';
import { compareQuantities, isMultipleOf } from '../../validation/quantities.ts';
import {
  isHugePages,
  isNativeResource,
  isOvercommitAllowed,
  validateContainerResourceName,
  validateResourceQuantity,
} from '../../validation/resource-names.ts';

const resizableResources = ['cpu', 'memory'];
const restartChoices = ['NotRequired', 'RestartContainer'];

type NameValidator = (errors: ErrorList, name: string, path: string) => void;

/** `claimNames` are the names in `spec.resourceClaims`; `validateResource` decides which resource names are allowed. */
export function validateResources(
  errors: ErrorList,
  resources: ResourceRequirements | undefined,
  claimNames: ReadonlySet<string>,
  path: string,
  validateResource: NameValidator = validateContainerResourceName,
): void {
  if (resources === undefined) {
    return;
  }
  const limits = resources.limits ?? {};
  const requests = resources.requests ?? {};
  for (const name in limits) {
    const at = `${path}.limits[${name}]`;
    validateResource(errors, name, at);
    validateResourceQuantity(errors, name, limits[name] ?? '', at);
    validateHugePages(errors, name, limits[name] ?? '', at);
  }
  for (const name in requests) {
    const quantity = requests[name] ?? '';
    const at = `${path}.requests[${name}]`;
    validateResource(errors, name, at);
    validateResourceQuantity(errors, name, quantity, at);
    validateAgainstLimit(errors, name, quantity, limits, path);
    validateHugePages(errors, name, quantity, at);
  }
  if (usesHugePagesAlone(limits, requests)) {
    errors.push(forbidden(path, 'HugePages require cpu or memory'));
  }
  if (resources.claims !== undefined) {
    validateClaimNames(errors, resources.claims, claimNames, `${path}.claims`);
  }
}

export function validateResizePolicy(
  errors: ErrorList,
  policies: readonly ContainerResizePolicy[] | undefined,
  podRestartPolicy: string | undefined,
  path: string,
): void {
  if (policies === undefined) {
    return;
  }
  const seen = new Set<string>();
  for (const [index, policy] of policies.entries()) {
    if (seen.has(policy.resourceName)) {
      errors.push(duplicate(`${path}[${index}]`, policy.resourceName));
    }
    seen.add(policy.resourceName);
    validateOneOf(errors, policy.resourceName, resizableResources, path);
    validateOneOf(errors, policy.restartPolicy, restartChoices, path);
    if (podRestartPolicy === 'Never' && policy.restartPolicy !== 'NotRequired') {
      errors.push(invalid(path, policy.restartPolicy, "must be 'NotRequired' when pod `restartPolicy` is 'Never'"));
    }
  }
}

/** Validates `spec.resourceClaims` and returns the names that containers may refer to. */
export function validatePodClaims(
  errors: ErrorList,
  claims: readonly PodResourceClaim[] | undefined,
  path: string,
): ReadonlySet<string> {
  if (claims === undefined || claims.length === 0) {
    return noClaims;
  }
  const names = new Set<string>();
  for (const [index, claim] of claims.entries()) {
    const at = `${path}[${index}]`;
    if (claim.name === '') {
      errors.push(required(`${at}.name`));
    } else if (names.has(claim.name)) {
      errors.push(duplicate(`${at}.name`, claim.name));
    } else {
      validateDnsLabel(errors, claim.name, `${at}.name`);
    }
    if (claim.name !== '') {
      names.add(claim.name);
    }
    const { resourceClaimName, resourceClaimTemplateName } = claim;
    if (resourceClaimName !== undefined && resourceClaimTemplateName !== undefined) {
      const detail = 'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified';
      errors.push(invalid(at, claim, detail));
    }
    if (resourceClaimName === undefined && resourceClaimTemplateName === undefined) {
      const detail = 'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`';
      errors.push(invalid(at, claim, detail));
    }
    if (resourceClaimName !== undefined) {
      validateDnsSubdomain(errors, resourceClaimName, `${at}.resourceClaimName`);
    }
    if (resourceClaimTemplateName !== undefined) {
      validateDnsSubdomain(errors, resourceClaimTemplateName, `${at}.resourceClaimTemplateName`);
    }
  }
  return names;
}

/** Overhead is validated as limits, so its error paths contain `limits`, as upstream's do. */
export function validateOverhead(errors: ErrorList, overhead: StringMap | undefined, path: string): void {
  if (overhead !== undefined) {
    validateResources(errors, { limits: overhead }, noClaims, path);
  }
}

const noClaims: ReadonlySet<string> = new Set();

function validateHugePages(errors: ErrorList, name: string, quantity: string, path: string): void {
  if (isHugePages(name) && !isMultipleOf(quantity, name.slice('hugepages-'.length))) {
    errors.push(invalid(path, quantity, `${quantity} is not positive integer multiple of ${name}`));
  }
}

function validateAgainstLimit(errors: ErrorList, name: string, request: string, limits: StringMap, path: string): void {
  const limit = ownValue(limits, name);
  if (limit === undefined) {
    if (!isOvercommitAllowed(name)) {
      errors.push(required(`${path}.limits`, 'Limit must be set for non overcommitable resources'));
    }
    return;
  }
  const order = compareQuantities(request, limit);
  if (order !== 0 && !isOvercommitAllowed(name)) {
    errors.push(invalid(`${path}.requests`, request, `must be equal to ${name} limit of ${limit}`));
  } else if (order > 0) {
    errors.push(invalid(`${path}.requests`, request, `must be less than or equal to ${name} limit of ${limit}`));
  }
}

function usesHugePagesAlone(limits: StringMap, requests: StringMap): boolean {
  const names = [...Object.keys(limits), ...Object.keys(requests)];
  return names.some((name) => isNativeResource(name) && isHugePages(name)) && !names.some(isComputeResource);
}

function isComputeResource(name: string): boolean {
  return name === 'cpu' || name === 'memory';
}

function validateClaimNames(
  errors: ErrorList,
  claims: NonNullable<ResourceRequirements['claims']>,
  claimNames: ReadonlySet<string>,
  path: string,
): void {
  const seen = new Set<string>();
  for (const [index, { name, request }] of claims.entries()) {
    const at = `${path}[${index}]`;
    if (name === '') {
      errors.push(required(at));
      continue;
    }
    if (seen.has(name)) {
      errors.push(duplicate(at, name));
    } else {
      if (request) {
        validateDnsLabel(errors, request, `${at}.request`);
      }
      const key = request ? `${name}/${request}` : name;
      if (seen.has(key)) {
        errors.push(duplicate(at, key));
      }
      // A reference to a whole claim duplicates earlier references to its requests.
      else if (!request) {
        for (const other of seen) {
          if (other.startsWith(`${name}/`)) {
            errors.push(duplicate(at, name));
          }
        }
      }
      seen.add(key);
    }
    if (claimNames.has(name)) {
      continue;
    }
    const known = claimNames.size === 0 ? ' which is empty' : `: ${[...claimNames].sort().join(', ')}`;
    errors.push(notFound(at, name, `must be one of the names in pod.spec.resourceClaims${known}`));
  }
}
