import { compare } from '../apiserver/differences.ts';
import { type Allowances, allowances } from './accepted.ts';
import type { Snapshot } from './normalise.ts';

export interface Verdict {
  /** The differences that nothing allows. */
  readonly differences: readonly string[];
  /** The accepted differences and the translations that occurred. */
  readonly allowed: readonly string[];
}

/** Compares the snapshots of one step of a scenario. */
export function verdictOf(
  scenario: string,
  theirs: Snapshot,
  wherry: Snapshot,
  rules: Allowances = allowances,
): Verdict {
  const allowed: string[] = [];
  let text = JSON.stringify(theirs);
  for (const { name, from, to } of rules.translations) {
    const translated = text.replace(from, to);
    if (translated !== text) {
      allowed.push(name);
    }
    text = translated;
  }
  const official = JSON.parse(text) as Snapshot;
  const found = [...new Set([...Object.keys(official), ...Object.keys(wherry)])].flatMap((key) => {
    if (key in official && key in wherry) {
      return compare(official[key], wherry[key], `${key} `);
    }
    return [`${key in official ? 'missing' : 'extra'} ${key}`];
  });
  const accepted = acceptedIn(scenario, rules);
  const chances = rules.chances.filter(({ scenarios }) => scenarios.test(scenario));
  return {
    differences: found.filter((line) => !accepted.includes(line) && !chances.some(({ lines }) => lines.test(line))),
    allowed: [...allowed, ...found.filter((line) => accepted.includes(line))],
  };
}

/** A report for each accepted difference or translation that names the scenario and occurred in none of its steps. */
export function outdatedIn(scenario: string, allowed: readonly string[], rules: Allowances = allowances): string[] {
  const translations = rules.translations.filter(({ seenIn }) => seenIn === scenario).map(({ name }) => name);
  return [...acceptedIn(scenario, rules), ...translations]
    .filter((expected) => !allowed.includes(expected))
    .map((expected) => `accepted, but no longer occurs: ${expected}`);
}

function acceptedIn(scenario: string, { accepted }: Allowances): readonly string[] {
  return accepted.filter(({ scenarios }) => scenarios.includes(scenario)).flatMap(({ lines }) => lines);
}
