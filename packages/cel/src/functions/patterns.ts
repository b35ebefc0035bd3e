// Patterns of RE2, for expressions and schemas. No text makes one backtrack, which JavaScript's own cannot promise.
import { PATTERN_SIZE_MAX, patternSize } from '@wherry/api';
import { RE2JS, RE2JSException, RE2Set } from 're2js';

/** Characters of a text times instructions of a pattern, for one search: some seconds if all are active at once. */
export const SEARCH_STEPS_MAX = 200_000_000;

/** What all compiled patterns may hold, in instructions of about 100 bytes; beyond it they are compiled anew. */
const HELD_MAX = 1_000_000;
/** A pattern's DFA grows with the texts that it has searched, up to the library's 8 MB. */
const DFA_SIZE_MAX = 80_000;

const compiled = new Map<string, Pattern>();
let held = 0;

class Pattern {
  /** Instructions, at most. */
  readonly size: number;
  readonly #source: string;
  #program: RE2JS | undefined;
  #dfaSize = 0;

  constructor(source: string) {
    this.#source = source;
    this.size = patternSize(source);
  }

  /** Compiles when first asked. @throws RE2JSException if the source is no pattern */
  programFor(text: string): RE2JS {
    this.#program ??= RE2JS.compile(this.#source);
    const grown = Math.min(DFA_SIZE_MAX - this.#dfaSize, (text.length * (this.size + 50)) / 25);
    this.#dfaSize += grown;
    held += grown;
    return this.#program;
  }
}

/** Do not keep the result: the memory of patterns is bounded here. */
export function patternOf(source: string): Pattern {
  if (held > HELD_MAX) {
    compiled.clear();
    held = 0;
  }
  let pattern = compiled.get(source);
  if (pattern === undefined) {
    pattern = new Pattern(source);
    compiled.set(source, pattern);
    held += pattern.size + 50;
  }
  return pattern;
}

/** Why a text is no pattern or too large a one, in Go's words; undefined: it can be used. Only parses it. */
export function patternProblem(source: string): string | undefined {
  try {
    if (patternSize(source) <= PATTERN_SIZE_MAX) new RE2Set().add(source);
    else return `error parsing regexp: expression too large: more than ${PATTERN_SIZE_MAX} instructions`;
    return undefined;
  } catch (error) {
    if (error instanceof RE2JSException) return error.message;
    throw error;
  }
}
