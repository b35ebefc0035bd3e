// Upstream: k8s.io/dynamic-resource-allocation/structured/internal/stable/pools_stable.go, GatherPools.
import {
  type Device,
  type DeviceTaintRule,
  type Node,
  nodeSelectorMatches,
  type ResourceSlice,
  ruleTaintsDevice,
  type Stored,
} from '@wherry/api';
import { byBytes } from '@wherry/formats';
import { type DeviceView, poolIdOf } from './device-view.ts';

export interface Offer {
  /** `driver/pool/device`. */
  readonly id: string;
  readonly device: Device;
  /** The device's own taints, and those of the DeviceTaintRules that select it. */
  readonly taints: NonNullable<Device['taints']>;
  readonly slice: ResourceSlice;
}

export interface NodeDevices {
  /** The devices of the usable pools, ordered by pool, slice and position. */
  readonly offers: readonly Offer[];
  /** Pools that lack a slice of their newest generation, or that have a device name twice. */
  readonly unusable: readonly { readonly id: string; readonly state: 'being updated' | 'invalid' }[];
}

/** The devices that a node can reach. Only the newest generation of each pool counts. */
export function devicesOn(node: Stored<Node>, view: DeviceView): NodeDevices {
  const reaches = ({ spec }: ResourceSlice): boolean =>
    spec.nodeName === node.metadata.name ||
    spec.allNodes === true ||
    (spec.nodeSelector !== undefined && nodeSelectorMatches(spec.nodeSelector, node));
  const rules = view.taintRules();
  const offers: Offer[] = [];
  const unusable: NodeDevices['unusable'][number][] = [];
  for (const id of [...new Set(view.slicesFor(node.metadata.name).filter(reaches).map(poolIdOf))].sort()) {
    const all = view.slicesOfPool(id);
    const generation = all.reduce((newest, { spec }) => Math.max(newest, Number(spec.pool.generation)), 0);
    const current = all.filter(({ spec }) => Number(spec.pool.generation) === generation);
    const reached = current.filter(reaches).sort((a, b) => byBytes(a.metadata.name, b.metadata.name));
    if (reached.length === 0) {
      continue;
    }
    const names = current.flatMap(({ spec }) => (spec.devices ?? []).map(({ name }) => name));
    if (Number(current[0]?.spec.pool.resourceSliceCount) !== current.length) {
      unusable.push({ id, state: 'being updated' });
    } else if (new Set(names).size < names.length) {
      unusable.push({ id, state: 'invalid' });
    } else {
      for (const slice of reached) {
        for (const device of slice.spec.devices ?? []) {
          if (!needsAbsentFeature(device)) {
            offers.push({ id: `${id}/${device.name}`, device, taints: taintsOf(device, slice, rules), slice });
          }
        }
      }
    }
  }
  return { offers, unusable };
}

function taintsOf(
  { name, taints = [] }: Device,
  { spec }: ResourceSlice,
  rules: readonly DeviceTaintRule[],
): Offer['taints'] {
  const selecting = rules.filter((rule) =>
    ruleTaintsDevice(rule, { driver: spec.driver, pool: spec.pool.name, device: name }),
  );
  return [...taints, ...selecting.map((rule) => rule.spec.taint)];
}

/** Upstream skips these while DRAPartitionableDevices and DRADeviceBindingConditions are off. */
function needsAbsentFeature({ consumesCounters = [], bindingConditions = [] }: Device): boolean {
  return consumesCounters.length > 0 || bindingConditions.length > 0;
}
