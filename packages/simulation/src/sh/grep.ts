// The program `grep`.
import { messageOf } from '@wherry/formats';
import { RE2JS } from 're2js';
import { MISUSE } from './exit-codes.ts';
import { chomp, inputOf, linesOf } from './input.ts';
import { countOf, type Options, readOptions } from './options.ts';
import { NotSimulated, type Program, ProgramError } from './process.ts';

const GREP_OPTIONS = [
  'e|regexp= E|extended-regexp F|fixed-strings i|ignore-case v|invert-match w|word-regexp c|count q|quiet',
  'A|after-context= B|before-context= C|context=',
].join(' ');

export const grep: Program = async (args, process) => {
  const options = readOptions('grep', args, GREP_OPTIONS);
  const names = options.operands.slice(options.has('e') ? 0 : 1);
  if (names.length > 1) {
    throw new NotSimulated('grep with several files');
  }
  const pattern = compile(options.has('e') ? options.values('e') : options.operands.slice(0, 1), options);
  const afterCount = countOf(options.value('A') ?? options.value('C') ?? '0');
  const beforeCount = countOf(options.value('B') ?? options.value('C') ?? '0');
  const { input, code } = await inputOf('grep', names, process);
  const print = (line: string): void => {
    if (!options.has('c')) {
      process.stdout(`${chomp(line)}\n`);
    }
  };
  const hasContext = afterCount + beforeCount > 0;
  /** The latest lines that were not printed, which the next selected line prints as its context. */
  let before: string[] = [];
  let selected = 0;
  let afterLeft = 0;
  /** Whether a line was left out since the last one that was printed. */
  let hasGap = false;
  for await (const line of linesOf(input)) {
    const isSelected = pattern.test(chomp(line)) !== options.has('v');
    if (isSelected) {
      if (options.has('q')) {
        return 0;
      }
      if (selected > 0 && hasGap && hasContext) {
        print('--');
      }
      for (const each of before) {
        print(each);
      }
      print(line);
      selected++;
      before = [];
      afterLeft = afterCount;
      hasGap = false;
    } else if (afterLeft > 0) {
      print(line);
      afterLeft--;
    } else {
      before.push(line);
      if (before.length > beforeCount) {
        before.shift();
        hasGap = true;
      }
    }
  }
  if (options.has('c')) {
    process.stdout(`${selected}\n`);
  }
  if (code !== 0) {
    return MISUSE;
  }
  return selected > 0 ? 0 : 1;
};

/** RE2 takes linear time, so no pattern from a link can stop the page. */
function compile(patterns: readonly string[], options: Options): RE2JS {
  if (patterns.length === 0) {
    throw new ProgramError('a pattern is missing', MISUSE);
  }
  // In a basic regular expression these characters are special only after a backslash.
  const extended = (basic: string): string =>
    basic.replace(
      /\\([|(){}+?])|\\.|[|(){}+?]/g,
      (all, special?: string) => special ?? (all.length > 1 ? all : `\\${all}`),
    );
  const sourceOf = (pattern: string): string => {
    if (options.has('F')) {
      return RE2JS.quote(pattern);
    }
    return options.has('E') ? pattern : extended(pattern);
  };
  const source = patterns.map(sourceOf).join('|');
  try {
    return RE2JS.compile(
      options.has('w') ? `(?:^|\\W)(?:${source})(?:\\W|$)` : source,
      options.has('i') ? RE2JS.CASE_INSENSITIVE : 0,
    );
  } catch (error) {
    throw new ProgramError(messageOf(error), MISUSE);
  }
}
