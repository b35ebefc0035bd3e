// The templates of -o jsonpath and custom-columns: text with {expressions} and {range}…{end}.
// Upstream: k8s.io/client-go/util/jsonpath/parser.go.
import { type JsonPath, JsonPathSyntaxError, parseJsonPath, unquoted, valuesAtPath } from '@wherry/api';
import { goJson } from '@wherry/formats';
import { CommandError } from '../errors/command-error.ts';

/** An invalid template. The message quotes the text that could not be parsed. */
export class JsonPathError extends CommandError {}

type Part =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'path'; readonly steps: JsonPath }
  | { readonly kind: 'range'; readonly steps: JsonPath; readonly body: readonly Part[] };

/** Evaluates a template against an object. Missing fields print nothing. */
export function fillTemplate(template: string, object: unknown): string {
  return fill(parse(template), object);
}

function parse(template: string): readonly Part[] {
  try {
    return parseParts(tokenize(template), false);
  } catch (error) {
    if (!(error instanceof JsonPathError)) throw error;
    throw new JsonPathError(`error parsing jsonpath ${template}, ${error.message}`);
  }
}

/** All values at a path such as `.items[*].metadata.name`, with or without braces. */
export function valuesAt(path: string, object: unknown): readonly unknown[] {
  const bare = path.replace(/^\{(.*)\}$/s, '$1');
  const rooted = bare.startsWith('.') || bare.startsWith('[') || bare.startsWith('$') ? bare : `.${bare}`;
  return valuesAtPath(parsePath(rooted), object);
}

function parsePath(text: string): JsonPath {
  try {
    return parseJsonPath(text);
  } catch (error) {
    throw error instanceof JsonPathSyntaxError ? new JsonPathError(error.message) : error;
  }
}

/** Formats a value as kubectl does in a template. */
export function valueText(value: unknown): string {
  if (value === null || value === undefined) return '';
  return typeof value === 'object' ? goJson(value) : String(value);
}

function fill(parts: readonly Part[], object: unknown): string {
  return parts
    .map((part) => {
      if (part.kind === 'text') return part.text;
      checkIndexes(part.steps, object);
      const values = valuesAtPath(part.steps, object);
      return part.kind === 'path'
        ? values.map(valueText).join(' ')
        : values.map((value) => fill(part.body, value)).join('');
    })
    .join('');
}

/** Scripts rely on the failure of `{.items[0]}` for an empty list. */
function checkIndexes(steps: JsonPath, object: unknown): void {
  for (const [at, step] of steps.entries()) {
    if (step.kind !== 'index') continue;
    for (const list of valuesAtPath(steps.slice(0, at), object).filter(Array.isArray)) {
      const index = step.indexes.find((one) => one >= list.length || one < -list.length);
      if (index !== undefined)
        throw new CommandError(
          `error executing jsonpath: array index out of bounds: index ${index}, length ${list.length}`,
        );
    }
  }
}

/** Splits a template into literal text and the contents of braces. */
function tokenize(template: string): { readonly inside: boolean; readonly text: string }[] {
  const tokens: { inside: boolean; text: string }[] = [];
  let rest = template;
  while (rest !== '') {
    const open = rest.indexOf('{');
    if (open === -1) {
      tokens.push({ inside: false, text: rest });
      break;
    }
    if (open > 0) tokens.push({ inside: false, text: rest.slice(0, open) });
    const close = closingBrace(rest, open);
    tokens.push({ inside: true, text: rest.slice(open + 1, close).trim() });
    rest = rest.slice(close + 1);
  }
  return tokens;
}

function closingBrace(text: string, open: number): number {
  let quote = '';
  for (let at = open + 1; at < text.length; at++) {
    const character = text[at] ?? '';
    if (quote !== '') {
      if (character === '\\') at++;
      else if (character === quote) quote = '';
    } else if (character === '"' || character === "'") quote = character;
    else if (character === '}') return at;
  }
  throw new JsonPathError('unclosed action');
}

function parseParts(tokens: { readonly inside: boolean; readonly text: string }[], inRange: boolean): readonly Part[] {
  const parts: Part[] = [];
  for (let token = tokens.shift(); token !== undefined; token = tokens.shift()) {
    if (!token.inside) parts.push({ kind: 'text', text: token.text });
    else if (token.text === 'end') {
      if (!inRange) throw new JsonPathError('not in range, nothing to end');
      return parts;
    } else if (/^range\b/.test(token.text)) {
      const steps = parsePath(token.text.slice('range'.length).trim());
      parts.push({ kind: 'range', steps, body: parseParts(tokens, true) });
    } else if (/^["']/.test(token.text)) parts.push({ kind: 'text', text: unquoted(token.text) });
    else parts.push({ kind: 'path', steps: parsePath(token.text) });
  }
  if (inRange) throw new JsonPathError('unclosed range');
  return parts;
}
