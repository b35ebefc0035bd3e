import { once } from 'node:events';
import type { Comparison } from '../plane/comparison.ts';
import type { ControlPlane } from '../plane/control-plane.ts';

const maps = '/api/v1/namespaces/default/configmaps';
const NEWLINE = 0x0a;

interface Audience {
  readonly connections: number;
  readonly watchesEach: number;
  readonly events: number;
}

/** One writer, with one watcher and then with a thousand. */
export async function fanOut(comparison: Comparison): Promise<void> {
  for (const plane of comparison.planes) await plane.serveAnew();
  const one = { unit: 'ms', goal: '≤ 0.4 ×' };
  await comparison.measure(
    { p50Ms: { ...one, what: 'write → event, one watcher, p50' }, p99Ms: { ...one, what: 'the same, p99' } },
    (plane) => watched(comparison, plane, { connections: 1, watchesEach: 1, events: 1_000 }),
  );
  for (const connections of [10, 200]) {
    const watchesEach = 1_000 / connections;
    const many = { unit: 'ms' };
    await comparison.measure(
      {
        p50Ms: { ...many, what: `event to ${connections} × ${watchesEach} watchers, p50`, goal: '≤ 0.5 ×' },
        cpuMs: { ...many, what: 'CPU of the API server for each event', goal: '≤ 0.3 ×' },
      },
      (plane) => watched(comparison, plane, { connections, watchesEach, events: 100 }),
    );
  }
}

async function watched(comparison: Comparison, plane: ControlPlane, { connections, watchesEach, events }: Audience) {
  const writer = await plane.connect();
  await writer.request('POST', maps, '{"metadata":{"name":"watched"}}');
  const clients = await Promise.all(Array.from({ length: connections }, () => plane.connect()));
  const delays: number[] = [];
  let sentMs = 0;
  let heard = Promise.withResolvers<void>();
  const hear = (chunk: Buffer) => {
    if (chunk.at(-1) !== NEWLINE) return;
    if (delays.push(performance.now() - sentMs) % (connections * watchesEach) === 0) heard.resolve();
  };
  for (const client of clients) {
    const started = Array.from({ length: watchesEach }, async () => {
      const stream = client.stream('GET', `${maps}?watch=true&resourceVersion=0&fieldSelector=metadata.name%3Dwatched`);
      // The first event is the initial ADDED.
      await once(stream, 'data');
      stream.on('data', hear);
    });
    await Promise.all(started);
  }
  const cpuBeforeMs = plane.cpuMs('apiserver');
  await comparison.observed(plane, async () => {
    for (let event = 0; event < events; event++) {
      heard = Promise.withResolvers();
      sentMs = performance.now();
      await writer.request('PATCH', `${maps}/watched`, `{"data":{"n":"${event}"}}`, 'application/merge-patch+json');
      await heard.promise;
    }
  });
  const cpuMs = (plane.cpuMs('apiserver') - cpuBeforeMs) / events;
  const sorted = delays.toSorted((a, b) => a - b);
  for (const client of clients) client.close();
  await writer.request('DELETE', `${maps}/watched`);
  writer.close();
  const at = (part: number) => sorted[Math.floor(sorted.length * part)] ?? Number.NaN;
  return { p50Ms: at(0.5), p99Ms: at(0.99), cpuMs };
}
