// What a run has measured, as the values that every view draws.
//
// A run is shown in a terminal, on a page, in a study's CSV and as JSON. If each of them read the expectations itself, one
// measurement would get several values. So `figureOf` alone decides a figure's name, period, unit, text and verdict.
import { formatDuration, roughly } from '@wherry/formats';
import type { Expectation } from '../experiments/experiment.ts';
import type { Absence, ExpectationResult, FigurePeriod } from './result.ts';

export type Unit = 's' | '%' | '';

export interface Figure {
  readonly name: string;
  /** The period is null if its last step was never played, or if the record does not have it. */
  readonly period: FigurePeriod | null;
  readonly unit: Unit;
  /** The value is in `unit`. It is null if it never came, and `text` then says why. */
  readonly value: number | null;
  readonly text: string;
  /** Such as `at most 2s`. */
  readonly bound: string | null;
  /** A figure without a bound is only `measured`. */
  readonly verdict: 'held' | 'missed' | 'measured';
}

export const isTime = (measure: Expectation['measure']): boolean =>
  ['time', 'writeGap', 'latency', 'workloads', 'timeAtOrBelow'].includes(measure);

export function unitOf(measure: Expectation['measure']): Unit {
  if (isTime(measure)) {
    return 's';
  }
  return measure === 'errorRate' ? '%' : '';
}

export function figureOf(expectation: ExpectationResult): Figure {
  const { name, measure, period = null, observedMs, observed = null, wanted, held } = expectation;
  const unit = unitOf(measure);
  const value = observedMs === undefined ? observed : observedMs / 1000;
  const verdictIfHeld = wanted === '' ? 'measured' : 'held';
  const verdict = held ? verdictIfHeld : 'missed';
  return { name, period, unit, value, text: textOf(expectation, value, unit), bound: wanted || null, verdict };
}

function textOf({ problem, absence, wanted, held }: ExpectationResult, value: number | null, unit: Unit): string {
  if (value === null) {
    return problem ?? describeAbsence(absence);
  }
  const text = formatFigure(value, unit);
  // A value that has just missed its bound must not read as that bound.
  return !held && wanted.split(/[ ,]+/).includes(text) ? formatExactly(value, unit) : text;
}

/** A time has tenths of a second, and any other value three digits or its whole units: `5m52.3s`, `12.5%`. */
export function formatFigure(value: number, unit: Unit): string {
  if (unit === 's') {
    return roughly(1000 * value);
  }
  return `${Math.abs(value) < 100 ? Number(value.toPrecision(3)) : Math.round(value)}${unit}`;
}

/** Formats the value with all its digits, as a bound has them. */
export function formatExactly(value: number, unit: Unit): string {
  const digitsOf = (number: number) => Number(number.toPrecision(12));
  return unit === 's' ? formatDuration(digitsOf(1000 * value)) : `${digitsOf(value)}${unit}`;
}

/** @param absence undefined if the reason is not known */
export function describeAbsence(absence: Absence | undefined): string {
  switch (absence?.kind) {
    case 'not-within':
      return `not within ${formatDuration(absence.ms < 1_000 ? absence.ms : 1_000 * Math.floor(absence.ms / 1_000))}`;
    case 'not-reached':
      return 'not reached';
    case 'not-measurable':
      return 'not measurable';
    case undefined:
      return 'never';
  }
}

/** Sorts items by the end of their periods. Those without an end come last, and a tie keeps the order of the file. */
export function inOrderOfTime<T>(items: readonly T[], periodOf: (item: T) => FigurePeriod | null | undefined): T[] {
  const endMs = (item: T) => periodOf(item)?.toMs ?? Number.MAX_VALUE;
  return items.toSorted((a, b) => endMs(a) - endMs(b));
}
