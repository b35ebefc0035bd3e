// One RE2 search is linear, but `findAll` runs one per match, and each may read far beyond the end of its match:
// `a*b|a` reads all of "aaa…" to match one "a". That is quadratic, so what the searches read again is measured.
import type { RE2JS } from 're2js';
import { ArrayList } from '../values/value.ts';
import { SEARCH_STEPS_MAX } from './patterns.ts';

/** How far any search may read beyond its match without charge: three code points, in UTF-16 units. */
const LOOKAHEAD_FREE = 6;
/** The engine's fixed work for each character, in instructions. */
const STEPS_PER_CHARACTER = 50;

/** The result of `findAll`, with the steps that it took beyond one search of the text. */
export class Matches extends ArrayList {
  /** Infinity if the search was abandoned. The list is then incomplete, and no cost limit lets it pass. */
  readonly extraSteps: number;

  constructor(matches: readonly string[], extraSteps: number) {
    super(matches);
    this.extraSteps = extraSteps;
  }
}

/** @param limit the most matches to return; all if negative */
export function findAll(program: RE2JS, text: string, limit: bigint): Matches {
  const metered = meteredText(text);
  const matcher = program.matcher(metered as unknown as string);
  const stepsPerCharacter = program.programSize() + STEPS_PER_CHARACTER;
  const matches: string[] = [];
  let extraSteps = 0;
  while ((limit < 0n || matches.length < limit) && matcher.find()) {
    matches.push(text.slice(matcher.start(), matcher.end()));
    extraSteps += Math.max(0, metered.furthestRead - matcher.end() - LOOKAHEAD_FREE) * stepsPerCharacter;
    if (extraSteps > SEARCH_STEPS_MAX) {
      return new Matches(matches, Number.POSITIVE_INFINITY);
    }
    metered.furthestRead = 0;
  }
  return new Matches(matches, extraSteps);
}

/**
 * re2js has no step counter, but accepts a String object and searches it only through these two methods. Not a subclass
 * of String: declaring one makes V8 look up string methods slowly in the whole process.
 */
function meteredText(text: string): { furthestRead: number } {
  const lastSearches = new Map<string, { readonly from: number; readonly found: number }>();
  const metered = Object.assign(Object(text) as object, {
    furthestRead: 0,
    charCodeAt(index: number): number {
      if (index > metered.furthestRead) {
        metered.furthestRead = index;
      }
      return text.charCodeAt(index);
    },
    // Each search first looks for the pattern's literals. Reusing the last answer makes that one pass per literal.
    indexOf(literal: string, from = 0): number {
      const last = lastSearches.get(literal);
      if (last !== undefined && last.from <= from && (last.found < 0 || last.found >= from)) {
        return last.found;
      }
      const found = text.indexOf(literal, from);
      lastSearches.set(literal, { from, found });
      return found;
    },
  });
  return metered;
}
