import { realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { systemClock, systemRandom } from '@wherry/daemon';
import { CommandError, errorText, isServerError, normalizeArguments, processTerminal } from '@wherry/kubectl';
import { describeError, Exit, Failure, isUnreachable, unixSocketOf } from '@wherry/kubectl/failure';
import type { Context } from './context/context.ts';
import { createProgram } from './program.ts';
import { checkFormat } from './state/format-version.ts';

/** The conventional exit code after SIGINT. */
const INTERRUPTED = 130;

const interruption = new AbortController();
for (const name of ['SIGINT', 'SIGTERM'] as const) {
  process.on(name, () => {
    if (interruption.signal.aborted) process.exit(INTERRUPTED);
    interruption.abort(new Failure('interrupted'));
  });
}

const terminal = processTerminal();
const context: Context = {
  // The file that Node was started with is three folders below the root, in a checkout and in a release.
  root: resolve(realpathSync(process.argv[1] ?? import.meta.filename), '../../../..'),
  home: resolve(process.env['WHERRY_HOME'] ?? join(homedir(), '.wherry')),
  environment: process.env,
  terminal,
  clock: systemClock,
  random: systemRandom,
  signal: interruption.signal,
  checkClusterFormat: checkFormat,
  userId: process.getuid?.(),
  platform: process.platform,
  pid: process.pid,
  node: process.execPath,
};

try {
  const words = process.argv.slice(2);
  // Not a commander option, which would also match in the arguments of "exec" and "daemon exec".
  if (words[0] === '--version') {
    const { describeCommit, releaseVersion } = await import('./bundles/release-version.ts');
    const release = releaseVersion(context.root);
    terminal.out(`wherry v${release.version} (${describeCommit(release)})`);
  } else {
    const program = createProgram(context, words);
    await program.parseAsync(normalizeArguments(words, program), { from: 'user' });
  }
} catch (error) {
  if (error instanceof Exit) process.exitCode = error.code;
  else if (interruption.signal.aborted) {
    terminal.err('wherry: interrupted');
    process.exitCode = INTERRUPTED;
  } else {
    const isKubectlError = isServerError(error) || error instanceof CommandError;
    const engine = unixSocketOf(error);
    const isBug = !(error instanceof Failure) && !isKubectlError && !isUnreachable(error) && engine === undefined;
    if (isKubectlError) terminal.err(errorText(error));
    else if (engine !== undefined)
      terminal.err(`wherry: Cannot reach the Docker engine at ${engine}: ${describeError(error)}. See "wherry doctor"`);
    else if (isUnreachable(error))
      terminal.err(`wherry: Cannot reach the API server: ${describeError(error)}. Does it run? See "wherry status"`);
    else terminal.err(`wherry: ${describeError(error)}`);
    if (isBug && error instanceof Error && error.stack !== undefined) terminal.err(error.stack);
    process.exitCode = 1;
  }
}
