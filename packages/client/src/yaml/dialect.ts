// Upstream's parser, go-yaml v2, accepts some text that YAML 1.2 and js-yaml reject. This file rewrites such text.

/** Characters that rewriting may add to a document. */
const ADDED_CHARACTERS_MAX = 16 * 1024 * 1024;

const SPACES = / */y;
/** Blanks, anchors and tags before a node. */
const NODE_PREFIX = /[ \t]*(?:[&!]\S*[ \t]*)*/y;
/** The indicator of a sequence item, an explicit key or an explicit value. */
const INDICATOR = /[-?:](?=\s|$)/y;
const KEY_END = /[ \t]*:(?=\s|$)/y;
const BLOCK_HEADER = /[|>][-+\d]*/y;
const PLAIN = /(?:[^:#\n]+|:(?=\S)|(?<=\S)#)*/y;
const PLAIN_IN_FLOW = /(?:[^:#,[\]{}]+|:(?=[^\s,[\]{}])|(?<=\S)#)*/y;
const QUOTED = /'[^']*(?:''[^']*)*'?|"[^"\\]*(?:\\.[^"\\]*)*"?/sy;
const FLOW_PROPERTY = /[&!*][^\s,[\]{}]*/y;
const REST_OF_LINE = /[^\n]*\n?/y;
const BLANK_LINE = /[ \t\r]*\n/y;

/**
 * The same document in YAML 1.2, on the same lines. What changes:
 * - continuation lines of quoted scalars and flow collections are indented, and so is a `|` or `>` below its key
 * - a comment, and the colon after an alias, get a blank before them
 * - `\'` in double quotes becomes `'`, and a lone `-` in a flow collection gets quotes
 */
export function toYaml12(text: string): string {
  return new Rewriter(text).rewritten();
}

class Rewriter {
  readonly #text: string;
  readonly #parts: string[] = [];
  /** The text before this position is in `#parts`. */
  #copied = 0;
  #added = 0;
  /** Column of the last key or `-`: the parent of the value being read. */
  #parent = -1;

  constructor(text: string) {
    this.#text = text;
  }

  rewritten(): string {
    for (let at = 0; at < this.#text.length;) {
      at = this.#skip(REST_OF_LINE, this.#line(at));
    }
    return this.#parts.join('') + this.#text.slice(this.#copied);
  }

  /**
   * Reads the keys and indicators of a line, and the value after them.
   * @returns a position in the value's last line
   */
  #line(lineStart: number): number {
    for (let at = lineStart; ;) {
      const column = this.#skip(SPACES, at) - lineStart;
      const start = this.#skip(NODE_PREFIX, at);
      const isFirst = at === lineStart;
      at = this.#skip(INDICATOR, start);
      if (at === start) {
        const first = this.#text[start] ?? '\n';
        if ('|>'.includes(first)) {
          if (isFirst && column === this.#parent) {
            this.#replace(start, start, ' ');
          }
          return this.#scalarEnd(this.#separateComment(this.#skip(BLOCK_HEADER, start)));
        }
        if ('#\r\n'.includes(first) || (column === 0 && this.#text.startsWith('---', start))) {
          return start;
        }
        const isFlow = `"'[{`.includes(first);
        const end = isFlow ? this.#separateComment(this.#flow(start)) : this.#skip(PLAIN, start);
        at = this.#skip(KEY_END, end);
        if (at === end) {
          return isFlow ? end : this.#scalarEnd(end);
        }
        if (first === '*') {
          this.#replace(end, end, ' ');
        }
      }
      this.#parent = column;
    }
  }

  /**
   * A position in the last line of a plain or block scalar, which includes all blank lines and those deeper than its
   * parent.
   */
  #scalarEnd(from: number): number {
    let last = from;
    for (let line = this.#skip(REST_OF_LINE, from); line < this.#text.length; line = this.#skip(REST_OF_LINE, line)) {
      if (this.#skip(SPACES, line) - line <= this.#parent && this.#skip(BLANK_LINE, line) === line) {
        break;
      }
      last = line;
    }
    return last;
  }

  /**
   * Reads a quoted scalar or flow collection.
   * @returns its end
   */
  #flow(start: number): number {
    let depth = 0;
    let at = start;
    do {
      const first = this.#text[at] ?? '';
      if ('[{'.includes(first)) {
        depth++;
      } else if (']}'.includes(first)) {
        depth--;
      }
      const end = this.#flowTokenEnd(at, first);
      const token = this.#text.slice(at, end);
      if (token === '-') {
        this.#replace(at, end, '"-"');
      } else if (token.includes('\n') || token.includes("\\'")) {
        this.#replace(at, end, this.#flowToken(token));
      }
      at = end;
    } while (depth > 0 && at < this.#text.length);
    return at;
  }

  #flowTokenEnd(at: number, first: string): number {
    if (`"'`.includes(first)) {
      return this.#skip(QUOTED, at);
    }
    if (first === '#') {
      return this.#skip(REST_OF_LINE, at);
    }
    if ('&!*'.includes(first)) {
      return this.#skip(FLOW_PROPERTY, at);
    }
    return '[]{},:? \t\r\n'.includes(first) ? at + 1 : this.#skip(PLAIN_IN_FLOW, at);
  }

  #flowToken(token: string): string {
    const unescaped = token.startsWith('"') ? token.replace(/\\./g, (pair) => (pair === "\\'" ? "'" : pair)) : token;
    const lines = unescaped.split('\n');
    this.#added += (lines.length - 1) * (this.#parent + 1);
    if (this.#added > ADDED_CHARACTERS_MAX) {
      throw new Error('too many lines are indented less than their key');
    }
    return (token.startsWith('#') ? ' ' : '') + lines.join(`\n${' '.repeat(this.#parent + 1)}`);
  }

  #separateComment(at: number): number {
    if (this.#text[at] === '#') {
      this.#replace(at, at, ' ');
    }
    return at;
  }

  #replace(start: number, end: number, replacement: string): void {
    this.#parts.push(this.#text.slice(this.#copied, start), replacement);
    this.#copied = end;
  }

  /** The end of what a sticky pattern matches at a position, or that position. */
  #skip(pattern: RegExp, at: number): number {
    pattern.lastIndex = at;
    return pattern.test(this.#text) ? pattern.lastIndex : at;
  }
}
