// The command `wherry`.
//
// The problem. One command creates and breaks clusters, and has all of kubectl's commands too. It runs hundreds of
// times in a script, so it cannot load all of that at each start.
//
// The idea. This file reads the arguments and the environment, and builds a `Context` of the real terminal, clock and
// files. program.ts defines only names, flags and help, and a command loads its implementation when it runs.
//
// The invariant. A command reaches the host only through its `Context`, and removes only what a record shows to be
// Wherry's.

import { realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { type Context, checkFormat, layoutAt, VISIT_VARIABLE } from '@wherry/clusters/home';
import { systemClock, systemRandom } from '@wherry/daemon';
import { CommandError, nodeMachine, normalizeArguments, processTerminal, takeKubercFlag } from '@wherry/kubectl';
import { Exit, Failure } from '@wherry/kubectl/failure';
import { DEFAULT_CLUSTER } from '@wherry/presets';
import { takesClusterName } from './clusters/choosing-a-cluster.ts';
import { withPreferences } from './commands/preferences.ts';
import { fitError } from './context/columns.ts';
import { failureText } from './context/failure-text.ts';
import { adviceForHabit } from './context/habits.ts';
import { rejectCopy } from './daemons/origin.ts';
import { createProgram } from './program.ts';

/** The conventional exit code after SIGINT. */
const INTERRUPTED = 130;

const interruption = new AbortController();
function interrupt(): void {
  if (interruption.signal.aborted) {
    process.exit(INTERRUPTED);
  }
  interruption.abort(new Failure('interrupted'));
}
for (const name of ['SIGINT', 'SIGTERM'] as const) {
  process.on(name, interrupt);
}

const terminal = processTerminal();
const home = resolve(process.env['WHERRY_HOME'] ?? join(homedir(), '.wherry'));
/** The cluster that the command has turned to, for the hints in its error. */
let cluster = DEFAULT_CLUSTER;
/** Set for the command of a step that `wherry lab run` plays on a cluster which it did not make. */
const visit = process.env[VISIT_VARIABLE];
const context: Context = {
  // The file that Node was started with is three folders below the root, in a checkout and in a release.
  root: resolve(realpathSync(process.argv[1] ?? import.meta.filename), '../../../..'),
  home,
  ...takeKubercFlag(process.argv.slice(2)),
  environment: process.env,
  terminal,
  clock: systemClock,
  random: systemRandom,
  signal: interruption.signal,
  checkClusterFormat: checkFormat,
  checkKubeconfig(path) {
    if (basename(path) !== 'kubeconfig') {
      return;
    }
    const layout = layoutAt(dirname(resolve(path)));
    if (dirname(layout.folder) === home) {
      cluster = layout;
    }
    rejectCopy(layout);
  },
  machine: visit === undefined ? nodeMachine : { ...nodeMachine, connect: connectInVisit(visit) },
  userId: process.getuid?.(),
  platform: process.platform,
  pid: process.pid,
  node: process.execPath,
  takeSignals(names, handler) {
    interruption.signal.throwIfAborted();
    for (const name of names) {
      process.on(name, handler);
      process.off(name, interrupt);
    }
  },
};

// An example is a write to standard output on a full disk.
process.on('uncaughtException', (error) => process.exit(report(error)));
// Failures are reported on standard error, so there is nowhere to report one of its own.
process.stderr.on('error', () => undefined);

try {
  const { words } = context;
  // This is not a commander option, which would also match in the arguments of "exec" and "daemon exec".
  if (words[0] === '--version') {
    const { describeCommit, releaseVersion } = await import('./bundles/release-version.ts');
    const release = releaseVersion(context.root);
    terminal.out(`wherry v${release.version} (${describeCommit(release)})`);
  } else {
    const program = createProgram(context).hook('preAction', (_, action) => {
      if (takesClusterName(action)) {
        cluster = { name: action.opts()['name'] };
      }
    });
    const preferred = await withPreferences(context, words, program);
    const run = () => program.parseAsync(normalizeArguments(preferred, program), { from: 'user' });
    await (visit === undefined
      ? run()
      : (await import('@wherry/clusters/lab')).noteDaemons(
          (await import('./clusters/for-lab.ts')).labContext(context),
          visit,
          run,
        ));
  }
} catch (error) {
  process.exitCode = report(error);
}

function connectInVisit(folder: string): Context['machine']['connect'] {
  return async (...given) => {
    const { connectWithJournal } = await import('@wherry/clusters/lab');
    return connectWithJournal(context, folder, ...given);
  };
}

/**
 * Prints why the command failed.
 * @returns its exit code
 */
function report(error: unknown): number {
  if (error instanceof Exit) {
    return error.code;
  }
  const isInterrupted = interruption.signal.aborted;
  const text = isInterrupted ? 'wherry: interrupted' : failureText(error, cluster);
  // The errors of kubectl's commands stay as kubectl prints them.
  terminal.err(text.startsWith('wherry: ') ? fitError(context, text) : text);
  const advice = error instanceof CommandError ? adviceForHabit(context.words) : undefined;
  if (advice !== undefined) {
    terminal.err(fitError(context, advice));
  }
  return isInterrupted ? INTERRUPTED : 1;
}
