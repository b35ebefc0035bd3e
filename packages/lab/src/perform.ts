import type { LabCluster } from './cluster.ts';
import { beginLoss, endLoss } from './faults/packet-loss.ts';
import type { FaultStep } from './faults/plan.ts';

/** What steps are done to. Processes can be broken everywhere; of the rest a place has what its plans ask for. */
export interface Breakable
  extends Pick<LabCluster, 'kill' | 'start' | 'pause' | 'resume'>,
    Partial<Pick<LabCluster, 'readdress' | 'killNode' | 'startNode' | 'plug' | 'inject' | 'withdraw'>> {
  killEngine?(): Promise<void>;
  /** Does nothing where it runs. */
  startEngine?(): Promise<void>;
  /** Runs `nft` in a member's network; does nothing when that is gone. */
  nft?(member: string, script: string): Promise<void>;
}

/** A step that has been done, with what undoing it needs. */
export interface DoneStep {
  readonly step: FaultStep;
  /** Of a fault inside a daemon. */
  readonly id?: string;
}

export async function perform(cluster: Breakable, step: FaultStep, owner: string, forMs: number): Promise<DoneStep> {
  switch (step.act) {
    case 'kill':
      await cluster.kill(step.member);
      return { step };
    case 'move':
      await cluster.kill(step.member);
      await able(cluster.readdress)(step.member);
      return { step };
    case 'pause':
      await cluster.pause(step.member);
      return { step };
    case 'killNode':
      await able(cluster.killNode)(step.node);
      return { step };
    case 'unplug':
      await able(cluster.plug)(step.node, false);
      return { step };
    case 'killEngine':
      await able(cluster.killEngine)();
      return { step };
    case 'lose':
      await able(cluster.nft)(step.member, beginLoss(step.loss, forMs));
      return { step };
    case 'inject':
      return { step, id: await able(cluster.inject)(step.member, step.fault, owner, forMs) };
  }
}

/** Puts things back as they were, whether or not the fault ever came to be. */
export async function undo(cluster: Breakable, { step, id }: DoneStep): Promise<void> {
  switch (step.act) {
    case 'kill':
    case 'move':
      return cluster.start(step.member);
    case 'pause':
      return cluster.resume(step.member);
    case 'killNode':
      return able(cluster.startNode)(step.node);
    case 'unplug':
      return able(cluster.plug)(step.node, true);
    case 'killEngine':
      return able(cluster.startEngine)();
    case 'lose':
      return able(cluster.nft)(step.member, endLoss(step.loss));
    case 'inject':
      if (id !== undefined) await able(cluster.withdraw)(step.member, id);
      // Some disks' faults end their store.
      if (step.fault.kind === 'disk') await cluster.start(step.member);
  }
}

function able<T>(ability: T | undefined): T {
  if (ability === undefined) throw new Error('A step was planned for a place where it cannot be done');
  return ability;
}
