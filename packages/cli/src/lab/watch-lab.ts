import { once } from 'node:events';
import { followLogs, isNotable, type TimelineEvent } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { listLogs } from '../processes/process-cluster.ts';
import { requireKnown } from '../specs/joined-node.ts';
import { clusterLayout } from '../state/layout.ts';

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
  readonly name: string;
  readonly all?: true;
  readonly browser?: true;
  readonly port?: number;
}

/** `wherry lab watch`: one line for each event, or a page that draws them, until interrupted. */
export async function watchLab(context: Context, { name, all, browser, port = 0 }: WatchFlags): Promise<void> {
  const layout = clusterLayout(context.home, name);
  requireKnown(layout);
  const isWanted = all === true ? () => true : isNotable;
  if (browser === true) {
    const { serveLivePage } = await import('./live-page.ts');
    context.terminal.out(await serveLivePage(context, layout, port, isWanted));
    context.terminal.err('Open this address in a browser on this machine. Press Ctrl-C to stop.');
    await once(context.signal, 'abort');
    return;
  }
  const { terminal, clock, signal } = context;
  terminal.err(`Streaming decisions, leader changes and client requests of cluster "${name}". Press Ctrl-C to stop.`);
  for await (const event of followLogs(async () => listLogs(layout), clock, signal)) {
    if (isWanted(event)) terminal.out(formatEvent(event), terminal.interactive ? colours[event.kind] : undefined);
  }
}

function formatEvent({ atMs, lane, text }: TimelineEvent): string {
  const time = new Date(atMs).toISOString().slice(11, 23);
  return `${time}  ${lane.padEnd(LANE_CHARACTERS)}  ${text}`;
}
