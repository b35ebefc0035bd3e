// Pod-level requests and limits (KEP-2837).
// Upstream: pkg/apis/core/validation/validation.go, validatePodResources; pkg/api/pod/util.go, DefaultPodLevelResources.
import { containerTotals, type PodSpec, wasSent } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { type ErrorList, forbidden, invalid, notSupported } from '../../validation/errors.ts';
import { compareQuantities } from '../../validation/quantities.ts';
import { isHugePages, validateResourceName } from '../../validation/resource-names.ts';
import { validateResources } from './resources.ts';

const podLevelResources = ['cpu', 'hugepages-', 'memory'];

export function validatePodLevelResources(
  errors: ErrorList,
  spec: PodSpec,
  claimNames: ReadonlySet<string>,
  path: string,
): void {
  const { resources } = spec;
  if (resources === undefined) {
    return;
  }
  if (spec.os?.name === 'windows') {
    errors.push(forbidden(path, 'may not be set for a windows pod'));
    return;
  }
  if (wasSent(resources, 'claims')) {
    errors.push(forbidden(`${path}.claims`, 'claims may not be set for Resources at pod-level'));
  }
  validateResources(errors, resources, claimNames, path, validatePodResourceName);
  validateContainersFit(errors, spec, path);
}

function validatePodResourceName(errors: ErrorList, name: string, path: string): void {
  if (!validateResourceName(errors, name, path)) {
    return;
  }
  if (!isPodLevelResource(name)) {
    errors.push(notSupported(path, name, podLevelResources));
  }
}

/** The containers' requests must fit into the pod's together, and their limits individually. */
function validateContainersFit(errors: ErrorList, spec: PodSpec, path: string): void {
  const { resources = {} } = spec;
  for (const field of ['requests', 'limits'] as const) {
    for (const [name, sum] of Object.entries(containerTotals(spec, field))) {
      const podAmount = ownValue(resources[field], name);
      if (podAmount === undefined || (field === 'limits' && !isHugePages(name))) {
        continue;
      }
      if (compareQuantities(sum, podAmount) <= 0) {
        continue;
      }
      const detail = `must be greater than or equal to aggregate container ${field} of ${sum}`;
      errors.push(invalid(`${path}.${field}[${name}]`, podAmount, detail));
    }
  }
  for (const [index, container] of spec.containers.entries()) {
    for (const name in container.resources?.limits) {
      const limit = container.resources.limits[name] ?? '';
      const podLimit = ownValue(resources.limits, name);
      if (podLimit === undefined || compareQuantities(limit, podLimit) <= 0) {
        continue;
      }
      const at = `${path}.containers[${index}][${name}].limits`;
      errors.push(invalid(at, limit, `must be less than or equal to pod limits of ${podLimit}`));
    }
  }
}

export function isPodLevelResource(name: string): boolean {
  return name === 'cpu' || name === 'memory' || isHugePages(name);
}

/** These defaults apply after admission, so that they count the containers which a webhook adds. */
export function withPodLevelDefaults(spec: PodSpec): PodSpec {
  const requests = { ...spec.resources?.requests };
  const limits = { ...spec.resources?.limits };
  if (Object.keys({ ...requests, ...limits }).length === 0) {
    return spec;
  }
  const containerLimits = containerTotals(spec, 'limits');
  for (const [name, sum] of Object.entries(containerLimits)) {
    if (isHugePages(name) && requests[name] === undefined) {
      limits[name] ??= sum;
    }
  }
  for (const [name, sum] of Object.entries(containerTotals(spec, 'requests'))) {
    if (name === 'cpu' || name === 'memory') {
      requests[name] ??= sum;
    }
  }
  for (const [name, limit] of Object.entries(limits)) {
    if (isPodLevelResource(name)) {
      requests[name] ??= limit;
    }
  }
  // The pod gets a limit only where each of its containers has one.
  const containers = [...spec.containers, ...(spec.initContainers ?? []), ...(spec.ephemeralContainers ?? [])];
  for (const [name, request] of Object.entries(requests).filter(([each]) => isPodLevelResource(each))) {
    const sum = containerLimits[name];
    if (sum !== undefined && containers.every(({ resources }) => resources?.limits?.[name] !== undefined)) {
      limits[name] ??= compareQuantities(request, sum) > 0 ? request : sum;
    }
  }
  const filled = Object.entries({ limits, requests }).filter(([, list]) => Object.keys(list).length > 0);
  return { ...spec, resources: { ...spec.resources, ...Object.fromEntries(filled) } };
}
