import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context.ts';
import type { DaemonSpec } from './spec.ts';
import { daemonEnvironment, daemonProgram } from './start.ts';

/** Has a daemon's program read its command line without starting. @throws Failure with its complaints */
export async function tryFlags(context: Context, { kind, flags }: DaemonSpec): Promise<void> {
  const words = [await daemonProgram(context, kind), ...flags, '--check-flags'];
  try {
    await promisify(execFile)(context.node, words, { env: daemonEnvironment(context), signal: context.signal });
  } catch (error) {
    context.signal.throwIfAborted();
    const { stderr = '' } = error as { readonly stderr?: string };
    const problems = stderr.split('\n').filter((line) => line !== '' && !line.startsWith('See '));
    if (problems.length === 0) throw error;
    throw new Failure(
      `${problems.join('; ')}. Nothing was changed; "wherry daemon exec ${kind} --help" lists its flags`,
    );
  }
}
