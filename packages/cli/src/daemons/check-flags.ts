import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { type Context, shellWord } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { daemonEnvironment, daemonProgram } from './start.ts';

/**
 * Runs a daemon with `--check-flags`, which validates its flags and exits. Upstream's programs parse theirs before they
 * print their version.
 * @returns its warnings about settings that have no effect
 * @throws Failure with its errors
 */
export async function tryFlags(context: Context, { kind, flags, official }: DaemonSpec): Promise<readonly string[]> {
  // The script that starts it is not written yet. It reports a wrong flag at its start.
  if (official !== undefined && kind === 'kubelet') {
    return [];
  }
  const args = official ? [...flags, '--version'] : [await daemonProgram(context, kind), ...flags, '--check-flags'];
  try {
    const { stdout } = await promisify(execFile)(official?.path ?? context.node, args, {
      env: daemonEnvironment(context),
      signal: context.signal,
    });
    return official ? [] : stdout.split('\n').filter((line) => line !== '');
  } catch (error) {
    context.signal.throwIfAborted();
    const { stderr = '' } = error as { readonly stderr?: string };
    const lines = stderr.split('\n').filter((line) => line !== '' && !line.startsWith('See '));
    // Upstream's programs print their usage too.
    const problems = official ? lines.filter((line) => /^(Error:|flag |invalid )/.test(line)) : lines;
    if (problems.length === 0) {
      throw error;
    }
    throw new Failure(
      `${problems.join('; ')}. Nothing was changed; "${official ? shellWord(official.path) : `wherry daemon exec ${kind}`} --help" lists its flags`,
    );
  }
}
