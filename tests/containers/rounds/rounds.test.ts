// What a daemon knows of an object must go with that object: after ten rounds it holds about as much as after one.
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { requestProbe } from '../../../packages/cli/src/daemons/health.ts';
import { type DaemonRecord, observeDaemons } from '../../../packages/cli/src/daemons/records.ts';
import { flagValue } from '../../../packages/cli/src/state/daemon-spec.ts';
import { clusterLayout } from '../../../packages/clusters/src/state/layout.ts';
import { Cluster } from '../../harness/cluster.ts';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import { eventually } from '../../harness/eventually.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { Round } from './round.ts';

const ROUNDS = 10;
const MIB = 2 ** 20;
/** For caches that fill up to their limits. A round's ConfigMaps alone have 2 MiB of keys. */
const GROWTH_BYTES_MAX = 8 * MIB;
/** The API server keeps the series of the last eight webhooks and policies that were deleted. */
const earlyRound = /round-[1-6]\b/;
/** As upstream, the series of a webhook's host stays. Beyond 256 hosts they share one. */
const limited = /^rest_client_requests_total\{/;

const home = testFolder('rounds');
const heaps = join(home, 'heaps');
const cluster = new Cluster({
  name: 'rounds',
  nodes: 1,
  port: 17_861,
  home,
  flags: longTimers,
  environment: { NODE_OPTIONS: `--import=${import.meta.resolve('./heap-probe.ts')}`, HEAP_PROBE_FOLDER: heaps },
});

interface Reading {
  readonly heapBytes: number;
  readonly series: readonly string[];
}

let first: ReadonlyMap<string, Reading>;
let last: ReadonlyMap<string, Reading>;

const records = (): readonly DaemonRecord[] =>
  observeDaemons(clusterLayout(home, cluster.name)).map(({ record }) => record);

async function heapOf({ process: { pid } }: DaemonRecord): Promise<number> {
  const file = join(heaps, String(pid));
  rmSync(file, { force: true });
  process.kill(pid, 'SIGUSR2');
  return eventually('its heap', () => {
    const written = readFileSync(file, 'utf8');
    expect(written).toMatch(/\n$/);
    return Number(written);
  });
}

async function metricsOf({ spec: { kind, probe } }: DaemonRecord): Promise<string> {
  if (kind === 'kubelet') {
    return cluster.wherryOk(['get', '--raw', '/api/v1/nodes/node-1/proxy/metrics']);
  }
  const { cert, key } = cluster.credentials();
  const response = await requestProbe(probe, '/metrics', DEADLINE_MS, { cert, key });
  return response?.status === 200 ? response.body : '';
}

async function seriesOf(record: DaemonRecord): Promise<readonly string[]> {
  const lines = (await metricsOf(record)).split('\n');
  return lines.filter((line) => /^\w/.test(line) && !line.includes('_bucket{'));
}

async function read(): Promise<ReadonlyMap<string, Reading>> {
  const readings = new Map<string, Reading>();
  for (const record of records()) {
    readings.set(record.spec.name, { series: await seriesOf(record), heapBytes: await heapOf(record) });
  }
  return readings;
}

beforeAll(async () => {
  mkdirSync(heaps, { recursive: true });
  await cluster.up();
  const { spec } = records().find((record) => record.spec.kind === 'ingress') as DaemonRecord;
  const ingressUrl = `http://${flagValue(spec, 'bind-address').split(',')[0]}:${flagValue(spec, 'http-port') || 80}`;
  for (let number = 1; number <= ROUNDS; number++) {
    await cluster.withClient((client) => new Round(client, number).play(ingressUrl));
    if (number === 1) {
      first = await read();
    }
  }
  last = await read();
  const summary = (reading: Reading | undefined) =>
    `${((reading?.heapBytes ?? 0) / MIB).toFixed(1)} MiB, ${reading?.series.length} series`;
  for (const [name, reading] of last) {
    console.log(`${name}: from ${summary(first.get(name))} to ${summary(reading)}`);
  }
});
afterAll(async () => {
  await cluster.down();
  rmSync(home, { recursive: true, force: true });
});

test('no daemon keeps a series of an early round', () => {
  expect(last.get('apiserver-1')?.series.join()).toContain(`round-${ROUNDS}`);
  for (const [name, { series }] of last) {
    // The proxy serves its metrics only inside the node, and their labels name no object.
    if (name === 'proxy-node-1') {
      continue;
    }
    expect.soft(series.length, name).toBeGreaterThan(0);
    const early = series.filter((line) => earlyRound.test(line) && !limited.test(line));
    expect.soft(early, name).toEqual([]);
  }
});

test('the heap of no daemon grows with the rounds', () => {
  for (const [name, { heapBytes }] of last) {
    expect.soft(heapBytes - (first.get(name)?.heapBytes ?? 0), name).toBeLessThan(GROWTH_BYTES_MAX);
  }
});
