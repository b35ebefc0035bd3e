import type { Node } from '@wherry/api';
import { isIpv6, parseCidr } from '@wherry/formats';
import { ageColumn, nameColumn, none, text, wide } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import { semanticEqual } from '../validation/equality.ts';
import { duplicate, type Findings, forbidden, internal, invalid } from '../validation/errors.ts';
import { checkCidr } from '../validation/ip.ts';
import { cidrWarnings } from '../validation/ip-format.ts';
import { asPrefix, dns1123Subdomain } from '../validation/names.ts';
import { checkResourceQuantity } from '../validation/resource-names.ts';
import { checkTaints } from './scheduling/constraints.ts';

const rolePrefix = 'node-role.kubernetes.io/';
const onlyOnce = 'except from "" to valid';

export const nodeStrategy = strategyOf<Node>({
  validateName: asPrefix(dns1123Subdomain),
  // A kubelet registers with what it knows of itself, in one request.
  acceptsStatus: 'on create',
  prepareForCreate: withoutDynamicConfiguration,
  prepareForUpdate: withoutDynamicConfiguration,
  checkCreate: (findings, node) => {
    checkTaints(findings, node.spec?.taints, 'metadata.taints');
    checkNodeResources(findings, node);
    checkPodCidrs(findings, node.spec?.podCIDRs ?? []);
  },
  checkUpdate: checkNodeUpdate,
  checkStatus: checkNodeUpdate,
  warnings: ({ spec }) => [
    ...(spec?.configSource === undefined ? [] : ['spec.configSource: the feature is no longer available']),
    ...(spec?.podCIDRs ?? []).flatMap((cidr, index) => cidrWarnings(cidr, `spec.podCIDRs[${index}]`)),
    ...(spec?.externalID ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes'] : []),
  ],
  fieldSelectors: { 'spec.unschedulable': (node) => String(node.spec?.unschedulable ?? false) },
  columns: [
    nameColumn,
    text('Status', status),
    text('Roles', (node) => roles(node).join(',') || none),
    ageColumn,
    text('Version', (node) => node.status?.nodeInfo?.kubeletVersion ?? ''),
    wide(text('Internal-IP', (node) => address(node, 'InternalIP'))),
    wide(text('External-IP', (node) => address(node, 'ExternalIP'))),
    wide(text('OS-Image', (node) => node.status?.nodeInfo?.osImage || '<unknown>')),
    wide(text('Kernel-Version', (node) => node.status?.nodeInfo?.kernelVersion || '<unknown>')),
    wide(text('Container-Runtime', (node) => node.status?.nodeInfo?.containerRuntimeVersion || '<unknown>')),
  ],
});

/** Kubelets were once configured through objects; what is left of that is dropped. */
function withoutDynamicConfiguration(node: Node): Node {
  const { configSource: _source, ...spec } = node.spec ?? {};
  const { config: _config, ...status } = node.status ?? {};
  return { ...node, spec, status };
}

function checkNodeResources(findings: Findings, node: Node): void {
  for (const part of ['capacity', 'allocatable'] as const) {
    const resources = node.status?.[part];
    for (const name in resources) {
      checkResourceQuantity(findings, name, resources[name] ?? '', `status.${part}.${name}`);
    }
  }
}

function checkPodCidrs(findings: Findings, cidrs: readonly string[]): void {
  const path = 'spec.podCIDRs';
  for (const [index, cidr] of cidrs.entries()) checkCidr(findings, cidr, `${path}[${index}]`);
  if (cidrs.length < 2) return;
  const bad = cidrs.findIndex((cidr) => parseCidr(cidr) === undefined);
  if (bad !== -1) {
    const detail = `invalid CIDR[${bad}]: <nil> (invalid CIDR address: ${cidrs[bad]})`;
    findings.push(internal(path, `invalid PodCIDRs. failed to check with dual stack with error:${detail}`));
  }
  const isV6 = (cidr: string): boolean => isIpv6(cidr.slice(0, cidr.indexOf('/')));
  if (bad !== -1 || cidrs.length > 2 || !cidrs.some(isV6) || cidrs.every(isV6)) {
    findings.push(invalid(path, cidrs, 'may specify no more than one CIDR for each IP family'));
  }
}

function checkNodeUpdate(findings: Findings, next: Node, old: Node): void {
  checkNodeResources(findings, next);
  const addresses = new Set<string>();
  for (const [index, entry] of (next.status?.addresses ?? []).entries()) {
    const key = `${entry.type} ${entry.address}`;
    if (addresses.has(key)) findings.push(duplicate(`status.addresses[${index}]`, entry));
    addresses.add(key);
  }
  checkPodCidrs(findings, next.spec?.podCIDRs ?? []);
  const oldCidrs = old.spec?.podCIDRs ?? [];
  if (oldCidrs.length > 0 && !semanticEqual(next.spec?.podCIDRs, oldCidrs)) {
    findings.push(forbidden('spec.podCIDRs', `node updates may not change podCIDR ${onlyOnce}`));
  }
  const oldProvider = old.spec?.providerID ?? '';
  if (oldProvider !== '' && next.spec?.providerID !== oldProvider) {
    findings.push(forbidden('spec.providerID', `node updates may not change providerID ${onlyOnce}`));
  }
  checkTaints(findings, next.spec?.taints, 'metadata.taints');
  if ((next.spec?.externalID ?? '') !== (old.spec?.externalID ?? '')) {
    findings.push(forbidden('spec.externalID', 'may not be updated'));
  }
}

function status(node: Node): string {
  const ready = (node.status?.conditions ?? []).find((condition) => condition.type === 'Ready');
  const state = ready === undefined ? 'Unknown' : ready.status === 'True' ? 'Ready' : 'NotReady';
  return node.spec?.unschedulable === true ? `${state},SchedulingDisabled` : state;
}

function roles(node: Node): readonly string[] {
  const found = new Set<string>();
  const labels = node.metadata?.labels ?? {};
  for (const key in labels) {
    if (key.startsWith(rolePrefix) && key.length > rolePrefix.length) found.add(key.slice(rolePrefix.length));
    else if (key === 'kubernetes.io/role' && labels[key]) found.add(labels[key]);
  }
  return [...found].sort();
}

function address(node: Node, type: string): string {
  return (node.status?.addresses ?? []).find((entry) => entry.type === type)?.address ?? none;
}
