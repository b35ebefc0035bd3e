import { type Step, timeFor } from '../experiments/experiment.ts';

interface Times {
  readonly leastMs: number;
  readonly mostMs: number;
}

/** How long these steps wait at least, and how long they may. Commands and requests count as no time. */
export function stepTimes(steps: readonly Step[], profile: 'upstream' | 'fast'): Times {
  const times = steps.map((step) => timesOf(step, profile));
  const sum = (key: keyof Times) => times.reduce((total, each) => total + each[key], 0);
  return { leastMs: sum('leastMs'), mostMs: sum('mostMs') };
}

function timesOf(step: Step, profile: 'upstream' | 'fast'): Times {
  switch (step.kind) {
    case 'wait':
      return { leastMs: step.fromMs, mostMs: step.toMs };
    case 'assert':
      return { leastMs: timeFor(step.forMs, profile), mostMs: timeFor(step.forMs, profile) };
    case 'drain':
      return {
        leastMs: timeFor(step.forMs, profile),
        mostMs: timeFor(step.forMs, profile) + timeFor(step.withinMs, profile),
      };
    case 'until':
      return { leastMs: 0, mostMs: timeFor(step.withinMs, profile) };
    case 'parallel': {
      const branches = step.branches.map((branch) => stepTimes(branch, profile));
      const longest = (key: keyof Times) => Math.max(...branches.map((each) => each[key]));
      return { leastMs: longest('leastMs'), mostMs: longest('mostMs') };
    }
    default:
      return { leastMs: 0, mostMs: 0 };
  }
}
