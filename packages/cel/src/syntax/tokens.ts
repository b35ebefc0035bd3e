import { ISSUES_MAX, type Issue } from './issue.ts';

/** Keywords and operators have the kind 'symbol'. `text` is the token's source text. */
export interface Token {
  readonly kind: 'identifier' | 'int' | 'uint' | 'double' | 'string' | 'bytes' | 'symbol' | 'end';
  readonly text: string;
  readonly offset: number;
}

const KEYWORDS = new Set(['true', 'false', 'null', 'in']);

const WHITESPACE = /(?:[\t \r\n\f]+|\/\/[^\n]*)+/y;
const TOKEN_PATTERNS: readonly (readonly [Token['kind'], RegExp])[] = [
  ['double', /\d+\.\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+|\.\d+(?:[eE][+-]?\d+)?/y],
  ['uint', /(?:0x[0-9a-fA-F]+|\d+)[uU]/y],
  ['int', /0x[0-9a-fA-F]+|\d+/y],
  ['string', quoted('')],
  ['bytes', quoted('[bB]')],
  ['identifier', /[A-Za-z_][A-Za-z0-9_]*/y],
  ['symbol', /==|!=|<=|>=|&&|\|\||[<>[\]{}().,\-!?:+*/%]/y],
];

function quoted(prefix: string): RegExp {
  const escaped = String.raw`\\(?:[abfnrtv"'\\?\x60]|[xX][0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|[0-3][0-7]{2})`;
  const plain = [
    `"""(?:${escaped}|[^\\\\])*?"""`,
    `'''(?:${escaped}|[^\\\\])*?'''`,
    `"(?:${escaped}|[^\\\\"\\n\\r])*"`,
    `'(?:${escaped}|[^\\\\'\\n\\r])*'`,
  ];
  const raw = [`"""[^]*?"""`, `'''[^]*?'''`, `"[^"\\n\\r]*"`, `'[^'\\n\\r]*'`];
  return new RegExp(`${prefix}(?:${plain.join('|')}|[rR](?:${raw.join('|')}))`, 'y');
}

/** Splits a source into tokens, the last of kind 'end'. As upstream, unrecognized input is reported and skipped. */
export function tokenize(source: string): { readonly tokens: readonly Token[]; readonly issues: readonly Issue[] } {
  const tokens: Token[] = [];
  const issues: Issue[] = [];
  let offset = skipWhitespace(source, 0);
  while (offset < source.length && issues.length < ISSUES_MAX) {
    const token = tokenAt(source, offset);
    if (token === undefined) {
      const length = unknownLength(source, offset);
      const text = source.slice(offset, offset + length);
      const isEscapedName = text.startsWith('`') && text.length > 1;
      if (isEscapedName) {
        tokens.push({ kind: 'identifier', text: text.slice(1, -1), offset });
      }
      issues.push({
        message: isEscapedName ? "unsupported syntax: '`'" : `Syntax error: token recognition error at: '${text}'`,
        offset,
      });
      offset += length;
    } else {
      tokens.push(token);
      offset += token.text.length;
    }
    offset = skipWhitespace(source, offset);
  }
  tokens.push({ kind: 'end', text: '<EOF>', offset: source.length });
  return { tokens, issues };
}

function tokenAt(source: string, offset: number): Token | undefined {
  for (const [kind, pattern] of TOKEN_PATTERNS) {
    pattern.lastIndex = offset;
    const text = pattern.exec(source)?.[0];
    if (text === undefined) {
      continue;
    }
    return { kind: kind === 'identifier' && KEYWORDS.has(text) ? 'symbol' : kind, text, offset };
  }
  return undefined;
}

/** The length of the unrecognized input. Upstream's lexer reports all that it consumed before it failed. */
function unknownLength(source: string, offset: number): number {
  const character = source[offset] as string;
  if (character === '=' || character === '&' || character === '|') {
    return Math.min(2, source.length - offset);
  }
  if (character === '`') {
    return Math.max(1, source.indexOf('`', offset + 1) + 1 - offset);
  }
  if (character !== '"' && character !== "'") {
    return String.fromCodePoint(source.codePointAt(offset) as number).length;
  }
  for (let at = offset + 1; at < source.length; at += 1) {
    if (source[at] === '\n' || source[at] === '\r') {
      return at - offset;
    }
    if (source[at] === '\\') {
      return Math.min(at + 2, source.length) - offset;
    }
  }
  return source.length - offset;
}

function skipWhitespace(source: string, offset: number): number {
  WHITESPACE.lastIndex = offset;
  return offset + (WHITESPACE.exec(source)?.[0].length ?? 0);
}
