// Strict field validation of a JSON text. It finds duplicate keys, which JSON.parse does not report, and lists them
// with the unknown fields in the order in which upstream's decoder meets them.

const PROBLEMS_MAX = 100;
/** The limit on the characters of all paths that are compared. Many keys can lie below one long key, and each repeats it. */
const PATHS_LENGTH_MAX = 16 << 20;

interface Level {
  /** Keys seen so far; undefined for an array. */
  readonly keys: Set<string> | undefined;
  /** Duplicate keys already reported; allocated on first use. */
  reported: Set<string> | undefined;
  /** The current key or index. */
  step: string | number;
}

const QUOTE_CODE = 0x22;
const BACKSLASH_CODE = 0x5c;
const COLON_CODE = 0x3a;
const COMMA_CODE = 0x2c;
const OPEN_OBJECT_CODE = 0x7b;
const CLOSE_OBJECT_CODE = 0x7d;
const OPEN_LIST_CODE = 0x5b;
const CLOSE_LIST_CODE = 0x5d;

/**
 * Scans by character code, because it runs on every strictly validated body.
 * @param text valid JSON
 * @param unknownFields from decoding, for example `unknown field "spec.foo"`
 * @returns those and the duplicates (`duplicate field "spec.replicas"`), in input order
 */
export function strictJsonProblems(text: string, unknownFields: readonly string[] = []): readonly string[] {
  if (unknownFields.length === 0 && !mayRepeatKeys(text)) {
    return [];
  }
  const unknown = new Set(unknownFields);
  const problems: string[] = [];
  const levels: Level[] = [];
  let level: Level | undefined;
  let expectKey = false;
  let pathsLength = 0;
  for (let at = 0; at < text.length; at += 1) {
    switch (text.charCodeAt(at)) {
      case QUOTE_CODE: {
        const end = endOfString(text, at + 1);
        if (expectKey && level?.keys !== undefined) {
          pathsLength += recordKey(level, level.keys, text.slice(at + 1, end), levels, unknown, problems);
          expectKey = false;
        }
        at = end;
        break;
      }
      case OPEN_OBJECT_CODE:
        level = { keys: new Set(), reported: undefined, step: '' };
        levels.push(level);
        expectKey = true;
        break;
      case OPEN_LIST_CODE:
        level = { keys: undefined, reported: undefined, step: 0 };
        levels.push(level);
        break;
      case CLOSE_OBJECT_CODE:
      case CLOSE_LIST_CODE:
        levels.pop();
        level = levels.at(-1);
        expectKey = false;
        break;
      case COMMA_CODE:
        if (level !== undefined && typeof level.step === 'number') {
          level.step += 1;
        }
        expectKey = level?.keys !== undefined;
        break;
    }
    if (problems.length >= PROBLEMS_MAX) {
      break;
    }
    if (pathsLength > PATHS_LENGTH_MAX) {
      return [...new Set([...problems, ...unknown])].slice(0, PROBLEMS_MAX);
    }
  }
  return problems;
}

/** Up to this many keys per object, comparing all pairs is fast. */
const COMPARED_MAX = 64;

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
    if (code === QUOTE_CODE) {
      quoteAt = at;
      at = endOfString(text, at + 1);
    } else if (code === OPEN_OBJECT_CODE) {
      outerStarts.push(start);
      start = end;
    } else if (code === CLOSE_OBJECT_CODE) {
      end = start;
      start = outerStarts.pop() ?? 0;
    } else if (code === COLON_CODE) {
      const hash = hashOfKey(text, quoteAt + 1);
      if (hash < 0 || end - start > COMPARED_MAX || hasBetween(hashes, hash, start, end)) {
        return true;
      }
      hashes[end++] = hash;
    }
  }
  return false;
}

function hasBetween(numbers: readonly number[], wanted: number, start: number, end: number): boolean {
  for (let index = start; index < end; index += 1) {
    if (numbers[index] === wanted) {
      return true;
    }
  }
  return false;
}

/** @returns -1 for a key with other escapes than of quotes, which has more than one spelling */
function hashOfKey(text: string, from: number): number {
  let hash = 0;
  for (let at = from; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === QUOTE_CODE) {
      break;
    }
    if (code === BACKSLASH_CODE && text.charCodeAt(++at) !== QUOTE_CODE) {
      return -1;
    }
    hash = (Math.imul(hash, 31) + code) & 0x3fff_ffff;
  }
  return hash;
}

function endOfString(text: string, from: number): number {
  for (let at = from; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === QUOTE_CODE) {
      return at;
    }
    if (code === BACKSLASH_CODE) {
      at += 1;
    }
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
  // A new key can only be unknown, and a repeated one is reported once.
  const mayBeProblem = isNew ? unknown.size > 0 : !level.reported?.has(key);
  if (!mayBeProblem) {
    return 0;
  }
  const path = formatPath(levels);
  if (unknown.has(`unknown field "${path}"`)) {
    if (isNew) {
      problems.push(`unknown field "${path}"`);
    }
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
    if (path.startsWith(outer) && (path[outer.length] === '.' || path[outer.length] === '[')) {
      return true;
    }
  }
  return false;
}

function formatPath(levels: readonly Level[]): string {
  return levels.reduce((path, { step }) => {
    if (typeof step === 'number') {
      return `${path}[${step}]`;
    }
    return path === '' ? step : `${path}.${step}`;
  }, '');
}
