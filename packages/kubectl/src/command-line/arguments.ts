import type { Command, Option } from 'commander';
import { CommandError } from '../errors/command-error.ts';
import { booleanOf } from './booleans.ts';

/** Flags that kubectl accepts before the command name, as in `wherry -n web get pods`. Each takes a value. */
const globalFlags = new Set([
  '-n',
  '--namespace',
  '--kubeconfig',
  '--context',
  '-s',
  '--server',
  '--token',
  '--as',
  '--as-group',
  '--as-uid',
  '--cluster',
  '--user',
  '--certificate-authority',
  '--client-certificate',
  '--client-key',
  '--tls-server-name',
  '--proxy-url',
  '--cache-dir',
  '--request-timeout',
  '-o',
  '--output',
  '-l',
  '--selector',
  '-f',
  '--filename',
  '-v',
  '--v',
]);
const globalSwitches = new Set(['--insecure-skip-tls-verify', '--warnings-as-errors']);

/** Flags whose value may be left out, pflag's NoOptDefVal. The first value is the one that is then meant. */
const optionalValues: Readonly<Record<string, readonly string[]>> = {
  '--dry-run': ['client', 'server', 'none'],
  '--cascade': ['background', 'foreground', 'orphan', 'true', 'false'],
  '--validate': ['strict', 'warn', 'ignore', 'true', 'false'],
};

/**
 * Rewrites the forms that kubectl accepts into those that commander parses: flags before or between command names,
 * `--watch=true` and `-o=yaml`. Arguments after `--` are not changed.
 */
export function normalizeArguments(args: readonly string[], program: Command): readonly string[] {
  const { command, names, flags, rest } = findCommand(args, program);
  const moved = [...names, ...flags, ...rest];
  const normalized: string[] = [];
  while (moved.length > 0 && moved[0] !== '--') {
    normalized.push(...takeArgument(moved, command));
  }
  return [...normalized, ...moved];
}

interface CommandPath {
  /** The innermost subcommand that the arguments name. */
  readonly command: Command;
  readonly names: readonly string[];
  /** Flags that came before or between the command names. */
  readonly flags: readonly string[];
  readonly rest: readonly string[];
}

export function findCommand(args: readonly string[], program: Command): CommandPath {
  let command = program;
  const names: string[] = [];
  const flags: string[] = [];
  let at = 0;
  while (at < args.length && command.commands.length > 0) {
    const arg = args[at] ?? '';
    const length = flagLength(arg, command);
    if (length > 0) {
      flags.push(...args.slice(at, at + length));
    } else {
      const next = command.commands.find((child) => child.name() === arg || child.aliases().includes(arg));
      if (next === undefined) {
        break;
      }
      command = next;
      names.push(arg);
    }
    at += Math.max(length, 1);
  }
  return { command, names, flags, rest: args.slice(at) };
}

/** The number of arguments that a flag takes up, its value included; 0 if it is not a known flag. */
function flagLength(arg: string, command: Command): number {
  if (!/^-./.test(arg) || arg === '--') {
    return 0;
  }
  const name = arg.startsWith('--') ? (arg.split('=')[0] ?? '') : arg.slice(0, 2);
  if (globalSwitches.has(name)) {
    return 1;
  }
  const option = findOption(command, name);
  if (option === undefined && !globalFlags.has(name)) {
    return 0;
  }
  const takesValue = option === undefined || option.required;
  return takesValue && arg === name ? 2 : 1;
}

/**
 * Removes the first argument from `args`, and the second if it is that flag's value.
 * @returns them for commander
 */
function takeArgument(args: string[], command: Command): readonly string[] {
  const arg = args.shift() ?? '';
  const [, name = '', value] = /^(-[A-Za-z]|--[a-z-]+)(?:=(.*))?$/s.exec(arg) ?? [];
  const option = findOption(command, name);
  if (option?.optional === true) {
    return [arg];
  }
  if (option?.required === true) {
    const isBoolean = option.flags.endsWith('<boolean>');
    if (value !== undefined && isBoolean) {
      return [name, String(parseBoolean(name, value))];
    }
    if (value !== undefined) {
      return name.startsWith('--') ? [arg] : [name, value];
    }
    const choices = isBoolean ? ['true', 'false'] : (optionalValues[name] ?? []);
    const [implied] = choices;
    if (implied !== undefined && !choices.includes(args[0] ?? '')) {
      return [name, implied];
    }
    const next = args.shift();
    return next === undefined ? [name] : [name, next];
  }
  // A flag that is on by default is defined as its negation: `--overwrite=false` becomes `--no-overwrite`.
  const negation = findOption(command, (option?.long ?? name).replace('--', '--no-'));
  if (option === undefined && negation === undefined) {
    return [arg];
  }
  const isOn = value === undefined || parseBoolean(name, value);
  if (isOn) {
    return option === undefined ? [] : [name];
  }
  return negation === undefined ? [] : [negation.long ?? ''];
}

function parseBoolean(flag: string, text: string): boolean {
  const value = booleanOf(text);
  if (value === undefined) {
    throw new CommandError(`invalid argument "${text}" for "${flag}" flag: must be true or false`);
  }
  return value;
}

function findOption(command: Command, flag: string): Option | undefined {
  return command.options.find(({ short, long }) => short === flag || long === flag);
}
