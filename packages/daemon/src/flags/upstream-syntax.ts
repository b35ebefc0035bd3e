// Command lines as upstream's programs read them, with their messages. They stop at the first mistake.
// Upstream: github.com/spf13/pflag; Go's package flag; etcd, pkg/flags/flag.go.
import { parseDuration } from '@wherry/formats';
import type { Flag, FlagSpec } from './flags.ts';

/** A command line that upstream's program refuses before it has a log. The message is all that it prints. */
export class UsageError extends Error {
  readonly exitCode: number;
  constructor(message: string, exitCode: number) {
    super(message);
    this.exitCode = exitCode;
  }
}

type Environment = Readonly<Record<string, string | undefined>>;

interface Syntax {
  /** Splits an argument that begins with a dash. */
  split(argument: string): { readonly name: string; readonly text: string | undefined };
  unknown(name: string): Error;
  withoutValue(name: string): Error;
  invalid(name: string, flag: Flag, text: string): Error;
  /** Returns the error for arguments that are not flags. */
  stray(words: readonly string[]): Error;
}

/**
 * Translates the command line of one of upstream's programs into arguments of the form `--name=value`.
 * @throws UsageError, or an Error that the program would log
 */
export function translateArguments(
  program: string,
  spec: FlagSpec,
  argv: readonly string[],
  environment: Environment,
): readonly string[] {
  const given = readArguments(program === 'etcd' ? etcdSyntax : pflagSyntax(program), spec, argv);
  if (program === 'etcd') {
    addEtcdVariables(spec, environment, given);
  }
  return [...given].flatMap(([name, texts]) => {
    const flag = spec[name];
    // Go has no absent string: the empty one means that a flag is not set.
    const isUnset = texts.at(-1) === '' && flag?.kind === 'string' && flag.default === undefined;
    return isUnset ? [] : texts.map((text) => `--${name}=${text}`);
  });
}

function readArguments(syntax: Syntax, spec: FlagSpec, argv: readonly string[]): Map<string, readonly string[]> {
  const given = new Map<string, readonly string[]>();
  const words: string[] = [];
  const rest = [...argv];
  for (let argument = rest.shift(); argument !== undefined && argument !== '--'; argument = rest.shift()) {
    if (!/^-./.test(argument)) {
      words.push(argument);
      continue;
    }
    const { name, text: attached } = syntax.split(argument);
    const flag = Object.hasOwn(spec, name) ? spec[name] : undefined;
    if (flag === undefined) {
      throw syntax.unknown(name);
    }
    const text = attached ?? (flag.kind === 'boolean' ? 'true' : rest.shift());
    if (text === undefined) {
      throw syntax.withoutValue(name);
    }
    const value = name === 'version' && text === 'raw' ? text : normalValue(flag, text);
    if (value === undefined) {
      throw syntax.invalid(name, flag, text);
    }
    given.set(name, [...(given.get(name) ?? []), value]);
  }
  words.push(...rest);
  // Templates leave empty arguments.
  if (words.some((word) => word !== '')) {
    throw syntax.stray(words);
  }
  return given;
}

/** Go's strconv.ParseBool. */
export function parseBoolean(text: string): boolean | undefined {
  if (['1', 't', 'T', 'true', 'TRUE', 'True'].includes(text)) {
    return true;
  }
  return ['0', 'f', 'F', 'false', 'FALSE', 'False'].includes(text) ? false : undefined;
}

/** @returns undefined if the text is not of the flag's kind */
function normalValue(flag: Flag, text: string): string | undefined {
  switch (flag.kind) {
    case 'boolean':
      return parseBoolean(text)?.toString();
    case 'integer':
      return /^([+-]?\d+|0x[\da-f]+)$/i.test(text) ? BigInt(text).toString() : undefined;
    case 'duration':
      return parseDuration(text) === undefined ? undefined : text;
    case 'string':
    case 'list':
      return text;
  }
}

function splitAtEquals(argument: string): ReturnType<Syntax['split']> {
  const [, name = '', text] = /^--?([^=]*)(?:=(.*))?$/s.exec(argument) ?? [];
  return { name, text };
}

const quote = (text: string): string => JSON.stringify(text);

function pflagSyntax(program: string): Syntax {
  // The kubelet parses its flags itself, once it has a log.
  const isKubelet = program === 'kubelet';
  const refuse = (text: string): Error =>
    isKubelet ? new Error(`failed to parse kubelet flag: ${text}`) : new UsageError(`Error: ${text}`, 1);
  return {
    split(argument) {
      if (/^--[-=]/.test(argument)) {
        throw refuse(`bad flag syntax: ${argument}`);
      }
      if (argument.startsWith('-v')) {
        return { name: 'v', text: argument.replace(/^-v=?/, '') || undefined };
      }
      if (argument === '-h') {
        return { name: 'help', text: undefined };
      }
      if (!argument.startsWith('--')) {
        throw refuse(`unknown shorthand flag: '${argument[1]}' in ${argument}`);
      }
      const { name, text } = splitAtEquals(argument);
      return { name: name.replaceAll('_', '-'), text };
    },
    unknown: (name) => refuse(`unknown flag: --${name}`),
    withoutValue: (name) => refuse(`flag needs an argument: --${name}`),
    invalid(name, flag, text) {
      const spelled = name === 'v' ? '-v, --v' : `--${name}`;
      return refuse(`invalid argument ${quote(text)} for "${spelled}" flag: ${parseFailure(name, flag, text)}`);
    },
    stray: (words) =>
      isKubelet
        ? new Error(`unknown command ${words[0]}`)
        : refuse(`"${program}" does not take any arguments, got [${words.map(quote).join(' ')}]`),
  };
}

function parseFailure(name: string, { kind }: Flag, text: string): string {
  if (kind === 'duration') {
    return `time: ${/^[\d.]+$/.test(text) ? 'missing unit in' : 'invalid'} duration ${quote(text)}`;
  }
  const number = name === 'v' ? 'ParseUint' : 'ParseInt';
  return `strconv.${kind === 'boolean' ? 'ParseBool' : number}: parsing ${quote(text)}: invalid syntax`;
}

const etcdSyntax: Syntax = {
  split: (argument) => splitAtEquals(argument === '-h' ? '-help' : argument),
  unknown: (name) => new UsageError(`flag provided but not defined: -${name}`, 2),
  withoutValue: (name) => new UsageError(`flag needs an argument: -${name}`, 2),
  invalid(name, { kind }, text) {
    const subject = kind === 'boolean' ? `boolean value ${quote(text)} for` : `value ${quote(text)} for flag`;
    return new UsageError(`invalid ${subject} -${name}: parse error`, 2);
  },
  stray: (words) => new Error(`'${words[0]}' is not a valid flag`),
};

const etcdVariable = (name: string): string => `ETCD_${name.replaceAll('-', '_').toUpperCase()}`;

/** etcd warns of these too, since a misspelt variable would otherwise be lost in silence. */
export function unknownEtcdVariables(spec: FlagSpec, environment: Environment): readonly string[] {
  const known = new Set(Object.keys(spec).map(etcdVariable));
  return Object.keys(environment).filter((variable) => variable.startsWith('ETCD_') && !known.has(variable));
}

function addEtcdVariables(spec: FlagSpec, environment: Environment, given: Map<string, readonly string[]>): void {
  for (const [name, flag] of Object.entries(spec)) {
    const variable = etcdVariable(name);
    const text = environment[variable];
    // Build scripts use ETCD_VERSION for the release that they download.
    if (!text || name === 'version') {
      continue;
    }
    if (given.has(name)) {
      throw new Error(`conflicting environment variable is shadowed by corresponding command-line flag: ${variable}`);
    }
    const value = normalValue(flag, text);
    if (value === undefined) {
      throw new Error(`invalid value ${quote(text)} for ${variable}: parse error`);
    }
    given.set(name, [value]);
  }
}
