import type { LabCluster } from '../cluster/lab-cluster.ts';
import type { LimitStep } from '../faults/limits.ts';
import { beginLoss, endLoss, type PacketLoss } from '../faults/packet-loss.ts';
import type { FaultStep, PodStep } from '../faults/plan.ts';

/**
 * What fault steps act on. Every environment can kill and pause processes; the rest only where its planner uses them.
 */
export interface FaultTarget
  extends Pick<LabCluster, 'kill' | 'start' | 'pause' | 'resume'>,
    Partial<Pick<LabCluster, 'readdress' | 'killNode' | 'startNode' | 'plug'>> {
  /** Makes a daemon read the record of faults again. One that does not run reads it when it starts. */
  refreshFaults?(member: string): Promise<void>;
  /** Kills a daemon together with its machine. `start` undoes it. */
  powerOff?(member: string): Promise<void>;
  killEngine?(): Promise<void>;
  /** Does nothing if the engine is running. */
  startEngine?(): Promise<void>;
  /** Runs `nft` in a member's network namespace. Does nothing if the namespace is gone. */
  nft?(member: string, script: string): Promise<void>;
  /** How many packets a step has dropped; undefined if that is not known. */
  countLoss?(loss: PacketLoss): Promise<number | undefined>;
  limit?(step: LimitStep): Promise<void>;
  /** Does nothing if the limit was never set. */
  endLimit?(step: LimitStep): Promise<void>;
  breakPod?(step: PodStep, forMs: number): Promise<void>;
  /** Does nothing if the pod is gone. */
  restorePod?(step: PodStep): Promise<void>;
}

/** The fault must be in the cluster's record already. */
export async function perform(cluster: FaultTarget, step: FaultStep, forMs: number): Promise<void> {
  switch (step.act) {
    case 'kill':
      return cluster.kill(step.member);
    case 'move':
      await cluster.kill(step.member);
      return required(cluster.readdress)(step.member);
    case 'powerOff':
      if (cluster.powerOff === undefined) throw new Error('Only a simulated daemon can lose power: use "kill"');
      return cluster.powerOff(step.member);
    case 'pause':
      return cluster.pause(step.member);
    case 'killNode':
      return required(cluster.killNode)(step.node);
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
export async function undo(cluster: FaultTarget, step: FaultStep, inForce: readonly FaultStep[]): Promise<void> {
  if (inForce.some((other) => isSameOutage(step, other))) return;
  switch (step.act) {
    case 'kill':
    case 'move':
    case 'powerOff':
      return cluster.start(step.member);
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
      if (step.fault.kind === 'disk' && step.fault.effect !== 'slow') await cluster.start(step.member);
  }
}

/** Whether undoing one of the steps would undo both. */
function isSameOutage(step: FaultStep, other: FaultStep): boolean {
  if (step.act !== other.act) return false;
  if ('node' in step && 'node' in other) return step.node === other.node;
  return (
    ['kill', 'pause', 'killEngine'].includes(step.act) &&
    'member' in step &&
    'member' in other &&
    step.member === other.member
  );
}

function required<T>(operation: T | undefined): T {
  if (operation === undefined) throw new Error('A fault step was planned that this environment does not support');
  return operation;
}
