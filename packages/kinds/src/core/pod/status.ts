// Upstream: pkg/apis/core/validation/validation.go, ValidatePodStatusUpdate.

import {
  allContainersCouldRestart,
  type ContainerStatus,
  containerShouldRestart,
  type Pod,
  type PodCondition,
  type PodSpec,
  type PodStatus,
  type ResourceRequirements,
  resources,
} from '@wherry/api';
import { isIpv6, ownValue, parseIp } from '@wherry/formats';
import { schemaOf } from '../../validation/equality.ts';
import { duplicate, type ErrorList, forbidden, internal, invalid, required } from '../../validation/errors.ts';
import {
  validateDnsSubdomain,
  validateImmutable,
  validateQualifiedName,
  validateRange,
  validateRequired,
  validateSupported,
  validateWith,
} from '../../validation/fields.ts';
import { validateIp } from '../../validation/ip.ts';
import { ipWarnings } from '../../validation/ip-format.ts';
import { dns1123Label } from '../../validation/names.ts';
import { ID_MAX } from './security.ts';
import { validateAnnotationUpdates } from './update.ts';

const statusSchema = schemaOf(resources.pods).field('status');

const systemConditions = new Set(['PodScheduled', 'Ready', 'Initialized']);

const statusFields = ['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses'] as const;
const mappingFields = ['containerName', 'resourceName', 'requestName'] as const;
type StatusField = (typeof statusFields)[number];

/**
 * Rejects only impossible states, such as a terminated container that may not restart but runs again, or a malformed
 * IP.
 */
export function validatePodStatusUpdate(errors: ErrorList, next: Pod, old: Pod): void {
  const status = next.status ?? {};
  const oldStatus = old.status ?? {};
  const spec = old.spec ?? { containers: [] };
  validateAnnotationUpdates(errors, next, old);
  validateConditions(errors, status.conditions, 'status.conditions');
  if (next.spec?.nodeName !== old.spec?.nodeName) {
    errors.push(forbidden('status.nodeName', 'may not be changed directly'));
  }
  if (status.nominatedNodeName && status.nominatedNodeName !== oldStatus.nominatedNodeName) {
    validateDnsSubdomain(errors, status.nominatedNodeName, 'status.nominatedNodeName');
    if (spec.nodeName) {
      errors.push(forbidden('status.nominatedNodeName', 'may not be set on pods that are already bound to a node'));
    }
  }
  validateObservedGeneration(errors, status.observedGeneration, 'status.observedGeneration');
  if (oldStatus.qosClass !== undefined) {
    validateImmutable(errors, statusSchema.field('qosClass'), status.qosClass, oldStatus.qosClass, 'status.qosClass');
  }
  for (const field of statusFields) {
    validateTransitions(errors, status[field], oldStatus[field], spec, field);
  }
  validateClaimStatuses(errors, status, spec);
  validateExtendedClaimStatus(errors, status, spec);
  validateIps(errors, status.podIPs, 'status.podIPs');
  const hostIps = status.hostIPs ?? [];
  if (hostIps.length > 0 && status.hostIP !== hostIps[0]?.ip) {
    errors.push(invalid('status.hostIPs[0].ip', hostIps[0]?.ip, 'must be equal to `hostIP`'));
  }
  validateIps(errors, hostIps, 'status.hostIPs');
  for (const field of statusFields) {
    validateUsers(errors, status[field], spec.os?.name, `status.${field}`);
  }
  for (const field of statusFields) {
    validateDeviceHealth(errors, status[field], spec, field);
  }
}

function validateClaimStatuses(errors: ErrorList, status: PodStatus, spec: PodSpec): void {
  const seen = new Set<string>();
  for (const [index, { name, resourceClaimName }] of (status.resourceClaimStatuses ?? []).entries()) {
    const at = `status.resourceClaimStatuses[${index}].name`;
    if (spec.resourceClaims?.some((claim) => claim.name === name) !== true) {
      errors.push(invalid(at, name, 'must match the name of an entry in `spec.resourceClaims`'));
    }
    if (seen.has(name)) {
      errors.push(duplicate(at, name));
    }
    seen.add(name);
    if (resourceClaimName !== undefined) {
      validateDnsSubdomain(errors, resourceClaimName, `status.resourceClaimStatuses[${index}].resourceClaimName`);
    }
  }
}

function validateExtendedClaimStatus(errors: ErrorList, status: PodStatus, spec: PodSpec): void {
  if (status.extendedResourceClaimStatus === undefined) {
    return;
  }
  const { requestMappings, resourceClaimName } = status.extendedResourceClaimStatus;
  const path = 'status.extendedResourceClaimStatus';
  const mappings = requestMappings ?? [];
  if (mappings.length === 0) {
    errors.push(required(`${path}.requestMappings`, 'at least one request mapping is required'));
  }
  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  const seen = new Set<string>();
  for (const [index, mapping] of mappings.entries()) {
    const at = `${path}.requestMappings[${index}]`;
    const { containerName, requestName, resourceName } = mapping;
    const container = containers.find(({ name }) => name === containerName);
    if (container === undefined) {
      const detail = 'must match the name of an entry in spec.initContainers.name or spec.containers.name';
      errors.push(invalid(`${at}.containerName`, containerName, detail));
    } else if (ownValue(container.resources?.requests, resourceName) === undefined) {
      const lists = 'spec.initContainers.resources.requests or spec.containers.resources.requests';
      const detail = `must match the extended resource name of an entry in ${lists}`;
      errors.push(invalid(`${at}.resourceName`, resourceName, detail));
    }
    validateWith(errors, dns1123Label, requestName, `${path}.requestName`);
    const key = JSON.stringify([containerName, resourceName, requestName]);
    if (seen.has(key)) {
      for (const field of mappingFields) {
        errors.push(duplicate(`${at}.${field}`, mapping[field]));
      }
    }
    seen.add(key);
  }
  if (validateRequired(errors, resourceClaimName, `${path}.resourceClaimName`)) {
    validateDnsSubdomain(errors, resourceClaimName, `${path}.resourceClaimName`);
  }
}

function validateObservedGeneration(errors: ErrorList, generation: number | undefined, path: string): void {
  if ((generation ?? 0) < 0) {
    errors.push(invalid(path, generation, 'must be a non-negative integer'));
  }
}

function validateConditions(errors: ErrorList, conditions: readonly PodCondition[] | undefined, path: string): void {
  for (const [index, condition] of (conditions ?? []).entries()) {
    validateObservedGeneration(errors, condition.observedGeneration, `${path}[${index}].observedGeneration`);
    if (systemConditions.has(condition.type)) {
      continue;
    }
    validateQualifiedName(errors, condition.type, `${path}[${index}].Type`);
  }
}

function validateTransitions(
  errors: ErrorList,
  next: readonly ContainerStatus[] | undefined,
  old: readonly ContainerStatus[] | undefined,
  spec: PodSpec,
  field: StatusField,
): void {
  // The kubelet never restarts ephemeral containers.
  const isEphemeral = field === 'ephemeralContainerStatuses';
  if (!isEphemeral && allContainersCouldRestart(spec)) {
    return;
  }
  const podPolicy = isEphemeral ? 'Never' : spec.restartPolicy;
  for (const [index, before] of (old ?? []).entries()) {
    const terminated = before.state?.terminated;
    if (terminated === undefined) {
      continue;
    }
    if (containerShouldRestart(findContainer(spec, field, before.name), podPolicy, terminated.exitCode)) {
      continue;
    }
    const after = (next ?? []).find((status) => status.name === before.name);
    if (after !== undefined && after.state?.terminated === undefined) {
      const detail = 'may not be transitioned to non-terminated state';
      errors.push(forbidden(`status.${field}[${index}].state`, detail));
    }
  }
}

function findContainer(spec: PodSpec, field: string, name: string): PodSpec['containers'][number] | undefined {
  const containers = field === 'initContainerStatuses' ? spec.initContainers : spec.containers;
  return field === 'ephemeralContainerStatuses' ? undefined : containers?.find((container) => container.name === name);
}

function validateUsers(
  errors: ErrorList,
  statuses: readonly ContainerStatus[] | undefined,
  system: string | undefined,
  path: string,
): void {
  for (const [index, status] of (statuses ?? []).entries()) {
    const user = status.user?.linux;
    if (user === undefined) {
      continue;
    }
    const at = `${path}[${index}].user.linux`;
    if (system === 'windows') {
      errors.push(forbidden(at, 'cannot be set for a windows pod'));
      continue;
    }
    validateRange(errors, user.uid, 0, 2 ** 32 - 1, `${at}.uid`);
    validateRange(errors, user.gid, 0, ID_MAX, `${at}.gid`);
    for (const [position, group] of (user.supplementalGroups ?? []).entries()) {
      validateRange(errors, group, 0, ID_MAX, `${at}.supplementalGroups[${position}]`);
    }
  }
}

/** `allocatedResourcesStatus` may list only resources that the container requested, and each device once. */
function validateDeviceHealth(
  errors: ErrorList,
  statuses: readonly ContainerStatus[] | undefined,
  spec: PodSpec,
  field: StatusField,
): void {
  for (const [index, status] of (statuses ?? []).entries()) {
    const entries = status.allocatedResourcesStatus ?? [];
    const path = `status.${field}[${index}].allocatedResourcesStatus`;
    if (field === 'ephemeralContainerStatuses' && entries.length > 0) {
      errors.push(forbidden(path, 'must not be specified in container status'));
      continue;
    }
    const resources = findContainer(spec, field, status.name)?.resources;
    for (const [position, entry] of entries.entries()) {
      const problem = resources === undefined ? undefined : unrequestedResourceMessage(entry.name, resources);
      if (problem !== undefined) {
        errors.push(invalid(`${path}[${position}].name`, entry.name, problem));
      }
      const seen = new Set<string>();
      for (const [device, { health, resourceID }] of (entry.resources ?? []).entries()) {
        const at = `${path}[${position}].resources[${device}]`;
        validateSupported(errors, health, ['Healthy', 'Unhealthy', 'Unknown'], `${at}.health`);
        if (seen.has(resourceID)) {
          errors.push(duplicate(`${at}.resourceID`, resourceID));
        }
        seen.add(resourceID);
      }
    }
  }
}

function unrequestedResourceMessage(name: string, resources: ResourceRequirements): string | undefined {
  if (!name.startsWith('claim:')) {
    return ownValue(resources.requests, name) === undefined
      ? "must match one of the container's resource requests"
      : undefined;
  }
  const claimed = (resources.claims ?? []).some((claim) => {
    return name === `claim:${claim.name}${claim.request ? `/${claim.request}` : ''}`;
  });
  if (claimed) {
    return undefined;
  }
  return "must match one of the container's resource claims as 'claim:<claimName>/<requestName>' when container.resources.claims[*].request is set or 'claim:<claimName>' when it is empty";
}

export function podStatusWarnings({ status }: Pod): readonly string[] {
  return (['podIPs', 'hostIPs'] as const).flatMap((field) =>
    (status?.[field] ?? []).flatMap(({ ip }, index) => ipWarnings(ip, `status.${field}[${index}].ip`)),
  );
}

function validateIps(errors: ErrorList, ips: readonly { readonly ip: string }[] | undefined, path: string): void {
  if (ips === undefined) {
    return;
  }
  for (const [index, { ip }] of ips.entries()) {
    validateIp(errors, ip, `${path}[${index}]`);
  }
  if (ips.length < 2) {
    return;
  }
  const invalidIndex = ips.findIndex(({ ip }) => parseIp(ip) === undefined);
  if (invalidIndex !== -1) {
    const detail = `failed to check for dual stack with error:invalid IP[${invalidIndex}]: ${ips[invalidIndex]?.ip}`;
    errors.push(internal(path, detail));
  }
  const isDualStack = ips.some(({ ip }) => isIpv6(ip)) && ips.some(({ ip }) => !isIpv6(ip));
  if (!isDualStack || ips.length > 2) {
    errors.push(invalid(path, ips, 'may specify no more than one IP for each IP family'));
  }
}
