import { escapeControls } from './escape.ts';

/**
 * Where a command writes. Results go to `out`; progress, warnings and errors to `err`, so that pipes stay clean.
 * Lines may hold any text of the cluster: their control characters are escaped.
 */
export interface Terminal {
  /** @param colour an SGR parameter, such as 31 for red */
  out(line: string, colour?: number): void;
  err(line: string): void;
  /** Adds no line end. Bytes (logs, archives) are never escaped; text is, unless it goes to a pipe or file. */
  write(bytes: string | Uint8Array): Promise<void>;
  /** Whether a person watches progress. */
  readonly interactive: boolean;
  /** Replaces the current line on an interactive terminal; nothing elsewhere. */
  status(text: string): void;
  /** Whether there is a person to ask. */
  readonly canAsk: boolean;
  /** Asks a person; undefined when there is none, or no answer. */
  ask(question: string): Promise<string | undefined>;
}

export function processTerminal(): Terminal {
  const interactive = process.stderr.isTTY === true;
  const canAsk = (): boolean => interactive && process.stdin.isTTY === true;
  let hasStatus = false;
  const clear = (): void => {
    if (hasStatus) process.stderr.write('\r\x1b[2K');
    hasStatus = false;
  };
  // The reader of a pipe may leave early (`wherry get pods | head -1`): that is its right and no failure.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit(0);
    throw error;
  });
  return {
    interactive,
    // Lazily: looking at standard input opens it.
    get canAsk() {
      return canAsk();
    },
    out: (line, colour) => {
      clear();
      const text = escapeControls(line);
      process.stdout.write(colour === undefined ? `${text}\n` : `\x1b[${colour}m${text}\x1b[0m\n`);
    },
    err: (line) => {
      clear();
      process.stderr.write(`${escapeControls(line)}\n`);
    },
    write: (bytes) =>
      new Promise((resolve, reject) => {
        const shown = typeof bytes === 'string' && process.stdout.isTTY ? escapeControls(bytes) : bytes;
        process.stdout.write(shown, (error) => (error ? reject(error) : resolve()));
      }),
    status: (text) => {
      if (!interactive) return;
      clear();
      process.stderr.write(escapeControls(text));
      hasStatus = true;
    },
    ask: async (question) => {
      if (!canAsk()) return undefined;
      clear();
      const { createInterface } = await import('node:readline/promises');
      const asking = createInterface({ input: process.stdin, output: process.stderr });
      // Ctrl-C and the end of input are no answer.
      const ended = new Promise<undefined>((resolve) => asking.once('close', () => resolve(undefined)));
      try {
        return await Promise.race([asking.question(question), ended]);
      } finally {
        asking.close();
      }
    },
  };
}
