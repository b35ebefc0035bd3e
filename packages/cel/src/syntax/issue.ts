// Upstream: cel-go, common/error.go.

/** A parse or type error, with its offset in the source. */
export interface Issue {
  readonly message: string;
  /** `NO_OFFSET` if the issue is about the whole source. */
  readonly offset: number;
}

export const NO_OFFSET = -1;
/** Upstream's limits: further issues are only counted, and a longer line is not shown. */
export const ISSUES_MAX = 100;
const SHOWN_LINE_BYTES_MAX = 16_384;

/** Formats issues as upstream does: in source order, each with its source line and a caret below. */
export function formatIssues(source: string, issues: readonly Issue[]): string {
  const shown = issues
    .slice(0, ISSUES_MAX)
    .map((issue) => ({ issue, ...position(source, issue.offset) }))
    .sort((one, other) => one.line - other.line || one.column - other.column)
    .map(({ issue, line, column, text }) => {
      const heading = `ERROR: <input>:${line}:${column + 1}: ${issue.message}`;
      if (line < 0 || new TextEncoder().encode(text).length > SHOWN_LINE_BYTES_MAX) return heading;
      const characters = [...text];
      const dots = characters.slice(0, column).map((character) => (isWide(character) ? '．' : '.'));
      const mark = isWide(characters[column] ?? '') ? '＾' : '^';
      return `${heading}\n | ${text.replaceAll('\t', ' ')}\n | ${dots.join('')}${mark}`;
    });
  if (issues.length > ISSUES_MAX) shown.push(`${issues.length - ISSUES_MAX} more errors were truncated`);
  return shown.join('\n');
}

/** Upstream treats every non-ASCII character as wide, and underlines it with full-width marks. */
function isWide(character: string): boolean {
  return character > '\u007f';
}

function position(
  source: string,
  offset: number,
): { readonly line: number; readonly column: number; readonly text: string } {
  if (offset === NO_OFFSET) return { line: -1, column: -1, text: '' };
  const before = source.slice(0, offset);
  const start = before.lastIndexOf('\n') + 1;
  const end = source.indexOf('\n', start);
  return {
    line: before.split('\n').length,
    column: [...before.slice(start)].length,
    text: source.slice(start, end < 0 ? undefined : end),
  };
}
