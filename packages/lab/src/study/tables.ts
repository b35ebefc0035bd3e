// A study as a table of its combinations, and as rows of its runs.
import { describeValue, type ParameterValue } from '../experiments/parameters.ts';
import { describeAbsence } from '../run/figure.ts';
import { describeSought } from './sought.ts';
import {
  absenceIn,
  factShare,
  factsIn,
  formatPassed,
  formatShare,
  formatSpread,
  foundShare,
  groupsOf,
  isAnswered,
  spreadOf,
} from './statistics.ts';
import { figuresOfRun, type Study, type StudyRun } from './study.ts';

export interface Column {
  readonly heading: string;
  readonly cells: readonly string[];
}

/** The table has a row for each combination of values. */
export interface SummaryTable {
  /** There is one column for each varied parameter. */
  readonly values: readonly Column[];
  readonly results: readonly Column[];
}

export function summaryTable({ runs, varied, measurements, sought }: Study): SummaryTable {
  const groups = groupsOf(runs, varied);
  const column = (heading: string, cellOf: (runs: readonly StudyRun[]) => string): Column => ({
    heading,
    cells: groups.map((group) => cellOf(group.runs)),
  });

  const values = varied.map((name) => column(name, ([first]) => describeValue(first?.values[name] ?? '')));
  const results = [column('passed', formatPassed)];
  const soughtFact = sought?.kind === 'fact' ? sought.name : undefined;
  if (sought !== undefined) {
    results.push(column(soughtFact ?? describeSought(sought), (each) => formatShare(foundShare(each))));
  }
  for (const [index, { name, unit }] of measurements.entries()) {
    if (isAnswered(runs, index)) {
      results.push(column(`${name}: median (range)`, (each) => formatSpread(spreadOf(each, index), unit)));
    }
  }
  for (const fact of factsIn(runs).filter((each) => each !== soughtFact)) {
    results.push(column(fact, (each) => formatShare(factShare(each, fact))));
  }
  return { values, results };
}

/**
 * Splits a table into tables that fit a terminal. Each begins with the columns of the values.
 * @param gap the space between two columns
 */
export function fitColumns({ values, results }: SummaryTable, width: number, gap: number): readonly Column[][] {
  const widthOf = (columns: readonly Column[]) =>
    columns.reduce((sum, { heading, cells }) => sum + gap + Math.max(heading.length, ...cells.map(lengthOf)), -gap);
  const tables: Column[][] = [];
  for (const column of results) {
    const last = tables.at(-1);
    if (last !== undefined && widthOf([...last, column]) <= width) {
      last.push(column);
    } else {
      tables.push([...values, column]);
    }
  }
  return tables;
}

const lengthOf = (text: string): number => text.length;

export const rowsOf = (columns: readonly Column[]): readonly (readonly string[])[] =>
  (columns[0]?.cells ?? []).map((_, row) => columns.map(({ cells }) => cells[row] ?? ''));

type Cell = ParameterValue | null;

function columnNames({ parameters, measurements, sought }: Study): readonly string[] {
  const names = [...parameters, 'seed', 'verdict', ...measurements.map(({ name }) => name)];
  const found = sought === undefined ? [] : [names.includes('found') ? '--find' : 'found'];
  return [...names, ...found, ...measurements.map(({ name }) => `${name}: absence`)];
}

function cellsOf({ parameters, measurements, sought }: Study, run: StudyRun): readonly Cell[] {
  const cells = [...parameters.map((name) => run.values[name] ?? null), run.seed, run.verdict, ...run.measured];
  const found = sought === undefined ? [] : [run.found ?? null];
  const absences = measurements.map((_, index) => absenceIn(run, index));
  return [...cells, ...found, ...absences.map((absence) => (absence === undefined ? null : describeAbsence(absence)))];
}

/** A spreadsheet would evaluate it, even in quotes. One number with a sign and a unit, such as `-30s`, stays as it is. */
const FORMULA = /^(?=\s*[=@+-])(?![+-][\d.]+(?:e[+-]?\d+|[\d.a-zA-Zµ]*|%)$)/;

/** Formats the study as in RFC 4180, but with line feeds. A value that never came is an empty field. */
export function studyCsv(study: Study): string {
  const field = (cell: Cell) => {
    const text = String(cell ?? '').replace(FORMULA, "'");
    return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  const rows = [columnNames(study), ...study.runs.map((run) => cellsOf(study, run))];
  return rows.map((row) => `${row.map(field).join(',')}\n`).join('');
}

/**
 * The rows of `studyCsv` as objects. They also have the rest of each run's record, where no column has its name.
 * @param name the name under which the study is saved
 */
export function studyRows(study: Study, name: string): readonly object[] {
  const names = columnNames(study);
  return study.runs.map((each) => {
    const { assumptions, facts, problem, trace, run, command } = each;
    const columns = cellsOf(study, each).map((cell, index) => [names[index], cell]);
    const byName = <T>(all: readonly T[] = []) =>
      Object.fromEntries(study.measurements.map((measurement, index) => [measurement.name, all[index] ?? null]));
    const curves = each.curves && byName(each.curves.map((curve) => curve?.points));
    const workloads = each.workloads && byName(each.workloads);
    const more = Object.entries({
      figures: figuresOfRun(study, each),
      parts: byName(each.parts),
      curves,
      workloads,
      assumptions,
      facts,
      problem,
      trace,
      run,
      command,
      study: name,
    });
    return Object.fromEntries([...columns, ...more.filter(([key]) => !names.includes(key))]);
  });
}
