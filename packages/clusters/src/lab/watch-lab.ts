import { once } from 'node:events';
import { type Cluster, followLogs, isNotable, type TimelineEvent } from '@wherry/lab';
import type { Context } from '../context/context.ts';

const LANE_CHARACTERS = 22;

/** ANSI colours by kind of event; other kinds are not coloured. */
const colours: Readonly<Partial<Record<TimelineEvent['kind'], number>>> = {
  leader: 33,
  fault: 31,
  problem: 31,
  request: 36,
  life: 32,
};

export interface WatchFlags {
  readonly all?: true;
  readonly browser?: true;
  readonly port?: number;
}

/** `wherry lab watch`: one line for each event, or a page that draws them, until interrupted. */
export async function watchLab(
  context: Context,
  cluster: Cluster,
  { all, browser, port = 0 }: WatchFlags,
): Promise<void> {
  const isWanted = all === true ? () => true : isNotable;
  if (browser === true) {
    const { serveLivePage } = await import('./live-page.ts');
    context.terminal.out(await serveLivePage(context, cluster, port, isWanted));
    context.terminal.err('Open this address in a browser on this machine. Press Ctrl-C to stop.');
    await once(context.signal, 'abort');
    return;
  }
  const { terminal, clock, signal } = context;
  terminal.err(
    `Streaming decisions, leader changes and client requests of cluster "${cluster.name}". Press Ctrl-C to stop.`,
  );
  for await (const event of followLogs(() => cluster.logs(), { clock, signal })) {
    if (isWanted(event)) {
      terminal.out(formatEvent(event), terminal.interactive ? colours[event.kind] : undefined);
    }
  }
}

function formatEvent({ atMs, lane, text }: TimelineEvent): string {
  const time = new Date(atMs).toISOString().slice(11, 23);
  return `${time}  ${lane.padEnd(LANE_CHARACTERS)}  ${text}`;
}
