// Gives the experiments of `own-service` this machine's files.

import { nodeMachine } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { NoAnswer, type OwnService, type OwnServiceOptions, playOwnService, type RunResult } from '@wherry/lab';
import type { LabContext } from '../../lab-host/lab-context.ts';

/** @throws Failure for a mistake in the manifests */
export async function answerOf(
  context: LabContext,
  own: OwnService,
  isSimulated: boolean,
  options: Pick<OwnServiceOptions, 'parallel' | 'isGuest' | 'play' | 'onProgress'>,
): Promise<RunResult> {
  const simulation = isSimulated ? await context.programs.simulation() : undefined;
  const readSource: OwnServiceOptions['readSource'] = (source, recursive) =>
    nodeMachine.readSource(source, recursive, context.environment);
  try {
    const whatIsNotSimulated = simulation?.whatALoadLacks;
    return await playOwnService(own, { ...options, readSource, whatIsNotSimulated });
  } catch (error) {
    throw error instanceof NoAnswer ? new Failure(error.message) : error;
  }
}
