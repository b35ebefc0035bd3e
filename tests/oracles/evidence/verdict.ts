import { isDeepStrictEqual } from 'node:util';
import type { Accepted } from './accepted/entry.ts';
import { acceptedIn } from './accepted/index.ts';
import type { Evidence } from './capture.ts';
import type { Recording } from './recording.ts';
import { requiredSigns } from './required.ts';
import { ofAnyRequest } from './signs.ts';

export interface Verdict {
  readonly equal: readonly string[];
  /** The signs that Wherry lacks for a reason, each with its entry. */
  readonly excused: ReadonlyMap<string, Accepted>;
  readonly differences: readonly string[];
}

/** Wherry may show more than the official programs. */
export function verdictOf(recording: Recording, scenario: string, shown: Evidence): Verdict {
  const entries = acceptedIn(scenario);
  const equal: string[] = [];
  const excused = new Map<string, Accepted>();
  const differences: string[] = [];
  const isShown = (words: string) => shown.signs.values().some((sign) => sign.includes(words));
  const coarse = new Set(shown.signs.values().map(ofAnyRequest));
  for (const sign of requiredSigns(recording, scenario, shown.facts)) {
    const entry = entries.find(({ signs, instead }) => signs.test(sign) && (instead === undefined || isShown(instead)));
    // A message may name a cause that the official one did not.
    if (shown.signs.has(sign) || coarse.has(sign) || isShown(`${sign} … `)) {
      equal.push(sign);
    } else if (entry === undefined) {
      differences.push(`missing: ${sign}`);
    } else {
      excused.set(sign, entry);
    }
  }
  return { equal, excused, differences };
}

/** The stable metrics that both sides have, but with another type, other labels or other buckets. */
export function differingShapes(recording: Recording, shown: Evidence): readonly string[] {
  return [...shown.families].flatMap(([name, ours]) => {
    const theirs = recording.families[name];
    if (!theirs?.isStable) {
      return [];
    }
    // A metric without a series shows only its type.
    const parts = ours.labels.length + ours.buckets.length === 0 ? ['type'] : ['type', 'labels', 'buckets'];
    const differing = parts.filter((part) => !isDeepStrictEqual(ours[part], theirs[part]));
    return differing.map((part) => `${name} has the ${part} ${ours[part]}, and upstream's ${theirs[part]}`);
  });
}
