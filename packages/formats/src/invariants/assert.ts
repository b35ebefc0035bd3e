/** The program's own state is wrong. No input causes this, and no retry repairs it. */
export class BrokenInvariant extends Error {
  override readonly name = 'BrokenInvariant';
}

/**
 * Checks an invariant, also in production. A broken one ends the daemon, because a restart from durable state is safer
 * than going on.
 * @param describe says what is wrong; it is called only then, so that a check costs no string
 * @throws BrokenInvariant
 */
export function assert(condition: boolean, describe: () => string): asserts condition {
  if (!condition) {
    throw new BrokenInvariant(`Invariant broken: ${describe()}`);
  }
}

/** Call this in a `catch` that would retry or go on. */
export function rethrowBrokenInvariant(error: unknown): void {
  if (error instanceof BrokenInvariant) {
    throw error;
  }
}
