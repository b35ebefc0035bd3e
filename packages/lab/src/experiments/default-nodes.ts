import { allSteps, type Step } from './experiment.ts';

/** An experiment gets this many nodes if it waits for pods to run and does not say on how many nodes. */
export const DEFAULT_NODES = 3;

/** Whether the steps can pass only on a cluster that begins with nodes. */
export function needsNodes(steps: readonly Step[]): boolean {
  const all = allSteps(steps);
  return all.some(needsRunningPods) && !all.some(makesNodes);
}

function needsRunningPods(step: Step): boolean {
  switch (step.kind) {
    case 'load':
    case 'traffic':
      return true;
    case 'run':
      return !step.fails && /^(rollout status|wait .*condition=(available|ready|complete))\b/i.test(step.command);
    case 'until':
    case 'assert': {
      const { condition } = step;
      if (condition.kind === 'pods') {
        return condition.ready > 0;
      }
      // The endpoints of that Service are the API servers.
      return condition.kind === 'endpoints' && condition.count > 0 && condition.endpoints !== 'default/kubernetes';
    }
    default:
      return false;
  }
}

function makesNodes(step: Step): boolean {
  if (step.kind === 'apply') {
    return step.objects.some(({ kind }) => kind === 'Node');
  }
  return step.kind === 'run' && /^up .*nodes\b/.test(step.command);
}
