import { CommandError } from '../errors/command-error.ts';

/**
 * Splits `key=value` at the first `=`.
 * @throws CommandError for an argument without `=`
 */
export function splitPair(arg: string): readonly [string, string] {
  const equals = arg.indexOf('=');
  if (equals < 1) {
    throw new CommandError(`unexpected pair format: ${arg}, expected key=value`);
  }
  return [arg.slice(0, equals), arg.slice(equals + 1)];
}

/** Parses `key=value` arguments into an object. */
export function parseLabelPairs(args: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(args.filter((arg) => arg !== '').map(splitPair));
}
