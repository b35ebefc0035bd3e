// POSIX's Shell Command Language: 2.10 Shell Grammar. Of bash it also has `[[ ]]`, `&>` and `<<<`.
import {
  type CaseBranch,
  type Command,
  type CompoundCommand,
  type List,
  type Pipeline,
  type Redirection,
  type Script,
  type SimpleCommand,
  SyntaxProblem,
  textOf,
  type Word,
} from './syntax.ts';
import { WordReader } from './word-reader.ts';

export const SCRIPT_CHARACTERS_MAX = 256 << 10;

/** @throws SyntaxProblem */
export function parse(text: string): Script {
  if (text.length > SCRIPT_CHARACTERS_MAX) {
    throw new SyntaxProblem('unsupported', 'a script of more than 256 KiB');
  }
  return new Parser(text, 0).whole();
}

/** Whether a shell would ask for another line. */
export function isIncomplete(text: string): boolean {
  try {
    parse(text);
    return false;
  } catch (error) {
    if (error instanceof SyntaxProblem) {
      return error.kind === 'incomplete';
    }
    throw error;
  }
}

const reserved = (words: string): RegExp => new RegExp(`(?:${words})(?=[ \\t\\r\\n;&|()<>]|$)`, 'y');

const BLANKS = /(?:[ \t\r]|\\\n)*(?:#.*)?/y;
const OPENING = reserved('if|while|until|for|case|\\{');
const CLOSING = reserved('then|elif|else|fi|do|done|esac|\\}');
const NAME = /[A-Za-z_]\w*/y;

const scriptOf = (command: Command): Script => [
  { pipelines: [{ operator: undefined, isNegated: false, commands: [command] }], isBackground: false },
];

interface HereDocument {
  readonly redirection: Redirection;
  readonly delimiter: Word;
  readonly stripsTabs: boolean;
}

class Parser extends WordReader {
  /** The texts of these here-documents begin after the next newline. */
  readonly #hereDocuments: HereDocument[] = [];
  #line = 1;
  /** The position up to which `#line` has counted the lines. */
  #countedTo = 0;

  whole(): Script {
    const script = this.#script();
    if (!this.isAtEnd) {
      this.#unexpected('a command');
    }
    this.#readHereDocuments();
    return script;
  }

  protected substitution(): Script {
    const script = this.#script();
    this.#expect(/\)/y, '")"');
    return script;
  }

  protected parseOther(text: string): Script {
    return new Parser(text, this.depth + 1).whole();
  }

  #token(pattern: RegExp): string | undefined {
    this.take(BLANKS);
    return this.take(pattern);
  }

  #expect(pattern: RegExp, what: string): string {
    return this.#token(pattern) ?? this.#unexpected(what);
  }

  #keyword(word: string): void {
    this.#expect(reserved(word), `"${word}"`);
  }

  #unexpected(wanted: string): never {
    if (this.isAtEnd) {
      throw new SyntaxProblem('incomplete', `${wanted} is missing at the end`);
    }
    const found = JSON.stringify(this.peek(/&&|\|\||;;|\w+|[\s\S]/y));
    throw new SyntaxProblem('wrong', `${wanted} is missing before ${found}`);
  }

  #newlines(): void {
    while (this.#token(/\n/y) !== undefined) {
      this.#readHereDocuments();
    }
  }

  #script(): Script {
    return this.nested(() => {
      const lists: List[] = [];
      for (this.#newlines(); !this.#isAtClosing(); this.#newlines()) {
        const pipelines = this.#pipelines();
        const separator = this.#token(/;(?!;)|&|(?=\n)/y);
        lists.push({ pipelines, isBackground: separator === '&' });
        if (separator === undefined) {
          break;
        }
      }
      return lists;
    });
  }

  #isAtClosing(): boolean {
    return this.isAtEnd || (this.peek(CLOSING) ?? this.peek(/\)|;;/y)) !== undefined;
  }

  /** A script that must not be empty. */
  #body(): Script {
    const script = this.#script();
    return script.length > 0 ? script : this.#unexpected('a command');
  }

  #pipelines(): readonly Pipeline[] {
    const pipelines: Pipeline[] = [];
    let operator: Pipeline['operator'];
    do {
      this.#newlines();
      const isNegated = this.#token(/!(?=\s)/y) !== undefined;
      const commands = [this.#command()];
      while (this.#token(/\|(?!\|)/y) !== undefined) {
        this.#newlines();
        commands.push(this.#command());
      }
      pipelines.push({ operator, isNegated, commands });
      operator = this.#token(/&&|\|\|/y) as Pipeline['operator'];
    } while (operator !== undefined);
    return pipelines;
  }

  #command(): Command {
    const redirections: Redirection[] = [];
    const compound = this.#compound();
    if (compound === undefined) {
      return { ...this.#simple(redirections), redirections };
    }
    while (this.#readRedirection(redirections)) {
      // A compound command may have any number of them.
    }
    return { ...compound, redirections };
  }

  #compound(): CompoundCommand | undefined {
    if (this.#token(/(?:for *)?\(\(/y) !== undefined) {
      throw new SyntaxProblem('unsupported', 'the command "(( ))"');
    }
    const head = this.take(/function +[\w-]+(?: *\(\))?|[A-Za-z_][\w-]* *\(\)/y);
    if (head !== undefined) {
      this.#newlines();
      const body = scriptOf(this.nested(() => this.#command()));
      return { kind: 'function', name: head.replace(/^function +| *\(\)$/g, ''), body };
    }
    const opening = this.take(OPENING) ?? this.take(/\(/y);
    switch (opening) {
      case '(':
        return { kind: 'subshell', body: this.substitution() };
      case '{': {
        const body = this.#body();
        this.#expect(/\}/y, '"}"');
        return { kind: 'group', body };
      }
      case 'if':
        return this.#if();
      case 'while':
      case 'until':
        return { kind: opening, condition: this.#body(), body: this.#loopBody() };
      case 'for':
        return this.#for();
      case 'case':
        return this.#case();
      default:
        return undefined;
    }
  }

  #if(): CompoundCommand {
    const condition = this.#body();
    this.#keyword('then');
    const body = this.#body();
    const next = this.#expect(reserved('elif|else|fi'), '"fi"');
    if (next === 'elif') {
      const otherwise = scriptOf({ ...this.nested(() => this.#if()), redirections: [] });
      return { kind: 'if', condition, body, otherwise };
    }
    const otherwise = next === 'else' ? this.#body() : [];
    if (next === 'else') {
      this.#keyword('fi');
    }
    return { kind: 'if', condition, body, otherwise };
  }

  #loopBody(): Script {
    this.#keyword('do');
    const body = this.#body();
    this.#keyword('done');
    return body;
  }

  #for(): CompoundCommand {
    const name = this.#expect(NAME, 'a name');
    this.#newlines();
    const words: Word[] = [];
    if (this.#token(reserved('in')) === undefined) {
      words.push([{ kind: 'parameter', name: '@', isQuoted: true }]);
    } else {
      for (let word = this.#nextWord(); word.length > 0; word = this.#nextWord()) {
        words.push(word);
      }
    }
    this.#token(/;/y);
    this.#newlines();
    return { kind: 'for', name, words, body: this.#loopBody() };
  }

  #case(): CompoundCommand {
    const word = this.#requiredWord();
    this.#newlines();
    this.#keyword('in');
    const branches: CaseBranch[] = [];
    for (this.#newlines(); this.#token(reserved('esac')) === undefined; this.#newlines()) {
      this.#token(/\(/y);
      const patterns = [this.#requiredWord()];
      while (this.#token(/\|/y) !== undefined) {
        patterns.push(this.#requiredWord());
      }
      this.#expect(/\)/y, '")"');
      branches.push({ patterns, body: this.#script() });
      this.#expect(/;;|(?=esac)/y, '";;"');
    }
    return { kind: 'case', word, branches };
  }

  #nextWord(): Word {
    this.take(BLANKS);
    return this.word();
  }

  #requiredWord(): Word {
    const word = this.#nextWord();
    return word.length > 0 ? word : this.#unexpected('a word');
  }

  #simple(redirections: Redirection[]): SimpleCommand {
    while (this.#countedTo < this.at) {
      if (this.text[this.#countedTo] === '\n') {
        this.#line++;
      }
      this.#countedTo++;
    }
    const line = this.#line;
    if (this.take(reserved('\\[\\[')) !== undefined) {
      return { kind: 'simple', line, assignments: [], words: this.#test() };
    }
    const assignments: { name: string; value: Word }[] = [];
    const words: Word[] = [];
    for (;;) {
      if (this.#readRedirection(redirections)) {
        continue;
      }
      const name = words.length === 0 ? this.take(/[A-Za-z_]\w*=/y)?.slice(0, -1) : undefined;
      if (name !== undefined && this.peek(/\(/y) !== undefined) {
        throw new SyntaxProblem('unsupported', 'an array');
      }
      const word = this.word();
      if (name !== undefined) {
        assignments.push({ name, value: word });
      } else if (word.length > 0) {
        words.push(word);
      } else {
        break;
      }
    }
    if (assignments.length + words.length + redirections.length === 0) {
      this.#unexpected('a command');
    }
    return { kind: 'simple', line, assignments, words };
  }

  /** Between `[[` and `]]`, operators are words and no expansion is split. */
  #test(): readonly Word[] {
    const literal = (text: string): Word => [{ kind: 'text', text, isQuoted: true }];
    const words = [literal('[[')];
    while (this.#token(reserved('\\]\\]')) === undefined) {
      if (this.peek(/=~|[()<>]/y) !== undefined) {
        throw new SyntaxProblem('unsupported', 'this use of "[[ ]]"');
      }
      const operator = this.take(/&&|\|\|/y);
      const word = operator === undefined ? this.#requiredWord() : literal(operator);
      words.push(word.map((part) => ({ ...part, isQuoted: true })));
    }
    return [...words, literal(']]')];
  }

  /**
   * Adds the redirection that begins here to the list.
   * @returns whether there was one
   */
  #readRedirection(redirections: Redirection[]): boolean {
    if (this.#token(/[<>]\(|<>|\d?<&|[3-9][<>]/y) !== undefined) {
      throw new SyntaxProblem('unsupported', 'a redirection of other than the three standard streams');
    }
    const token = this.take(/&>>?|[012]?(?:>[>&|]?|<<[<-]?|<)/y);
    if (token === undefined) {
      return false;
    }
    if (this.#token(/$/y) !== undefined) {
      throw new SyntaxProblem('wrong', `a word is missing after "${token}"`);
    }
    const word = this.#requiredWord();
    const operator = token.replace(/^[&\d]|\|$/g, '');
    const descriptor = Number(/^\d/.exec(token)?.[0] ?? (operator.startsWith('<') ? 0 : 1));
    if (operator === '<<<') {
      redirections.push({ descriptor, operator: '<<', word: [...word, { kind: 'text', text: '\n', isQuoted: true }] });
    } else if (operator.startsWith('<<')) {
      const redirection: Redirection = { descriptor, operator: '<<', word: [] };
      redirections.push(redirection);
      this.#hereDocuments.push({ redirection, delimiter: word, stripsTabs: operator === '<<-' });
    } else {
      redirections.push({ descriptor, operator: operator as Redirection['operator'], word });
    }
    if (token.startsWith('&')) {
      redirections.push({ descriptor: 2, operator: '>&', word: [{ kind: 'text', text: '1', isQuoted: false }] });
    }
    return true;
  }

  #readHereDocuments(): void {
    for (const { redirection, delimiter, stripsTabs } of this.#hereDocuments.splice(0)) {
      const end = textOf(delimiter);
      let text = '';
      for (;;) {
        if (this.isAtEnd) {
          throw new SyntaxProblem('incomplete', `the line "${end}" is missing at the end`);
        }
        const line = this.take(/[^\n]*\n?/y) ?? '';
        const stripped = stripsTabs ? line.replace(/^\t+/, '') : line;
        if (stripped.replace(/\r?\n$/, '') === end) {
          break;
        }
        text += stripped;
      }
      redirection.word = delimiter.some(({ isQuoted }) => isQuoted)
        ? [{ kind: 'text', text, isQuoted: true }]
        : new Parser(text, this.depth + 1).expandable(/$/y, /\\[$`\\\n]/y);
    }
  }
}
