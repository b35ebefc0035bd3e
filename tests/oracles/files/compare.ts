import { join } from 'node:path';
import { noteVersions } from '../recording.ts';
import { type Case, casesOf } from './mistakes.ts';
import { readRecord, writeRecord } from './record.ts';
import type { Outcome, Subject } from './subject.ts';
import { problemOf } from './verdict.ts';

/** Gives the official program each case that is not recorded yet, or with `anew` all of them. */
export async function record(subject: Subject, anew: boolean): Promise<void> {
  const cases = casesOf(subject);
  const outcomes = anew ? new Map<string, Outcome>() : readRecord(subject.name, cases);
  const missing = cases.filter(({ name }) => !outcomes.has(name));
  if (missing.length > 0) {
    await using site = await subject.open('official');
    for (const { name, text } of missing) {
      outcomes.set(name, await site.run(text));
      writeRecord(subject.name, cases, outcomes);
    }
  }
  writeRecord(subject.name, cases, outcomes);
  if (missing.length === cases.length) {
    await noteVersions(join(import.meta.dirname, 'recorded'), subject.name);
  }
}

/**
 * Gives Wherry the cases, and holds its outcomes against the recorded ones.
 * @returns a line for each difference that is not accepted, and for each accepted one that does not occur
 */
export async function compare(
  subject: Subject,
  isChosen: (each: Case, official: Outcome, index: number) => boolean = () => true,
): Promise<readonly string[]> {
  const { accepted = {} } = subject;
  const cases = casesOf(subject);
  const recorded = readRecord(subject.name, cases);
  const problems = Object.keys(accepted)
    .filter((name) => !cases.some((each) => each.name === name))
    .map((name) => `${name}: is accepted, but there is no such case`);
  await using site = await subject.open('wherry');
  for (const [index, each] of cases.entries()) {
    const official = recorded.get(each.name);
    if (official === undefined) {
      problems.push(`${each.name}: is not recorded; run "npm run oracle:files -- --record ${subject.name}"`);
      continue;
    }
    if (!isChosen(each, official, index)) {
      continue;
    }
    const problem = problemOf(each, official, await site.run(each.text));
    const isAccepted = Object.hasOwn(accepted, each.name);
    if (problem !== undefined && !isAccepted) {
      problems.push(`${each.name}: ${problem}`);
    }
    if (problem === undefined && isAccepted) {
      problems.push(`${each.name}: is accepted, but does not differ`);
    }
  }
  return problems;
}
