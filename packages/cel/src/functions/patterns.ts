// RE2 patterns, for CEL and for CRD schemas. A search takes linear time, whereas JavaScript's RegExp can backtrack.
import { PATTERN_SIZE_MAX, patternSize } from '@wherry/api';
import { RE2JS, RE2JSException, RE2Set } from 're2js';

/** The limit on text length times pattern instructions for one search: a few seconds in the worst case. */
export const SEARCH_STEPS_MAX = 200_000_000;

/** The capacity of the pattern cache, in instructions of about 100 bytes. A full cache is cleared. */
const CACHE_SIZE_MAX = 1_000_000;
/** A pattern's DFA grows with the texts that it searches, up to the library's limit of 8 MB. */
const DFA_SIZE_MAX = 80_000;

const cache = new Map<string, Pattern>();
let cacheSize = 0;

class Pattern {
  /** An upper bound on the number of instructions. */
  readonly size: number;
  readonly #source: string;
  #program: RE2JS | undefined;
  #dfaSize = 0;

  constructor(source: string) {
    this.#source = source;
    this.size = patternSize(source);
  }

  /**
   * Compiles on first use.
   * @throws RE2JSException if the pattern is invalid
   */
  programFor(text: string): RE2JS {
    this.#program ??= RE2JS.compile(this.#source);
    const grown = Math.min(DFA_SIZE_MAX - this.#dfaSize, (text.length * (this.size + 50)) / 25);
    this.#dfaSize += grown;
    cacheSize += grown;
    return this.#program;
  }
}

/** Do not keep the result: the cache bounds the memory of patterns only if it holds the last reference. */
export function cachedPattern(source: string): Pattern {
  if (cacheSize > CACHE_SIZE_MAX) {
    cache.clear();
    cacheSize = 0;
  }
  let pattern = cache.get(source);
  if (pattern === undefined) {
    pattern = new Pattern(source);
    cache.set(source, pattern);
    cacheSize += pattern.size + 50;
  }
  return pattern;
}

/** Go's error message if a pattern is invalid or too large, else undefined. Parses without compiling. */
export function patternProblem(source: string): string | undefined {
  try {
    if (patternSize(source) <= PATTERN_SIZE_MAX) {
      new RE2Set().add(source);
    } else {
      return `error parsing regexp: expression too large: more than ${PATTERN_SIZE_MAX} instructions`;
    }
    return undefined;
  } catch (error) {
    if (error instanceof RE2JSException) {
      return error.message;
    }
    throw error;
  }
}
