import { escapeControls } from '../terminal/escape.ts';

/** The settings of kubectl's tab writer. The minimum width includes the padding. */
const COLUMN_MIN = 6;
const PADDING = 3;

/** Aligns rows as kubectl does. The last cell of a row is not padded. */
export function alignColumns(rows: readonly (readonly string[])[]): readonly string[] {
  return new ColumnAligner().align(rows);
}

/** Aligns rows that arrive in batches, as in a watch. Columns never shrink. */
export class ColumnAligner {
  readonly #widths: number[] = [];

  align(batch: readonly (readonly string[])[]): readonly string[] {
    const rows = batch.map((row) => row.map(escapeControls));
    for (const row of rows) {
      row.forEach((cell, index) => {
        if (index === row.length - 1) {
          return;
        }
        this.#widths[index] = Math.max(this.#widths[index] ?? COLUMN_MIN, cell.length + PADDING);
      });
    }
    return rows.map((row) =>
      row.map((cell, index) => (index === row.length - 1 ? cell : cell.padEnd(this.#widths[index] ?? 0))).join(''),
    );
  }
}
