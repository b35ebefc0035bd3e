/** A short file can name a long value many times. */
const SUBSTITUTED_CHARACTERS_MAX = 4 << 20;

/** Counts the values that replace the `{{name}}` of one step, or of one variant of a drill. */
export class SubstitutionLimit {
  #characters = 0;

  /** @returns the problem, once the values together are too long */
  add(name: string, value: string): string | undefined {
    this.#characters += value.length;
    if (this.#characters <= SUBSTITUTED_CHARACTERS_MAX) {
      return undefined;
    }
    return `with {{${name}}}, the substituted values have more than ${SUBSTITUTED_CHARACTERS_MAX} characters in all`;
  }
}

/**
 * Hides what an `apply` step would replace in a parameter's value: `$n`, `$padding` and `{{name}}`. The first character
 * of each becomes `{{U+0024}}` or `{{U+007B}}`, which `revealInObject` undoes when the step runs.
 */
export function protectInObject(value: string): string {
  return value.replace(/\$(?=n|padding|$)|\{(?=\{|$)/g, (found) => (found === '$' ? '{{U+0024}}' : '{{U+007B}}'));
}

export function revealInObject(text: string): string {
  return text.replace(/\{\{U\+00(24|7B)\}\}/g, (_, code: string) => (code === '24' ? '$' : '{'));
}

/** A regular expression that matches exactly this text. */
export const asLiteralPattern = (value: string): string => value.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
