// The differences that stay, from the files of `accepted/`, and the verdict on a run.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { type Difference, keyOf } from './answer-differences.ts';
import type { Outcome } from './compare-servers.ts';
import type { Finding } from './run-cases.ts';

/** Each of the differences occurs in each of the cases. */
export interface Entry {
  readonly suite: string;
  /** Names of cases, in which `*` stands for any text. */
  readonly cases: readonly string[];
  /**
   * The differences occur in each of these steps, and in no other. The first step is 1.
   * @default at least one step
   */
  readonly steps?: readonly number[];
  readonly differences: readonly Difference[];
}

export interface AcceptedEntry extends Entry {
  readonly reason: string;
}

export interface Verdict {
  /** The findings, with only the differences that no entry accepts. */
  readonly unaccepted: readonly Finding[];
  /** Says of each accepted difference that has not occurred where it is missing. */
  readonly outdated: readonly string[];
}

const folder = join(import.meta.dirname, 'accepted');

export function readAccepted(): readonly AcceptedEntry[] {
  return readdirSync(folder).flatMap((file) => parseAccepted(readFileSync(join(folder, file), 'utf8')));
}

/** @throws Error for an entry that lacks a part */
export function parseAccepted(text: string): readonly AcceptedEntry[] {
  const groups = load(text) as readonly { readonly reason: string; readonly entries: readonly Entry[] }[];
  const accepted = groups.flatMap(({ reason, entries }) => entries.map((entry) => ({ ...entry, reason })));
  for (const entry of accepted) {
    const problem = problemOf(entry);
    if (problem !== undefined) {
      throw new Error(`An accepted difference ${problem}: ${JSON.stringify(entry)}`);
    }
  }
  return accepted;
}

function problemOf({ cases = [], differences = [], reason, steps, suite }: AcceptedEntry): string | undefined {
  if (!reason) {
    return 'has no reason';
  }
  if (!suite || cases.length === 0) {
    return 'names no suite and cases';
  }
  const isWhole = ({ at, official, wherry }: Difference) => ![at, official, wherry].includes(undefined);
  if (differences.length === 0 || !differences.every(isWhole)) {
    return 'needs a place and both values';
  }
  if (differences.some(needsSteps) && !steps?.length) {
    return 'in the status or the events needs its steps';
  }
  return undefined;
}

/** The same two status codes, or types of events, could have another cause in another step. */
export function needsSteps({ at }: Difference): boolean {
  return at === 'status' || at === 'events';
}

export function verdictOn(outcome: Outcome, accepted: readonly AcceptedEntry[]): Verdict {
  const findingsByCase = Map.groupBy(outcome.findings, (finding) => finding.case);
  const excused = new Set<Difference>();
  const outdated: string[] = [];
  for (const entry of accepted.filter(({ suite }) => suite === outcome.suite)) {
    for (const pattern of entry.cases) {
      if (outcome.all !== undefined && namesLike(pattern, outcome.all).length === 0) {
        outdated.push(`No case is named ${pattern} (${entry.reason})`);
      }
      for (const name of namesLike(pattern, outcome.ran)) {
        const { found, missing } = occurrences(entry, findingsByCase.get(name) ?? []);
        for (const difference of found) {
          excused.add(difference);
        }
        outdated.push(...missing.map((text) => `${name}: ${text} (${entry.reason})`));
      }
    }
  }
  const unaccepted = outcome.findings
    .map((finding) => ({ ...finding, differences: finding.differences.filter((each) => !excused.has(each)) }))
    .filter(({ differences }) => differences.length > 0);
  return { unaccepted, outdated };
}

/** Those differences of one case that the entry accepts, and those of the entry that the case lacks. */
function occurrences({ differences, steps }: Entry, findings: readonly Finding[]) {
  const found: Difference[] = [];
  const missing: string[] = [];
  for (const key of differences.map(keyOf)) {
    for (const step of steps ?? [undefined]) {
      const ofStep = findings.filter((finding) => step === undefined || finding.step === step);
      const same = ofStep.flatMap((finding) => finding.differences).filter((each) => keyOf(each) === key);
      found.push(...same);
      if (same.length === 0) {
        missing.push(step === undefined ? key : `step ${step}, ${key}`);
      }
    }
  }
  return { found, missing };
}

function namesLike(pattern: string, names: ReadonlySet<string>): readonly string[] {
  if (names.has(pattern)) {
    return [pattern];
  }
  if (!pattern.includes('*')) {
    return [];
  }
  const expression = new RegExp(`^${pattern.split('*').map(RegExp.escape).join('.*')}$`, 's');
  return [...names].filter((name) => expression.test(name));
}
