import { escapeControls } from './escape.ts';
import type { Terminal } from './terminal.ts';

/** A terminal for a command that runs inside another program. It behaves like a pipe. */
export function textTerminal(write: (stream: 'stdout' | 'stderr', text: string) => void): Terminal {
  const decoder = new TextDecoder();
  return {
    out: (line) => write('stdout', `${escapeControls(line)}\n`),
    err: (line) => write('stderr', `${escapeControls(line)}\n`),
    write: async (bytes) =>
      write('stdout', typeof bytes === 'string' ? bytes : decoder.decode(bytes, { stream: true })),
    interactive: false,
    status: () => undefined,
    canAsk: false,
    ask: async () => undefined,
  };
}
