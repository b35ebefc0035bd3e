import { wrap } from './wrap.ts';

type Rows = readonly (readonly string[])[];

const GAP = 3;

/** Formats a table whose columns are as wide as their widest cell and three spaces apart. */
export function table(header: readonly string[], rows: Rows): string {
  const all = [header, ...rows];
  const widths = header.map((_, column) => Math.max(...all.map((row) => (row[column] ?? '').length)));
  return all
    .map((row) =>
      row
        .map((cell, column) => (column === row.length - 1 ? cell : cell.padEnd((widths[column] ?? 0) + GAP)))
        .join('')
        .trimEnd(),
    )
    .join('\n');
}

/**
 * A table for a terminal, which would break a long line inside a word. The cells of the widest column continue on further
 * lines, after a comma or a space. Where that is not enough, columns are left out, and then all cells continue so.
 * @param width undefined for a pipe, which gets one line for each row
 * @param expendable the headers of the columns that may be left out, in that order
 */
export function fitTable(
  header: readonly string[],
  rows: Rows,
  width: number | undefined,
  expendable: readonly string[] = [],
): string {
  if (width === undefined) {
    return table(header, rows);
  }
  const fits = (text: string) => text.split('\n').every((line) => line.length <= width);
  const text = table(header, continueWidestColumn(header, rows, width));
  if (fits(text)) {
    return text;
  }
  const [first, ...others] = expendable;
  if (first === undefined) {
    const narrow = continueAllColumns([header, ...rows], width);
    const lines = text.split('\n').flatMap((line) => (line.length <= width ? [line] : wrap(line, '', width)));
    return fits(narrow) ? narrow : lines.map((line) => line.trimEnd()).join('\n');
  }
  const without = (row: readonly string[]) => row.filter((_, column) => header[column] !== first);
  return fitTable(without(header), rows.map(without), width, others);
}

function continueWidestColumn(header: readonly string[], rows: Rows, width: number): Rows {
  const widths = header.map((name, column) => Math.max(name.length, ...rows.map((row) => row[column]?.length ?? 0)));
  const widest = Math.max(...widths);
  const index = widths.lastIndexOf(widest);
  const total = widths.reduce((sum, each) => sum + each + GAP, -GAP);
  const room = width - (total - widest);
  return rows.flatMap((row) => {
    const [first = '', ...others] = breakCell(row[index] ?? '', room);
    const blank = header.map(() => '');
    return [row.with(index, first), ...others.map((line) => blank.with(index, line))];
  });
}

/** The widest column gives way first, but none gets narrower than its longest word. */
function continueAllColumns(all: Rows, width: number): string {
  const longest = (column: number, room: number) =>
    Math.max(...all.flatMap((row) => breakCell(row[column] ?? '', room)).map((line) => line.length));
  const columns = (all[0] ?? []).map((_, column) => ({ room: longest(column, Infinity), least: longest(column, 0) }));
  for (let excess = columns.reduce((sum, { room }) => sum + room + GAP, -GAP) - width; excess > 0; excess--) {
    const [widest] = columns.filter(({ room, least }) => room > least).sort((a, b) => b.room - a.room);
    if (widest === undefined) {
      break;
    }
    widest.room--;
  }
  const [header = [], ...rows] = all.flatMap((row) => {
    const cells = columns.map(({ room }, column) => breakCell(row[column] ?? '', room));
    const height = Math.max(...cells.map(({ length }) => length));
    return Array.from({ length: height }, (_, line) => cells.map((lines) => lines[line] ?? ''));
  });
  return table(header, rows);
}

function breakCell(cell: string, room: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const piece of cell.split(/(?<=[, ])/)) {
    if (line !== '' && (line + piece).trimEnd().length > room) {
      lines.push(line.trimEnd());
      line = '';
    }
    line += piece;
  }
  return [...lines, line];
}
