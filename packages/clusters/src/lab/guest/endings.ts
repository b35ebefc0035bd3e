import { spawn } from 'node:child_process';
import { Failure } from '@wherry/kubectl/failure';
import type { LabContext } from '../../lab-host/lab-context.ts';

/** Does nothing if it gets a line. Its input ends without one if this process is killed. */
const WATCHER_SCRIPT = 'read -r _ || exec "$@"';

/**
 * A run on real processes must clean up however it ends. A closed terminal or pipe interrupts the run as Ctrl-C
 * does, and if it is killed, a watcher runs `wherry lab tidy` for this run alone.
 */
export async function withEveryEnding(
  context: LabContext,
  work: (context: LabContext) => Promise<void>,
): Promise<void> {
  const closed = new AbortController();
  // A closed terminal sends its signal twice, so the second does not end the process as a second Ctrl-C does.
  const interrupt = () => closed.abort(new Failure('interrupted'));
  context.takeSignals(['SIGHUP', 'SIGQUIT'], interrupt);
  context.terminal.onClosed?.(interrupt);

  const watcher = spawn(
    '/bin/sh',
    ['-c', WATCHER_SCRIPT, 'sh', context.node, context.programs.commandLineFile, 'lab', 'tidy', `--of=${context.pid}`],
    {
      detached: true,
      // The watcher prints to the run's own stderr, so a reader of that pipe waits until the watcher has ended.
      stdio: ['pipe', 'ignore', 'inherit'],
      env: { ...context.environment, WHERRY_HOME: context.home },
    },
  );
  const complain = (error: Error) =>
    context.terminal.err(`If this run is killed, only "wherry lab tidy" will clean up: ${error.message}`);
  watcher.on('error', complain);
  watcher.stdin.on('error', complain);
  try {
    await work({ ...context, signal: AbortSignal.any([context.signal, closed.signal]) });
  } catch (error) {
    throw closed.signal.aborted ? closed.signal.reason : error;
  } finally {
    watcher.stdin.end('\n');
  }
}
