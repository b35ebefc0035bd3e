import type { Lease } from '@wherry/api';
import type { HeartbeatView, ObjectMap } from '../view/view.ts';
import { keyOf, type Objects } from './record.ts';

/** A kubelet renews its Lease four times in the Lease's duration. */
const RENEWALS_PER_DURATION = 4;

/**
 * The last heartbeat of each node that has a card, by its name.
 * @param heardMs when the console saw each Lease change, by its key. A Lease's own time is that of its node's clock
 */
export function heartbeatsOf(
  { nodes, dense }: ObjectMap,
  objects: Objects,
  heardMs: ReadonlyMap<string, number>,
): Readonly<Record<string, HeartbeatView>> {
  const entries = (dense ? [] : nodes).flatMap(({ name }) => {
    const key = keyOf('leases.coordination.k8s.io', 'kube-node-lease', name);
    const { renewTime, leaseDurationSeconds } = (JSON.parse(objects.get(key)?.json ?? '{}') as Lease).spec ?? {};
    if (renewTime === undefined || leaseDurationSeconds === undefined) {
      return [];
    }
    const everyMs = (leaseDurationSeconds * 1000) / RENEWALS_PER_DURATION;
    return [[name, { atMs: heardMs.get(key) ?? Date.parse(renewTime), everyMs }] as const];
  });
  return Object.fromEntries(entries);
}
