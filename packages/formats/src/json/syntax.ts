// Upstream: scanner.go in Go's encoding/json.
/** What the scanner expects next. */
type State = 'value' | 'valueOrEnd' | 'keyOrEnd' | 'key' | 'colon' | 'afterValue';

const END = 'unexpected end of JSON input';
const literals: Readonly<Record<string, string>> = { t: 'true', f: 'false', n: 'null' };

class SyntaxProblem extends Error {}

/**
 * The syntax error of a JSON text, with the message of Go's decoder, for example `invalid character '}' looking for
 * beginning of value`.
 * @returns undefined for valid JSON
 */
export function jsonSyntaxProblem(text: string): string | undefined {
  try {
    new Scanner(Buffer.from(text).toString('latin1')).scan();
    return undefined;
  } catch (error) {
    if (error instanceof SyntaxProblem) {
      return error.message;
    }
    throw error;
  }
}

/** Scans byte by byte, as Go does. It keeps its own stack, because the nesting of a request body is not limited yet. */
class Scanner {
  readonly #text: string;
  #at = 0;

  constructor(bytes: string) {
    this.#text = bytes;
  }

  scan(): void {
    const open: ('{' | '[')[] = [];
    let place: State = 'value';
    do {
      this.#skipSpace();
      place = this.#step(place, open);
    } while (place !== 'afterValue' || open.length > 0);
    this.#skipSpace();
    if (this.#at < this.#text.length) {
      this.#fail('after top-level value');
    }
  }

  #step(place: State, open: ('{' | '[')[]): State {
    const character = this.#text[this.#at];
    const ends = character === '}' ? '{' : character === ']' ? '[' : undefined;
    if (ends !== undefined && ends === open.at(-1) && place !== 'key' && place !== 'colon' && place !== 'value') {
      this.#at += 1;
      open.pop();
      return 'afterValue';
    }
    switch (place) {
      case 'value':
      case 'valueOrEnd':
        return this.#value(open);
      case 'key':
      case 'keyOrEnd':
        this.#expect('"', 'looking for beginning of object key string');
        this.#string();
        return 'colon';
      case 'colon':
        this.#expect(':', 'after object key');
        return 'value';
      case 'afterValue': {
        const inObject = open.at(-1) === '{';
        this.#expect(',', inObject ? 'after object key:value pair' : 'after array element');
        return inObject ? 'key' : 'value';
      }
    }
  }

  #value(open: ('{' | '[')[]): State {
    const character = this.#text[this.#at] ?? '';
    if (character === '{' || character === '[') {
      this.#at += 1;
      open.push(character);
      return character === '{' ? 'keyOrEnd' : 'valueOrEnd';
    }
    if (character === '"') {
      this.#at += 1;
      this.#string();
    } else if (character === '-' || isDigit(character)) {
      this.#number();
    } else {
      this.#literal(literals[character]);
    }
    return 'afterValue';
  }

  #string(): void {
    for (;;) {
      const character = this.#next('in string literal');
      if (character === '"') {
        return;
      }
      if (character < ' ') {
        this.#fail('in string literal', 1);
      }
      if (character === '\\') {
        this.#escape();
      }
    }
  }

  #escape(): void {
    const character = this.#next('in string escape code');
    if (character === 'u') {
      for (let digit = 0; digit < 4; digit += 1) {
        if (!/[0-9a-fA-F]/.test(this.#next('in \\u hexadecimal character escape'))) {
          this.#fail('in \\u hexadecimal character escape', 1);
        }
      }
    } else if (!'bfnrt\\/"'.includes(character)) {
      this.#fail('in string escape code', 1);
    }
  }

  #number(): void {
    if (this.#text[this.#at] === '-') {
      this.#at += 1;
      this.#needDigit('in numeric literal');
    }
    if (this.#text[this.#at] === '0') {
      this.#at += 1;
    } else {
      this.#digits();
    }
    if (this.#text[this.#at] === '.') {
      this.#at += 1;
      this.#needDigit('after decimal point in numeric literal');
      this.#digits();
    }
    if (/[eE]/.test(this.#text[this.#at] ?? '')) {
      this.#at += 1;
      this.#at += /[-+]/.test(this.#text[this.#at] ?? '') ? 1 : 0;
      this.#needDigit('in exponent of numeric literal');
      this.#digits();
    }
  }

  #literal(word: string | undefined): void {
    if (word === undefined) {
      this.#fail('looking for beginning of value');
    }
    this.#at += 1;
    for (const letter of word.slice(1)) {
      this.#expect(letter, `in literal ${word} (expecting '${letter}')`);
    }
  }

  #digits(): void {
    while (isDigit(this.#text[this.#at])) {
      this.#at += 1;
    }
  }

  #needDigit(context: string): void {
    if (!isDigit(this.#text[this.#at])) {
      this.#fail(context);
    }
  }

  #expect(wanted: string, context: string): void {
    if (this.#text[this.#at] !== wanted) {
      this.#fail(context);
    }
    this.#at += 1;
  }

  #next(context: string): string {
    const character = this.#text[this.#at];
    if (character === undefined) {
      this.#fail(context);
    }
    this.#at += 1;
    return character;
  }

  #skipSpace(): void {
    while (' \t\r\n'.includes(this.#text[this.#at] ?? '.')) {
      this.#at += 1;
    }
  }

  /** @param back how many bytes before the current position the invalid character is */
  #fail(context: string, back = 0): never {
    const character = this.#text[this.#at - back];
    throw new SyntaxProblem(character === undefined ? END : `invalid character ${quoted(character)} ${context}`);
  }
}

function isDigit(character: string | undefined): boolean {
  return character !== undefined && character >= '0' && character <= '9';
}

const escapes: Readonly<Record<string, string>> = {
  "'": "\\'",
  '\\': '\\\\',
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
};

/** Quotes one byte as Go's error messages do. */
function quoted(character: string): string {
  const code = character.charCodeAt(0);
  const hex = code.toString(16).padStart(2, '0');
  const plain = code < 0x20 || code === 0x7f ? `\\x${hex}` : code >= 0x80 && code < 0xa1 ? `\\u00${hex}` : character;
  return `'${escapes[character] ?? plain}'`;
}
