import { CommandError } from '../errors/command-error.ts';
import { errorText, isServerError } from '../errors/error-text.ts';
import { type Context, outcomeOf } from './context.ts';

/** Lets a command continue with its other objects after one has failed, and exit with code 1 at the end. */
export class ErrorReporter {
  readonly #context: Context;

  constructor(context: Context) {
    this.#context = context;
  }

  /** @returns undefined if the work failed; the error has then been printed */
  async attempt<T>(work: () => Promise<T>, action?: string | (() => string)): Promise<T | undefined> {
    try {
      return await work();
    } catch (error) {
      if (!isServerError(error) && !(error instanceof CommandError)) throw error;
      this.#context.terminal.err(errorText(error, typeof action === 'function' ? action() : action));
      outcomeOf(this.#context).exitCode = 1;
      return undefined;
    }
  }
}
