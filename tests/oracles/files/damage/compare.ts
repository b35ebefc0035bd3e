// Records the official programs' outcomes, a line for each case, and holds Wherry's against them.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { noteVersions } from '../../recording.ts';
import type { Side } from '../subject.ts';
import { type Case, casesOf, INTACT } from './cases.ts';
import type { Setup } from './setup.ts';
import { type Outcome, openSite } from './site.ts';
import { problemsOf } from './verdict.ts';

const pathOf = ({ name }: Setup): string => join(import.meta.dirname, 'recorded', `${name}.jsonl`);

/** The line of a daemon that runs has only the answers that differ from those without damage. */
export function readRecord(setup: Setup): Map<string, Outcome> {
  const text = existsSync(pathOf(setup)) ? readFileSync(pathOf(setup), 'utf8') : '';
  const outcomes = new Map<string, Outcome>();
  for (const line of text.split('\n').filter(Boolean)) {
    const { case: name, probe, ...rest } = JSON.parse(line);
    outcomes.set(name, { ...rest, probe: probe && { ...outcomes.get(INTACT)?.probe, ...probe } });
  }
  return outcomes;
}

function writeRecord(setup: Setup, outcomes: ReadonlyMap<string, Outcome>): void {
  const intact = outcomes.get(INTACT);
  if (intact?.probe === undefined) {
    throw new Error(`${setup.name} exits without damage: ${intact?.complaints}`);
  }
  const usual = intact.probe;
  const lines = casesOf(setup).flatMap(({ name }) => {
    const outcome = outcomes.get(name);
    if (outcome === undefined) {
      return [];
    }
    const answers = Object.entries(outcome.probe ?? {}).filter(
      ([key, value]) => name === INTACT || value !== usual[key],
    );
    return `${JSON.stringify({ case: name, ...outcome, probe: outcome.probe && Object.fromEntries(answers) })}\n`;
  });
  writeFileSync(pathOf(setup), lines.join(''));
}

/** The starts share a site. The other cases mostly wait, so they run side by side. */
async function play(setup: Setup, side: Side, cases: readonly Case[], take: (each: Case, outcome: Outcome) => void) {
  const inOneSite = async (some: readonly Case[]): Promise<void> => {
    if (some.length === 0) {
      return;
    }
    await using site = await openSite(setup, side);
    for (const each of some) {
      take(each, await site.run(each));
    }
  };
  await inOneSite(cases.filter(({ isWhileRunning }) => !isWhileRunning));
  const running = cases.filter(({ isWhileRunning }) => isWhileRunning);
  // Every site is closed before a failure is reported.
  for (const result of await Promise.allSettled(running.map((each) => inOneSite([each])))) {
    if (result.status === 'rejected') {
      throw result.reason;
    }
  }
}

/** Gives the official program the chosen cases that are not recorded yet, or with `anew` all chosen ones. */
export async function record(setup: Setup, anew: boolean, isChosen: (each: Case) => boolean): Promise<void> {
  const outcomes = readRecord(setup);
  const missing = casesOf(setup).filter((each) => isChosen(each) && (anew || !outcomes.has(each.name)));
  await play(setup, 'official', missing, ({ name }, outcome) => {
    outcomes.set(name, outcome);
    writeRecord(setup, outcomes);
  });
  if (missing.length === casesOf(setup).length) {
    await noteVersions(join(import.meta.dirname, 'recorded'), setup.name);
  }
}

/** @returns a line for each case with a difference that is not accepted, and for each accepted one without any */
export async function compare(setup: Setup, isChosen: (each: Case) => boolean = () => true): Promise<string[]> {
  const { accepted = {} } = setup;
  const recorded = readRecord(setup);
  const lines: string[] = [];
  await play(setup, 'wherry', casesOf(setup).filter(isChosen), (each, outcome) => {
    const official = recorded.get(each.name);
    const problems = official === undefined ? ['is not recorded'] : problemsOf(each, official, outcome);
    const isAccepted = Object.hasOwn(accepted, each.name);
    if (problems.length > 0 && !isAccepted) {
      lines.push(`${each.name}: ${problems.join('; ')}`);
    }
    if (problems.length === 0 && isAccepted) {
      lines.push(`${each.name}: is accepted, but does not differ`);
    }
  });
  return lines;
}
