import type { ServerResponse } from 'node:http';
import { guardedServer, sendLabPage } from '@wherry/console';
import { pause } from '@wherry/daemon';
import { type Cluster, followLogs, renderLive, type TimelineEvent, Writers } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { pageAssets } from './runs.ts';
import { servePage } from './serve-page.ts';

const FLUSH_MS = 250;
/** A browser with more unsent data than this is disconnected; it then reconnects. */
const BEHIND_BYTES_MAX = 8 << 20;

/**
 * Serves a live timeline on loopback until the signal aborts.
 * @param wanted selects the events to show
 * @returns the page's URL, whose path is a secret
 */
export function serveLivePage(
  context: Context,
  cluster: Cluster,
  port: number,
  wanted: (event: TimelineEvent) => boolean,
): Promise<string> {
  const page = renderLive(cluster.name, pageAssets(context, 'live.js'));
  const routes: Parameters<typeof guardedServer>[1] = (app) => {
    app.get('/', (_, reply) => sendLabPage(reply, page, "connect-src 'self'"));
    app.get('/events', (_, reply) => {
      const response = reply.hijack().raw;
      response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
      streamEvents(context, cluster, response, wanted).catch((error: unknown) => response.destroy(error as Error));
    });
  };
  return servePage(context, port, (token) => guardedServer(token, routes, 404));
}

/** Streams new events, linked to their causes, to one browser as server-sent events. */
async function streamEvents(
  { clock, signal }: Context,
  cluster: Cluster,
  response: ServerResponse,
  wanted: (event: TimelineEvent) => boolean,
): Promise<void> {
  const gone = new AbortController();
  response.on('close', () => gone.abort());
  const listening = AbortSignal.any([signal, gone.signal]);
  const send = (event: string, data: object) => response.write(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`);
  const lanes = (await cluster.daemons()).map(({ name }) => name);
  send('begin', { lanes, startedMs: clock.now(), endedMs: clock.now() });
  const pending: TimelineEvent[] = [];
  const collect = async () => {
    const writers = new Writers();
    let index = 0;
    for await (const event of followLogs(() => cluster.logs(), { clock, signal: listening })) {
      if (!wanted(event)) {
        continue;
      }
      writers.note(index, event);
      const cause = writers.causeOf(index++, event);
      pending.push(cause === undefined ? event : { ...event, cause });
    }
  };
  const flush = async () => {
    while (await pause(clock, FLUSH_MS, listening)) {
      send('told', { events: pending.splice(0), nowMs: clock.now() });
      if (response.writableLength > BEHIND_BYTES_MAX) {
        response.destroy();
      }
    }
  };
  await Promise.all([collect(), flush()]);
  response.end();
}
