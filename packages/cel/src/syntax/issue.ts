// Upstream: cel-go, common/error.go.
import { utf8Length } from '@wherry/formats';
import { characters } from '../values/value.ts';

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
    .map(({ issue, line, column, text, before }) => {
      const heading = `ERROR: <input>:${line}:${column + 1}: ${issue.message}`;
      if (line < 0 || utf8Length(text) > SHOWN_LINE_BYTES_MAX) {
        return heading;
      }
      // Upstream treats every non-ASCII character as wide, and underlines it with full-width marks.
      const dots = before.replace(/(\p{ASCII}+)|./gsu, (_, narrow?: string) =>
        narrow === undefined ? '．' : '.'.repeat(narrow.length),
      );
      const mark = (text[before.length] ?? '') > '\u007f' ? '＾' : '^';
      return `${heading}\n | ${text.replaceAll('\t', ' ')}\n | ${dots}${mark}`;
    });
  if (issues.length > ISSUES_MAX) {
    shown.push(`${issues.length - ISSUES_MAX} more errors were truncated`);
  }
  return shown.join('\n');
}

interface Position {
  readonly line: number;
  /** The column is counted in code points. */
  readonly column: number;
  /** The whole line, and its part before the column. */
  readonly text: string;
  readonly before: string;
}

function position(source: string, offset: number): Position {
  if (offset === NO_OFFSET) {
    return { line: -1, column: -1, text: '', before: '' };
  }
  const lines = source.slice(0, offset).split('\n');
  const before = lines.at(-1) ?? '';
  const end = source.indexOf('\n', offset);
  const text = before + source.slice(offset, end < 0 ? undefined : end);
  return { line: lines.length, column: characters(before), text, before };
}
