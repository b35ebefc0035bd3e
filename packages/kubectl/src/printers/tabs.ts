import { escapeControls } from '../terminal/escape.ts';

export interface TabOptions {
  /** Minimum column width, including padding. */
  readonly minWidth: number;
  /** Spaces after the widest cell of a column. */
  readonly padding: number;
}

/**
 * Elastic tab stops, like Go's text/tabwriter. A tab ends a cell, and a column is as wide as its widest cell within a
 * run of consecutive lines that have that column. Text after a line's last tab is not a cell.
 */
export function alignTabs(text: string, { minWidth, padding }: TabOptions): string {
  const lines = escapeControls(text)
    .split('\n')
    .map((line) => line.split('\t'));
  const widths = lines.map((cells) => new Array<number>(cells.length - 1).fill(0));
  const columnsMax = lines.reduce((max, cells) => Math.max(max, cells.length - 1), 0);
  for (let column = 0; column < columnsMax; column++) {
    for (let start = 0; start < lines.length;) {
      if (!hasCell(lines[start], column)) {
        start++;
        continue;
      }
      let end = start;
      let width = minWidth;
      for (; hasCell(lines[end], column); end++) {
        width = Math.max(width, textWidth(lines[end]?.[column] ?? '') + padding);
      }
      for (let line = start; line < end; line++) {
        const row = widths[line];
        if (row !== undefined) {
          row[column] = width;
        }
      }
      start = end;
    }
  }
  return lines
    .map((cells, line) =>
      cells
        .map((cell, column) => cell + ' '.repeat(Math.max(0, (widths[line]?.[column] ?? 0) - textWidth(cell))))
        .join(''),
    )
    .join('\n');
}

function hasCell(cells: readonly string[] | undefined, column: number): boolean {
  return cells !== undefined && column < cells.length - 1;
}

/** The width is counted in code points, as in Go. */
function textWidth(text: string): number {
  // The fast path for ASCII.
  return /^[\x20-\x7e]*$/.test(text) ? text.length : [...text].length;
}
