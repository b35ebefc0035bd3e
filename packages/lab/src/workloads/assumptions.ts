import { getOrInsert } from '@wherry/formats';

const NAMED_MAX = 4;

/** `a, b, c and 5 more`. */
export function someOf(names: readonly string[]): string {
  const more = names.length - NAMED_MAX;
  return more <= 1 ? names.join(', ') : `${names.slice(0, NAMED_MAX).join(', ')} and ${more} more`;
}

/** What the lab has assumed about a user's manifests, or left out. Each kind of thing takes one line. */
export class Assumptions {
  readonly #subjects = new Map<string, Set<string>>();

  add(what: string, ...subjects: readonly string[]): void {
    for (const subject of subjects) {
      getOrInsert(this.#subjects, what, () => new Set()).add(subject);
    }
  }

  get lines(): readonly string[] {
    return [...this.#subjects].map(([what, subjects]) => `${what}: ${[...subjects].join(', ')}.`);
  }
}
