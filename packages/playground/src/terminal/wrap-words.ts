/** A row of a table has three columns or more. */
export const isOfTable = (row: string): boolean => /\S {2,}\S.* {2,}\S/.test(row);

/** Breaks lines between words, where a terminal would break them within one. Tables and longer words stay as they are. */
export function wrapWords(text: string, columns: number): string {
  const wrap = (line: string): string => {
    if (isOfTable(line)) {
      return line;
    }
    const rows: string[] = [];
    let row = '';
    for (const word of line.match(/\s*\S+|\s+$/g) ?? []) {
      const bare = word.trimStart();
      const usedColumns = ((row.length - 1) % columns) + 1;
      if (row !== '' && bare !== '' && usedColumns + word.length > columns) {
        rows.push(row);
        row = bare;
      } else {
        row += word;
      }
    }
    return [...rows, row].join('\n');
  };
  return text.split('\n').map(wrap).join('\n');
}
