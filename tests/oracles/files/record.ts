// The official programs' answers: a file for each subject, and a line for each case.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Case, RIGHT } from './mistakes.ts';
import type { Outcome, Probe } from './subject.ts';

const MESSAGE_LENGTH_MAX = 120;

interface Line {
  readonly case: string;
  /** Of the case's text, so that a changed case is recorded again. */
  readonly digest: string;
  /** The end of the error. It is there for the reader, and is not compared. */
  readonly exits?: string;
  /** The whole probe for the right file; for the others, what differs from that. */
  readonly starts?: Probe;
}

const pathOf = (subject: string): string => join(import.meta.dirname, 'recorded', `${subject}.jsonl`);

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 8);

/** The answers for those of the cases that were recorded with today's text, by name. */
export function readRecord(subject: string, cases: readonly Case[]): Map<string, Outcome> {
  const text = existsSync(pathOf(subject)) ? readFileSync(pathOf(subject), 'utf8') : '';
  const lines = text.split('\n').flatMap((line): Line[] => (line === '' ? [] : [JSON.parse(line)]));
  const right = lines.find((line) => line.case === RIGHT)?.starts;
  const outcomes = new Map<string, Outcome>();
  for (const { name, text } of cases) {
    const line = lines.find((each) => each.case === name && each.digest === digestOf(text));
    if (line === undefined) {
      continue;
    }
    if (line.exits !== undefined) {
      outcomes.set(name, { kind: 'exits', message: line.exits });
    } else {
      outcomes.set(name, { kind: 'starts', probe: { ...right, ...line.starts } });
    }
  }
  return outcomes;
}

/** @throws Error unless the program started with the right file, and every probe has the same questions */
export function writeRecord(subject: string, cases: readonly Case[], outcomes: ReadonlyMap<string, Outcome>): void {
  const right = outcomes.get(RIGHT);
  if (right?.kind !== 'starts') {
    throw new Error(`${subject}: the right file is refused: ${right?.message}`);
  }
  const lines: Line[] = [];
  for (const { name, text } of cases) {
    const outcome = outcomes.get(name);
    if (outcome === undefined) {
      continue;
    }
    const common = { case: name, digest: digestOf(text) };
    if (outcome.kind === 'exits') {
      lines.push({ ...common, exits: outcome.message.replace(/\s+/g, ' ').trim().slice(-MESSAGE_LENGTH_MAX) });
      continue;
    }
    if (Object.keys(outcome.probe).join() !== Object.keys(right.probe).join()) {
      throw new Error(`${subject}, ${name}: the probe has other questions than that of the right file`);
    }
    const differing = Object.entries(outcome.probe).filter(([key, value]) => value !== right.probe[key]);
    lines.push({ ...common, starts: name === RIGHT ? right.probe : Object.fromEntries(differing) });
  }
  writeFileSync(pathOf(subject), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
}
