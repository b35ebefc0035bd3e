// How `lab run --print-clients` tells the console that started it how the experiment's clients are doing.
import { type ClientsView, clientsViews, type StepClients } from '@wherry/console';
import { pause } from '@wherry/daemon';
import type { RunOptions } from '@wherry/lab';
import type { Context } from '../context/context.ts';

const PREFIX = 'clients-json: ';
const PRINT_EVERY_MS = 1_000;

/** Prints a line to stderr each second, from the first `clients` step until `play` has ended. */
export async function printingClients<T>(
  { clock, terminal }: Context,
  play: (onClients: NonNullable<RunOptions['onClients']>) => Promise<T>,
): Promise<T> {
  const byStep = new Map<string, StepClients>();
  const ended = new AbortController();
  const print = async () => {
    while (await pause(clock, PRINT_EVERY_MS, ended.signal))
      if (byStep.size > 0) terminal.err(PREFIX + JSON.stringify(clientsViews(byStep)));
  };

  const playing = play((name, clients) => byStep.set(name, clients)).finally(() => ended.abort());
  const [result] = await Promise.all([playing, print()]);
  return result;
}

/** Undefined for any other line. */
export const clientsInLine = (line: string): readonly ClientsView[] | undefined =>
  line.startsWith(PREFIX) ? JSON.parse(line.slice(PREFIX.length)) : undefined;
