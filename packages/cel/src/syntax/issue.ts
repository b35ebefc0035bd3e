// Upstream: cel-go, common/error.go.

/** A parse or type error, with its offset in the source. */
export interface Issue {
  readonly message: string;
  readonly offset: number;
}

/** Formats issues as upstream does: in source order, each with its source line and a caret below. */
export function formatIssues(source: string, issues: readonly Issue[]): string {
  return issues
    .map((issue) => ({ issue, ...position(source, issue.offset) }))
    .sort((one, other) => one.line - other.line || one.column - other.column)
    .map(({ issue, line, column, text }) => {
      const characters = [...text];
      const dots = characters.slice(0, column).map((character) => (isWide(character) ? '．' : '.'));
      const mark = isWide(characters[column] ?? '') ? '＾' : '^';
      const shown = `\n | ${text.replaceAll('\t', ' ')}\n | ${dots.join('')}${mark}`;
      return `ERROR: <input>:${line}:${column + 1}: ${issue.message}${shown}`;
    })
    .join('\n');
}

/** Upstream treats every non-ASCII character as wide, and underlines it with full-width marks. */
function isWide(character: string): boolean {
  return character > '\u007f';
}

function position(
  source: string,
  offset: number,
): { readonly line: number; readonly column: number; readonly text: string } {
  const before = source.slice(0, offset);
  const start = before.lastIndexOf('\n') + 1;
  const end = source.indexOf('\n', start);
  return {
    line: before.split('\n').length,
    column: [...before.slice(start)].length,
    text: source.slice(start, end < 0 ? undefined : end),
  };
}
