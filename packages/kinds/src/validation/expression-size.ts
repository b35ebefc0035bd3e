// A limit on the CEL expressions of one object, which are compiled when it is written. Upstream has none.

export const EXPRESSIONS_SIZE_MAX = 1_000_000;
/** Even the shortest expression takes as long to compile as this many characters. */
const BASE_SIZE = 50;

export const expressionsTooLarge = `all CEL expressions together must not have more than ${EXPRESSIONS_SIZE_MAX} characters, counting ${BASE_SIZE} more for each`;

export function expressionSize(source: string): number {
  return BASE_SIZE + source.length;
}
