// The syntax of JSONPath: text with `{actions}`, each of which is a list of steps.
// Upstream: k8s.io/client-go/util/jsonpath/parser.go.
import { jsonInteger } from '@wherry/formats';

/** A path that is invalid, or that cannot be applied to a value. The messages are upstream's. */
export class JsonPathError extends Error {
  override readonly name: string = 'JsonPathError';
}

export class JsonPathSyntaxError extends JsonPathError {
  override readonly name = 'JsonPathSyntaxError';
}

export type JsonPathStep =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'constant'; readonly value: number | bigint | boolean }
  /** `range` and `end` mean something in a template. Evaluating any other is an error. */
  | { readonly kind: 'identifier'; readonly name: string }
  | { readonly kind: 'field'; readonly name: string }
  /** `['a.b']`: the key `a.b` of an object that has it. For any other, and always upstream, it is the path `.a.b`. */
  | { readonly kind: 'key'; readonly name: string; readonly path: JsonPath }
  | { readonly kind: 'wildcard' }
  | { readonly kind: 'descend' }
  | { readonly kind: 'index'; readonly index: number }
  | { readonly kind: 'slice'; readonly start: number; readonly end: number | undefined; readonly step: number }
  | { readonly kind: 'union'; readonly paths: readonly JsonPath[] }
  | { readonly kind: 'exists'; readonly path: JsonPath }
  | { readonly kind: 'comparison'; readonly left: JsonPath; readonly operator: string; readonly right: JsonPath };

export type JsonPath = readonly JsonPathStep[];

const LENGTH_MAX = 4_096;

/**
 * Parses a path without its braces, such as `.spec.ports[0].name`.
 * @throws JsonPathSyntaxError
 */
export function parseJsonPath(text: string): JsonPath {
  if (text.length > LENGTH_MAX) {
    throw new JsonPathSyntaxError(`a path has at most ${LENGTH_MAX} characters`);
  }
  return parseJsonPathActions(`{${text}}`)[0] ?? [];
}

/**
 * @returns a path for each action of a template, and one for each text between them
 * @throws JsonPathSyntaxError
 */
export function parseJsonPathActions(template: string): readonly JsonPath[] {
  const scanner = new Scanner(template);
  const actions: JsonPath[] = [];
  while (scanner.peek() !== '') {
    const text = scanner.take(/[^{]+/y);
    if (text !== undefined) {
      actions.push([{ kind: 'text', text }]);
    }
    if (scanner.take(/\{/y) !== undefined) {
      actions.push(parseAction(scanner));
    }
  }
  return actions;
}

class Scanner {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  /** The next character; empty at the end. */
  peek(): string {
    const code = this.#text.codePointAt(this.#at);
    return code === undefined ? '' : String.fromCodePoint(code);
  }

  /** Consumes what a sticky pattern matches here. */
  take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    const text = pattern.exec(this.#text)?.[0];
    this.#at += text?.length ?? 0;
    return text;
  }

  /** @throws JsonPathSyntaxError with the message, if the pattern does not match here */
  expect(pattern: RegExp, message: string): string {
    const text = this.take(pattern);
    if (text === undefined) {
      throw new JsonPathSyntaxError(message);
    }
    return text;
  }
}

const FIELD_NAME = /(?:\\.|[^ \t\r\n.,[\]$@{}\\])*/sy;
const IDENTIFIER = /[\p{L}_][^ \t\r\n.,[\]$@{}]*/uy;
const QUOTED = /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'/y;
/** Up to the first parenthesis outside a string. */
const FILTER = new RegExp(`(?:${QUOTED.source}|[^"')\\n])*\\)`, 'y');

/** Parses up to the closing brace. Spaces, `$` and `@` change nothing, wherever they are. */
function parseAction(scanner: Scanner): JsonPath {
  const steps: JsonPathStep[] = [];
  for (;;) {
    scanner.take(/[ $@]*/y);
    if (scanner.take(/\}/y) !== undefined) {
      return steps;
    }
    if (scanner.take(/\.\./y) === undefined) {
      steps.push(parseStep(scanner));
      continue;
    }
    if (steps.at(-1)?.kind === 'descend') {
      throw new JsonPathSyntaxError('invalid multiple recursive descent');
    }
    steps.push({ kind: 'descend' });
    if (/[\p{L}\p{Nd}_]/u.test(scanner.peek())) {
      steps.push(parseField(scanner));
    }
  }
}

function parseStep(scanner: Scanner): JsonPathStep {
  const next = scanner.peek();
  if (['', '\r', '\n'].includes(next)) {
    throw new JsonPathSyntaxError('unclosed action');
  }
  if (scanner.take(/\./y) !== undefined) {
    return parseField(scanner);
  }
  if (scanner.take(/\[\?\(/y) !== undefined) {
    return parseFilter(scanner);
  }
  if (next === '[') {
    const bracketed = scanner.expect(/\[[^\]\n]*\]/y, 'unterminated array');
    return parseBrackets(bracketed.slice(1, -1));
  }
  if (next === '"' || next === "'") {
    const quoted = scanner.expect(QUOTED, 'unterminated quoted string');
    return { kind: 'text', text: unquoted(quoted) };
  }
  const number = scanner.take(/[-+\d][\d.]*/y);
  if (number !== undefined) {
    return { kind: 'constant', value: parseNumber(number) };
  }
  const codePoint = (next.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
  const name = scanner.expect(IDENTIFIER, `unrecognized character in action: U+${codePoint} '${next}'`);
  if (name === 'true' || name === 'false') {
    return { kind: 'constant', value: name === 'true' };
  }
  return { kind: 'identifier', name };
}

function parseField(scanner: Scanner): JsonPathStep {
  const name = scanner.take(FIELD_NAME) ?? '';
  return name === '*' ? { kind: 'wildcard' } : { kind: 'field', name: name.replaceAll('\\', '') };
}

function parseNumber(text: string): number | bigint {
  const value = /^-?\d{1,19}$/.test(text) ? jsonInteger(text) : Number(text);
  if (Number.isNaN(value)) {
    throw new JsonPathSyntaxError(`cannot parse number ${text}`);
  }
  return value;
}

/** @param text between the brackets; if empty, it selects the first item */
function parseBrackets(text: string): JsonPathStep {
  if (text.includes(',')) {
    const paths = text.split(',').map((part) => parseJsonPath(`[${part.trim()}]`));
    return { kind: 'union', paths };
  }
  if (/^('[^']*'|"[^"]*")$/.test(text)) {
    const key = text.slice(1, -1);
    return { kind: 'key', name: key.replaceAll('\\', ''), path: parseJsonPath(`.${key}`) };
  }
  if (!/^(\*|-?\d*(:-?\d*){0,2})$/.test(text)) {
    throw new JsonPathSyntaxError(`invalid array index ${text}`);
  }
  const parts = (text === '*' ? ':' : text).split(':');
  if (parts.includes('-')) {
    throw new JsonPathSyntaxError('array index - is not a number');
  }
  const [start = 0, end, step = 1] = parts.map((part) => (part === '' ? undefined : Number(part)));
  return parts.length === 1 ? { kind: 'index', index: start } : { kind: 'slice', start, end, step };
}

function parseFilter(scanner: Scanner): JsonPathStep {
  const text = scanner.expect(FILTER, 'unterminated filter').slice(0, -1);
  scanner.expect(/\]/y, 'unclosed array expect ]');
  const match = /^([^!<>=]+)([!<>=]+)(.+)$/.exec(text);
  if (match === null) {
    return { kind: 'exists', path: parseJsonPath(text) };
  }
  const [, left = '', operator = '', right = ''] = match;
  return { kind: 'comparison', left: parseJsonPath(left), operator, right: parseJsonPath(right) };
}

const CONTROLS: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };
/** A run of bytes, a code point, or any other escaped character. */
const ESCAPE =
  /((?:\\x[\da-fA-F]{2}|\\[0-3][0-7]{2})+)|\\(?:u|U(?=00(?:0|10)))((?<=u)[\da-fA-F]{4}|[\da-fA-F]{8})|\\(.)/g;

/** The value of a quoted string with Go's escapes. An unknown escape stands for its character. */
export function unquoted(text: string): string {
  return text.slice(1, -1).replace(ESCAPE, (_, bytes?: string, codePoint?: string, character = '') => {
    if (codePoint !== undefined) {
      return String.fromCodePoint(Number.parseInt(codePoint, 16));
    }
    if (bytes === undefined) {
      return CONTROLS[character] ?? character;
    }
    const escapes = bytes.split('\\').slice(1);
    return new TextDecoder().decode(Uint8Array.from(escapes, byteOfEscape));
  });
}

/** @param digits what follows the backslash: `x41` or `101` */
function byteOfEscape(digits: string): number {
  return digits.startsWith('x') ? Number.parseInt(digits.slice(1), 16) : Number.parseInt(digits, 8);
}
