// Reads accepted.txt, and holds a case's differences against it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { testRuntime } from '../../harness/test-runtime.ts';
import { differencesOf } from './differences.ts';
import type { Observation } from './observe.ts';
import { translations } from './translations.ts';

/** One difference, exactly as the report prints it, that each of the cases must have. */
export interface AcceptedDifference {
  readonly cases: readonly string[];
  readonly difference: string;
  readonly reason: string;
}

export function parseAccepted(text: string): readonly AcceptedDifference[] {
  const found: AcceptedDifference[] = [];
  let reason = '';
  let cases: readonly string[] = [];
  for (const line of text.split('\n').filter((one) => one !== '')) {
    if (line.startsWith('# ')) {
      reason = line.slice(2);
      cases = [];
    } else if (line.startsWith('[')) {
      cases = line.slice(1, -1).split(' ');
    } else if (reason === '' || cases.length === 0) {
      throw new Error(`No reason or no case for the difference: ${line}`);
    } else {
      found.push({ cases, difference: line, reason });
    }
  }
  return found;
}

export const accepted = parseAccepted(readFileSync(join(import.meta.dirname, 'accepted.txt'), 'utf8'));

/** The case's differences that are not accepted, and what is accepted or translated for it and no longer occurs. */
export function problemsOf(
  name: string,
  official: Observation,
  wherry: Observation,
  { list = accepted, runtime = testRuntime } = {},
): readonly string[] {
  const found = differencesOf(official, wherry);
  const expected = list.filter(({ cases }) => cases.includes(name)).map(({ difference }) => difference);
  const unexpected = found.filter((difference) => !expected.includes(difference));
  // The list describes Wherry on Docker. On containerd it differs less.
  if (runtime === 'containerd') {
    return unexpected;
  }
  const unused = translations
    .filter(({ witness }) => witness === name)
    .filter((one) => differencesOf(official, wherry, one).length === found.length)
    .map(({ reason }) => reason);
  const gone = [...expected.filter((difference) => !found.includes(difference)), ...unused];
  return [...unexpected, ...gone.map((what) => `no longer occurs: ${what}`)];
}
