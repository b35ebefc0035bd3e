import { setTimeout as sleep } from 'node:timers/promises';
import type { Comparison } from '../plane/comparison.ts';
import type { MeasuredDaemons } from '../plane/measured-daemons.ts';
import { createPods } from './pods.ts';

const POD_COUNT = 10_000;
const LISTS_AT_ONCE = 16;
/** Lets the last commit, snapshot or collection end. */
const SETTLE_MS = 1_000;

const memoryFigures = {
  emptyMb: { what: 'RSS of the store, empty', unit: 'MiB', goal: '' },
  storeMb: { what: `RSS of the store with ${POD_COUNT} Pods`, unit: 'MiB', goal: '≤ 1 ×' },
  apiserverMb: { what: '  of the API server', unit: 'MiB', goal: '' },
};

/** Each repeat fills a new store. */
export function memory(comparison: Comparison): Promise<void> {
  return comparison.measure(memoryFigures, async (plane) => {
    const taken = await comparison.observed(plane, () => filled(plane));
    await plane.empty();
    return taken;
  });
}

/** The rows of `memory`, since filling takes most of the time, and then consistent lists of those Pods. */
export function lists(comparison: Comparison): Promise<void> {
  const figures = {
    ...memoryFigures,
    tookMs: { what: `list ${POD_COUNT} Pods, consistent`, unit: 'ms', goal: '≤ 0.1 ×' },
    cpuMs: { what: '  CPU of the API server', unit: 'ms', goal: '' },
    sizeMb: { what: '  size', unit: 'MiB', goal: '' },
    manyMs: { what: `${LISTS_AT_ONCE} such lists at once`, unit: 'ms', goal: '≤ 0.1 ×' },
    grownMb: { what: '  memory that they add', unit: 'MiB', goal: '≤ 64' },
  };
  return comparison.measure(figures, async (plane) => {
    const rss = await filled(plane);
    // A warm-up.
    await listed(plane, 1);
    const [one, many] = await comparison.observed(
      plane,
      async () => [await listed(plane, 1), await listed(plane, LISTS_AT_ONCE)] as const,
    );
    await plane.empty();
    return { ...rss, ...one, manyMs: many.tookMs, grownMb: many.grownMb };
  });
}

async function filled(plane: MeasuredDaemons) {
  await plane.serveAnew();
  const emptyMb = plane.rssMb('store');
  const client = await plane.connect();
  await createPods(client, POD_COUNT);
  client.close();
  await sleep(SETTLE_MS);
  return { emptyMb, storeMb: plane.rssMb('store'), apiserverMb: plane.rssMb('apiserver') };
}

async function listed(plane: MeasuredDaemons, atOnce: number) {
  const clients = await Promise.all(Array.from({ length: atOnce }, () => plane.connect()));
  await Promise.all(clients.map((client) => client.request('GET', '/version')));
  const seenMb = [plane.rssMb('apiserver')];
  const looking = setInterval(() => seenMb.push(plane.rssMb('apiserver')), 100).unref();
  const cpuBeforeMs = plane.cpuMs('apiserver');
  const answers = await Promise.all(clients.map((client) => client.request('GET', '/api/v1/pods')));
  clearInterval(looking);
  for (const client of clients) {
    client.close();
  }
  const bytes = Math.min(...answers.map((answer) => answer.bytes));
  if (bytes < POD_COUNT * 6_000) {
    throw new Error('A list lacks pods');
  }
  return {
    tookMs: Math.max(...answers.map(({ tookMs }) => tookMs)),
    cpuMs: plane.cpuMs('apiserver') - cpuBeforeMs,
    sizeMb: bytes / 2 ** 20,
    grownMb: Math.max(...seenMb, plane.rssMb('apiserver')) - (seenMb[0] ?? 0),
  };
}
