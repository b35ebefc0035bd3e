import { allSteps, type Experiment, obstacleOn, splitArguments } from '@wherry/lab';
import { commandNames } from '../commands/names.ts';

/** Why an experiment needs real processes, as the end of a sentence; undefined if it can be simulated. */
export function whyNotSimulated({ steps }: Pick<Experiment, 'steps'>): string | undefined {
  const obstacle = obstacleOn('simulation', { steps });
  if (obstacle !== undefined) {
    return obstacle.reason;
  }
  const names = allSteps(steps).flatMap((step) => {
    const source = 'condition' in step && step.condition.kind === 'run' ? step.condition.run : undefined;
    const command = step.kind === 'run' ? step.command : source;
    return command === undefined ? [] : (splitArguments(command)[0] ?? '');
  });
  const unknown = names.find((name) => !commandNames.includes(name));
  return unknown === undefined ? undefined : `a simulated cluster has no command "${unknown}"`;
}
