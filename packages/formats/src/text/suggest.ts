const LISTED_MAX = 40;
/** If more choices are equally close, as node-1 to node-3 are to node-4, none of them is a good guess. */
const GUESSES_MAX = 2;

/** Ends a message about an unknown word: with the choice that it is probably a misspelling of, or else with all choices. */
export function suggest(word: string, choices: readonly string[]): string {
  const isListed = choices.length > 0 && choices.length <= LISTED_MAX;
  return didYouMean(word, choices) ?? (isListed ? `; there are: ${[...new Set(choices)].join(', ')}` : '');
}

/**
 * Ends a message about an unknown word with the choice that it is probably a misspelling of.
 * @returns undefined if there is none
 */
export function didYouMean(word: string, choices: readonly string[]): string | undefined {
  const distance = (choice: string): number => editDistance(word.toLowerCase(), choice.toLowerCase());
  const close = [...new Set(choices)].filter((choice) => distance(choice) <= Math.max(1, choice.length / 3));
  const least = Math.min(...close.map(distance));
  const guesses = close.filter((choice) => distance(choice) === least);
  if (guesses.length === 0 || guesses.length > GUESSES_MAX) {
    return undefined;
  }
  return `; did you mean ${guesses.map((guess) => `"${guess}"`).join(' or ')}?`;
}

const COMPARED_CHARACTERS_MAX = 100;

/** Insertions, deletions, substitutions and swaps of neighbours. */
export function editDistance(a: string, b: string): number {
  const rows: number[][] = [];
  const at = (i: number, j: number) => rows[i]?.[j] ?? Number.POSITIVE_INFINITY;
  for (let i = 0; i <= Math.min(a.length, COMPARED_CHARACTERS_MAX); i++) {
    const row = [i];
    rows.push(row);
    for (let j = 1; j <= b.length; j++) {
      const swap = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? at(i - 2, j - 2) : Number.POSITIVE_INFINITY;
      const substitution = at(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1);
      row.push(Math.min(substitution, 1 + Math.min(at(i - 1, j), at(i, j - 1), swap)));
    }
  }
  return at(rows.length - 1, b.length);
}
