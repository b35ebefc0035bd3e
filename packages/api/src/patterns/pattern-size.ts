// What an RE2 pattern costs to compile, known without compiling it: `a{1000}` is seven characters and 1,000 instructions.

/** Instructions of one pattern: about 5 MB and a tenth of a second. */
export const PATTERN_SIZE_MAX = 50_000;

/** A table of Unicode, `\pL`, takes as long as so many instructions. */
const TABLE_SIZE = 50;
/** So does a range beyond ASCII whose case is folded, character by character. */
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

/** An upper bound of a pattern's instructions; of a text that is no pattern, any number. */
export function patternSize(source: string): number {
  if (source.length > PATTERN_SIZE_MAX) return source.length;
  const foldsCase = /\(\?[msU]*i/.test(source);
  const outer: number[] = [];
  let size = 0;
  /** Of what a repetition would repeat. */
  let last = 0;
  let tables = 0;
  for (const { 0: token, groups = {} } of source.matchAll(TOKENS)) {
    const { quoted, flags, min, max } = groups;
    if (flags !== undefined || quoted === '') continue;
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
      tables += tablesOf(token, foldsCase);
    }
    if (size > Number.MAX_SAFE_INTEGER) return Number.MAX_SAFE_INTEGER;
  }
  return outer.reduce((sum, one) => sum + one, size + tables + 4);
}

function tablesOf(token: string, foldsCase: boolean): number {
  if (token.length === 1) return 0;
  const count = (part: RegExp) => token.match(part)?.length ?? 0;
  const tables = count(/\\[pP]/g) * TABLE_SIZE;
  return foldsCase ? 3 * tables + count(/-(?:\\x\{|\P{ASCII})/gu) * FOLDED_RANGE_SIZE : tables;
}
