// Upstream: cel-go, parser/unescape.go.
import { isInt, isUint, Uint, type Value } from '../values/value.ts';
import type { Token } from './tokens.ts';

/** The value of a literal token, or upstream's error message. */
export function literalValue(token: Token, negative: boolean): { readonly value: Value } | { readonly error: string } {
  switch (token.kind) {
    case 'int': {
      const value = negative ? -BigInt(token.text) : BigInt(token.text);
      return isInt(value) ? { value } : { error: 'invalid int literal' };
    }
    case 'uint': {
      const value = BigInt(token.text.slice(0, -1));
      return isUint(value) ? { value: new Uint(value) } : { error: 'invalid uint literal' };
    }
    case 'double': {
      const value = Number(token.text);
      return Number.isFinite(value) ? { value: negative ? -value : value } : { error: 'invalid double literal' };
    }
    case 'string':
      return { value: unquote(token.text) };
    case 'bytes':
      return { value: unquoteBytes(token.text.slice(1)) };
    case 'symbol':
    case 'identifier':
    case 'end':
      return { value: token.text === 'null' ? null : token.text === 'true' };
  }
}

function body(text: string): { readonly content: string; readonly raw: boolean } {
  const raw = text.startsWith('r') || text.startsWith('R');
  const quoted = raw ? text.slice(1) : text;
  const quotes = quoted.startsWith('"""') || quoted.startsWith("'''") ? 3 : 1;
  return { content: quoted.slice(quotes, -quotes), raw };
}

const ESCAPE = /\\(?:[xX]([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-3][0-7]{2})|(.))/gs;
const ESCAPE_OR_TEXT = new RegExp(`${ESCAPE.source}|[^\\\\]+`, 'gs');
const NAMED: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

function unquote(text: string): string {
  const { content, raw } = body(text);
  return raw ? content : unescaped(content);
}

function unescaped(content: string): string {
  return content.replace(ESCAPE, (_, hex?: string, short?: string, long?: string, octal?: string, named?: string) => {
    const digits = hex ?? short ?? long;
    if (digits !== undefined) {
      return codePoint(Number.parseInt(digits, 16));
    }
    if (octal !== undefined) {
      return codePoint(Number.parseInt(octal, 8));
    }
    return NAMED[named as string] ?? (named as string);
  });
}

const codePoint = (value: number): string => (value > 0x10ffff ? '�' : String.fromCodePoint(value));

/** In a bytes literal, \x and octal escapes are single bytes; everything else is UTF-8. */
function unquoteBytes(text: string): Uint8Array {
  const { content, raw } = body(text);
  const encoder = new TextEncoder();
  if (raw || !content.includes('\\')) {
    return encoder.encode(content);
  }
  const bytes = [...content.matchAll(ESCAPE_OR_TEXT)].flatMap(([part, hex, , , octal]) => {
    if (hex !== undefined) {
      return Number.parseInt(hex, 16);
    }
    return octal === undefined ? [...encoder.encode(unescaped(part))] : Number.parseInt(octal, 8);
  });
  return Uint8Array.from(bytes);
}
