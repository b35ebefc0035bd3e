import { Failure } from './failure.ts';

/**
 * An error that is printed as kubectl prints its own: after `error: `, or as it is with `plain`. The exit code is 1.
 */
export class CommandError extends Failure {
  /** The complete text to print. */
  readonly text: string;

  constructor(message: string, options?: ErrorOptions & { readonly plain?: boolean }) {
    super(message, options);
    this.text = options?.plain === true ? message : `error: ${message}`;
  }
}
