import { wrapAfter } from '@wherry/kubectl';
import type { Context } from './context.ts';

type Output = Pick<Context, 'terminal' | 'environment'>;

/** The width of the user's terminal; undefined for a pipe. Inside a cluster's container the output is a pipe to that terminal. */
export function columnsOf({ terminal, environment }: Output): number | undefined {
  return terminal.columns ?? (Number(environment['WHERRY_COLUMNS']) || undefined);
}

/** Prints a text, which on a terminal is broken between words, and indented as far as its label. */
export function printWrapped(context: Output, text: string, label = ''): void {
  context.terminal.out(wrapAfter(label, text, columnsOf(context) ?? Number.POSITIVE_INFINITY));
}
