import type { ActiveFault } from '@wherry/daemon';
import type { LabCluster } from '../cluster/lab-cluster.ts';
import type { LimitStep } from '../faults/limits.ts';
import { beginLoss, endLoss } from '../faults/packet-loss.ts';
import type { FaultStep, PodStep } from '../faults/plan.ts';

/**
 * What fault steps act on. Every environment can kill and pause processes; the rest only where its planner uses them.
 */
export interface FaultTarget
  extends Pick<LabCluster, 'kill' | 'start' | 'pause' | 'resume'>,
    Partial<Pick<LabCluster, 'readdress' | 'killNode' | 'startNode' | 'plug' | 'inject' | 'withdraw'>> {
  /** Kills a daemon together with its machine. `start` undoes it. */
  powerOff?(member: string): Promise<void>;
  killEngine?(): Promise<void>;
  /** Does nothing if the engine is running. */
  startEngine?(): Promise<void>;
  /** Runs `nft` in a member's network namespace. Does nothing if the namespace is gone. */
  nft?(member: string, script: string): Promise<void>;
  limit?(step: LimitStep): Promise<void>;
  /** Does nothing if the limit was never set. */
  endLimit?(step: LimitStep): Promise<void>;
  breakPod?(step: PodStep, forMs: number): Promise<void>;
  /** Does nothing if the pod is gone. */
  restorePod?(step: PodStep): Promise<void>;
}

/** A performed step, with the data needed to undo it. */
export interface DoneStep {
  readonly step: FaultStep;
  /** The ID of a fault injected into a daemon. */
  readonly id?: string;
}

export async function perform(cluster: FaultTarget, step: FaultStep, owner: string, forMs: number): Promise<DoneStep> {
  switch (step.act) {
    case 'kill':
      await cluster.kill(step.member);
      return { step };
    case 'move':
      await cluster.kill(step.member);
      await required(cluster.readdress)(step.member);
      return { step };
    case 'powerOff':
      if (cluster.powerOff === undefined) throw new Error('Only a simulated daemon can lose power: use "kill"');
      await cluster.powerOff(step.member);
      return { step };
    case 'pause':
      await cluster.pause(step.member);
      return { step };
    case 'killNode':
      await required(cluster.killNode)(step.node);
      return { step };
    case 'unplug':
      await required(cluster.plug)(step.node, false);
      return { step };
    case 'killEngine':
      await required(cluster.killEngine)();
      return { step };
    case 'lose':
      await required(cluster.nft)(step.member, beginLoss(step.loss, forMs));
      return { step };
    case 'pausePod':
    case 'unplugPod':
    case 'slowPod':
      await required(cluster.breakPod)(step, forMs);
      return { step };
    case 'limit':
      await required(cluster.limit)(step);
      return { step };
    case 'inject':
      return { step, id: await required(cluster.inject)(step.member, step.fault, owner, forMs) };
  }
}

/**
 * An injected fault ends with its daemon's process, although the partition or the disk that it stands for would not.
 * So a daemon that is restarted after a back-off gets it again.
 * @returns the fault's steps, with the new IDs
 */
export async function injectAgain(
  cluster: FaultTarget,
  steps: readonly DoneStep[],
  member: string,
  owner: string,
  forMs: number,
): Promise<readonly DoneStep[]> {
  const again: DoneStep[] = [];
  for (const done of steps) {
    const isOwn = done.step.act === 'inject' && done.step.member === member;
    again.push(isOwn ? await perform(cluster, done.step, owner, forMs) : done);
  }
  return again;
}

/**
 * The column HITS of `fault list`: `-` for a fault that counts none, and with `+` if a daemon's count is missing.
 * @param faultsOf what a daemon reports; nothing if it does not answer
 */
export function describeHits(
  steps: readonly DoneStep[],
  faultsOf: (member: string) => readonly ActiveFault[] | undefined,
): string {
  if (steps.some(({ step }) => step.act !== 'inject' || step.fault.kind === 'clock')) return '-';
  const counts = steps.map(({ step, id }) =>
    'member' in step ? faultsOf(step.member)?.find((fault) => fault.id === id)?.hits : undefined,
  );
  const total = counts.reduce((sum: number, count) => sum + (count ?? 0), 0);
  return counts.includes(undefined) ? `${total}+` : String(total);
}

/** Reverts a step. Safe to call even if the step never ran. */
export async function undo(cluster: FaultTarget, { step, id }: DoneStep): Promise<void> {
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
      if (id !== undefined) await required(cluster.withdraw)(step.member, id);
      // Some disk faults make the store exit.
      if (step.fault.kind === 'disk') await cluster.start(step.member);
  }
}

function required<T>(operation: T | undefined): T {
  if (operation === undefined) throw new Error('A fault step was planned that this environment does not support');
  return operation;
}
