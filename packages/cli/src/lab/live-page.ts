import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pause } from '@wherry/daemon';
import { followLogs, renderLive, type TimelineEvent, Writers } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { observeDaemons } from '../daemons/records.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { pageAssets } from './runs.ts';
import { listLogs } from './sites/lab-cluster.ts';

const FLUSH_MS = 250;
/** A browser with more unsent data than this is disconnected; it then reconnects. */
const BEHIND_BYTES_MAX = 8 << 20;

/**
 * Serves a live timeline on loopback until the signal aborts.
 * @param wanted selects the events to show
 * @returns the page's URL, whose path is a secret
 */
export async function serveLivePage(
  context: Context,
  layout: ClusterLayout,
  port: number,
  wanted: (event: TimelineEvent) => boolean,
): Promise<string> {
  const secret = randomBytes(16).toString('hex');
  const page = renderLive(layout.name, pageAssets(context, 'live.js'));
  const server = createServer((request, response) => {
    if (request.url === `/${secret}/`) {
      response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' }).end(page);
    } else if (request.url === `/${secret}/events`) {
      response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
      streamEvents(context, layout, response, wanted).catch((error: unknown) => response.destroy(error as Error));
    } else response.writeHead(404).end();
  });
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  context.signal.addEventListener('abort', () => {
    server.close();
    server.closeAllConnections();
  });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/${secret}/`;
}

/** Streams new events, linked to their causes, to one browser as server-sent events. */
async function streamEvents(
  { clock, signal }: Context,
  layout: ClusterLayout,
  response: ServerResponse,
  wanted: (event: TimelineEvent) => boolean,
): Promise<void> {
  const gone = new AbortController();
  response.on('close', () => gone.abort());
  const listening = AbortSignal.any([signal, gone.signal]);
  const send = (event: string, data: object) => response.write(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`);
  const lanes = observeDaemons(layout).map(({ record }) => record.spec.name);
  send('begin', { lanes, startedMs: clock.now(), endedMs: clock.now() });
  const pending: TimelineEvent[] = [];
  const collect = async () => {
    const writers = new Writers();
    let index = 0;
    for await (const event of followLogs(async () => listLogs(layout), clock, listening)) {
      if (!wanted(event)) continue;
      writers.note(index, event);
      const cause = writers.causeOf(index++, event);
      pending.push(cause === undefined ? event : { ...event, cause });
    }
  };
  const flush = async () => {
    while (await pause(clock, FLUSH_MS, listening)) {
      send('told', { events: pending.splice(0), nowMs: clock.now() });
      if (response.writableLength > BEHIND_BYTES_MAX) response.destroy();
    }
  };
  await Promise.all([collect(), flush()]);
  response.end();
}
