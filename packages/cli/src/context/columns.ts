import type { Context } from '@wherry/clusters/home';
import { columnsOf, wrapAfter } from '@wherry/kubectl';

const NO_BREAK = '\u00a0';

type Output = Pick<Context, 'terminal' | 'environment'>;

/** Prints a text, which on a terminal is broken between words, and indented as far as its label. */
export function printWrapped(context: Output, text: string, label = ''): void {
  context.terminal.out(wrapAfter(label, text, columnsOf(context) ?? Number.POSITIVE_INFINITY));
}

/** Breaks an error between words for a terminal. A quoted command and an indented line stay whole, so that they can be copied. */
export function fitError({ terminal }: Pick<Context, 'terminal'>, text: string): string {
  const width = terminal.interactive ? terminal.columns : undefined;
  if (width === undefined) {
    return text;
  }
  const fit = (line: string): string => {
    const joined = line.replace(/"[^"]*"/g, (quoted) => quoted.replaceAll(' ', NO_BREAK));
    return wrapAfter('', joined, width).replaceAll(NO_BREAK, ' ');
  };
  return text.replace(/^\S.*/gm, fit);
}
