import type { Clock } from '@wherry/daemon';
import type { Terminal } from './terminal.ts';
import { wrapAfter } from './wrap.ts';

/**
 * Reports concurrent steps: one line per finished step, and on an interactive terminal a status line of the running
 * ones.
 */
export class Progress {
  readonly #terminal: Terminal;
  readonly #clock: Clock;
  readonly #open = new Set<string>();

  constructor(terminal: Terminal, clock: Clock) {
    this.#terminal = terminal;
    this.#clock = clock;
  }

  /** Runs `work` as a step. `outcome` gives the line to print when it succeeds, or undefined for none. */
  async step<T>(title: string, work: () => Promise<T>, outcome: (result: T) => string | undefined): Promise<T> {
    const startedMs = this.#clock.monotonicMs();
    this.#open.add(title);
    this.#show();
    try {
      const result = await work();
      const text = outcome(result);
      const seconds = ((this.#clock.monotonicMs() - startedMs) / 1000).toFixed(1);
      if (text !== undefined) {
        this.#say('  ✓ ', `${text} (${seconds} s)`);
      }
      return result;
    } finally {
      this.#open.delete(title);
      this.#show();
    }
  }

  /** Shows a transient detail in the status line. */
  detail(text: string): void {
    this.#terminal.status(`  … ${text}`);
  }

  /** Prints a permanent line, for example before a slow operation. */
  note(text: string): void {
    this.#say('  · ', text);
    this.#show();
  }

  #say(label: string, text: string): void {
    const { columns } = this.#terminal;
    this.#terminal.err(columns === undefined ? label + text : wrapAfter(label, text, columns));
  }

  #show(): void {
    this.#terminal.status(this.#open.size === 0 ? '' : `  … ${[...this.#open].join(', ')}`);
  }
}
