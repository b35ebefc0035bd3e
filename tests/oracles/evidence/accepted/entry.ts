/** Signs of the official programs that Wherry does not show. */
export interface Accepted {
  readonly signs: RegExp;
  readonly reason: string;
  /** Words of a sign that Wherry must show in the same scenario. */
  readonly instead?: string;
}

/** The recorded programs are 1.34, and Wherry has the messages of v1.35's source. */
export const reworded = (signs: RegExp, instead: string): Accepted => ({
  signs,
  instead,
  reason: 'v1.35 has other words',
});

export const ofStep = (signs: RegExp, instead: string): Accepted => ({
  signs,
  instead,
  reason: 'Upstream also logs the step that failed. Wherry logs a failure once, with its cause',
});
