import { byBytes } from '@wherry/formats';
import { alignTabs } from '../printers/tabs.ts';

/** A longer annotation is printed below its key. */
const ANNOTATION_MAX = 140;
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

type StringMap = Readonly<Record<string, string>> | undefined;

/**
 * Builds a description as lines of tab-separated cells, which are aligned together at the end. kubectl's
 * `PrefixWriter`.
 */
export class Outline {
  readonly #lines: string[];
  readonly #indent: string;

  constructor(lines: string[] = [], indent = '') {
    this.#lines = lines;
    this.#indent = indent;
  }

  /** Writes one line of cells. */
  row(...cells: readonly (string | number)[]): this {
    this.#lines.push(this.#indent + cells.join('\t'));
    return this;
  }

  /** Writes `label: value`, or nothing if the value is undefined. */
  field(label: string, value: string | number | boolean | undefined): this {
    if (value !== undefined) {
      this.#lines.push(`${this.#indent}${label}:\t${value}`);
    }
    return this;
  }

  /** Writes the first value on the label's line and the others below it. */
  list(label: string, values: readonly string[], none = '<none>'): this {
    const [first = none, ...more] = values;
    this.#lines.push(`${this.#indent}${label}:\t${first}`, ...more.map((value) => `${this.#indent}\t${value}`));
    return this;
  }

  labels(label: string, labels: StringMap, margin = ''): this {
    return this.list(
      label,
      sortedEntries(labels).map(([key, value]) => `${margin}${key}=${value}`),
      `${margin}<none>`,
    );
  }

  annotations(label: string, annotations: StringMap, margin = ''): this {
    const shown = sortedEntries(annotations).filter(([key]) => key !== LAST_APPLIED);
    const values = shown.flatMap(([key, value]) => {
      const text = value.replace(/\n$/, '');
      if (key.length + text.length + 2 <= ANNOTATION_MAX && !text.includes('\n')) {
        return [`${key}: ${text}`];
      }
      return [`${key}:`, ...text.split('\n').map((line) => `  ${shorten(line, ANNOTATION_MAX - 2)}`)];
    });
    return this.list(
      label,
      values.map((value) => margin + value),
      `${margin}<none>`,
    );
  }

  /** Writes the label on its own line, followed by an indented block. */
  block(label: string, fill: (inner: Outline) => void, indent = '  '): this {
    this.#lines.push(`${this.#indent}${label}:`);
    fill(this.inner(indent));
    return this;
  }

  /** A writer that appends to the same lines with more indentation. */
  inner(indent = '  '): Outline {
    return new Outline(this.#lines, this.#indent + indent);
  }

  /** Writes a table below its label, or `<none>` if there are no rows. */
  table(label: string, heading: readonly string[], rows: readonly (readonly (string | number)[])[]): this {
    if (rows.length === 0) {
      return this.field(label, '<none>');
    }
    return this.block(label, (inner) => {
      inner.rows(heading, rows);
    });
  }

  /** Writes a table without a label. */
  rows(heading: readonly string[], rows: readonly (readonly (string | number)[])[]): this {
    this.row(...heading).row(...heading.map((word) => '-'.repeat(word.length)));
    for (const row of rows) {
      this.row(...row);
    }
    return this;
  }

  text(): string {
    return this.#lines.length === 0 ? '' : `${alignTabs(this.#lines.join('\n'), { minWidth: 0, padding: 2 })}\n`;
  }
}

export function sortedEntries<T>(map: Readonly<Record<string, T>> | undefined): readonly (readonly [string, T])[] {
  return Object.entries(map ?? {}).sort(([a], [b]) => byBytes(a, b));
}

export function shorten(text: string, lengthMax: number): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax)}...` : text;
}
