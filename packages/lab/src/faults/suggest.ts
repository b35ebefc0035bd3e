const LISTED_MAX = 40;

/** Ends a message about an unknown word: with the choice that it is probably a misspelling of, or else with all choices. */
export function suggest(word: string, choices: readonly string[]): string {
  const distance = (choice: string) => editDistance(word.toLowerCase(), choice.toLowerCase());
  const [closest] = choices.toSorted((a, b) => distance(a) - distance(b));
  if (closest === undefined) return '';
  const isClose = distance(closest) <= Math.max(1, closest.length / 3);
  return isClose
    ? `; did you mean "${closest}"?`
    : choices.length > LISTED_MAX
      ? ''
      : `; there are: ${[...new Set(choices)].join(', ')}`;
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
