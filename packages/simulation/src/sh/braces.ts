// bash's brace expansion. It comes before all other expansions, and sees only text that is not quoted.
import { NotSimulated } from './process.ts';
import type { Part, Word } from './syntax.ts';

/** The limit counts the tokens of all words that one word expands to, including the intermediate ones. */
const TOKENS_MAX = 1_000_000;
const BRACES_MAX = 100;
const RANGE_MAX = 100_000;
const NUMBERS = /^(-?\d{1,15})\.\.(-?\d{1,15})(?:\.\.(-?\d+))?$/;
const LETTERS = /^([a-zA-Z])\.\.([a-zA-Z])(?:\.\.(-?\d+))?$/;

/** A brace, a comma, the text between them, or a part in which none of them is special. */
type Token = string | Part;

/** `a{1..2}` gives `a1` and `a2`, and `{a,b}c` gives `ac` and `bc`. Other braces stay. */
export function expandBraces(word: Word): readonly Word[] {
  const tokens = word.flatMap(tokensOf);
  const braces = tokens.filter((token) => token === '{').length;
  if (braces === 0) {
    return [word];
  }
  if (braces > BRACES_MAX) {
    throw new NotSimulated(`a word with more than ${BRACES_MAX} braces`);
  }

  let budget = TOKENS_MAX;
  const expand = (all: readonly Token[]): readonly Word[] => {
    budget -= all.length + 1;
    if (budget < 0) {
      throw new NotSimulated('a brace expansion of this size');
    }
    for (const open of all.keys()) {
      const group = groupAt(all, open);
      if (group === undefined) {
        continue;
      }
      return group.choices.flatMap((choice) =>
        expand([...all.slice(0, open), ...choice, ...all.slice(group.close + 1)]),
      );
    }
    return [all.map(partOf)];
  };
  return expand(tokens);
}

const tokensOf = (part: Part): readonly Token[] =>
  part.kind === 'text' && !part.isQuoted ? part.text.split(/([{},])/).filter((text) => text !== '') : [part];

const partOf = (token: Token): Part =>
  typeof token === 'string' ? { kind: 'text', text: token, isQuoted: false } : token;

/** Undefined unless a list or a range begins here. */
function groupAt(tokens: readonly Token[], open: number): { choices: readonly Token[][]; close: number } | undefined {
  if (tokens[open] !== '{') {
    return undefined;
  }

  const items: Token[][] = [[]];
  let depth = 0;
  for (const [offset, token] of tokens.slice(open + 1).entries()) {
    if (token === '}' && depth === 0) {
      const choices = items.length > 1 ? items : rangeOf(items.flat())?.map((text) => [text]);
      return choices && { choices, close: open + 1 + offset };
    }
    if (token === '{') {
      depth++;
    }
    if (token === '}') {
      depth--;
    }
    if (token === ',' && depth === 0) {
      items.push([]);
    } else {
      items.at(-1)?.push(token);
    }
  }
  return undefined;
}

function rangeOf([text, ...more]: readonly Token[]): readonly string[] | undefined {
  if (typeof text !== 'string' || more.length > 0) {
    return undefined;
  }
  const [, first, last, step = '1'] = NUMBERS.exec(text) ?? LETTERS.exec(text) ?? [];
  if (first === undefined || last === undefined) {
    return undefined;
  }
  if (LETTERS.test(text)) {
    return sequence(first.charCodeAt(0), last.charCodeAt(0), Number(step)).map((code) => String.fromCharCode(code));
  }

  const isPadded = [first, last].some((end) => /^-?0\d/.test(end));
  const width = isPadded ? Math.max(first.length, last.length) : 0;
  return sequence(Number(first), Number(last), Number(step)).map((value) =>
    value < 0 ? `-${String(-value).padStart(width - 1, '0')}` : String(value).padStart(width, '0'),
  );
}

function sequence(first: number, last: number, step: number): readonly number[] {
  const stride = Math.abs(step) || 1;
  const length = Math.floor(Math.abs(last - first) / stride) + 1;
  if (length > RANGE_MAX) {
    throw new NotSimulated(`a range of more than ${RANGE_MAX} words`);
  }
  return Array.from({ length }, (_, index) => first + index * stride * Math.sign(last - first));
}
