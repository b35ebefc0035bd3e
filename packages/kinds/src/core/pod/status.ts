import type { ContainerStatus, Pod, PodCondition, PodSpec, PodStatus, ResourceRequirements } from '@wherry/api';
import { isIpv6, ownValue, parseIp } from '@wherry/formats';
import {
  checkDnsSubdomain,
  checkImmutable,
  checkQualifiedName,
  checkRange,
  checkSupported,
} from '../../validation/common.ts';
import { duplicate, type Findings, forbidden, internal, invalid } from '../../validation/errors.ts';
import { checkIp } from '../../validation/ip.ts';
import { ipWarnings } from '../../validation/ip-format.ts';
import { checkAnnotationUpdates } from './update.ts';
import { isSidecar } from './visit-containers.ts';

const systemConditions = new Set(['PodScheduled', 'Ready', 'Initialized']);
const identityMax = 2_147_483_647;
const statusFields = ['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses'] as const;
type StatusField = (typeof statusFields)[number];

/** A status may say anything but the impossible: a finished container that runs again, an address that is none. */
export function checkPodStatusUpdate(findings: Findings, next: Pod, old: Pod): void {
  const status = next.status ?? {};
  const oldStatus = old.status ?? {};
  const spec = old.spec ?? { containers: [] };
  checkAnnotationUpdates(findings, next, old);
  // Upstream reports conditions below metadata.
  checkConditions(findings, status.conditions, 'metadata.conditions');
  if (next.spec?.nodeName !== old.spec?.nodeName) {
    findings.push(forbidden('status.nodeName', 'may not be changed directly'));
  }
  if (status.nominatedNodeName && status.nominatedNodeName !== oldStatus.nominatedNodeName) {
    checkDnsSubdomain(findings, status.nominatedNodeName, 'status.nominatedNodeName');
  }
  if (oldStatus.qosClass !== undefined)
    checkImmutable(findings, status.qosClass, oldStatus.qosClass, 'status.qosClass');
  for (const field of statusFields) checkTransitions(findings, status[field], oldStatus[field], spec, field);
  checkClaimStatuses(findings, status, spec);
  checkIps(findings, status.podIPs, 'status.podIPs');
  const hostIps = status.hostIPs ?? [];
  if (hostIps.length > 0 && status.hostIP !== hostIps[0]?.ip) {
    findings.push(invalid('status.hostIPs[0].ip', hostIps[0]?.ip, 'must be equal to `hostIP`'));
  }
  checkIps(findings, hostIps, 'status.hostIPs');
  for (const field of statusFields) checkUsers(findings, status[field], spec.os?.name, `status.${field}`);
  for (const field of statusFields) checkDeviceHealth(findings, status[field], spec, field);
}

function checkClaimStatuses(findings: Findings, status: PodStatus, spec: PodSpec): void {
  const seen = new Set<string>();
  for (const [index, { name, resourceClaimName }] of (status.resourceClaimStatuses ?? []).entries()) {
    const at = `status.resourceClaimStatuses[${index}].name`;
    if (spec.resourceClaims?.some((claim) => claim.name === name) !== true) {
      findings.push(invalid(at, name, 'must match the name of an entry in `spec.resourceClaims`'));
    }
    if (seen.has(name)) findings.push(duplicate(at, name));
    seen.add(name);
    if (resourceClaimName !== undefined) checkDnsSubdomain(findings, resourceClaimName, at);
  }
}

function checkConditions(findings: Findings, conditions: readonly PodCondition[] | undefined, path: string): void {
  for (const [index, condition] of (conditions ?? []).entries()) {
    if (systemConditions.has(condition.type)) continue;
    checkQualifiedName(findings, condition.type, `${path}[${index}].Type`);
  }
}

function checkTransitions(
  findings: Findings,
  next: readonly ContainerStatus[] | undefined,
  old: readonly ContainerStatus[] | undefined,
  spec: PodSpec,
  field: StatusField,
): void {
  // The kubelet never restarts ephemeral containers.
  const podPolicy = field === 'ephemeralContainerStatuses' ? 'Never' : spec.restartPolicy;
  for (const [index, before] of (old ?? []).entries()) {
    const terminated = before.state?.terminated;
    if (terminated === undefined) continue;
    const container = containerOf(spec, field, before.name);
    if (field === 'initContainerStatuses' && isSidecar(container)) continue;
    if ((container?.restartPolicyRules ?? []).length > 0) continue;
    const policy = container?.restartPolicy ?? podPolicy;
    if (policy === 'Always' || (policy === 'OnFailure' && terminated.exitCode !== 0)) continue;
    const after = (next ?? []).find((status) => status.name === before.name);
    if (after !== undefined && after.state?.terminated === undefined) {
      const detail = 'may not be transitioned to non-terminated state';
      findings.push(forbidden(`status.${field}[${index}].state`, detail));
    }
  }
}

function containerOf(spec: PodSpec, field: string, name: string): PodSpec['containers'][number] | undefined {
  const containers = field === 'initContainerStatuses' ? spec.initContainers : spec.containers;
  return field === 'ephemeralContainerStatuses' ? undefined : containers?.find((container) => container.name === name);
}

function checkUsers(
  findings: Findings,
  statuses: readonly ContainerStatus[] | undefined,
  system: string | undefined,
  path: string,
): void {
  for (const [index, status] of (statuses ?? []).entries()) {
    const user = status.user?.linux;
    if (user === undefined) continue;
    const at = `${path}[${index}].linux`;
    if (system === 'windows') {
      findings.push(forbidden(at, 'cannot be set for a windows pod'));
      continue;
    }
    checkRange(findings, user.uid, 0, identityMax, `${at}.uid`);
    checkRange(findings, user.gid, 0, identityMax, `${at}.gid`);
    for (const [position, group] of (user.supplementalGroups ?? []).entries()) {
      checkRange(findings, group, 0, identityMax, `${at}.supplementalGroups[${position}]`);
    }
  }
}

/** Health is reported of devices that the container asked for, each once. */
function checkDeviceHealth(
  findings: Findings,
  statuses: readonly ContainerStatus[] | undefined,
  spec: PodSpec,
  field: StatusField,
): void {
  for (const [index, status] of (statuses ?? []).entries()) {
    const entries = status.allocatedResourcesStatus ?? [];
    const path = `status.${field}[${index}].allocatedResourcesStatus`;
    if (field === 'ephemeralContainerStatuses' && entries.length > 0) {
      findings.push(forbidden(path, 'must not be specified in container status'));
      continue;
    }
    const resources = containerOf(spec, field, status.name)?.resources;
    for (const [position, entry] of entries.entries()) {
      const problem = resources === undefined ? undefined : unrequested(entry.name, resources);
      if (problem !== undefined) findings.push(invalid(`${path}[${position}].name`, entry.name, problem));
      const seen = new Set<string>();
      for (const [device, { health, resourceID }] of (entry.resources ?? []).entries()) {
        const at = `${path}[${position}].resources[${device}]`;
        checkSupported(findings, health, ['Healthy', 'Unhealthy', 'Unknown'], `${at}.health`);
        if (seen.has(resourceID)) findings.push(duplicate(`${at}.resourceID`, resourceID));
        seen.add(resourceID);
      }
    }
  }
}

function unrequested(name: string, resources: ResourceRequirements): string | undefined {
  if (!name.startsWith('claim:')) {
    return ownValue(resources.requests, name) === undefined
      ? "must match one of the container's resource requests"
      : undefined;
  }
  const claimed = (resources.claims ?? []).some((claim) => {
    return name === `claim:${claim.name}${claim.request ? `/${claim.request}` : ''}`;
  });
  if (claimed) return undefined;
  return "must match one of the container's resource claims in a format 'claim:<claimName>/<request>' or 'claim:<claimName>' if request is empty";
}

export function podStatusWarnings({ status }: Pod): readonly string[] {
  return (['podIPs', 'hostIPs'] as const).flatMap((field) =>
    (status?.[field] ?? []).flatMap(({ ip }, index) => ipWarnings(ip, `status.${field}[${index}].ip`)),
  );
}

function checkIps(findings: Findings, ips: readonly { readonly ip: string }[] | undefined, path: string): void {
  if (ips === undefined) return;
  for (const [index, { ip }] of ips.entries()) checkIp(findings, ip, `${path}[${index}]`);
  if (ips.length < 2) return;
  const bad = ips.findIndex(({ ip }) => parseIp(ip) === undefined);
  if (bad !== -1) {
    const detail = `failed to check for dual stack with error:invalid IP[${bad}]: ${ips[bad]?.ip}`;
    findings.push(internal(path, detail));
  }
  const isDualStack = ips.some(({ ip }) => isIpv6(ip)) && ips.some(({ ip }) => !isIpv6(ip));
  if (!isDualStack || ips.length > 2) {
    findings.push(invalid(path, ips, 'may specify no more than one IP for each IP family'));
  }
  const seen = new Set<string>();
  for (const [index, entry] of ips.entries()) {
    if (seen.has(entry.ip)) findings.push(duplicate(`${path}[${index}]`, entry));
    seen.add(entry.ip);
  }
}
