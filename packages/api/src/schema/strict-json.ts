// Strict field validation of a JSON text. It finds duplicate keys, which JSON.parse does not report, and lists them
// with the unknown fields in the order in which upstream's decoder meets them.

const problemsMax = 100;
/** Characters of all paths that are compared: each of many keys can be below a long one. */
const pathsLengthMax = 16 << 20;

interface Level {
  /** Keys seen so far; undefined for an array. */
  readonly keys: Set<string> | undefined;
  /** Duplicate keys already reported; allocated on first use. */
  reported: Set<string> | undefined;
  /** The current key or index. */
  step: string | number;
}

const quoteCode = 0x22;
const backslashCode = 0x5c;
const colonCode = 0x3a;
const commaCode = 0x2c;
const openObjectCode = 0x7b;
const closeObjectCode = 0x7d;
const openListCode = 0x5b;
const closeListCode = 0x5d;

/**
 * Scans by character code, because it runs on every strictly validated body.
 * @param text valid JSON
 * @param unknownFields from decoding, for example `unknown field "spec.foo"`
 * @returns those and the duplicates (`duplicate field "spec.replicas"`), in input order
 */
export function strictJsonProblems(text: string, unknownFields: readonly string[] = []): readonly string[] {
  if (unknownFields.length === 0 && !mayRepeatKeys(text)) return [];
  const unknown = new Set(unknownFields);
  const problems: string[] = [];
  const levels: Level[] = [];
  let level: Level | undefined;
  let expectKey = false;
  let pathsLength = 0;
  for (let at = 0; at < text.length; at += 1) {
    switch (text.charCodeAt(at)) {
      case quoteCode: {
        const end = endOfString(text, at + 1);
        if (expectKey && level?.keys !== undefined) {
          pathsLength += recordKey(level, level.keys, text.slice(at + 1, end), levels, unknown, problems);
          expectKey = false;
        }
        at = end;
        break;
      }
      case openObjectCode:
        level = { keys: new Set(), reported: undefined, step: '' };
        levels.push(level);
        expectKey = true;
        break;
      case openListCode:
        level = { keys: undefined, reported: undefined, step: 0 };
        levels.push(level);
        break;
      case closeObjectCode:
      case closeListCode:
        levels.pop();
        level = levels.at(-1);
        expectKey = false;
        break;
      case commaCode:
        if (level !== undefined && typeof level.step === 'number') level.step += 1;
        expectKey = level?.keys !== undefined;
        break;
    }
    if (problems.length >= problemsMax) break;
    if (pathsLength > pathsLengthMax) return [...new Set([...problems, ...unknown])].slice(0, problemsMax);
  }
  return problems;
}

/** Up to this many keys per object, comparing all pairs is fast. */
const comparedMax = 64;

/**
 * A prefilter with rare false positives and no false negatives. It compares hashes, to avoid allocating strings and
 * sets.
 */
function mayRepeatKeys(text: string): boolean {
  const hashes: number[] = [];
  const outerStarts: number[] = [];
  let start = 0;
  let end = 0;
  let quoteAt = 0;
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === quoteCode) {
      quoteAt = at;
      at = endOfString(text, at + 1);
    } else if (code === openObjectCode) {
      outerStarts.push(start);
      start = end;
    } else if (code === closeObjectCode) {
      end = start;
      start = outerStarts.pop() ?? 0;
    } else if (code === colonCode) {
      const hash = hashOfKey(text, quoteAt + 1);
      if (hash < 0 || end - start > comparedMax || hasBetween(hashes, hash, start, end)) return true;
      hashes[end++] = hash;
    }
  }
  return false;
}

function hasBetween(numbers: readonly number[], wanted: number, start: number, end: number): boolean {
  for (let index = start; index < end; index += 1) if (numbers[index] === wanted) return true;
  return false;
}

/** @returns -1 for a key with other escapes than of quotes, which has more than one spelling */
function hashOfKey(text: string, from: number): number {
  let hash = 0;
  for (let at = from; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === quoteCode) break;
    if (code === backslashCode && text.charCodeAt(++at) !== quoteCode) return -1;
    hash = (Math.imul(hash, 31) + code) & 0x3fff_ffff;
  }
  return hash;
}

function endOfString(text: string, from: number): number {
  for (let at = from; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === quoteCode) return at;
    if (code === backslashCode) at += 1;
  }
  return text.length;
}

/** @returns the work, in characters */
function recordKey(
  level: Level,
  keys: Set<string>,
  raw: string,
  levels: readonly Level[],
  unknown: ReadonlySet<string>,
  problems: string[],
): number {
  const key = raw.includes('\\') ? (JSON.parse(`"${raw}"`) as string).toWellFormed() : raw;
  level.step = key;
  const isNew = !keys.has(key);
  keys.add(key);
  if (isNew ? unknown.size === 0 : level.reported?.has(key)) return 0;
  const path = formatPath(levels);
  if (unknown.has(`unknown field "${path}"`)) {
    if (isNew) problems.push(`unknown field "${path}"`);
  } else if (!isNew && !isInside(path, unknown)) {
    level.reported = (level.reported ?? new Set()).add(key);
    problems.push(`duplicate field "${path}"`);
  }
  return path.length + levels.length;
}

/** Whether the path is below an unknown field. Upstream does not descend into those. */
function isInside(path: string, unknown: ReadonlySet<string>): boolean {
  for (const problem of unknown) {
    const outer = problem.slice('unknown field "'.length, -1);
    if (path.startsWith(outer) && (path[outer.length] === '.' || path[outer.length] === '[')) return true;
  }
  return false;
}

function formatPath(levels: readonly Level[]): string {
  return levels.reduce((path, { step }) => {
    if (typeof step === 'number') return `${path}[${step}]`;
    return path === '' ? step : `${path}.${step}`;
  }, '');
}
