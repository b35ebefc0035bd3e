// Estimates the cost of compiling an RE2 pattern: `a{1000}` has seven characters and 1,000 instructions.

/** Instruction limit of one pattern, which takes about 5 MB and 0.1 s to compile. */
export const PATTERN_SIZE_MAX = 50_000;

/** The cost, in instructions, of compiling a Unicode class such as `\pL`. */
const TABLE_SIZE = 50;
/** The cost of a case-insensitive non-ASCII range, which is folded character by character. */
const FOLDED_RANGE_SIZE = 2_000;

const ESCAPE = String.raw`\\(?:[pPx]\{[^}\\]*\}|[pP]\w|.)`;
const TOKENS = new RegExp(
  [
    String.raw`\\Q(?<quoted>.*?)(?:\\E|$)`,
    String.raw`(?<flags>\(\?[imsU-]*\))`,
    String.raw`\{(?<min>\d+)(?:,(?<max>\d*))?\}`,
    String.raw`\[\^?\]?(?:\[:\^?[a-z]+:\]|${ESCAPE}|[^\]])*\]?`,
    ESCAPE,
    '.',
  ].join('|'),
  'gsu',
);

/** An upper bound of a pattern's instruction count. The result is meaningless for an invalid pattern. */
export function patternSize(source: string): number {
  if (source.length > PATTERN_SIZE_MAX) {
    return source.length;
  }
  const foldsCase = /\(\?[msU]*i/.test(source);
  const outer: number[] = [];
  let size = 0;
  /** The size of the last atom, which a repetition multiplies. */
  let last = 0;
  let tables = 0;
  for (const { 0: token, groups = {} } of source.matchAll(TOKENS)) {
    const { quoted, flags, min, max } = groups;
    if (flags !== undefined || quoted === '') {
      continue;
    }
    if (min !== undefined) {
      const times = Math.max(1, Number(min), Number(max ?? 0));
      size += last * (times - 1) + (max === undefined ? 0 : times + 1);
      last = last * times + times + 1;
    } else if (token === '(') {
      outer.push(size);
      size = 0;
    } else if (token === ')') {
      last = size + 3;
      size = (outer.pop() ?? 0) + last;
    } else if ('*+?|'.includes(token)) {
      size += 2;
      last += 2;
    } else {
      size += quoted?.length ?? 1;
      last = 1;
      tables += classCost(token, foldsCase);
    }
    if (size > Number.MAX_SAFE_INTEGER) {
      return Number.MAX_SAFE_INTEGER;
    }
  }
  return outer.reduce((sum, groupSize) => sum + groupSize, size + tables + 4);
}

function classCost(token: string, foldsCase: boolean): number {
  if (token.length === 1) {
    return 0;
  }
  const count = (part: RegExp) => token.match(part)?.length ?? 0;
  const tables = count(/\\[pP]/g) * TABLE_SIZE;
  return foldsCase ? 3 * tables + count(/-(?:\\x\{|\P{ASCII})/gu) * FOLDED_RANGE_SIZE : tables;
}
