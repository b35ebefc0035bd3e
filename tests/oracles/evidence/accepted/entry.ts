/** Signs of the official programs that Wherry does not show. */
export interface Accepted {
  readonly signs: RegExp;
  readonly reason: string;
  /** Words of a sign that Wherry must show in the same scenario. */
  readonly instead?: string;
}

export const ofStep = (signs: RegExp, instead: string): Accepted => ({
  signs,
  instead,
  reason: 'Upstream also logs the step that failed. Wherry logs a failure once, with its cause',
});
