import { isIncomplete } from '@wherry/simulation/sh';
import type { Terminal } from '@xterm/xterm';
import type { Output } from '../src/protocol/calls.ts';
import {
  afterEnter,
  completed,
  emptyLine,
  insert,
  keysOf,
  type Line,
  press,
  printable,
} from '../src/terminal/line-editor.ts';
import { isOfTable, wrapWords } from '../src/terminal/wrap-words.ts';
import type { Session } from './session.ts';

const PROMPT = '$ ';
const CONTINUATION = '> ';
const CANDIDATES_MAX = 100;
const KEYS_AHEAD_MAX = 10_000;
const COLUMNS_MAX = 250;
/** A narrower terminal breaks lines between words. A wider one leaves them whole, so that they can be copied. */
const WIDE_COLUMNS = 80;
const CTRL_C = '\x03';
const CTRL_D = '\x04';
const CTRL_L = '\x0c';
/** Moves the cursor home, and erases the screen and the scrollback. */
const CLEAR_SCREEN = '\x1b[H\x1b[2J\x1b[3J';
const GREETING = 'Try “kubectl get pods”, or “help”.\n';
const OFFER_HINT = 'The chapter’s commands appear here one by one. Enter runs each, and Ctrl-C drops the rest.\n';

/** Connects a terminal to the run's commands. The Worker echoes each line, so a replay shows the same text. */
export class Prompt {
  readonly #terminal: Terminal;
  readonly #session: Session;
  #line: Line = emptyLine([]);
  /** Whether a command runs, or a completion is awaited. Keys wait meanwhile. */
  #isBusy = false;
  readonly #keys: string[] = [];
  /** The first of these fills an empty prompt after each command, until it has been run. */
  #offered: readonly string[] = [];
  /** Rows between the prompt and the cursor; undefined while no prompt is shown. */
  #rows: number | undefined;
  #isAtLineStart = true;
  /** The columns that can be seen, and those of the widest table that the latest command has printed. */
  #visibleColumns = 80;
  #tableColumns = 0;
  /** The prompt of a command that waits for a line, such as a shell in a container. */
  #asked: string | undefined;
  /** The earlier lines of a text that is not complete yet, such as a here-document. */
  #pending = '';
  /** A text of several lines that is on the screen already, so that its echo is left out. */
  #shown: string | undefined;

  constructor(terminal: Terminal, session: Session) {
    this.#terminal = terminal;
    this.#session = session;
    terminal.onData((data) => this.input(data));
    // On an empty line Tab leaves the terminal, so that the keyboard is not trapped.
    terminal.attachCustomKeyEventHandler((event) => {
      const { key, shiftKey, ctrlKey } = event;
      if (ctrlKey && (key === 'v' || (key === 'c' && terminal.hasSelection()))) {
        return false;
      }
      if (key !== 'Tab') {
        return true;
      }
      if (shiftKey || this.#line.text === '') {
        return false;
      }
      event.preventDefault();
      return true;
    });
  }

  /** Takes the size that the page has room for. */
  fit(columns: number, rows: number): void {
    this.#visibleColumns = columns;
    this.#terminal.resize(this.#columns, rows);
  }

  get #columns(): number {
    return Math.max(this.#visibleColumns, this.#tableColumns);
  }

  /** A wrapped table cannot be read. So the terminal grows, and scrolls sideways until the next command. */
  #makeRoomFor({ kind, text }: Output): void {
    const before = this.#columns;
    if (kind === 'line' || kind === 'restart') {
      this.#tableColumns = 0;
    }
    for (const row of kind === 'stdout' ? text.split('\n') : []) {
      if (row.length <= COLUMNS_MAX && isOfTable(row)) {
        this.#tableColumns = Math.max(this.#tableColumns, row.length);
      }
    }

    const columns = this.#columns;
    // xterm.js queues what is written, and the earlier text is meant for the earlier width.
    if (columns !== before) {
      this.#terminal.write('\x1b[0m', () => this.#terminal.resize(columns, this.#terminal.rows));
    }
  }

  #wrapped(text: string): string {
    return this.#visibleColumns < WIDE_COLUMNS ? wrapWords(text, this.#visibleColumns) : text;
  }

  /** Whether keys would now go to the terminal's own prompt, and not to a command or a shell in a pod. */
  get isAtPrompt(): boolean {
    return !this.#isBusy && this.#asked === undefined && this.#pending === '';
  }

  /** Handles the data as if it were typed. */
  input(data: string): void {
    for (const key of keysOf(data)) {
      if (key === CTRL_C && (this.#isBusy || this.#asked === '')) {
        this.#keys.length = 0;
        this.#session.act({ kind: 'interrupt' }).catch(this.#session.complain);
      } else if (this.#keys.length < KEYS_AHEAD_MAX) {
        this.#keys.push(key);
      }
    }
    this.#takeKeys();
  }

  /** Puts the lines at the prompt, one after the other. It runs none of them. */
  offer(lines: readonly string[]): void {
    this.#offered = lines;
    if (lines.length === 0) {
      return;
    }
    this.#erase();
    this.#write(this.#wrapped(OFFER_HINT), '\n');
    this.#line = emptyLine(this.#line.history);
    this.#fillPrompt();
    this.#takeKeys();
    this.#terminal.focus();
  }

  show(output: readonly Output[]): void {
    this.#erase();
    for (const each of output) {
      this.#makeRoomFor(each);
      this.#showOne(each);
    }
    this.#takeKeys();
  }

  #showOne({ kind, text }: Output): void {
    switch (kind) {
      case 'stdout':
        this.#write(this.#wrapped(printable(text)), text);
        return;
      case 'stderr':
        this.#write(red(this.#wrapped(printable(text))), text);
        return;
      case 'restart':
        this.#offered = [];
        this.#write(CLEAR_SCREEN + GREETING, '\n');
        break;
      case 'line':
        if (text === this.#offered[0]) {
          this.#offered = this.#offered.slice(1);
        }
        this.#echo(text);
        break;
      case 'answer':
        this.#echo(text);
        break;
      case 'prompt':
        this.#asked = printable(text).replace(/\s/g, ' ');
        break;
      case 'end':
        this.#fillPrompt();
        this.#write(printable(text), text);
        break;
    }
    this.#isBusy = kind === 'line' || kind === 'answer';
    if (kind !== 'prompt') {
      this.#asked = undefined;
    }
    this.#pending = '';
  }

  /** What the user has typed ahead is left as it is, but an Enter alone runs the next line. */
  #fillPrompt(): void {
    const [next] = this.#offered;
    const isTyping = this.#line.text !== '' || this.#keys.some((key) => key !== '\r');
    if (next !== undefined && !isTyping) {
      this.#line = press(this.#line, next);
    }
  }

  get #prompt(): string {
    return this.#pending === '' ? (this.#asked ?? PROMPT) : CONTINUATION;
  }

  #echo(text: string): void {
    if (!this.#isAtLineStart) {
      this.#write('\n', '\n');
    }
    const prompt = this.#asked ?? PROMPT;
    const line = this.#wrapped(prompt + printable(text));
    const echo = coloured(line.slice(0, prompt.length)) + bold(line.slice(prompt.length));
    if (text !== this.#shown) {
      this.#write(`${echo}\n`, '\n');
    }
    this.#shown = undefined;
  }

  #takeKeys(): void {
    const count = this.#keys.length;
    while (!this.#isBusy && this.#keys.length > 0) {
      this.#take(this.#keys.shift() as string);
    }
    if (this.#keys.length < count) {
      this.#keepLine();
    }
    if (!this.#isBusy) {
      this.#draw();
    }
  }

  #keepLine(): void {
    this.#session.keep({ line: this.#pending + this.#line.text });
  }

  #take(key: string): void {
    const { text } = this.#line;
    if (key === CTRL_C) {
      this.#offered = [];
    }
    if (key === '\t' && this.#prompt !== PROMPT) {
      this.#line = insert(this.#line, key);
    } else if (key === '\t') {
      void this.#complete();
    } else if (key === CTRL_C) {
      this.#discard();
    } else if (key === CTRL_D && text === '' && this.#asked !== undefined) {
      this.#answer(undefined);
    } else if (key === CTRL_L) {
      this.#clear();
    } else if (!/^[\r\n]/.test(key)) {
      this.#line = press(this.#line, key);
    } else {
      this.#enter();
    }
  }

  #discard(): void {
    this.#leave(`${this.#line.text}^C`, emptyLine(this.#line.history));
    this.#pending = '';
  }

  #enter(): void {
    const { text, history } = this.#line;
    const whole = this.#pending + text;
    const isForShell = this.#asked !== '';
    if (isForShell && (whole.trim() === '' || isIncomplete(whole))) {
      this.#leave(text, emptyLine(history));
      this.#pending = whole.trim() === '' ? '' : `${whole}\n`;
      return;
    }
    if (this.#pending !== '') {
      this.#leave(text, this.#line);
      this.#shown = whole;
      this.#pending = '';
    }
    // The line editor holds one line, so a here-document is not recalled.
    const joined = whole.replaceAll('\\\n', '');
    this.#line = afterEnter({ ...this.#line, text: joined.includes('\n') ? '' : joined });
    if (isForShell && whole.trim() === 'clear') {
      this.#clear();
    } else if (this.#asked === undefined) {
      this.#run(whole);
    } else {
      this.#answer(whole);
    }
  }

  #answer(text: string | undefined): void {
    this.#isBusy = true;
    this.#session.act({ kind: 'answer', ...(text !== undefined && { text }) }).catch((error: unknown) => {
      this.#session.complain(error);
      this.#isBusy = false;
    });
  }

  #run(line: string): void {
    const files = this.#session.files.giveTo(line);
    this.#isBusy = true;
    this.#session
      .act({ kind: 'command', line, ...(Object.keys(files).length > 0 && { files }) })
      .catch((error: Error) =>
        this.show([
          { kind: 'line', text: line },
          { kind: 'stderr', text: `${error.message}\n` },
          { kind: 'end', text: '' },
        ]),
      );
  }

  async #complete(): Promise<void> {
    const line = this.#line;
    this.#isBusy = true;
    const fileNames = [...this.#session.files.texts.keys()];
    const asked = this.#session.call('complete', line.text.slice(0, line.cursor), fileNames);
    const candidates = (await asked.catch(this.#session.complain)) ?? [];
    this.#line = completed(line, candidates);
    if (this.#line === line && candidates.length > 1) {
      const more = candidates.length > CANDIDATES_MAX ? '  …' : '';
      this.#leave(`${line.text}\n${candidates.slice(0, CANDIDATES_MAX).join('  ')}${more}`, line);
    }
    this.#isBusy = false;
    this.#keepLine();
    this.#takeKeys();
  }

  /** Keeps a text after the prompt, and goes on below it. */
  #leave(text: string, next: Line): void {
    this.#erase();
    this.#write(`${coloured(this.#prompt)}${printable(text)}\n`, '\n');
    this.#line = next;
  }

  #clear(): void {
    this.#erase();
    this.#write(CLEAR_SCREEN, '\n');
  }

  #draw(): void {
    this.#erase();
    if (!this.#isAtLineStart) {
      this.#write('\n', '\n');
    }
    const { text, cursor } = this.#line;
    const cols = this.#columns;
    const prompt = this.#prompt;
    const at = [...(prompt + text.slice(0, cursor))].length;
    const end = [...(prompt + text)].length;
    this.#rows = Math.floor(at / cols);
    // The space makes a line that fills its last row wrap, as any other does.
    const line = `${coloured(prompt)}${text.replaceAll('\t', ' ')} `;
    const toCursor = up(Math.floor(end / cols) - this.#rows) + toColumn(at % cols);
    this.#terminal.write(line + toCursor);
  }

  #erase(): void {
    if (this.#rows !== undefined) {
      this.#terminal.write(`${up(this.#rows)}\r\x1b[J`);
    }
    this.#rows = undefined;
  }

  #write(data: string, text: string): void {
    this.#terminal.write(data);
    if (text !== '') {
      this.#isAtLineStart = text.endsWith('\n');
    }
  }
}

const coloured = (prompt: string): string => `\x1b[1;34m${prompt}\x1b[0m`;

const red = (text: string): string => `\x1b[31m${text}\x1b[0m`;

const bold = (text: string): string => `\x1b[1m${text}\x1b[0m`;

/** @param column from 0 */
const toColumn = (column: number): string => `\x1b[${column + 1}G`;

const up = (rows: number): string => (rows > 0 ? `\x1b[${rows}A` : '');
