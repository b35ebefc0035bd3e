import { CommandError } from '../errors/command-error.ts';

/** Parses `key=value` arguments into an object. @throws CommandError for an argument without `=` */
export function parseLabelPairs(args: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    args
      .filter((arg) => arg !== '')
      .map((arg) => {
        const equals = arg.indexOf('=');
        if (equals < 1) throw new CommandError(`unexpected pair format: ${arg}, expected key=value`);
        return [arg.slice(0, equals), arg.slice(equals + 1)] as const;
      }),
  );
}
