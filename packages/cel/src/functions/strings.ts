// Upstream: cel-go, ext/strings.go; k8s.io/apiserver/pkg/cel/library/regex.go.
import { PATTERN_SIZE_MAX } from '@wherry/api';
import { type RE2JS, RE2JSException } from 're2js';
import { ArrayList, characters, Failure, type ListValue, type Value } from '../values/value.ts';
import { declare, type Overload } from './declaration.ts';
import { findAll } from './find-all.ts';
import { cachedPattern, patternProblem } from './patterns.ts';

function compilePattern(source: string, text: string): RE2JS | Failure {
  const pattern = cachedPattern(source);
  if (pattern.size > PATTERN_SIZE_MAX) {
    return new Failure(patternProblem(source) ?? '');
  }
  try {
    return pattern.programFor(text);
  } catch (error) {
    if (error instanceof RE2JSException) {
      return new Failure(error.message);
    }
    throw error;
  }
}

const matches = (text: string, source: string): Value => {
  const compiled = compilePattern(source, text);
  return compiled instanceof Failure ? compiled : compiled.test(text);
};

const lower = (text: string): string => text.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
const upper = (text: string): string => text.replace(/[a-z]/g, (letter) => letter.toUpperCase());

const outOfRange = (index: bigint): Failure => new Failure(`index out of range: ${index}`);

function characterAt(text: string, index: bigint): Value {
  const all = [...text];
  if (index < 0n || index > BigInt(all.length)) {
    return outOfRange(index);
  }
  return all[Number(index)] ?? '';
}

/** An offset beyond the end finds nothing; only a negative one is an error. */
function indexOf(text: string, part: string, from: bigint): Value {
  if (part === '') {
    return from;
  }
  if (from < 0n) {
    return outOfRange(from);
  }
  const start = [...text].slice(0, Number(from)).join('').length;
  const at = text.indexOf(part, start);
  return at < 0 ? -1n : BigInt(characters(text.slice(0, at)));
}

function lastIndexOf(text: string, part: string, from: bigint): Value {
  if (part === '') {
    return from;
  }
  if (from < 0n) {
    return outOfRange(from);
  }
  const before = [...text].slice(0, Number(from));
  if (before.length < from || before.length === characters(text)) {
    return from > before.length ? -1n : lastIndexFrom(text, part, text.length);
  }
  return lastIndexFrom(text, part, before.join('').length);
}

function lastIndexFrom(text: string, part: string, from: number): bigint {
  const at = text.lastIndexOf(part, from);
  return at < 0 ? -1n : BigInt(characters(text.slice(0, at)));
}

function substring(text: string, start: bigint, end: bigint): Value {
  const all = [...text];
  const length = BigInt(all.length);
  if (start > end) {
    return new Failure(`invalid substring range. start: ${start}, end: ${end}`);
  }
  if (start < 0n || start > length) {
    return outOfRange(start);
  }
  if (end < 0n || end > length) {
    return outOfRange(end);
  }
  return all.slice(Number(start), Number(end)).join('');
}

function replace(text: string, old: string, replacement: string, count: bigint): string {
  // An empty text would also be found inside a surrogate pair.
  const sought = old === '' ? /(?:)/gu : old;
  if (count < 0n) {
    return text.replaceAll(sought, () => replacement);
  }
  let done = 0n;
  return text.replaceAll(sought, (found) => {
    done += 1n;
    return done <= count ? replacement : found;
  });
}

function split(text: string, separator: string, count: bigint): Value {
  const parts = separator === '' ? [...text] : text.split(separator);
  if (count === 0n) {
    return new ArrayList([]);
  }
  if (count < 0n || BigInt(parts.length) <= count) {
    return new ArrayList(parts);
  }
  const kept = parts.slice(0, Number(count) - 1);
  return new ArrayList([...kept, parts.slice(kept.length).join(separator)]);
}

function join(list: ListValue, separator: string): Value {
  const parts: string[] = [];
  for (const part of list) {
    if (typeof part !== 'string') {
      return new Failure('no such overload');
    }
    parts.push(part);
  }
  return parts.join(separator);
}

const QUOTED: Readonly<Record<string, string>> = {
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '\\': '\\\\',
  '"': '\\"',
};
/** Formats a string as a CEL string literal. */
export const quote = (text: string): string => `"${text.replace(/[\p{Cc}\\"]/gu, (found) => QUOTED[found] ?? found)}"`;

/** White space as Go's `unicode.IsSpace` defines it, which differs from JavaScript's. */
const WHITESPACE = '[\\t\\n\\v\\f\\r \\u0085\\u00a0\\u1680\\u2000-\\u200a\\u2028\\u2029\\u202f\\u205f\\u3000]';
const SURROUNDING_WHITESPACE = new RegExp(`^${WHITESPACE}+|(?<!${WHITESPACE})${WHITESPACE}+$`, 'g');

export const stringFunctions: readonly Overload[] = declare({
  'matches(string, string): bool': matches,
  '(string).matches(string): bool': matches,
  '(string).contains(string): bool': (text: string, part: string) => text.includes(part),
  '(string).startsWith(string): bool': (text: string, part: string) => text.startsWith(part),
  '(string).endsWith(string): bool': (text: string, part: string) => text.endsWith(part),
  '(string).charAt(int): string': characterAt,
  '(string).indexOf(string): int': (text: string, part: string) => indexOf(text, part, 0n),
  '(string).indexOf(string, int): int': indexOf,
  '(string).lastIndexOf(string): int': (text: string, part: string) =>
    part === '' ? BigInt(characters(text)) : lastIndexFrom(text, part, text.length),
  '(string).lastIndexOf(string, int): int': lastIndexOf,
  '(string).lowerAscii(): string': lower,
  '(string).upperAscii(): string': upper,
  '(string).replace(string, string): string': (text: string, old: string, by: string) => replace(text, old, by, -1n),
  '(string).replace(string, string, int): string': replace,
  '(string).split(string): list(string)': (text: string, separator: string) => split(text, separator, -1n),
  '(string).split(string, int): list(string)': split,
  '(string).substring(int): string': (text: string, start: bigint) => substring(text, start, BigInt(characters(text))),
  '(string).substring(int, int): string': substring,
  '(string).trim(): string': (text: string) => text.replace(SURROUNDING_WHITESPACE, ''),
  '(list(string)).join(): string': (list: ListValue) => join(list, ''),
  '(list(string)).join(string): string': join,
  'strings.quote(string): string': quote,
  '(string).find(string): string': (text: string, source: string) => {
    const compiled = compilePattern(source, text);
    if (compiled instanceof Failure) {
      return compiled;
    }
    const matcher = compiled.matcher(text);
    return matcher.find() ? (matcher.group() ?? '') : '';
  },
  '(string).findAll(string): list(string)': (text: string, source: string) => findMatches(text, source, -1n),
  '(string).findAll(string, int): list(string)': findMatches,
});

function findMatches(text: string, source: string, limit: bigint): Value {
  const compiled = compilePattern(source, text);
  return compiled instanceof Failure ? compiled : findAll(compiled, text, limit);
}
