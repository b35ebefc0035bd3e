// The official programs' times, in a file for each experiment.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { omit } from '@wherry/formats';
import type { GivenValues, RunResult } from '@wherry/lab';
import type { TimesCase, Variant } from './cases.ts';

/** By the measurement's name: milliseconds, or null if its step never passed. */
export type Times = Readonly<Record<string, number | null>>;

export interface RecordedRun {
  readonly values: GivenValues;
  /** A hash of what was played, so that a changed experiment is not compared with old times. */
  readonly content: string;
  readonly official: Readonly<Record<string, string>>;
  readonly cores: number;
  /** The mean number of threads that ran or waited for a core during the run. */
  readonly load: number;
  readonly timesMs: Times;
}

const LOAD_PER_CORE_MAX = 5;

/** Such a run stays in the record only until a quieter one replaces it, and the gate refuses it. */
export const wasBusy = ({ load, cores }: RecordedRun): boolean => load > LOAD_PER_CORE_MAX * cores;

export function timesOf({ expectations }: Pick<RunResult, 'expectations'>): Times {
  const times = expectations.filter(
    ({ measure }) => measure !== 'errorRate' && measure !== 'value' && measure !== 'increase',
  );
  return Object.fromEntries(
    times.map(({ name, observedMs }) => [name, observedMs === undefined ? null : Math.round(observedMs)]),
  );
}

export function contentOf({ experiment }: Variant): string {
  // A condition's kind follows from its fields.
  const played = JSON.stringify([experiment.cluster, experiment.steps, experiment.expect], (key, value) =>
    key === 'condition' ? omit(value, 'kind') : value,
  );
  return createHash('sha256').update(played).digest('hex').slice(0, 12);
}

function fileOf({ name, file }: TimesCase): string {
  return join(dirname(file), '..', 'recorded', `${name}.jsonl`);
}

/** The runs of the experiment as it is now. */
export function readRuns(timesCase: TimesCase): readonly RecordedRun[] {
  const file = fileOf(timesCase);
  if (!existsSync(file)) {
    return [];
  }
  const lines = readFileSync(file, 'utf8').split('\n');
  const runs: RecordedRun[] = lines.filter((line) => line !== '').map((line) => JSON.parse(line));
  return timesCase.variants.flatMap((variant) => runsOf(variant, runs));
}

export function runsOf(variant: Variant, runs: readonly RecordedRun[]): readonly RecordedRun[] {
  const content = contentOf(variant);
  return runs.filter((run) => run.content === content);
}

/** Of more runs than the experiment asks for, those with the lowest load stay. */
export function writeRuns(timesCase: TimesCase, runs: readonly RecordedRun[]): void {
  const quietest = (variant: Variant) =>
    runsOf(variant, runs)
      .toSorted((a, b) => a.load - b.load)
      .slice(0, timesCase.seeds);
  const ordered = timesCase.variants.flatMap(quietest);
  writeFileSync(fileOf(timesCase), ordered.map((run) => `${JSON.stringify(run)}\n`).join(''));
}
