import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { describeError, hasCode } from '@wherry/kubectl/failure';

/** The signals that would end this process. Those of job control and of the terminal's size reach the whole group. */
export const passedSignals = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM', 'SIGUSR1', 'SIGUSR2'] as const;

/** Exit codes are those of a POSIX shell. */
export const exitCodeOf = (signal: NodeJS.Signals): number => 128 + constants.signals[signal];
const NOT_EXECUTABLE = 126;
const NOT_FOUND = 127;

/**
 * A user's command that shares this process's standard streams and process group, so that the terminal and job control
 * work as if the shell had started it.
 *
 * It therefore gets a signal to the group (Ctrl-C, `kill -- -pgid`) by itself, and a second one would make many programs
 * skip their cleanup. Node.js does not tell to whom a signal was sent. So an idle `cat` waits in the same group: if it
 * still echoes, the signal was for this process alone, and must be passed on.
 */
export class ForegroundCommand {
  /** The exit code. */
  readonly ended: Promise<number>;
  #child: ChildProcess | undefined;
  /** Undefined once the command has ended. */
  #witness: Witness | undefined = new Witness();

  /** @param say reports that the command cannot be started */
  constructor(words: readonly string[], environment: NodeJS.ProcessEnv, say: (line: string) => void) {
    const [program = '', ...args] = words;
    const run = async (): Promise<number> => {
      this.#child = spawn(program, args, { env: environment, stdio: 'inherit' });
      const [code, signal] = await once(this.#child, 'exit');
      return code ?? exitCodeOf(signal);
    };
    this.ended = run()
      .catch((error: unknown) => {
        const isMissing = program === '' || hasCode(error, 'ENOENT');
        say(`wherry: Cannot run ${JSON.stringify(program)}: ${isMissing ? 'command not found' : describeError(error)}`);
        return isMissing ? NOT_FOUND : NOT_EXECUTABLE;
      })
      .finally(() => {
        this.#witness?.dismiss();
        this.#witness = undefined;
      });
  }

  /** Undefined if it could not be started. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Sends the command a signal that this process has got, unless the command has got it too. */
  async pass(signal: NodeJS.Signals): Promise<void> {
    const witness = this.#witness;
    if (witness === undefined) {
      return;
    }
    if ((await witness.signalSoFar()) !== signal) {
      this.#child?.kill(signal);
    }
    if (witness.hasEnded && witness === this.#witness) {
      this.#witness = new Witness();
    }
  }
}

/** An idle `cat` in this process group. A signal ends it only if it was sent to the whole group. */
class Witness {
  // SIGQUIT must leave no core file.
  readonly #process = spawn('/bin/sh', ['-c', 'ulimit -c 0; exec cat'], { stdio: ['pipe', 'pipe', 'ignore'] });
  readonly #ended = new Promise<NodeJS.Signals | null>((resolve) => {
    this.#process.on('exit', (_, signal) => resolve(signal)).on('error', () => resolve(null));
  });

  constructor() {
    // A write fails when the process has ended, which `#ended` tells.
    this.#process.stdin.on('error', () => undefined);
  }

  get hasEnded(): boolean {
    return this.#process.signalCode !== null;
  }

  /** @returns the signal that has ended it, or null. With a fatal signal pending it cannot echo. */
  signalSoFar(): Promise<NodeJS.Signals | null> {
    this.#process.stdin.write('\n');
    return Promise.race([this.#ended, once(this.#process.stdout, 'data').then(() => null)]);
  }

  dismiss(): void {
    this.#process.stdin.end();
  }
}
