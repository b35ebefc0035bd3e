// POSIX's Shell Command Language: 2.6 Word Expansions, and 2.13 Pattern Matching Notation.
import { RE2JS } from 're2js';
import { evaluate, type Variables } from './arithmetic.ts';
import { expandBraces } from './braces.ts';
import { MISUSE } from './exit-codes.ts';
import { type Files, resolvePath } from './files.ts';
import { limited, NotSimulated, ProgramError } from './process.ts';
import type { Part, Script, Word } from './syntax.ts';

export const FIELDS_MAX = 100_000;
const TRIMMED_CHARACTERS_MAX = 4_096;

/** What expansions need of their shell. */
export interface Scope extends Variables {
  readonly positional: readonly string[];
  /** Whether `set -u` is in effect. */
  readonly refusesUnset: boolean;
  /** Whether `{1..3}` is three words, as in bash. */
  readonly expandsBraces: boolean;
  /** Absent if patterns are not matched against files. */
  readonly globbing: { readonly files: Files; readonly directory: string } | undefined;
  /** @returns what the script prints */
  substitute(script: Script): Promise<string>;
}

/** Part of a field. Only in one that is not quoted are `*`, `?` and `[` special. */
interface Piece {
  readonly text: string;
  readonly isQuoted: boolean;
}

const joined = (pieces: readonly Piece[]): string => limited(pieces.map(({ text }) => text).join(''));

async function piecesOf(word: Word, scope: Scope): Promise<readonly Piece[]> {
  const pieces: Piece[] = [];
  for (const part of word) {
    pieces.push({ text: await textOfPart(part, scope), isQuoted: part.isQuoted });
  }
  return pieces;
}

/** Expands a word that is not split, such as the value of an assignment. */
export const expandText = async (word: Word, scope: Scope): Promise<string> => joined(await piecesOf(word, scope));

export const expandPattern = async (word: Word, scope: Scope): Promise<RE2JS> => patternOf(await piecesOf(word, scope));

export async function expandFields(words: readonly Word[], scope: Scope): Promise<readonly string[]> {
  const texts: string[] = [];
  for (const word of scope.expandsBraces ? withBracesExpanded(words) : words) {
    for (const field of await fieldsOf(word, scope)) {
      for (const text of pathsOf(field, scope)) {
        texts.push(text);
      }
    }
    if (texts.length > FIELDS_MAX) {
      throw new NotSimulated(`a command of more than ${FIELDS_MAX} words`);
    }
  }
  return texts;
}

/** Expands one word at a time, so that the limit on fields also bounds the memory. */
function* withBracesExpanded(words: readonly Word[]): Generator<Word> {
  for (const word of words) {
    yield* expandBraces(word);
  }
}

async function fieldsOf(word: Word, scope: Scope): Promise<readonly Piece[][]> {
  const fields: Piece[][] = [[]];
  const add = (texts: readonly string[], isQuoted: boolean): void => {
    for (const [index, text] of texts.entries()) {
      if (index > 0) {
        fields.push([]);
      }
      if (isQuoted || text !== '') {
        fields.at(-1)?.push({ text, isQuoted });
      }
    }
  };
  const isAll = (part: Part) => part.kind === 'parameter' && part.name === '@' && part.operator === undefined;
  for (const part of word) {
    // Without parameters, "$@" is no field at all.
    if (part.kind === 'text' && part.text === '' && word.some(isAll)) {
      continue;
    }
    if (part.isQuoted && isAll(part)) {
      add(scope.positional, true);
    } else if (part.isQuoted || part.kind === 'text') {
      add([await textOfPart(part, scope)], part.isQuoted);
    } else {
      add((await textOfPart(part, scope)).split(/[ \t\n]+/), false);
    }
  }
  return fields.filter((field) => field.length > 0);
}

async function textOfPart(part: Part, scope: Scope): Promise<string> {
  switch (part.kind) {
    case 'text':
      return part.text;
    case 'command':
      return withoutLastNewlines(await scope.substitute(part.script));
    case 'arithmetic':
      return String(evaluate(await expandText(part.word, scope), scope));
    case 'parameter':
      return parameterText(part, scope);
  }
}

function withoutLastNewlines(text: string): string {
  let end = text.length;
  while (text[end - 1] === '\n') {
    end--;
  }
  return text.slice(0, end);
}

async function parameterText(part: Extract<Part, { kind: 'parameter' }>, scope: Scope): Promise<string> {
  const { name, operator = '', word = [] } = part;
  const value = scope.get(name);
  const isAbsent = value === undefined || (value === '' && operator.startsWith(':'));
  switch (operator.replace(':', '')) {
    case '-':
      return isAbsent ? expandText(word, scope) : value;
    case '+':
      return isAbsent ? '' : expandText(word, scope);
    case '=':
      if (isAbsent) {
        scope.set(name, await expandText(word, scope));
      }
      return scope.get(name) ?? '';
    case '?':
      if (isAbsent) {
        throw new ProgramError(`${name}: ${(await expandText(word, scope)) || 'parameter not set'}`, MISUSE);
      }
      return value;
  }
  if (value === undefined && scope.refusesUnset) {
    throw new ProgramError(`${name}: parameter not set`, MISUSE);
  }
  if (operator === '') {
    return value ?? '';
  }
  if (operator === 'length') {
    return String(value?.length ?? 0);
  }
  return trimmed(value ?? '', operator, await expandPattern(word, scope));
}

/** `#` and `##` remove the shortest and the longest prefix that matches, `%` and `%%` such a suffix. */
function trimmed(text: string, operator: string, pattern: RE2JS): string {
  if (text.length > TRIMMED_CHARACTERS_MAX) {
    throw new NotSimulated(`"${operator}" on more than 4,096 characters`);
  }
  const isPrefix = operator.startsWith('#');
  for (let step = 0; step <= text.length; step++) {
    const length = operator.length === 1 ? step : text.length - step;
    const cut = isPrefix ? length : text.length - length;
    if (pattern.matches(isPrefix ? text.slice(0, cut) : text.slice(cut))) {
      return isPrefix ? text.slice(cut) : text.slice(0, cut);
    }
  }
  return text;
}

function patternOf(pieces: readonly Piece[]): RE2JS {
  const translate = (token: string): string => {
    if (token === '*') {
      return '.*';
    }
    if (token === '?') {
      return '.';
    }
    return token.length > 1 ? token.replace(/^\[!/, '[^') : RE2JS.quote(token);
  };
  const sources = pieces.map(({ text, isQuoted }) =>
    isQuoted ? RE2JS.quote(text) : text.replace(/\[!?(?:a-z|A-Z|0-9|[\w.])+\]|./gs, translate),
  );
  return RE2JS.compile(sources.join(''), RE2JS.DOTALL);
}

/** The files that match a pattern in the last component of a path, or else the field itself. */
function pathsOf(field: readonly Piece[], { globbing }: Scope): readonly string[] {
  const text = joined(field);
  if (globbing === undefined || !field.some((piece) => !piece.isQuoted && /[*?[]/.test(piece.text))) {
    return [text];
  }
  const prefix = text.slice(0, text.lastIndexOf('/') + 1);
  const directory = resolvePath(globbing.directory, prefix);
  if (globbing.files.status(directory)?.kind !== 'directory') {
    return [text];
  }
  const pattern = patternOf(field);
  const paths = globbing.files
    .list(directory)
    .filter((name) => text[prefix.length] === '.' || !name.startsWith('.'))
    .map((name) => prefix + name)
    .filter((path) => pattern.matches(path));
  return paths.length > 0 ? paths : [text];
}
