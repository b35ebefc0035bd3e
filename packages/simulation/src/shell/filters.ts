// grep, head, tail and wc, for the output of another command.
import { ownValue } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { collectArray } from '@wherry/kubectl/portable';
import type { Command } from 'commander';
import { RE2JS } from 're2js';
import { newProgram, type ProgramOptions } from '../commands/program.ts';

export interface Filter {
  /**
   * @param isCut the input has ended without a newline
   * @returns false if it wants no more lines
   */
  line(text: string, isCut?: true): boolean;
  /** @returns the exit code */
  end(): number;
}

type Print = (line: string) => void;
type OpenFilter = (command: Command, args: readonly string[], print: Print) => Filter;

const filters: Readonly<Record<string, OpenFilter>> = { grep, head, tail, wc };

export const filterNames: readonly string[] = Object.keys(filters);

/**
 * @returns undefined for any other command
 * @throws Failure or CommanderError for wrong arguments
 */
export function openFilter(
  [name = '', ...args]: readonly string[],
  output: ProgramOptions,
  print: Print,
): Filter | undefined {
  return ownValue(filters, name)?.(newProgram(name, output), args, print);
}

function count(text: string): number {
  if (!/^\d+$/.test(text)) throw new Failure(`"${text}" is not a number of lines`);
  return Number(text);
}

/** The value of `-n 5` or `-5`. */
function linesFlag(command: Command, args: readonly string[]): string {
  const spelled = args.length === 1 ? args.map((arg) => arg.replace(/^-(?=\d)/, '-n')) : args;
  return command.option('-n, --lines <count>', 'number of lines', '10').parse(spelled, { from: 'user' }).opts()[
    'lines'
  ];
}

function head(command: Command, args: readonly string[], print: Print): Filter {
  let left = count(linesFlag(command, args));
  return {
    line(text) {
      if (left-- > 0) print(text);
      return left > 0;
    },
    end: () => 0,
  };
}

function tail(command: Command, args: readonly string[], print: Print): Filter {
  const flag = linesFlag(command, args);
  const [number, isStart] = [count(flag.replace(/^\+/, '')), flag.startsWith('+')];
  const last: string[] = [];
  let seen = 0;
  return {
    line(text) {
      if (isStart && ++seen >= number) print(text);
      if (!isStart && last.push(text) > number) last.shift();
      return true;
    },
    end() {
      for (const text of last) print(text);
      return 0;
    },
  };
}

function wc(command: Command, args: readonly string[], print: Print): Filter {
  command.requiredOption('-l, --lines', 'count lines').parse(args, { from: 'user' });
  let lines = 0;
  return {
    line(_, isCut) {
      if (!isCut) lines++;
      return true;
    },
    end() {
      print(String(lines));
      return 0;
    },
  };
}

type GrepFlags = Partial<
  Record<'extendedRegexp' | 'fixedStrings' | 'ignoreCase' | 'invertMatch' | 'wordRegexp' | 'count', true> &
    Record<'afterContext' | 'beforeContext' | 'context', number> & { regexp: readonly string[] }
>;

function grep(command: Command, args: readonly string[], print: Print): Filter {
  const flags: GrepFlags = command
    .argument('[pattern]')
    .option('-e, --regexp <pattern>', 'a pattern; may be repeated', collectArray)
    .option('-E, --extended-regexp', 'patterns are extended regular expressions')
    .option('-F, --fixed-strings', 'patterns are plain text')
    .option('-i, --ignore-case', 'ignore case')
    .option('-v, --invert-match', 'select the lines that do not match')
    .option('-w, --word-regexp', 'match whole words')
    .option('-c, --count', 'print only the number of selected lines')
    .option('-A, --after-context <lines>', 'also print lines after each', count)
    .option('-B, --before-context <lines>', 'also print lines before each', count)
    .option('-C, --context <lines>', 'both', count)
    .parse(args, { from: 'user' })
    .opts();
  const pattern = compile([...(flags.regexp ?? []), ...command.args], flags);
  const { context, afterContext = context, beforeContext = context } = flags;
  const before: string[] = [];
  let [selected, after, hasGap] = [0, 0, false];
  return {
    line(text) {
      if (pattern.test(text) !== (flags.invertMatch === true)) {
        const hasSeparator = selected++ > 0 && hasGap && (afterContext ?? beforeContext) !== undefined;
        if (!flags.count) for (const line of [...(hasSeparator ? ['--'] : []), ...before.splice(0), text]) print(line);
        [after, hasGap] = [flags.count ? 0 : (afterContext ?? 0), false];
      } else if (after-- > 0) print(text);
      else if (before.push(text) > (beforeContext ?? 0)) hasGap = before.shift() !== undefined;
      return true;
    },
    end() {
      if (flags.count) print(String(selected));
      return selected > 0 ? 0 : 1;
    },
  };
}

/** RE2 takes linear time, so no pattern from a link can stop the page. */
function compile(patterns: readonly string[], flags: GrepFlags): RE2JS {
  if (patterns.length === 0) throw new Failure('grep needs a pattern');
  // In a basic regular expression these characters are special only after a backslash.
  const extended = (basic: string): string =>
    basic.replace(
      /\\([|(){}+?])|\\.|[|(){}+?]/g,
      (all, special?: string) => special ?? (all.length > 1 ? all : `\\${all}`),
    );
  const source = patterns
    .map((one) => (flags.fixedStrings ? RE2JS.quote(one) : flags.extendedRegexp ? one : extended(one)))
    .join('|');
  return RE2JS.compile(
    flags.wordRegexp ? `(?:^|\\W)(?:${source})(?:\\W|$)` : source,
    flags.ignoreCase ? RE2JS.CASE_INSENSITIVE : 0,
  );
}
