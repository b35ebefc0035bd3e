import { formatDuration, parseDuration } from '@wherry/formats';

interface Common<T> {
  /** One line for --help. */
  readonly help: string;
  /** The value if the flag is absent. Without a default the flag is required, unless `optional`. */
  readonly default?: T;
  readonly optional?: true;
}
export interface StringFlag extends Common<string> {
  readonly kind: 'string';
  readonly choices?: readonly string[];
}
export interface IntegerFlag extends Common<number> {
  readonly kind: 'integer';
  readonly min?: number;
  readonly max?: number;
}
export interface BooleanFlag extends Common<boolean> {
  readonly kind: 'boolean';
  /** `--stand-in` makes its default true. */
  readonly isOfStandIn?: true;
}
/** A Go duration (`1m30s`, `500ms`), in milliseconds once parsed. */
export interface DurationFlag extends Common<number> {
  readonly kind: 'duration';
}
/** Comma-separated, and the flag may be repeated. */
export interface ListFlag extends Common<readonly string[]> {
  readonly kind: 'list';
  /** `a,,b` has three items, so that the daemon can refuse the empty one. Otherwise `,` would mean no restriction. */
  readonly keepsEmptyItems?: true;
}
export type Flag = StringFlag | IntegerFlag | BooleanFlag | DurationFlag | ListFlag;
export type FlagSpec = Readonly<Record<string, Flag>>;

type ValueOf<F extends Flag> = F extends StringFlag
  ? string
  : F extends BooleanFlag
    ? boolean
    : F extends ListFlag
      ? readonly string[]
      : number;
/** Typed result: flags marked optional may be undefined. Keys are the flag names as written. */
export type FlagValues<S extends FlagSpec> = {
  readonly [K in keyof S]: S[K] extends { readonly optional: true } ? ValueOf<S[K]> | undefined : ValueOf<S[K]>;
};

export type FlagValue = string | number | boolean | readonly string[];

/** Reports all problems of a command line together. */
export class FlagError extends Error {
  readonly problems: readonly string[];
  constructor(problems: readonly string[]) {
    super(problems.join('\n'));
    this.name = 'FlagError';
    this.problems = problems;
  }
}

/**
 * Reads `--name value`, `--name=value` and bare `--boolean`; then `<PREFIX>_NAME` of the environment; then defaults.
 * @param environmentPrefix for example `WHERRY`: `--data-dir` is then also `WHERRY_DATA_DIR`
 * @throws FlagError that lists every unknown flag, bad value and missing flag
 */
export function parseFlags<const S extends FlagSpec>(
  spec: S,
  argv: readonly string[],
  environment: Readonly<Record<string, string | undefined>> = {},
  environmentPrefix = 'WHERRY',
): FlagValues<S> {
  return flagValues(spec, givenFlags(spec, argv, environment, environmentPrefix));
}

/** The flags of a command line and the environment, before their values are parsed. */
export interface GivenFlags {
  readonly texts: ReadonlyMap<string, readonly string[]>;
  readonly problems: readonly string[];
}

export function givenFlags(
  spec: FlagSpec,
  argv: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
  environmentPrefix = 'WHERRY',
): GivenFlags {
  const problems: string[] = [];
  const texts = collect(spec, argv, problems);
  for (const name of Object.keys(spec)) {
    const text = environment[`${environmentPrefix}_${name.replaceAll('-', '_').toUpperCase()}`];
    if (text !== undefined && !texts.has(name)) {
      texts.set(name, [text]);
    }
  }
  return { texts, problems };
}

/** @throws FlagError */
export function flagValues<S extends FlagSpec>(spec: S, given: GivenFlags): FlagValues<S> {
  const problems = [...given.problems];
  const values: Record<string, FlagValue | undefined> = {};
  for (const [name, flag] of Object.entries(spec)) {
    const texts = given.texts.get(name);
    if (texts === undefined) {
      if (flag.default === undefined && flag.optional !== true) {
        problems.push(`--${name} is required: ${flag.help}`);
      }
      values[name] = flag.default;
    } else {
      values[name] = parseValue(name, flag, texts, problems);
    }
  }
  if (problems.length > 0) {
    throw new FlagError(problems);
  }
  return values as FlagValues<S>;
}

function collect(spec: FlagSpec, argv: readonly string[], problems: string[]): Map<string, string[]> {
  const given = new Map<string, string[]>();
  for (let index = 0; index < argv.length; index++) {
    const argument = (argv[index] ?? '').replace(/^-v(?==|$)/, '--v');
    if (!argument.startsWith('--')) {
      problems.push(`Unexpected argument "${argument}"`);
      continue;
    }
    const equals = argument.indexOf('=');
    const name = argument.slice(2, equals === -1 ? undefined : equals);
    const flag = Object.hasOwn(spec, name) ? spec[name] : undefined;
    if (flag === undefined) {
      problems.push(`Unknown flag --${name}`);
      // Skip its value, which would otherwise be reported as an unexpected argument.
      if (equals === -1 && argv[index + 1]?.startsWith('--') === false) {
        index++;
      }
      continue;
    }
    let text: string | undefined = equals === -1 ? undefined : argument.slice(equals + 1);
    if (text === undefined && flag.kind === 'boolean') {
      text = 'true';
    }
    if (text === undefined) {
      index++;
      text = argv[index];
      if (text === undefined) {
        problems.push(`--${name} needs a value`);
        continue;
      }
    }
    given.set(name, [...(given.get(name) ?? []), text]);
  }
  return given;
}

export function parseValue(
  name: string,
  flag: Flag,
  texts: readonly string[],
  problems: string[],
): FlagValue | undefined {
  const text = texts.at(-1) ?? '';
  switch (flag.kind) {
    case 'string':
      if (flag.choices !== undefined && !flag.choices.includes(text)) {
        problems.push(`--${name} is "${text}", must be one of ${flag.choices.join(', ')}`);
      }
      return text;
    case 'boolean':
      if (text !== 'true' && text !== 'false') {
        problems.push(`--${name} is "${text}", must be true or false`);
      }
      return text === 'true';
    case 'integer': {
      const value = Number(text);
      const { min = Number.MIN_SAFE_INTEGER, max = Number.MAX_SAFE_INTEGER } = flag;
      if (!/^-?\d+$/.test(text)) {
        problems.push(`--${name} is "${text}", must be a whole number`);
      } else if (value < min || value > max) {
        problems.push(`--${name} is ${text}, must be from ${min} to ${max}`);
      }
      return value;
    }
    case 'duration': {
      const value = parseDuration(text);
      if (value === undefined) {
        problems.push(`--${name} is "${text}", must be a duration such as 10s or 1m30s`);
      }
      return value;
    }
    case 'list': {
      const items = texts.flatMap((part) => (part === '' ? [] : part.split(',')));
      return flag.keepsEmptyItems ? items : items.filter((item) => item !== '');
    }
  }
}

/**
 * Formats the flags for --help.
 * @param separator stands between a flag and its description
 */
export function describeFlags(spec: FlagSpec, separator = '\n        '): string {
  return Object.entries(spec)
    .map(([name, flag]) => {
      const isDuration = flag.kind === 'duration' && flag.default !== undefined;
      const shown = isDuration ? formatDuration(Number(flag.default)) : String(flag.default ?? '');
      const fallback = shown === '' ? '' : ` (default ${shown})`;
      return `  --${name} ${flag.kind === 'boolean' ? '' : `<${flag.kind}>`}${separator}${flag.help}${fallback}`;
    })
    .join('\n');
}
