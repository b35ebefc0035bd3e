// POSIX's Shell Command Language: 2.2 Quoting, and the syntax of 2.6 Word Expansions.
import { type Part, type Script, SyntaxProblem, type Word } from './syntax.ts';

const DEPTH_MAX = 50;
const WORD_END = /[ \t\r\n|&;<>()]/y;
const PARAMETER = /[A-Za-z_]\w*|[\d?@*#!$]/y;
const BRACED_PARAMETER = /[A-Za-z_]\w*|\d+|[?@*#!$]/y;

/** The parser's position in its text, and the reading of words. */
export abstract class WordReader {
  protected readonly text: string;
  protected at = 0;
  protected depth: number;

  constructor(text: string, depth: number) {
    this.text = text;
    this.depth = depth;
  }

  /** Reads the rest of a `$(`. */
  protected abstract substitution(): Script;
  /** Parses the text between backquotes. */
  protected abstract parseOther(text: string): Script;

  protected get isAtEnd(): boolean {
    return this.at >= this.text.length;
  }

  /** @param pattern a sticky one */
  protected peek(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    return pattern.exec(this.text)?.[0];
  }

  protected take(pattern: RegExp): string | undefined {
    const found = this.peek(pattern);
    this.at += found?.length ?? 0;
    return found;
  }

  protected nested<T>(read: () => T): T {
    this.depth++;
    if (this.depth > DEPTH_MAX) {
      throw new SyntaxProblem('unsupported', `more than ${DEPTH_MAX} levels of nesting`);
    }
    const result = read();
    this.depth--;
    return result;
  }

  /** Empty if no word begins here. */
  protected word(end = WORD_END, isQuoted = false): Word {
    const parts: Part[] = [];
    while (!this.isAtEnd && this.peek(end) === undefined) {
      if (this.take(/\\\n/y) !== undefined) {
        continue;
      }
      if (this.take(/"/y) !== undefined) {
        parts.push(...this.#doubleQuoted());
      } else {
        append(parts, this.#quotedPart(isQuoted) ?? this.#expansion(isQuoted) ?? this.#character(isQuoted));
      }
    }
    return parts;
  }

  /** Text in which only `$`, backquotes and backslashes are special. */
  protected expandable(end: RegExp, escapes: RegExp): Word {
    const parts: Part[] = [{ kind: 'text', text: '', isQuoted: true }];
    while (!this.isAtEnd && this.peek(end) === undefined) {
      const text = this.take(escapes)?.slice(1).replace('\n', '');
      if (text !== undefined) {
        append(parts, { kind: 'text', text, isQuoted: true });
      } else {
        append(parts, this.#expansion(true) ?? this.#character(true));
      }
    }
    return parts;
  }

  #doubleQuoted(): Word {
    const parts = this.expandable(/"/y, /\\[$`"\\\n]/y);
    if (this.take(/"/y) === undefined) {
      throw new SyntaxProblem('incomplete', 'the quote " is not closed');
    }
    return parts;
  }

  #quotedPart(isInDoubleQuotes: boolean): Part | undefined {
    if (this.take(/\\/y) !== undefined) {
      if (this.isAtEnd) {
        throw new SyntaxProblem('incomplete', 'the line ends with a backslash');
      }
      return this.#character(true);
    }
    if (isInDoubleQuotes) {
      return undefined;
    }
    if (this.peek(/\$'/y) !== undefined) {
      throw new SyntaxProblem('unsupported', "the quoting $'…'");
    }
    if (this.peek(/'/y) === undefined) {
      return undefined;
    }
    const quoted = this.take(/'[^']*'/y);
    if (quoted === undefined) {
      throw new SyntaxProblem('incomplete', "the quote ' is not closed");
    }
    return { kind: 'text', text: quoted.slice(1, -1), isQuoted: true };
  }

  #character(isQuoted: boolean): Part {
    const text = this.text.charAt(this.at);
    this.at++;
    return { kind: 'text', text, isQuoted };
  }

  #expansion(isQuoted: boolean): Part | undefined {
    if (this.take(/\$\(\(/y) !== undefined) {
      return { kind: 'arithmetic', word: this.nested(() => this.#arithmetic()), isQuoted };
    }
    if (this.take(/\$\(/y) !== undefined) {
      return { kind: 'command', script: this.substitution(), isQuoted };
    }
    if (this.take(/\$\{/y) !== undefined) {
      return this.nested(() => this.#braced(isQuoted));
    }
    if (this.take(/\$(?=[\w?@*#!$])/y) !== undefined) {
      return { kind: 'parameter', name: this.take(PARAMETER) ?? '', isQuoted };
    }
    if (this.peek(/`/y) === undefined) {
      return undefined;
    }
    const quoted = this.take(/`(?:[^`\\]|\\[\s\S])*`/y);
    if (quoted === undefined) {
      throw new SyntaxProblem('incomplete', 'the quote ` is not closed');
    }
    return { kind: 'command', script: this.parseOther(quoted.slice(1, -1).replace(/\\([$`\\])/g, '$1')), isQuoted };
  }

  #arithmetic(): Word {
    const parts: Part[] = [];
    for (let open = 0; ;) {
      parts.push(...this.expandable(/[()]/y, /\\\n/y));
      if (this.isAtEnd) {
        throw new SyntaxProblem('incomplete', '"$((" is not closed');
      }
      if (open === 0 && this.take(/\)\)/y) !== undefined) {
        return parts;
      }
      open += this.peek(/\(/y) === undefined ? -1 : 1;
      parts.push(this.#character(true));
    }
  }

  #braced(isQuoted: boolean): Part {
    const isLength = this.take(/#(?=\w)/y) !== undefined;
    const name = this.take(BRACED_PARAMETER);
    const operator = isLength ? 'length' : this.take(/:?[-=+?]|%%?|##?/y);
    const isPattern = /^[%#]/.test(operator ?? '');
    const word = operator === undefined || isLength ? [] : this.word(/\}/y, isQuoted && !isPattern);
    if (this.isAtEnd) {
      throw new SyntaxProblem('incomplete', '"${" is not closed');
    }
    if (name === undefined || this.take(/\}/y) === undefined) {
      throw new SyntaxProblem('unsupported', `the expansion "$\{${name ?? ''}${this.text.charAt(this.at)}…}"`);
    }
    return { kind: 'parameter', name, isQuoted, ...(operator !== undefined && { operator, word }) };
  }
}

function append(parts: Part[], part: Part): void {
  const last = parts.at(-1);
  if (last?.kind === 'text' && part.kind === 'text' && last.isQuoted === part.isQuoted) {
    parts[parts.length - 1] = { ...last, text: last.text + part.text };
  } else {
    parts.push(part);
  }
}
