// The record of the suites outside the gate: one line of JSON for the latest run of each, sorted by suite.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { byBytes, isObject } from '@wherry/formats';
import { hasCode } from '../../tests/harness/error-code.ts';

export const RECORD_PATH = 'tests/record.jsonl';

const verdicts = ['passed', 'failed', 'inconclusive'] as const;

export interface RecordedRun {
  readonly suite: string;
  /** A run without a failure is `inconclusive` if it has a caveat. So `passed` holds for the whole suite at `commit`. */
  readonly verdict: (typeof verdicts)[number];
  /** When it ended, in UTC. */
  readonly date: string;
  /** The full hash of HEAD at its start. */
  readonly commit: string;
  /** Null for a suite that takes none. */
  readonly seed: number | null;
  readonly seconds: number;
  /** Why the run does not stand for the whole suite at that commit. */
  readonly caveats?: readonly string[];
}

/** By the suite's name. */
export type SuiteRecord = ReadonlyMap<string, RecordedRun>;

/** @throws for a line that is not a run */
export function readRecord(checkout: string): SuiteRecord {
  try {
    return parseRecord(readFileSync(join(checkout, RECORD_PATH), 'utf8'));
  } catch (error) {
    if (hasCode(error, 'ENOENT')) {
      return new Map();
    }
    throw error;
  }
}

let lastWrite: Promise<unknown> = Promise.resolve();

/** Replaces the line of the run's suite. Suites may end at the same time, so their writes take turns. */
export function addToRecord(checkout: string, run: RecordedRun): Promise<void> {
  const written = lastWrite.then(() => replaceLine(checkout, run));
  lastWrite = Promise.allSettled([written]);
  return written;
}

/** The file is read again, because another command may have written it. */
async function replaceLine(checkout: string, run: RecordedRun): Promise<void> {
  const runs = [...new Map(readRecord(checkout)).set(run.suite, run).values()];
  const lines = runs.toSorted((a, b) => byBytes(a.suite, b.suite)).map((each) => `${JSON.stringify(each)}\n`);
  await writeAtomically(join(checkout, RECORD_PATH), lines.join(''), 0o644);
}

/** A merge keeps the lines of both sides (.gitattributes), so a suite may have several. The latest counts. */
function parseRecord(text: string): SuiteRecord {
  const record = new Map<string, RecordedRun>();
  for (const [index, line] of text.split('\n').entries()) {
    if (line.trim() === '') {
      continue;
    }
    const run = parseRun(line, `${RECORD_PATH}:${index + 1}`);
    const other = record.get(run.suite);
    if (other === undefined || Date.parse(other.date) <= Date.parse(run.date)) {
      record.set(run.suite, run);
    }
  }
  return record;
}

function parseRun(line: string, place: string): RecordedRun {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch (cause) {
    throw new Error(`${place} is not JSON`, { cause });
  }
  if (!isRun(value)) {
    throw new Error(`${place} needs a suite, a verdict, a date, a commit, a seed and seconds`);
  }
  return value;
}

function isRun(value: unknown): value is RecordedRun {
  if (!isObject(value)) {
    return false;
  }
  const { suite, verdict, date, commit, seed, seconds } = value;
  return (
    typeof suite === 'string' &&
    verdicts.some((each) => each === verdict) &&
    typeof date === 'string' &&
    !Number.isNaN(Date.parse(date)) &&
    typeof commit === 'string' &&
    /^[0-9a-f]{40,64}$/.test(commit) &&
    (seed === null || typeof seed === 'number') &&
    typeof seconds === 'number'
  );
}
