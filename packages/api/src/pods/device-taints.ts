// Upstream: k8s.io/dynamic-resource-allocation/resourceslice/tracker/tracker.go, applyPatches.
import type { DeviceTaintRule } from '../generated/types.ts';

export interface DeviceName {
  readonly driver: string;
  readonly pool: string;
  readonly device: string;
}

/** A rule without a selector taints no device, and one with an empty selector taints all. */
export function ruleTaintsDevice({ spec: { deviceSelector } }: DeviceTaintRule, name: DeviceName): boolean {
  const fields = ['driver', 'pool', 'device'] as const;
  return (
    deviceSelector !== undefined && fields.every((field) => (deviceSelector[field] ?? name[field]) === name[field])
  );
}
