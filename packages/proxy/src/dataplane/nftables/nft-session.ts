import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { type Clock, type Logger, loadNft, type RunCommand, startProgram } from '@wherry/daemon';

/** Larger transactions get their own `nft -f`, because `nft -i` reads its input byte by byte. */
const INTERACTIVE_BYTES_MAX = 64 * 1024;
/** `nft -i` keeps every line in its history, so the process is replaced before that takes much memory. */
const TRANSACTIONS_PER_PROCESS_MAX = 10_000;
const ANSWER_MS_MAX = 10_000;
const ERROR_TEXT_MAX = 4_000;
/** What nft's line editor prints at its start where no terminal descriptions are installed, as in small images. */
const TERMINAL_WARNING = /^.*\nusing dumb terminal settings\.\n/;

/** nft rejected a transaction. None of its commands took effect. */
class NftError extends Error {
  override readonly name = 'NftError';
  constructor(output: string, commands: readonly string[]) {
    super(
      `nft refused ${commands.length} commands, the first "${commands[0] ?? ''}": ${output.slice(0, ERROR_TEXT_MAX)}`,
    );
  }
}

export interface NftSessionOptions {
  /** Arguments before `nft`, for example `ip netns exec x`. */
  readonly prefix: readonly string[];
  readonly run: RunCommand;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Runs transactions in one long-lived `nft -i`, which is about ten times faster than starting nft for each. nft prints
 * nothing on success, so each transaction is followed by a marker that is not a command. nft's syntax error for the
 * marker shows that the transaction before it has finished.
 */
export class NftSession {
  readonly #options: NftSessionOptions;
  #child: ChildProcessWithoutNullStreams | undefined;
  #transactions = 0;
  #interactive = true;
  #hasAnswered = false;
  #pending: (PromiseWithResolvers<string> & { readonly mark: string }) | undefined;
  #output = '';

  constructor(options: NftSessionOptions) {
    this.#options = options;
  }

  /**
   * Runs the commands as one atomic transaction.
   * @throws when nft rejects them or does not respond
   */
  async transaction(commands: readonly string[]): Promise<void> {
    if (commands.length === 0) {
      return;
    }
    const line = commands.join('; ');
    if (!this.#interactive || line.length > INTERACTIVE_BYTES_MAX) {
      return loadNft(this.#options.run, commands);
    }
    const output = await this.#send(line);
    if (output !== '') {
      throw new NftError(output, commands);
    }
  }

  close(): void {
    const child = this.#child;
    this.#child = undefined;
    child?.stdin.end();
  }

  async #send(line: string): Promise<string> {
    if (this.#pending !== undefined) {
      throw new Error('Cannot start a transaction: another one is under way');
    }
    if (this.#transactions >= TRANSACTIONS_PER_PROCESS_MAX) {
      this.close();
    }
    const child = this.#child ?? this.#start();
    this.#transactions++;
    const mark = `wherrydone${this.#transactions}`;
    const done = Promise.withResolvers<string>();
    this.#pending = { ...done, mark };
    const timer = this.#options.clock.setTimer(ANSWER_MS_MAX, () => {
      child.kill('SIGKILL');
      done.reject(new Error(`nft has not answered for ${ANSWER_MS_MAX} ms`));
    });
    try {
      child.stdin.write(`${line}\n${mark}\n`);
      return await done.promise;
    } finally {
      timer.cancel();
      this.#pending = undefined;
    }
  }

  #start(): ChildProcessWithoutNullStreams {
    // Without a home directory nft writes no history file when it ends.
    const [command = '', ...rest] = [...this.#options.prefix, 'env', 'HOME=/nonexistent', 'TERM=dumb', 'nft', '-i'];
    const child = startProgram(command, rest);
    this.#child = child;
    this.#transactions = 0;
    this.#output = '';
    const ended = (reason: string) => {
      if (this.#child === child) {
        this.#child = undefined;
      }
      // An nft built without line editing has no interactive mode: each transaction then gets its own process.
      if (child.pid !== undefined && !this.#hasAnswered && this.#interactive) {
        this.#interactive = false;
        this.#options.logger.warn({ output: this.#output }, 'nft has no interactive mode, changes will be slower');
      }
      this.#pending?.reject(new Error(`nft ended before it answered: ${reason} ${this.#output}`.trim()));
    };
    child.once('error', (error) => ended(error.message));
    child.once('close', (code) => ended(`exit code ${code ?? 'none'}`));
    child.stdin.on('error', () => child.stdin.destroy());
    child.stdout.resume();
    child.stderr.setEncoding('utf8');
    child.stderr.on('data', (text: string) => this.#read(text));
    return child;
  }

  #read(text: string): void {
    this.#output = (this.#output + text).slice(-INTERACTIVE_BYTES_MAX * 4);
    const mark = this.#pending?.mark;
    if (mark === undefined) {
      return;
    }
    const at = this.#output.indexOf(`\n${mark}\n`);
    if (at === -1) {
      return;
    }
    const before = this.#output.slice(0, at).replace(TERMINAL_WARNING, '');
    this.#output = this.#output.slice(at + mark.length + 2);
    this.#hasAnswered = true;
    // The last error is the marker's; from nft 1.1 on it has two lines. Leading carets belong to the previous marker.
    const all = before.split('\n');
    const markerError = all.findLastIndex((line) => line.includes('Error:'));
    const lines = all.slice(0, markerError);
    this.#pending?.resolve(lines.join('\n').replace(/^[\s^~]*\n?/, ''));
  }
}
