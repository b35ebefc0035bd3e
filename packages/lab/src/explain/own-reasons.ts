// The parts of a time that are the experiment's own, and so the same on every Kubernetes.
import type { RecordedWait } from '../record/waits.ts';

export const ownReasons = {
  work: 'the daemons answered each other without waiting',
  wait: 'the experiment waited',
  waitInVain: 'the experiment waited in vain for a condition',
  poll: 'until the experiment looked again',
  nextWrite: 'until the next write of the lab',
  fault: 'the fault lasted',
  faults: 'two faults lasted, and each would have sufficed',
  delay: 'the fault delayed it',
} as const;

export function ownWait(
  reason: string,
  setting: string | undefined,
  fromMs: number,
  toMs: number,
  object?: string,
): RecordedWait {
  return { kind: 'delay', reason, setting, lane: 'lab', fromMs, toMs, object };
}
