import type { Context } from './context.ts';

/** The environment of a command that is a step of an experiment. */
export const EXPERIMENT_STEP = { WHERRY_EXPERIMENT_STEP: 'true' } as const;

/** An experiment measures how the daemons return, so its `up` only stops and starts them, and hastens nothing. */
export function isExperimentStep({ environment }: Pick<Context, 'environment'>): boolean {
  return environment['WHERRY_EXPERIMENT_STEP'] === EXPERIMENT_STEP.WHERRY_EXPERIMENT_STEP;
}
