import { NotSimulated, ProgramError } from './process.ts';

/** Both patterns capture the dashes, the name, and what is attached to the name. */
const LONG_OPTION = /^(--)([^=]+)(?:=(.*))?$/s;
const SHORT_OPTION = /^(-)(.)(.+)?$/s;

export interface Options {
  readonly operands: readonly string[];
  has(letter: string): boolean;
  /** The last one. */
  value(letter: string): string | undefined;
  values(letter: string): readonly string[];
}

/**
 * Reads arguments as GNU's `getopt_long` does.
 * @param known such as `q|quiet O=`: a letter, perhaps a long name, and `=` if it takes a value
 * @throws NotSimulated for any other option, which the real program may have
 */
export function readOptions(program: string, args: readonly string[], known: string): Options {
  const specs = known
    .split(' ')
    .map((spec) => ({ names: spec.replace('=', '').split('|'), hasValue: spec.endsWith('=') }));
  const given: { readonly letter: string | undefined; readonly value: string }[] = [];
  const operands: string[] = [];
  const rest = [...args];
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (arg === '--') {
      operands.push(...rest);
      break;
    }
    if (!/^-./.test(arg)) {
      operands.push(arg);
      continue;
    }
    const [, dashes, name = '', attached] = LONG_OPTION.exec(arg) ?? SHORT_OPTION.exec(arg) ?? [];
    const spec = specs.find(({ names }) => names.includes(name));
    if (spec === undefined) {
      throw new NotSimulated(`the option ${dashes}${name} of ${program}`);
    }
    // `-ab` is `-a -b`, unless `-a` takes a value.
    if (!spec.hasValue && attached !== undefined) {
      rest.unshift(`-${attached}`);
    }
    const value = spec.hasValue ? (attached ?? rest.shift()) : '';
    if (value === undefined) {
      throw new ProgramError(`option requires an argument -- '${name}'`);
    }
    given.push({ letter: spec.names[0], value });
  }
  const values = (letter: string) => given.filter((each) => each.letter === letter).map(({ value }) => value);
  return { operands, values, has: (letter) => values(letter).length > 0, value: (letter) => values(letter).at(-1) };
}

/** @throws ProgramError unless it is a whole number that is not negative */
export function countOf(text: string): number {
  if (!/^\d+$/.test(text)) {
    throw new ProgramError(`invalid number '${text}'`);
  }
  return Number(text);
}
