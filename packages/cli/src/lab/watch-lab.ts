import { once } from 'node:events';
import { followLogs, type TimelineEvent } from '@wherry/lab';
import { clusterLayout } from '../cluster/layout.ts';
import type { Context } from '../context.ts';
import { requireKnown } from '../joining/joined-node.ts';
import { logsOf } from './lab-cluster.ts';
import { serveLivePage } from './live-page.ts';

const LANE_CHARACTERS = 22;

/** Colours of a terminal, by what an event is; the others stay plain. */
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
  const isWanted = all === true ? () => true : isNews;
  if (browser === true) {
    context.terminal.out(await serveLivePage(context, layout, port, isWanted));
    context.terminal.err('Open this address in a browser on this machine. Ctrl-C ends it.');
    await once(context.signal, 'abort');
    return;
  }
  const { terminal, clock, signal } = context;
  terminal.err(`Decisions, leaders and requests from outside in cluster "${name}", as they happen. Ctrl-C ends this.`);
  for await (const event of followLogs(async () => logsOf(layout), clock, signal)) {
    if (isWanted(event)) terminal.out(lineOf(event), terminal.interactive ? colours[event.kind] : undefined);
  }
}

/** What daemons ask of the API they tell better themselves. */
const isNews = ({ kind, text }: TimelineEvent): boolean =>
  kind !== 'other' && !(kind === 'request' && text.startsWith('system:'));

function lineOf({ atMs, lane, text }: TimelineEvent): string {
  const time = new Date(atMs).toISOString().slice(11, 23);
  return `${time}  ${lane.padEnd(LANE_CHARACTERS)}  ${text}`;
}
