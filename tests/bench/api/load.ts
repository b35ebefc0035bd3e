import { resources } from '@wherry/api';
import type { Http2Client } from '../../harness/http2-client.ts';
import type { Comparison } from '../plane/comparison.ts';
import type { ControlPlane } from '../plane/control-plane.ts';

const SECONDS = 2;
const CONNECTIONS = 4;

export interface Load {
  readonly number: string;
  readonly what: string;
  readonly goal: string;
  readonly atOnce: number;
  /** Whether each request must create a revision. */
  readonly writes: boolean;
  readonly request: (client: Http2Client) => Promise<unknown>;
}

/** Measures requests per second and the API server's cost per request. */
export async function load(comparison: Comparison, what: Load): Promise<void> {
  const { number, goal, atOnce } = what;
  const rate = { number, goal, what: `${what.what}, ${atOnce} at once`, unit: '/s' };
  const cpu = { number, goal: '', what: 'CPU of the API server for each', unit: 'µs' };
  await comparison.measure({ rate, cpu }, (plane) => comparison.observed(plane, () => round(plane, what)));
}

async function round(plane: ControlPlane, { atOnce, request, writes }: Load): Promise<{ rate: number; cpu: number }> {
  const clients = await Promise.all(Array.from({ length: CONNECTIONS }, () => plane.connect()));
  const revision = await revisionOf(plane);
  const cpuBeforeMs = plane.cpuMs('apiserver');
  const startMs = performance.now();
  let count = 0;
  const worker = async (_: unknown, index: number) => {
    const client = clients[index % CONNECTIONS] as Http2Client;
    for (; performance.now() < startMs + SECONDS * 1000; count++) await request(client);
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
  const rate = (count * 1000) / (performance.now() - startMs);
  const cpu = ((plane.cpuMs('apiserver') - cpuBeforeMs) * 1000) / count;
  for (const client of clients) client.close();
  const gained = (await revisionOf(plane)) - revision;
  if (writes && gained < count) throw new Error(`${count} writes left ${gained} revisions`);
  return { rate, cpu };
}

async function revisionOf({ client }: ControlPlane): Promise<number> {
  return Number((await client.list(resources.namespaces)).metadata.resourceVersion);
}
