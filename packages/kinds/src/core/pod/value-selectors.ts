// Selectors of ConfigMap and Secret keys, pod fields and container resources, for env vars and for volumes.
// Upstream: pkg/apis/core/validation/validation.go, validateObjectFieldSelector,
// validateContainerResourceFieldSelector.
import type { ObjectFieldSelector, ResourceFieldSelector } from '@wherry/api';
import { type ErrorList, invalid, notSupported, required } from '../../validation/errors.ts';
import { validateRequired, validateWith } from '../../validation/fields.ts';
import { configMapKey, dns1123Subdomain, qualifiedName } from '../../validation/names.ts';
import { isZeroQuantity } from '../../validation/quantities.ts';

const environmentFields = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];

const volumeFields = ['metadata.annotations', 'metadata.labels', 'metadata.name', 'metadata.namespace', 'metadata.uid'];

const containerResources = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
];

const sizeDivisors = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];

/**
 * All fields of the downward API. An unknown field gets a different error from one that is not allowed in this place.
 */
const knownFields = new Set([
  ...environmentFields,
  ...volumeFields,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
]);

/** Validates a `configMapKeyRef` or `secretKeyRef`. */
export function validateKeySelector(
  errors: ErrorList,
  selector: { readonly name?: string; readonly key: string },
  path: string,
): void {
  validateWith(errors, dns1123Subdomain, selector.name ?? '', `${path}.name`);
  if (validateRequired(errors, selector.key, `${path}.key`)) {
    validateWith(errors, configMapKey, selector.key, `${path}.key`);
  }
}

export function validateObjectField(
  errors: ErrorList,
  selector: ObjectFieldSelector,
  use: 'environment' | 'volume',
  path: string,
): void {
  if (!validateRequired(errors, selector.apiVersion, `${path}.apiVersion`)) {
    return;
  }
  if (!validateRequired(errors, selector.fieldPath, `${path}.fieldPath`)) {
    return;
  }
  const { fieldPath } = selector;
  const subscriptStart = fieldPath.endsWith("']") ? fieldPath.indexOf("['") : -1;
  // `spec.host` is a legacy name for `spec.nodeName`.
  const field =
    subscriptStart > 0 ? fieldPath.slice(0, subscriptStart) : fieldPath === 'spec.host' ? 'spec.nodeName' : fieldPath;
  const problem = fieldProblem(selector.apiVersion ?? '', field, subscriptStart > 0);
  if (problem !== undefined) {
    const detail = `error converting fieldPath: ${problem}${problem.endsWith(':') ? ` ${fieldPath}` : ''}`;
    errors.push(invalid(`${path}.fieldPath`, fieldPath, detail));
    return;
  }
  if (subscriptStart > 0) {
    const subscript = fieldPath.slice(subscriptStart + 2, -2);
    validateWith(errors, qualifiedName, field === 'metadata.labels' ? subscript : subscript.toLowerCase(), path);
    return;
  }
  const allowed = use === 'environment' ? environmentFields : volumeFields;
  if (!allowed.includes(field)) {
    errors.push(notSupported(`${path}.fieldPath`, field, allowed));
  }
}

export function validateResourceField(
  errors: ErrorList,
  selector: ResourceFieldSelector,
  use: 'environment' | 'volume',
  path: string,
): void {
  const { resource } = selector;
  if (use === 'volume' && !selector.containerName) {
    errors.push(required(`${path}.containerName`));
  } else if (validateRequired(errors, resource, `${path}.resource`)) {
    const known = containerResources.includes(resource) || isHugePagesField(resource);
    if (!known) {
      errors.push(notSupported(`${path}.resource`, resource, containerResources));
    }
  }
  validateDivisor(errors, resource, selector.divisor, `${path}.divisor`);
}

/** The caller appends the field path to a message that ends in a colon. */
function fieldProblem(version: string, field: string, hasSubscript: boolean): string | undefined {
  if (version !== 'v1') {
    return `unsupported pod version: ${version}`;
  }
  if (!hasSubscript) {
    return knownFields.has(field) ? undefined : 'field label not supported:';
  }
  const isMap = field === 'metadata.labels' || field === 'metadata.annotations';
  return isMap ? undefined : 'field label does not support subscript:';
}

function isHugePagesField(resource: string): boolean {
  return resource.startsWith('requests.hugepages-') || resource.startsWith('limits.hugepages-');
}

function validateDivisor(errors: ErrorList, resource: string, divisor: string | undefined, path: string): void {
  if (divisor === undefined || isZeroQuantity(divisor)) {
    return;
  }
  const kind = resource.slice(resource.indexOf('.') + 1);
  if (kind === 'cpu') {
    if (divisor !== '1m' && divisor !== '1') {
      errors.push(invalid(path, resource, "only divisor's values 1m and 1 are supported with the cpu resource"));
    }
    return;
  }
  const description =
    kind === 'memory'
      ? 'memory'
      : kind === 'ephemeral-storage'
        ? 'local ephemeral storage'
        : isHugePagesField(resource)
          ? 'hugepages'
          : '';
  if (description !== '' && !sizeDivisors.includes(divisor)) {
    const values = sizeDivisors.join(', ');
    errors.push(
      invalid(path, resource, `only divisor's values ${values} are supported with the ${description} resource`),
    );
  }
}
