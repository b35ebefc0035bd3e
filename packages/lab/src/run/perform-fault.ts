import type { Cluster } from '../cluster/cluster.ts';
import { beginLoss, endLoss } from '../faults/packet-loss.ts';
import type { FaultStep } from '../faults/plan.ts';

type Target = Pick<Cluster, 'kill' | 'start' | 'pause' | 'resume'> & Partial<Cluster>;

/** The fault must be in the cluster's record already. */
export async function perform(cluster: Target, step: FaultStep, forMs: number): Promise<void> {
  switch (step.act) {
    case 'kill':
      return cluster.kill(step.member);
    case 'move':
      await cluster.kill(step.member);
      return required(cluster.readdress)(step.member);
    case 'powerOff':
      if (cluster.powerOff === undefined) {
        throw new Error('Only a simulated daemon can lose power: use "kill"');
      }
      return cluster.powerOff(step.member);
    case 'pause':
      return cluster.pause(step.member);
    case 'killNode':
      await required(cluster.killNode)(step.node);
      return;
    case 'unplug':
      return required(cluster.plug)(step.node, false);
    case 'killEngine':
      return required(cluster.killEngine)();
    case 'lose':
      return required(cluster.nft)(step.member, beginLoss(step.loss, forMs));
    case 'pausePod':
    case 'unplugPod':
    case 'slowPod':
      return required(cluster.breakPod)(step, forMs);
    case 'limit':
      return required(cluster.limit)(step);
    case 'inject':
      return required(cluster.refreshFaults)(step.member);
  }
}

/**
 * Reverts a step of a fault that is not in force any more. Safe to call even if the step never ran. A daemon that
 * another fault keeps down is not started.
 * @param inForce the steps of the other faults
 */
export async function undo(cluster: Target, step: FaultStep, inForce: readonly FaultStep[]): Promise<void> {
  if (inForce.some((other) => isSameOutage(step, other))) {
    return;
  }
  switch (step.act) {
    case 'kill':
    case 'move':
    case 'powerOff':
      await cluster.start(step.member);
      return;
    case 'pause':
      return cluster.resume(step.member);
    case 'killNode':
      return required(cluster.startNode)(step.node);
    case 'unplug':
      return required(cluster.plug)(step.node, true);
    case 'killEngine':
      return required(cluster.startEngine)();
    case 'lose':
      return required(cluster.nft)(step.member, endLoss(step.loss));
    case 'pausePod':
    case 'unplugPod':
    case 'slowPod':
      return required(cluster.restorePod)(step);
    case 'limit':
      return required(cluster.endLimit)(step);
    case 'inject':
      await required(cluster.refreshFaults)(step.member);
      // These faults may have made the store exit.
      if (step.fault.kind === 'disk' && step.fault.effect !== 'slow') {
        await cluster.start(step.member);
      }
  }
}

/** Whether undoing one of the steps would undo both. */
function isSameOutage(step: FaultStep, other: FaultStep): boolean {
  if (step.act !== other.act) {
    return false;
  }
  if ('node' in step && 'node' in other) {
    return step.node === other.node;
  }
  return (
    ['kill', 'pause', 'killEngine'].includes(step.act) &&
    'member' in step &&
    'member' in other &&
    step.member === other.member
  );
}

function required<T>(operation: T | undefined): T {
  if (operation === undefined) {
    throw new Error('A fault step was planned that this cluster does not support');
  }
  return operation;
}
