// The valid names of compute and quota resources, and their valid quantities.
// Upstream: pkg/apis/core/helper/helpers.go; pkg/apis/core/validation/validation.go, validateResourceName.

import { isExtendedResourceName } from '@wherry/api';
import { type ErrorList, invalid } from './errors.ts';
import { NOT_NEGATIVE, validateWith } from './fields.ts';
import { qualifiedName } from './names.ts';
import { isNegativeQuantity, isWholeQuantity } from './quantities.ts';

const containerResources = new Set(['cpu', 'memory', 'ephemeral-storage']);

const quotaResources = new Set([
  'cpu',
  'memory',
  'ephemeral-storage',
  'requests.cpu',
  'requests.memory',
  'requests.storage',
  'requests.ephemeral-storage',
  'limits.cpu',
  'limits.memory',
  'limits.ephemeral-storage',
  'pods',
  'resourcequotas',
  'services',
  'replicationcontrollers',
  'secrets',
  'persistentvolumeclaims',
  'configmaps',
  'services.nodeports',
  'services.loadbalancers',
]);

/** Object counts, which must be integers. */
const integerResources = new Set([
  'pods',
  'resourcequotas',
  'services',
  'replicationcontrollers',
  'secrets',
  'configmaps',
  'persistentvolumeclaims',
  'services.nodeports',
  'services.loadbalancers',
]);

export function isHugePages(name: string): boolean {
  return name.startsWith('hugepages-');
}

/** A native resource has no domain, or one under kubernetes.io. */
export function isNativeResource(name: string): boolean {
  return !name.includes('/') || name.includes('kubernetes.io/');
}

/** Whether requests may be lower than limits. */
export function isOvercommitAllowed(name: string): boolean {
  return isNativeResource(name) && !isHugePages(name);
}

export function isStandardQuotaResource(name: string): boolean {
  return quotaResources.has(name) || isHugePages(name) || name.startsWith('requests.hugepages-');
}

function isStandardResource(name: string): boolean {
  return isStandardQuotaResource(name) || name === 'storage';
}

export function validateResourceName(errors: ErrorList, name: string, path: string): boolean {
  if (containerResources.has(name)) {
    return true;
  }
  if (!validateWith(errors, qualifiedName, name, path)) {
    return false;
  }
  if (!name.includes('/') && !isStandardResource(name)) {
    errors.push(invalid(path, name, 'must be a standard resource type or fully qualified'));
    return false;
  }
  return true;
}

export function validateContainerResourceName(errors: ErrorList, name: string, path: string): void {
  if (containerResources.has(name)) {
    return;
  }
  validateResourceName(errors, name, path);
  if (!name.includes('/')) {
    if (!isHugePages(name)) {
      errors.push(invalid(path, name, 'must be a standard resource for containers'));
    }
  } else if (!isNativeResource(name) && !isExtendedResourceName(name)) {
    errors.push(invalid(path, name, "doesn't follow extended resource name standard"));
  }
}

export function validateQuotaResourceName(errors: ErrorList, name: string, path: string): void {
  validateResourceName(errors, name, path);
  if (!name.includes('/') && !isStandardQuotaResource(name)) {
    errors.push(invalid(path, name, 'must be a standard resource for quota'));
  }
}

/** A quantity is not negative, and is an integer for object counts and extended resources. */
export function validateResourceQuantity(errors: ErrorList, name: string, quantity: string, path: string): void {
  if (isNegativeQuantity(quantity)) {
    errors.push(invalid(path, quantity, NOT_NEGATIVE));
  }
  if ((integerResources.has(name) || isExtendedResourceName(name)) && !isWholeQuantity(quantity)) {
    errors.push(invalid(path, quantity, 'must be an integer'));
  }
}
