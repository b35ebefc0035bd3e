import type { Device, DeviceClass, DeviceTaintRule, ResourceClaim, ResourceSlice, Stored } from '@wherry/api';

export type Claim = Stored<ResourceClaim>;

/** The result of one CEL selector for one device. `cost` is what this call took, in CEL's units. */
export type Selection = { readonly cost: number } & ({ readonly matches: boolean } | { readonly error: string });
export type Select = (expression: string, driver: string, device: Device) => Selection;

/** The objects of resource.k8s.io, with the allocations whose writes are in flight. */
export interface DeviceView {
  /** False until the caches have synced and CEL has been loaded. */
  readonly isReady: boolean;
  /** Changes whenever an answer of this view may have changed. */
  readonly revision: number;
  claim(key: string): Claim | undefined;
  /** Whether this scheduler has chosen devices for the claim that its cache does not show yet. */
  isAllocating(claim: Claim): boolean;
  isInUse(deviceId: string): boolean;
  deviceClass(name: string): DeviceClass | undefined;
  taintRules(): readonly DeviceTaintRule[];
  /** The slices that name the node, and those that name none. */
  slicesFor(nodeName: string): readonly Stored<ResourceSlice>[];
  slicesOfPool(poolId: string): readonly Stored<ResourceSlice>[];
  readonly select: Select;
}

export const poolIdOf = ({ spec }: ResourceSlice): string => `${spec.driver}/${spec.pool.name}`;

/** The devices that an allocation takes from other claims. Admin access takes none. */
export function exclusiveDeviceIds({ status }: Pick<ResourceClaim, 'status'>): readonly string[] {
  const results = status?.allocation?.devices?.results ?? [];
  return results.flatMap(({ driver, pool, device, adminAccess }) => (adminAccess ? [] : `${driver}/${pool}/${device}`));
}
