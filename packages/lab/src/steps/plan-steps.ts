import type { Random } from '@wherry/daemon';
import { type Step, timeFor } from '../experiments/experiment.ts';

/** Resolves random waits and profile times up front, so that a seed gives the same plan whatever the cluster does. */
export function planSteps(steps: readonly Step[], profile: 'upstream' | 'fast', random: Random): readonly Step[] {
  return steps.map((step) => {
    if (step.kind === 'parallel') {
      return { ...step, branches: step.branches.map((branch) => planSteps(branch, profile, random)) };
    }
    if (step.kind === 'assert') {
      return { ...step, forMs: timeFor(step.forMs, profile) };
    }
    if (step.kind !== 'wait') {
      return step;
    }
    const ms = Math.round(step.fromMs + random.next() * (step.toMs - step.fromMs));
    return { ...step, fromMs: ms, toMs: ms };
  });
}
