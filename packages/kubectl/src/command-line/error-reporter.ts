import { CommandError } from '../errors/command-error.ts';
import { errorAmongOthersText, errorText, isServerError } from '../errors/error-text.ts';
import { type Context, outcomeOf } from './context.ts';

/** Lets a command continue with its other objects after one has failed, and exit with code 1 at the end. */
export class ErrorReporter implements Disposable {
  readonly #context: Context;
  /** The first error about a file's object. Its wording depends on whether another follows. */
  #held: { readonly alone: string; readonly amongOthers: string } | undefined;

  constructor(context: Context) {
    this.#context = context;
  }

  /**
   * @param action names the object's file, as in `when creating "web.yaml"`. A caller that gives it must dispose of the reporter
   * @returns undefined if the work failed
   */
  async attempt<T>(work: () => Promise<T>, action?: string | (() => string)): Promise<T | undefined> {
    try {
      return await work();
    } catch (error) {
      if (!isServerError(error) && !(error instanceof CommandError)) {
        throw error;
      }
      const outcome = outcomeOf(this.#context);
      const what = typeof action === 'function' ? action() : action;
      this.#release('amongOthers');
      if (what === undefined) {
        this.#context.terminal.err(errorText(error));
      } else if (outcome.exitCode === 1) {
        this.#context.terminal.err(errorAmongOthersText(error, what));
      } else {
        this.#held = { alone: errorText(error, what), amongOthers: errorAmongOthersText(error, what) };
      }
      outcome.exitCode = 1;
      return undefined;
    }
  }

  [Symbol.dispose](): void {
    this.#release('alone');
  }

  #release(wording: 'alone' | 'amongOthers'): void {
    if (this.#held !== undefined) {
      this.#context.terminal.err(this.#held[wording]);
      this.#held = undefined;
    }
  }
}
