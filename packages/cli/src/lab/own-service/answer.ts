// Gives the experiments of `own-service` this machine's files, and hides the Secrets in their answer.
import { nodeMachine } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import {
  NoAnswer,
  type OwnService,
  type OwnServiceOptions,
  playOwnService,
  type RunResult,
  type SecretValues,
} from '@wherry/lab';
import { loadSimulation } from '../../bundles/simulation.ts';
import type { Context } from '../../context/context.ts';

/** @throws Failure for a mistake in the manifests */
export async function answerOf(
  context: Context,
  own: OwnService,
  secrets: SecretValues,
  isSimulated: boolean,
  options: Pick<OwnServiceOptions, 'parallel' | 'isGuest' | 'play' | 'onProgress'>,
): Promise<RunResult> {
  const simulation = isSimulated ? await loadSimulation(context.root) : undefined;
  const readSource: OwnServiceOptions['readSource'] = async (source, recursive) => {
    const files = await nodeMachine.readSource(source, recursive, context.environment);
    for (const [, content] of files) {
      secrets.learnFile(Buffer.from(content).toString());
    }
    return files;
  };
  try {
    const whatIsNotSimulated = simulation?.whatALoadLacks;
    return secrets.hide(await playOwnService(own, { ...options, readSource, whatIsNotSimulated }));
  } catch (error) {
    throw error instanceof NoAnswer ? new Failure(secrets.hide(error.message)) : error;
  }
}
