import type { ResourceClaim } from '../generated/types.ts';
import type { Quantity } from '../quantity/quantity.ts';
import { itemCount, oneItem } from './amounts.ts';

const COUNT = 'count/resourceclaims.resource.k8s.io';
const classSuffix = '.deviceclass.resource.k8s.io/devices';
/** Who asks for all devices may get as many as one claim can hold. */
const devicesMax = 32;

interface Asked {
  readonly deviceClassName: string;
  readonly allocationMode?: string;
  readonly count?: number | bigint;
}

export function isDeviceQuotaName(name: string): boolean {
  return name === COUNT || name.endsWith(classSuffix);
}

/** The claim itself, and the devices it may get of each class: of alternatives the worst. */
export function deviceUsage({ spec }: ResourceClaim): ReadonlyMap<string, Quantity> {
  const devices = new Map<string, number>();
  for (const { exactly, firstAvailable = [] } of spec?.devices?.requests ?? []) {
    const worst = new Map<string, number>();
    for (const asked of exactly === undefined ? firstAvailable : [exactly]) {
      const name = asked.deviceClassName;
      worst.set(name, Math.max(worst.get(name) ?? 0, countOf(asked)));
    }
    for (const [name, count] of worst) devices.set(name, (devices.get(name) ?? 0) + count);
  }
  return new Map([
    [COUNT, oneItem],
    ...[...devices].map(([name, count]) => [`${name}${classSuffix}`, itemCount(count)] as const),
  ]);
}

function countOf({ allocationMode, count = 1 }: Asked): number {
  return allocationMode === 'All' ? devicesMax : Number(count);
}
