import { type DeviceClass, type DeviceTaintRule, objectKey, type ResourceSlice, type Stored } from '@wherry/api';
import { type Claim, type DeviceView, exclusiveDeviceIds, poolIdOf } from '../devices/device-view.ts';
import { cachingSelect } from '../devices/selectors.ts';

/** A DeviceView of the given objects. */
export function devicesOf(
  claims: readonly Claim[] = [],
  slices: readonly Stored<ResourceSlice>[] = [],
  classes: readonly DeviceClass[] = [],
  taintRules: readonly DeviceTaintRule[] = [],
): DeviceView {
  const inUse = new Set(claims.flatMap(exclusiveDeviceIds));
  return {
    isReady: true,
    revision: 0,
    claim: (key) => claims.find((claim) => objectKey(claim) === key),
    isAllocating: () => false,
    isInUse: (id) => inUse.has(id),
    deviceClass: (name) => classes.find((one) => objectKey(one) === name),
    slicesFor: () => slices,
    taintRules: () => taintRules,
    slicesOfPool: (id) => slices.filter((slice) => poolIdOf(slice) === id),
    select: cachingSelect(),
  };
}
