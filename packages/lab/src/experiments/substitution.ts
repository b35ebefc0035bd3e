/** A short file can name a long value many times. */
const SUBSTITUTED_CHARACTERS_MAX = 4 << 20;

/** Counts the values that replace the `{{name}}` of one step, or of one variant of a drill. */
export class SubstitutionLimit {
  #characters = 0;

  /** @returns the problem, once the values together are too long */
  add(name: string, value: string): string | undefined {
    this.#characters += value.length;
    if (this.#characters <= SUBSTITUTED_CHARACTERS_MAX) return undefined;
    return `with {{${name}}}, the substituted values have more than ${SUBSTITUTED_CHARACTERS_MAX} characters in all`;
  }
}
