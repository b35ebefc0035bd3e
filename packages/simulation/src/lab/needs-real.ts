import { allSteps, type Experiment, splitArguments } from '@wherry/lab';
import { whyNotSimulatedFault } from '../cluster/faults.ts';
import { whyNotSimulatedCommand } from '../commands/names.ts';

/** More clients than this measure how the API server copes with load, unless they only wait for events. */
const CLIENTS_MAX = 8;

/** Why an experiment needs real processes, as the end of a sentence; undefined if it can be simulated. */
export function whyNotSimulated({ steps }: Pick<Experiment, 'steps'>): string | undefined {
  const all = allSteps(steps);
  const ownProgram = all.some(({ kind }) => kind === 'traffic') && all.some(hasInlineProgram);
  return (
    all.map(reasonOf).find((reason) => reason !== undefined) ??
    (ownProgram ? 'its traffic needs a program of its own, and simulated pods run only the sample images' : undefined)
  );
}

const hasInlineProgram = (step: Experiment['steps'][number]): boolean =>
  step.kind === 'apply' && /node","(-e|--eval)"/.test(JSON.stringify(step.objects));

function reasonOf(step: Experiment['steps'][number]): string | undefined {
  switch (step.kind) {
    case 'fault':
      return whyNotSimulatedFault(step.request);
    case 'certificate':
      return 'its webhook needs TLS, which simulated connections do not have';
    case 'clients':
      return step.request.clients > CLIENTS_MAX && !step.request.path.includes('watch=true')
        ? 'it overloads a daemon, and computing takes no virtual time'
        : undefined;
    case 'run':
      return commandReason(step.command);
    case 'until':
    case 'assert':
      return 'run' in step.condition ? commandReason(step.condition.run) : undefined;
    default:
      return undefined;
  }
}

function commandReason(command: string): string | undefined {
  const [name = ''] = splitArguments(command);
  return whyNotSimulatedCommand(name);
}
