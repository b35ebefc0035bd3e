// Writes YAML byte for byte as kubectl and kube-apiserver do: sorted keys, unindented lists, go-yaml's quoting, and
// lines folded at column 80. The time is proportional to the length of the result.
// Upstream: go-yaml v2, encode.go and emitterc.go.

import { byYamlOrder } from './key-order.ts';
import { plainScalar } from './scalars.ts';

/** A line is folded at the first space after this column. */
const LINE_MAX = 80;
/** A longer key is written after `?`, with its value on the next line. */
const SIMPLE_KEY_BYTES_MAX = 128;

export function toYaml(value: unknown): string {
  const parts: string[] = [];
  if (isCollection(value)) {
    writeCollection(parts, value, 0, '');
  } else {
    parts.push(leaf(value, 2, 0));
  }
  parts.push('\n');
  return parts.join('');
}

/** Whether the value takes lines of its own, unlike a scalar, `[]` and `{}`. */
function isCollection(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) {
    return false;
  }
  return Array.isArray(value) ? value.length > 0 : Object.values(value).some((child) => child !== undefined);
}

/** @param start what precedes the first item or key; the others start a line */
function writeCollection(parts: string[], collection: object, indent: number, start: string): void {
  const newLine = `\n${spaces(indent)}`;
  if (Array.isArray(collection)) {
    for (const [index, item] of collection.entries()) {
      writeItem(parts, `${index === 0 ? start : newLine}-`, item, indent);
    }
    return;
  }
  const entries = Object.entries(collection).filter(([, child]) => child !== undefined);
  entries.sort(([a], [b]) => byYamlOrder(a, b));
  for (const [index, [key, child]] of entries.entries()) {
    parts.push(index === 0 ? start : newLine);
    if (/[\n\r\x85\u2028\u2029]/.test(key) || Buffer.byteLength(key) > SIMPLE_KEY_BYTES_MAX) {
      writeItem(parts, '?', key, indent);
      writeItem(parts, `${newLine}:`, child, indent);
      continue;
    }
    // go-yaml leaves `<<` plain, and then reads it as a merge.
    const name = key === '<<' ? '"<<"' : stringText(key, 0, Number.NEGATIVE_INFINITY);
    if (!isCollection(child)) {
      parts.push(name, ': ', leaf(child, indent + 2, indent + name.length + 2));
    }
    // A list in a map stays at the map's indentation.
    else if (Array.isArray(child)) {
      writeCollection(parts, child, indent, `${name}:${newLine}`);
    } else {
      writeCollection(parts, child, indent + 2, `${name}:${newLine}  `);
    }
  }
}

/** Writes a value whose first line follows an indicator such as `-`. */
function writeItem(parts: string[], indicator: string, item: unknown, indent: number): void {
  parts.push(indicator, ' ');
  if (isCollection(item)) {
    writeCollection(parts, item, indent + 2, '');
  } else {
    parts.push(leaf(item, indent + 2, indent + 2));
  }
}

function spaces(count: number): string {
  return ' '.repeat(count);
}

function leaf(value: unknown, indent: number, column: number): string {
  if (value === null || value === undefined) {
    return 'null';
  }
  if (typeof value === 'object') {
    return Array.isArray(value) ? '[]' : '{}';
  }
  if (typeof value === 'string') {
    return stringText(value, indent, column);
  }
  return typeof value === 'number' ? numberText(value) : String(value);
}

/** @param column where the text starts; at minus infinity it is never folded */
function stringText(value: string, indent: number, column: number): string {
  if (value.includes('\n') && mayBeLiteral(value)) {
    return literal(value, indent);
  }
  if (value.includes('\n') || hasSpecial(value) || !readsAsString(value)) {
    return doubleQuoted(value, indent, column);
  }
  if (mayBePlain(value)) {
    return fold(value, indent, column);
  }
  return `'${fold(value.replaceAll("'", "''"), indent, column + 1)}'`;
}

/** Upstream reads the number's JSON as YAML, so it is an integer within 64 bits, and otherwise written with `%g`. */
function numberText(value: number): string {
  if (Number.isInteger(value) && value > -(2 ** 63) && value < 2 ** 64) {
    return String(value);
  }
  const isShort = Math.abs(value) >= 1e-4 && Math.abs(value) < 1e6;
  return isShort ? String(value) : value.toExponential().replace(/(?<=e[-+])\d$/, '0$&');
}

const BASE_60 = /^[-+]?\d[\d_]*(?::[0-5]?\d)+(?:\.[\d_]*)?$/;
const TIMESTAMP =
  /^\d{4}-\d\d?-\d\d?(?:[Tt]\d\d?:\d\d?:\d\d?(?:\.\d+)?(?:Z|[-+]\d\d:\d\d)| +\d\d?:\d\d?:\d\d?(?:\.\d+)?)?$/;

/** Whether YAML 1.1 reads the text as a string when it is written without quotes. */
function readsAsString(value: string): boolean {
  return plainScalar(value) === value && !BASE_60.test(value) && !TIMESTAMP.test(value);
}

function mayBePlain(text: string): boolean {
  if (text === '' || /^[ ]|[ ]$/.test(text)) {
    return false;
  }
  if (/^(---|\.\.\.)/.test(text)) {
    return false;
  }
  if (/^[#,[\]{}&*!|>'"%@`]/.test(text)) {
    return false;
  }
  if (/^[-?:]( |$)/.test(text)) {
    return false;
  }
  return !/:( |$)| #/.test(text);
}

/**
 * Whether the text has a non-printable character, or one outside the Basic Multilingual Plane. Those need double
 * quotes.
 */
function hasSpecial(text: string): boolean {
  return /[^\n\x20-\x7e\u00a0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]/u.test(text);
}

function mayBeLiteral(text: string): boolean {
  return !hasSpecial(text) && !/ \n| $/.test(text);
}

function literal(text: string, indent: number): string {
  // An indentation indicator is needed when the text starts with a space or a newline.
  const depth = /^[ \n]/.test(text) ? '2' : '';
  const chomping = chompingIndicator(text);
  const body = text.endsWith('\n') ? text.slice(0, -1) : text;
  const padding = spaces(indent);
  const lines = body.split('\n').map((line) => (line === '' ? '' : padding + line));
  return `|${depth}${chomping}\n${lines.join('\n')}`;
}

/** Tells a reader what to do with the newlines at the end of a literal: `-` drops them, `+` keeps all, and none keeps one. */
function chompingIndicator(text: string): string {
  if (!text.endsWith('\n')) {
    return '-';
  }
  return text === '\n' || text.endsWith('\n\n') ? '+' : '';
}

/** Folds at single spaces once a line is too long. */
function fold(text: string, indent: number, column: number): string {
  if (column + text.length <= LINE_MAX) {
    return text;
  }
  let line = '';
  let at = column;
  let out = '';
  const words = text.split(' ');
  words.forEach((word, index) => {
    if (index > 0) {
      const isSingle = word !== '' && words[index - 1] !== '';
      if (at > LINE_MAX && isSingle) {
        out += `${line}\n${spaces(indent)}`;
        line = '';
        at = indent;
      } else {
        line += ' ';
        at++;
      }
    }
    line += word;
    at += word.length;
  });
  return out + line;
}

const namedEscapes: Readonly<Record<string, string>> = {
  '\0': '\\0',
  '\x07': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
  '\x1b': '\\e',
  '"': '\\"',
  '\\': '\\\\',
  '\x85': '\\N',
  '\u2028': '\\L',
  '\u2029': '\\P',
  '\ufeff': '\\uFEFF',
};

function escaped(character: string): string {
  const known = namedEscapes[character];
  if (known !== undefined) {
    return known;
  }
  if (!hasSpecial(character)) {
    return character;
  }
  const code = character.codePointAt(0) ?? 0;
  const hex = code.toString(16).toUpperCase();
  if (code <= 0xff) {
    return `\\x${hex.padStart(2, '0')}`;
  }
  if (code <= 0xffff) {
    return `\\u${hex.padStart(4, '0')}`;
  }
  return `\\U${hex.padStart(8, '0')}`;
}

function doubleQuoted(text: string, indent: number, column: number): string {
  let out = '"';
  let at = column + 1;
  const characters = [...text];
  characters.forEach((character, index) => {
    const isInner = index > 0 && index < characters.length - 1;
    if (character === ' ' && at > LINE_MAX && isInner && characters[index - 1] !== ' ') {
      out += `\n${spaces(indent)}`;
      at = indent;
      // Escape a space at the start of a line, which would otherwise be dropped.
      if (characters[index + 1] === ' ') {
        out += '\\';
        at++;
      }
      return;
    }
    const escapedText = escaped(character);
    out += escapedText;
    at += escapedText.length;
  });
  return `${out}"`;
}
