import { allSteps, type Experiment, hasLimits, isFlood, splitArguments } from '@wherry/lab';
import { whyNotSimulatedFault } from '../cluster/faults.ts';
import { whyNotSimulatedCommand } from '../commands/names.ts';

/** Why an experiment needs real processes, as the end of a sentence; undefined if it can be simulated. */
export function whyNotSimulated({ steps }: Pick<Experiment, 'steps'>): string | undefined {
  const all = allSteps(steps);
  const ownProgram = all.some(({ kind }) => kind === 'traffic') && all.some(hasInlineProgram);
  if (all.some((step) => step.kind === 'clients' && isFlood(step.request)) && !hasLimits(steps))
    return 'it overloads a daemon, whose work takes virtual time only under a fault "limit-cpu" or "limit-memory"';
  const stepReason = all.map(reasonOf).find((reason) => reason !== undefined);
  if (stepReason !== undefined) return stepReason;
  if (ownProgram) return 'its traffic needs a program of its own, and simulated pods run only the sample images';
  return undefined;
}

const hasInlineProgram = (step: Experiment['steps'][number]): boolean =>
  step.kind === 'apply' && /node","(-e|--eval)"/.test(JSON.stringify(step.objects));

function reasonOf(step: Experiment['steps'][number]): string | undefined {
  switch (step.kind) {
    case 'fault':
      return whyNotSimulatedFault(step.request);
    case 'run':
      return commandReason(step.command);
    case 'until':
    case 'assert':
      return step.condition.kind === 'run' ? commandReason(step.condition.run) : undefined;
    default:
      return undefined;
  }
}

function commandReason(command: string): string | undefined {
  const [name = ''] = splitArguments(command);
  return whyNotSimulatedCommand(name);
}
