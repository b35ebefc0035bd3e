// Parses a format string such as `%s has %.2f` into its clauses.
// Upstream: cel-go, ext/formatting.go.
import { Failure } from '../values/value.ts';

export interface Clause {
  readonly letter: string;
  readonly precision: number | undefined;
}

/** Each clause has the names of the types that it accepts, and upstream's message for any other type. */
const CLAUSES: Readonly<Record<string, { readonly accepts: readonly string[]; readonly message: string }>> = {
  s: {
    accepts: [
      'string',
      'bool',
      'bytes',
      'int',
      'uint',
      'double',
      'map',
      'list',
      'type',
      'null_type',
      'google.protobuf.Duration',
      'google.protobuf.Timestamp',
    ],
    message:
      'string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps',
  },
  d: { accepts: ['int', 'uint'], message: 'decimal clause can only be used on integers' },
  f: { accepts: ['double'], message: 'fixed-point clause can only be used on doubles' },
  e: { accepts: ['double'], message: 'scientific clause can only be used on doubles' },
  b: { accepts: ['int', 'uint', 'bool'], message: 'only integers and bools can be formatted as binary' },
  o: { accepts: ['int', 'uint'], message: 'octal clause can only be used on integers' },
  ...hexadecimal('x'),
  ...hexadecimal('X'),
};

function hexadecimal(letter: string): typeof CLAUSES {
  const message = 'only integers, byte buffers, and strings can be formatted as hex';
  return { [letter]: { accepts: ['int', 'uint', 'bytes', 'string'], message } };
}

/**
 * The error if a clause does not accept a value.
 * @param type the name of the value's type
 */
export function clauseProblem({ letter }: Clause, type: string): Failure | undefined {
  const { accepts = [], message = '' } = CLAUSES[letter] ?? {};
  return accepts.includes(type) ? undefined : new Failure(`${message}, was given ${type}`);
}

/**
 * Expands a format string, and stops at the first error.
 * @param count the number of arguments
 * @param write formats the argument at an index
 */
export function expandFormat(
  format: string,
  count: number,
  write: (index: number, clause: Clause) => string | Failure,
): string | Failure {
  let text = '';
  let index = 0;
  let start = 0;
  for (let at = format.indexOf('%'); at >= 0; at = format.indexOf('%', start)) {
    text += format.slice(start, at);
    if (at + 1 === format.length) {
      return new Failure('unexpected end of string');
    }
    if (format[at + 1] === '%') {
      text += '%';
      start = at + 2;
      continue;
    }
    if (index >= count) {
      return new Failure(`index ${index} out of range`);
    }
    const read = readClause(format.slice(at + 1));
    if (read instanceof Failure) {
      return new Failure(`could not parse formatting clause: ${read.message}`);
    }
    const written = write(index, read.clause);
    if (written instanceof Failure) {
      return new Failure(`error during formatting: ${written.message}`);
    }
    text += written;
    index += 1;
    start = at + 1 + read.length;
  }
  return text + format.slice(start);
}

function readClause(text: string): { readonly clause: Clause; readonly length: number } | Failure {
  const [digits] = /^\.\d*/.exec(text) ?? [];
  const length = digits?.length ?? 0;
  const letter = String.fromCodePoint(text.codePointAt(length) ?? 0);
  if (digits !== undefined && length === text.length) {
    return new Failure('error while parsing precision: could not find end of precision specifier');
  }
  if (digits === '.') {
    const cause = 'strconv.Atoi: parsing "": invalid syntax';
    return new Failure(`error while parsing precision: error while converting precision to integer: ${cause}`);
  }
  if (!Object.hasOwn(CLAUSES, letter)) {
    return new Failure(`unrecognized formatting clause "${letter}"`);
  }
  const precision = digits === undefined ? undefined : Number(digits.slice(1));
  return { clause: { letter, precision }, length: length + 1 };
}
