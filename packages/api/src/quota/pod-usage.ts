// Upstream: pkg/quota/v1/evaluator/core/pods.go.

import { ownValue } from '@wherry/formats';
import type { Pod, ResourceRequirements } from '../generated/types.ts';
import { withEffectiveResources } from '../pods/effective-resources.ts';
import { podLimits, podRequests, type ResourceAmounts } from '../pods/requests.ts';
import { parseQuantity, type Quantity, type QuantityFormat } from '../quantity/quantity.ts';
import { oneItem } from './amounts.ts';

const COUNT_NAME = 'count/pods';
const computeResources = ['cpu', 'memory', 'ephemeral-storage'] as const;
const podQuotaNames: ReadonlySet<string> = new Set([
  COUNT_NAME,
  'pods',
  ...computeResources,
  ...computeResources.map((name) => `requests.${name}`),
  ...computeResources.map((name) => `limits.${name}`),
]);

/**
 * A quota on one of these requires every container to set that resource. Upstream keeps this list for compatibility
 * only.
 */
const requiredInEveryContainer: ReadonlySet<string> = new Set([
  'cpu',
  'memory',
  'requests.cpu',
  'requests.memory',
  'limits.cpu',
  'limits.memory',
]);

/** Whether this quota name limits pods. */
export function isPodQuotaName(name: string): boolean {
  if (podQuotaNames.has(name) || name.startsWith('hugepages-') || name.startsWith('requests.hugepages-')) {
    return true;
  }
  return name.startsWith('requests.') && isExtendedResource(name);
}

function isExtendedResource(name: string): boolean {
  return name.includes('/') && !name.includes('kubernetes.io/');
}

/** A pod that has ended is charged only for `count/pods`. */
export function podUsage(pod: Pod, nowMs: number): Map<string, Quantity> {
  const usage = new Map<string, Quantity>([[COUNT_NAME, oneItem]]);
  if (hasEnded(pod, nowMs)) {
    return usage;
  }
  const requests = withFormats(pod, 'requests', podRequests(withEffectiveResources(pod, 'requests')));
  const limits = withFormats(pod, 'limits', podLimits(withEffectiveResources(pod, 'limits')));
  for (const [name, amount] of computeUsage(requests, limits)) {
    usage.set(name, amount);
  }
  return usage;
}

function hasEnded({ status, metadata }: Pod, nowMs: number): boolean {
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed') {
    return true;
  }
  const { deletionTimestamp, deletionGracePeriodSeconds } = metadata ?? {};
  // deletionTimestamp already includes the grace period. Upstream adds it again, and so frees the quota that much
  // later.
  return (
    deletionTimestamp !== undefined &&
    deletionGracePeriodSeconds !== undefined &&
    nowMs > Date.parse(deletionTimestamp) + Number(deletionGracePeriodSeconds) * 1000
  );
}

function computeUsage(requests: ReadonlyMap<string, Quantity>, limits: ReadonlyMap<string, Quantity>) {
  const result = new Map<string, Quantity>([['pods', oneItem]]);
  for (const name of computeResources) {
    const request = requests.get(name);
    const limit = limits.get(name);
    if (request !== undefined) {
      result.set(name, request).set(`requests.${name}`, request);
    }
    if (limit !== undefined) {
      result.set(`limits.${name}`, limit);
    }
  }
  for (const [name, request] of requests) {
    if (name.startsWith('hugepages-')) {
      result.set(name, request).set(`requests.${name}`, request);
    } else if (isExtendedResource(name)) {
      result.set(`requests.${name}`, request);
    }
  }
  return result;
}

type ResourceField = 'requests' | 'limits';

/** Converts sums to quantities, in the format of the first container that sets the resource. */
function withFormats(pod: Pod, field: ResourceField, sums: ResourceAmounts): Map<string, Quantity> {
  const result = new Map<string, Quantity>();
  for (const [name, amount] of Object.entries(sums)) {
    const nano = BigInt(Math.ceil(amount)) * (name === 'cpu' ? 1_000_000n : 1_000_000_000n);
    result.set(name, { nano, format: firstFormat(pod, field, name) });
  }
  return result;
}

function firstFormat({ spec }: Pod, field: ResourceField, name: string): QuantityFormat {
  for (const holder of [...(spec?.containers ?? []), ...(spec?.initContainers ?? []), { resources: spec?.resources }]) {
    const text = ownValue(holder.resources?.[field], name);
    if (text !== undefined) {
      return parseQuantity(text).format;
    }
  }
  return 'decimalSI';
}

/** What the quota names require and the pod lacks, as in `must specify limits.cpu for: a,b`; '' if nothing. */
export function missingPodAmounts(pod: Pod, names: readonly string[]): string {
  const required = names.filter((name) => requiredInEveryContainer.has(name));
  if (required.length === 0) {
    return '';
  }
  const { spec } = pod;
  const podLevel = specifiedNames(spec?.resources);
  const missing = new Map<string, Set<string>>();
  for (const container of [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])]) {
    const own = specifiedNames(container.resources);
    for (const name of required) {
      if (own.has(name) || podLevel.has(name)) {
        continue;
      }
      missing.set(name, (missing.get(name) ?? new Set()).add(container.name));
    }
  }
  if (missing.size === 0) {
    return '';
  }
  const parts = [...missing.keys()].sort().map((name) => `${name} for: ${[...(missing.get(name) ?? [])].sort()}`);
  return `must specify ${parts.join('; ')}`;
}

function specifiedNames(resources: ResourceRequirements | undefined): ReadonlySet<string> {
  const names = Object.keys(resources?.requests ?? {}).flatMap((name) => [name, `requests.${name}`]);
  return new Set([...names, ...Object.keys(resources?.limits ?? {}).map((name) => `limits.${name}`)]);
}
