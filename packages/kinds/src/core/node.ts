// Upstream: pkg/registry/core/node/strategy.go; pkg/apis/core/validation/validation.go, ValidateNode.

import { type Node, resources } from '@wherry/api';
import { isIpv6, parseCidr } from '@wherry/formats';
import { ageColumn, NONE, nameColumn, text, wide } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { schemaOf } from '../validation/equality.ts';
import { duplicate, type ErrorList, forbidden, immutable, internal, invalid } from '../validation/errors.ts';
import { NOT_POSITIVE } from '../validation/fields.ts';
import { validateCidr } from '../validation/ip.ts';
import { cidrWarnings } from '../validation/ip-format.ts';
import { validateResourceQuantity } from '../validation/resource-names.ts';
import { validateTaints } from './scheduling/constraints.ts';

const specSchema = schemaOf(resources.nodes).field('spec');

const ROLE_PREFIX = 'node-role.kubernetes.io/';
const ONLY_ONCE = 'except from "" to valid';

export const nodeStrategy = defineStrategy<Node>({
  // A kubelet registers its node with the status in the same request.
  acceptsStatus: 'on create',
  prepareForCreate: withoutDynamicConfiguration,
  prepareForUpdate: withoutDynamicConfiguration,
  validateCreate: (errors, node) => {
    validateTaints(errors, node.spec?.taints, 'metadata.taints');
    validateNodeResources(errors, node);
    validateDeclaredFeatures(errors, node.status?.declaredFeatures ?? []);
    const swapBytes = node.status?.nodeInfo?.swap?.capacity;
    if (swapBytes !== undefined && swapBytes <= 0) {
      errors.push(invalid('metadata.nodeSwapStatus.capacity', swapBytes, NOT_POSITIVE));
    }
    validatePodCidrs(errors, node.spec?.podCIDRs ?? []);
  },
  validateChange: validateNodeUpdate,
  prepareForStatus: withoutDynamicConfiguration,
  validateStatus: validateNodeUpdate,
  warnings: ({ spec }) => [
    ...(spec?.externalID ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes'] : []),
    ...(spec?.podCIDRs ?? []).flatMap((cidr, index) => cidrWarnings(cidr, `spec.podCIDRs[${index}]`)),
  ],
  fieldSelectors: { 'spec.unschedulable': (node) => String(node.spec?.unschedulable ?? false) },
  columns: [
    nameColumn,
    text('Status', status),
    text('Roles', (node) => roles(node).join(',') || NONE),
    ageColumn,
    text('Version', (node) => node.status?.nodeInfo?.kubeletVersion ?? ''),
    wide(text('Internal-IP', (node) => address(node, 'InternalIP'))),
    wide(text('External-IP', (node) => address(node, 'ExternalIP'))),
    wide(text('OS-Image', (node) => node.status?.nodeInfo?.osImage || '<unknown>')),
    wide(
      text('Kernel-Version', ({ status }) => {
        const version = status?.nodeInfo?.kernelVersion || '<unknown>';
        const architecture = status?.nodeInfo?.architecture;
        return architecture ? `${version} (${architecture})` : version;
      }),
    ),
    wide(text('Container-Runtime', (node) => node.status?.nodeInfo?.containerRuntimeVersion || '<unknown>')),
  ],
});

/** Drops the fields of dynamic kubelet configuration, a removed feature. */
function withoutDynamicConfiguration(node: Node): Node {
  const { configSource: _source, ...spec } = node.spec ?? {};
  const { config: _config, ...status } = node.status ?? {};
  return { ...node, spec, status };
}

function validateNodeResources(errors: ErrorList, node: Node): void {
  for (const part of ['capacity', 'allocatable'] as const) {
    const resources = node.status?.[part];
    for (const name in resources) {
      validateResourceQuantity(errors, name, resources[name] ?? '', `status.${part}.${name}`);
    }
  }
}

const FEATURE_NAME_LENGTH_MAX = 253;
const FEATURE_NAME_RULE =
  "must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or MyFeature/mySubFeature), and contain only alphanumeric characters and slashes";

function validateDeclaredFeatures(errors: ErrorList, names: readonly string[]): void {
  for (const [index, name] of names.entries()) {
    const at = `status.declaredFeatures[${index}]`;
    const previous = names[index - 1];
    if (previous === name) {
      errors.push(duplicate(at, name));
    } else if (previous !== undefined && previous > name) {
      errors.push(invalid(at, name, 'list must be sorted alphabetically'));
    }
    const subject = `invalid feature name ${JSON.stringify(name)}`;
    if (name.length > FEATURE_NAME_LENGTH_MAX) {
      errors.push(invalid(at, name, `${subject}: must be no more than ${FEATURE_NAME_LENGTH_MAX} characters`));
    } else if (!/^[A-Z][a-zA-Z0-9]*(\/[a-zA-Z][a-zA-Z0-9]*)*$/.test(name)) {
      errors.push(invalid(at, name, `${subject}: ${FEATURE_NAME_RULE}`));
    }
  }
}

function validatePodCidrs(errors: ErrorList, cidrs: readonly string[]): void {
  const path = 'spec.podCIDRs';
  for (const [index, cidr] of cidrs.entries()) {
    validateCidr(errors, cidr, `${path}[${index}]`);
  }
  if (cidrs.length < 2) {
    return;
  }
  const invalidIndex = cidrs.findIndex((cidr) => parseCidr(cidr) === undefined);
  if (invalidIndex !== -1) {
    const detail = `invalid CIDR[${invalidIndex}]: <nil> (invalid CIDR address: ${cidrs[invalidIndex]})`;
    errors.push(internal(path, `invalid PodCIDRs. failed to check with dual stack with error:${detail}`));
  }
  const isV6 = (cidr: string): boolean => isIpv6(cidr.slice(0, cidr.indexOf('/')));
  if (invalidIndex !== -1 || cidrs.length > 2 || !cidrs.some(isV6) || cidrs.every(isV6)) {
    errors.push(invalid(path, cidrs, 'may specify no more than one CIDR for each IP family'));
  }
}

function validateNodeUpdate(errors: ErrorList, next: Node, old: Node): void {
  validateNodeResources(errors, next);
  validateDeclaredFeatures(errors, next.status?.declaredFeatures ?? []);
  const addresses = new Set<string>();
  for (const [index, entry] of (next.status?.addresses ?? []).entries()) {
    const key = `${entry.type} ${entry.address}`;
    if (addresses.has(key)) {
      errors.push(duplicate(`status.addresses[${index}]`, entry));
    }
    addresses.add(key);
  }
  validatePodCidrs(errors, next.spec?.podCIDRs ?? []);
  const oldCidrs = old.spec?.podCIDRs ?? [];
  if (oldCidrs.length > 0 && !specSchema.field('podCIDRs').equal(next.spec?.podCIDRs, oldCidrs)) {
    errors.push(forbidden('spec.podCIDRs', `node updates may not change podCIDR ${ONLY_ONCE}`));
  }
  const oldProvider = old.spec?.providerID ?? '';
  if (oldProvider !== '' && next.spec?.providerID !== oldProvider) {
    const change = next.spec?.providerID ? 'modified' : 'cleared';
    errors.push(immutable('spec.providerID', `field cannot be ${change} once set`));
  }
  validateTaints(errors, next.spec?.taints, 'metadata.taints');
  if ((next.spec?.externalID ?? '') !== (old.spec?.externalID ?? '')) {
    errors.push(forbidden('spec.externalID', 'may not be updated'));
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
    if (key.startsWith(ROLE_PREFIX) && key.length > ROLE_PREFIX.length) {
      found.add(key.slice(ROLE_PREFIX.length));
    } else if (key === 'kubernetes.io/role' && labels[key]) {
      found.add(labels[key]);
    }
  }
  return [...found].sort();
}

function address(node: Node, type: string): string {
  return (node.status?.addresses ?? []).find((entry) => entry.type === type)?.address ?? NONE;
}
