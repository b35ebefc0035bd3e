import { describeError } from '@wherry/kubectl/failure';

/** The rollback steps of a command, run in reverse order when it fails. */
export class Undo {
  readonly #steps: { readonly what: string; readonly work: () => Promise<unknown> }[] = [];

  add(what: string, work: () => Promise<unknown>): void {
    this.#steps.push({ what, work });
  }

  /** Runs all steps. A step that fails is reported and does not stop the others. */
  async run(report: (problem: string) => void): Promise<void> {
    for (const { what, work } of this.#steps.reverse()) {
      await work().catch((error: unknown) => report(`Cannot roll back ${what}: ${describeError(error)}`));
    }
  }
}
