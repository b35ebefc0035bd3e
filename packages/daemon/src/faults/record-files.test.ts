import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { VirtualClock } from '../clock/virtual-clock.ts';
import { silentLogger } from '../logging/logger.ts';
import { seededRandom } from '../random/random.ts';
import { FaultRegistry } from './fault-registry.ts';
import { faultyClock } from './faulty-clock.ts';
import { faultRecordsIn, readTally, talliesFolder } from './record-files.ts';

const cut = { kind: 'link', peers: ['a:1'], directions: ['out'], effect: 'cut' };
let folder: string;
let clock: VirtualClock;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-fault-records-'));
  mkdirSync(talliesFolder(folder));
  clock = new VirtualClock();
});
afterEach(() => rmSync(folder, { recursive: true }));

function record(id, fault, forMs) {
  const steps = ['store-1', 'store-2'].map((member) => ({ step: { act: 'inject', member, fault } }));
  const startedAt = clock.now();
  writeFileSync(
    join(folder, `${id}.json`),
    JSON.stringify({ id, owner: 'a test', startedAt, endsAt: startedAt + forMs, steps }),
  );
}

function start(daemon = 'store-2') {
  const registry = new FaultRegistry(clock, seededRandom(1));
  registry.follow(faultRecordsIn(folder, daemon, silentLogger), silentLogger);
  return registry;
}

test('each process of a daemon has its faults from the start, counts on, and keeps their end', async () => {
  writeFileSync(join(folder, 'damaged.json'), '{');
  record('f', cut, 1_000);
  expect(start('store-3').isEmpty).toBe(true);
  expect(start().loses('a:1', 'out')).toBe(true);
  await clock.advance(600);
  const next = start();
  expect(next.loses('a:1', 'out')).toBe(true);
  expect(readTally(folder, 'f.1')).toEqual({ hits: 2, counted: 0 });
  await clock.advance(400);
  // The record is still there, as it is when its expiry process has died.
  next.refresh();
  expect([next.isEmpty, start().isEmpty]).toEqual([true, true]);
});

test('a running process follows the record, and keeps a fault of its own', () => {
  const registry = start();
  const own = registry.add(cut, 'a test', 1_000);
  record('f', cut, 1_000);
  registry.refresh();
  registry.refresh();
  expect(registry.list().map(({ id }) => id)).toEqual([own, 'f.1']);
  rmSync(join(folder, 'f.json'));
  registry.refresh();
  expect(registry.list().map(({ id }) => id)).toEqual([own]);
});

test('a fast clock keeps what it has gained, across a restart and the start of another fault', async () => {
  record('f', { kind: 'clock', skewMs: 0, rate: 3 }, 10_000);
  await clock.advance(1_000);
  const registry = start();
  const faulty = faultyClock(clock, registry);
  const startMs = faulty.monotonicMs();
  await clock.advance(500);
  registry.add(cut, 'a test', 1_000);
  expect([faulty.now() - clock.now(), faulty.monotonicMs() - startMs]).toEqual([3_000, 1_500]);
});
