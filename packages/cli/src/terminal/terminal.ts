/** Where a command writes. Results go to `out`; progress, warnings and errors to `err`, so that pipes stay clean. */
export interface Terminal {
  out(line: string): void;
  err(line: string): void;
  /** Raw bytes or text without a line end, for logs and archives. */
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
    out: (line) => {
      clear();
      process.stdout.write(`${line}\n`);
    },
    err: (line) => {
      clear();
      process.stderr.write(`${line}\n`);
    },
    write: (bytes) =>
      new Promise((resolve, reject) => {
        process.stdout.write(bytes, (error) => (error ? reject(error) : resolve()));
      }),
    status: (text) => {
      if (!interactive) return;
      clear();
      process.stderr.write(text);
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
