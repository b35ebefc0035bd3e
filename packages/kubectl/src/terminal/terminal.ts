import { escapeControls } from './escape.ts';

/**
 * A command's output. Results go to `out`; progress, warnings and errors go to `err`, so that pipes stay clean. Lines
 * may contain text from the cluster, so their control characters are escaped.
 */
export interface Terminal {
  /** @param colour an SGR parameter, such as 31 for red */
  out(line: string, colour?: number): void;
  err(line: string): void;
  /** Writes without a newline. Bytes (logs, archives) are never escaped; a string is escaped only for a terminal. */
  write(bytes: string | Uint8Array): Promise<void>;
  /** Whether standard error is a terminal. */
  readonly interactive: boolean;
  /** The width of standard output, if that is a terminal. */
  readonly columns?: number | undefined;
  /** Replaces the status line on an interactive terminal; does nothing otherwise. */
  status(text: string): void;
  /** Whether the user can be prompted. */
  readonly canAsk: boolean;
  /** Prompts the user; undefined if that is not possible or there is no answer. */
  ask(question: string): Promise<string | undefined>;
  /**
   * A command that must clean up calls this. When standard output breaks, `handler` is called, and the process goes on.
   */
  onClosed?(handler: () => void): void;
}

export function processTerminal(): Terminal {
  const interactive = process.stderr.isTTY === true;
  const canAsk = (): boolean => interactive && process.stdin.isTTY === true;
  let hasStatus = false;
  const clear = (): void => {
    if (hasStatus) {
      process.stderr.write('\r\x1b[2K');
    }
    hasStatus = false;
  };
  // The reader of a pipe may exit early, as in `wherry get pods | head -1`. That is not an error.
  let onError = (error: NodeJS.ErrnoException): void => {
    if (error.code === 'EPIPE') {
      process.exit(0);
    }
    throw error;
  };
  process.stdout.on('error', (error) => onError(error));
  return {
    onClosed: (handler) => {
      onError = handler;
    },
    interactive,
    // A terminal without a window, such as that of `script`, reports 0.
    columns: process.stdout.isTTY ? process.stdout.columns || 80 : undefined,
    // A getter, because accessing standard input opens it.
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
      if (!interactive) {
        return;
      }
      clear();
      // Only one row can be erased, so a longer text would leave its beginning behind.
      process.stderr.write(shorten(escapeControls(text), (process.stderr.columns || 80) - 1));
      hasStatus = true;
    },
    ask: async (question) => {
      if (!canAsk()) {
        return undefined;
      }
      clear();
      const { createInterface } = await import('node:readline/promises');
      const prompt = createInterface({ input: process.stdin, output: process.stderr });
      // Ctrl-C and the end of input count as no answer.
      const ended = new Promise<undefined>((resolve) => prompt.once('close', () => resolve(undefined)));
      try {
        return await Promise.race([prompt.question(escapeControls(question)), ended]);
      } finally {
        prompt.close();
      }
    },
  };
}

const shorten = (text: string, width: number): string => (text.length > width ? `${text.slice(0, width - 1)}…` : text);
