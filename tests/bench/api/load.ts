import { text } from 'node:stream/consumers';
import type { Http2Client } from '../../harness/http2-client.ts';
import type { Comparison } from '../plane/comparison.ts';
import { each } from '../plane/each.ts';
import type { MeasuredDaemons } from '../plane/measured-daemons.ts';

const CONNECTIONS = 4;

export interface Load {
  readonly what: string;
  /** The goal for each number of requests at once. */
  readonly goals: Readonly<Record<number, string>>;
  /** Whether each request must create a revision. */
  readonly writes: boolean;
  /** Stores what the requests need. */
  readonly prepare?: (client: Http2Client) => Promise<unknown>;
  /** So many requests go to each side before the measurement. */
  readonly warmUps: number;
  /** @param serial counts the requests to this side */
  readonly request: (client: Http2Client, serial: number) => Promise<unknown>;
}

export interface Pace {
  readonly seconds: number;
  /** Replaces the load's own numbers of requests at once. */
  readonly clients?: readonly number[] | undefined;
}

/** Measures requests per second on new servers, and the CPU time that each takes. */
export async function load(comparison: Comparison, what: Load, pace: Pace): Promise<void> {
  const { planes } = comparison;
  const serials = new Map<MeasuredDaemons, number>();
  const requestTo = (plane: MeasuredDaemons) => (client: Http2Client) => {
    const serial = serials.get(plane) ?? 0;
    serials.set(plane, serial + 1);
    return what.request(client, serial);
  };
  for (const plane of planes) {
    await plane.serveAnew();
    const client = await plane.connect();
    await what.prepare?.(client);
    await each(what.warmUps, () => requestTo(plane)(client));
    client.close();
  }
  for (const atOnce of pace.clients ?? Object.keys(what.goals).map(Number)) {
    const figures = {
      rate: { what: `${what.what}, ${atOnce} at once`, unit: '/s', goal: what.goals[atOnce] ?? '' },
      apiserver: { what: '  CPU for each: API server', unit: 'µs', goal: '' },
      store: { what: '  store', unit: 'µs', goal: '' },
      generator: { what: '  load generator', unit: 'µs', goal: '' },
    };
    const take = async (plane: MeasuredDaemons) => {
      const revision = await revisionOf(plane);
      const taken = await comparison.observed(plane, () => round(plane, requestTo(plane), atOnce, pace.seconds));
      const gained = (await revisionOf(plane)) - revision;
      if (what.writes && gained < taken.count) {
        throw new Error(`${taken.count} writes left ${gained} revisions`);
      }
      return taken;
    };
    await comparison.measure(figures, take);
  }
  for (const plane of planes) {
    await plane.empty();
  }
}

async function round(
  plane: MeasuredDaemons,
  request: (client: Http2Client) => unknown,
  atOnce: number,
  seconds: number,
) {
  const clients = await Promise.all(Array.from({ length: Math.min(atOnce, CONNECTIONS) }, () => plane.connect()));
  const before = { apiserver: plane.cpuMs('apiserver'), store: plane.cpuMs('store'), own: process.cpuUsage() };
  const startMs = performance.now();
  let count = 0;
  const worker = async (_: unknown, index: number) => {
    const client = clients[index % CONNECTIONS] as Http2Client;
    for (; performance.now() < startMs + seconds * 1000; count++) {
      await request(client);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
  const rate = (count * 1000) / (performance.now() - startMs);
  const { user, system } = process.cpuUsage(before.own);
  const cost = (daemon: 'apiserver' | 'store') => ((plane.cpuMs(daemon) - before[daemon]) * 1000) / count;
  const taken = { count, rate, apiserver: cost('apiserver'), store: cost('store'), generator: (user + system) / count };
  for (const client of clients) {
    client.close();
  }
  return taken;
}

async function revisionOf(plane: MeasuredDaemons): Promise<number> {
  const client = await plane.connect();
  const list = await text(client.stream('GET', '/api/v1/namespaces')).finally(() => client.close());
  return Number(JSON.parse(list).metadata.resourceVersion);
}
