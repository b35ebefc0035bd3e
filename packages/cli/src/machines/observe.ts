import type { Host } from '../kubeadm/installation.ts';
import { examine, type MachineStatus } from '../kubeadm/observe.ts';
import type { Machine } from './machine.ts';
import type { MachineCluster } from './machine-cluster.ts';

/** Returns the machine as a `Host` that has no power switch. */
export function hostOf({ controlPlanes, record }: MachineCluster, machine: Machine): Host {
  const { name, address, shells } = machine;
  // On bare machines, the user decides which become control planes.
  const isControlPlane = controlPlanes.includes(machine) && !record.bare;
  return { name, address, shells, isControlPlane, state: () => machine.state() };
}

export async function observeMachine(cluster: MachineCluster, machine: Machine): Promise<MachineStatus> {
  const status = await examine(hostOf(cluster, machine));
  cluster.context.signal.throwIfAborted();
  return status;
}
