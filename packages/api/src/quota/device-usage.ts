// Upstream: pkg/quota/v1/evaluator/core/resource_claims.go.
import type { ResourceClaim } from '../generated/types.ts';
import type { Quantity } from '../quantity/quantity.ts';
import { itemCount, oneItem } from './amounts.ts';

const COUNT = 'count/resourceclaims.resource.k8s.io';
const CLASS_SUFFIX = '.deviceclass.resource.k8s.io/devices';
/** allocationMode All is charged as the most devices that one claim can hold. */
const DEVICES_MAX = 32;

interface DeviceRequest {
  readonly deviceClassName: string;
  readonly allocationMode?: string;
  readonly count?: number | bigint;
}

export function isDeviceQuotaName(name: string): boolean {
  return name === COUNT || name.endsWith(CLASS_SUFFIX);
}

/**
 * The claim itself, and the devices that it may get of each class. Of `firstAvailable` subrequests the largest counts.
 */
export function deviceUsage({ spec }: ResourceClaim): ReadonlyMap<string, Quantity> {
  const devices = new Map<string, number>();
  for (const { exactly, firstAvailable = [] } of spec?.devices?.requests ?? []) {
    const largest = new Map<string, number>();
    for (const request of exactly === undefined ? firstAvailable : [exactly]) {
      const name = request.deviceClassName;
      largest.set(name, Math.max(largest.get(name) ?? 0, chargedCount(request)));
    }
    for (const [name, count] of largest) {
      devices.set(name, (devices.get(name) ?? 0) + count);
    }
  }
  return new Map([
    [COUNT, oneItem],
    ...[...devices].map(([name, count]) => [`${name}${CLASS_SUFFIX}`, itemCount(count)] as const),
  ]);
}

function chargedCount({ allocationMode, count = 1 }: DeviceRequest): number {
  return allocationMode === 'All' ? DEVICES_MAX : Number(count);
}
