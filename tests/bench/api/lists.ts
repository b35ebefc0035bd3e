import { memoryOf } from '../cluster/processes.ts';
import type { Comparison } from '../plane/comparison.ts';
import type { ControlPlane } from '../plane/control-plane.ts';
import { fill } from './pods.ts';

const LISTED = 10_000;
const LISTS_AT_ONCE = 16;
/** Without resourceVersion=0 the official server would bypass its watch cache, given an etcd as old as Debian's. */
const path = '/api/v1/pods?resourceVersion=0';

/** Large lists, and the start of an API server with as many pods. */
export async function lists(comparison: Comparison): Promise<void> {
  await fill(comparison, LISTED);
  const time = { number: '14', unit: 'ms', goal: '≤ 0.1 ×' };
  await comparison.measure(
    {
      tookMs: { ...time, what: `list ${LISTED} pods` },
      firstMs: { ...time, what: 'its first byte', goal: '≤ 5' },
      cpuMs: { ...time, what: 'CPU of the API server for it', goal: '' },
    },
    (plane) => comparison.observed(plane, () => listed(plane, 1)),
  );
  await comparison.measure(
    {
      tookMs: { ...time, what: `${LISTS_AT_ONCE} such lists at once` },
      grownMb: { number: '14', unit: 'MB', what: 'memory that they add', goal: '≤ 64' },
    },
    (plane) => comparison.observed(plane, () => listed(plane, LISTS_AT_ONCE)),
  );
  const tookMs = { number: '17c', unit: 'ms', what: `API server with ${LISTED} pods → ready`, goal: '≤ 0.5 ×' };
  await comparison.measure({ tookMs }, restarted);
}

async function listed(plane: ControlPlane, atOnce: number) {
  const clients = await Promise.all(Array.from({ length: atOnce }, () => plane.connect()));
  await Promise.all(clients.map((client) => client.request('GET', '/version')));
  const memoryMb = () => memoryOf([plane.pid('apiserver')]).rssMb;
  const seenMb = [memoryMb()];
  const looking = setInterval(() => seenMb.push(memoryMb()), 100);
  const cpuBeforeMs = plane.cpuMs('apiserver');
  const answers = await Promise.all(clients.map((client) => client.request('GET', path)));
  clearInterval(looking);
  for (const client of clients) client.close();
  if (answers.some(({ bytes }) => bytes < LISTED * 3_000)) throw new Error('A list lacks pods');
  return {
    tookMs: Math.max(...answers.map(({ tookMs }) => tookMs)),
    firstMs: Math.max(...answers.map(({ firstMs }) => firstMs)),
    cpuMs: plane.cpuMs('apiserver') - cpuBeforeMs,
    grownMb: Math.max(...seenMb, memoryMb()) - (seenMb[0] ?? 0),
  };
}

async function restarted(plane: ControlPlane): Promise<{ tookMs: number }> {
  await plane.kill('apiserver');
  const startMs = performance.now();
  plane.start('apiserver');
  await plane.ready();
  return { tookMs: performance.now() - startMs };
}
