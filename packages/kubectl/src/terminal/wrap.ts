import type { Terminal } from './terminal.ts';

interface Output {
  readonly terminal: Terminal;
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** The width of the user's terminal; undefined for a pipe. Inside a cluster's container the output is a pipe to that terminal. */
export function columnsOf({ terminal, environment }: Output): number | undefined {
  return terminal.columns ?? (Number(environment['WHERRY_COLUMNS']) || undefined);
}

/** Breaks each line of a text between words. `width` includes the indent, and a longer word stays whole. */
export function wrap(text: string, indent: string, width: number): readonly string[] {
  return text.split('\n').flatMap((paragraph) => {
    const lines: string[] = [];
    let line = '';
    for (const word of paragraph.split(' ')) {
      if (line !== '' && indent.length + line.length + 1 + word.length > width) {
        lines.push(indent + line);
        line = word;
      } else {
        line = line === '' ? word : `${line} ${word}`;
      }
    }
    return [...lines, indent + line];
  });
}

/** Works like `wrap`, with a label before the first line and the other lines indented as far. */
export function wrapAfter(label: string, text: string, width: number): string {
  return label + wrap(text, ' '.repeat(label.length), width).join('\n').slice(label.length);
}

/**
 * Breaks a line whose columns are two or more spaces apart. Its last column continues below itself, indented a little.
 * @param width undefined for a pipe, which gets the line as it is
 */
export function wrapRow(line: string, width: number | undefined): string {
  if (width === undefined || line.length <= width) {
    return line;
  }
  const [columns = ''] = /^.* {2}/.exec(line) ?? [];
  const [leading = ''] = /^ */.exec(line) ?? [];
  const label = columns.length <= width / 2 ? columns : leading;
  const [first = '', ...others] = wrap(line.slice(label.length), '', width - label.length);
  const rest = others.length === 0 ? [] : wrap(others.join(' ').trim(), ' '.repeat(label.length + 2), width);
  return [label + first.trimEnd(), ...rest].join('\n');
}
