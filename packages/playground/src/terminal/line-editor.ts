// The line that is being typed, with the keys of a shell. Pure.

export interface Line {
  readonly text: string;
  /** An index into `text`. */
  readonly cursor: number;
  /** The oldest line comes first. */
  readonly history: readonly string[];
  /** How far back in the history the line is, and what was typed before the first step back. */
  readonly back: number;
  readonly typed: string;
}

const HISTORY_MAX = 200;
const LINE_CHARACTERS_MAX = 10_000;

export const emptyLine = (history: readonly string[]): Line => ({ text: '', cursor: 0, history, back: 0, typed: '' });

export const afterEnter = ({ text, history }: Line): Line =>
  emptyLine(text.trim() === '' || text === history.at(-1) ? history : [...history, text].slice(-HISTORY_MAX));

/** Splits what a terminal sends into escape sequences, control characters and runs of text. */
export const keysOf = (data: string): readonly string[] =>
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it looks for
  data.match(/\x1b(\[[\d;]*.|O.|.)?|\r\n?|\p{Cc}|\P{Cc}+/gsu) ?? [];

/** Leaves no control character but line breaks and tabs, so that no text can command the terminal. */
export const printable = (text: string): string => text.replaceAll('\r\n', '\n').replace(/[^\P{Cc}\n\t]/gu, '\ufffd');

/** Keys that it does not know change nothing. */
export function press(line: Line, key: string): Line {
  const { text, cursor } = line;
  const before = text.slice(0, cursor);
  const after = text.slice(cursor);
  const previous = cursor - (/.$/su.exec(before)?.[0].length ?? 0);
  const next = cursor + (/^./su.exec(after)?.[0].length ?? 0);
  const wordStart = before.search(/\S*\s*$/);
  const move = (to: number): Line => ({ ...line, cursor: to });
  const remove = (from: number, to: number): Line => ({
    ...line,
    text: text.slice(0, from) + text.slice(to),
    cursor: from,
  });
  switch (key.replace('\x1bO', '\x1b[')) {
    case '\x1b[D':
    case '\x02':
      return move(previous);
    case '\x1b[C':
    case '\x06':
      return move(next);
    case '\x1b[1;5D':
    case '\x1b[1;3D':
    case '\x1bb':
      return move(wordStart);
    case '\x1b[1;5C':
    case '\x1b[1;3C':
    case '\x1bf':
      return move(cursor + (/^\s*\S*/.exec(after)?.[0].length ?? 0));
    case '\x1b[H':
    case '\x01':
      return move(0);
    case '\x1b[F':
    case '\x05':
      return move(text.length);
    case '\x7f':
    case '\b':
      return remove(previous, cursor);
    case '\x1b[3~':
    case '\x04':
      return remove(cursor, next);
    case '\x17':
    case '\x1b\x7f':
      return remove(wordStart, cursor);
    case '\x15':
      return remove(0, cursor);
    case '\x0b':
      return remove(cursor, text.length);
    case '\x1b[A':
      return recall(line, line.back + 1);
    case '\x1b[B':
      return recall(line, line.back - 1);
    default:
      return /^\p{Cc}/u.test(key) ? line : insert(line, key);
  }
}

/** Unlike `press`, this function also inserts a tab. */
export function insert(line: Line, added: string): Line {
  const { text, cursor } = line;
  if (text.length + added.length > LINE_CHARACTERS_MAX) {
    return line;
  }
  return { ...line, text: text.slice(0, cursor) + added + text.slice(cursor), cursor: cursor + added.length };
}

function recall(line: Line, back: number): Line {
  if (back < 0) {
    return line;
  }
  const typed = line.back === 0 ? line.text : line.typed;
  const text = back === 0 ? typed : line.history.at(-back);
  return text === undefined ? line : { ...line, text, cursor: text.length, back, typed };
}

/** Extends the word before the cursor as far as all candidates agree. */
export function completed(line: Line, candidates: readonly string[]): Line {
  const [first, ...others] = candidates;
  if (first === undefined) {
    return line;
  }
  let common = first;
  for (const other of others) {
    while (!other.startsWith(common)) {
      common = common.slice(0, -1);
    }
  }
  const word = /\S*$/.exec(line.text.slice(0, line.cursor))?.[0] ?? '';
  const added = common.slice(word.length) + (others.length === 0 && !/[=/]$/.test(first) ? ' ' : '');
  return added === '' || !common.startsWith(word) ? line : press(line, added);
}
