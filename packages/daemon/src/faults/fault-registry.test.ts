import { expect, test } from 'vitest';
import { VirtualClock } from '../clock/virtual-clock.ts';
import { seededRandom } from '../random/random.ts';
import { DelayQueue } from './delay-queue.ts';
import { parseFault } from './fault.ts';
import { FaultRegistry } from './fault-registry.ts';
import { faultyClock } from './faulty-clock.ts';

const cut = { kind: 'link', peers: ['a:1'], directions: ['out'], effect: 'cut' } as const;

function world() {
  const clock = new VirtualClock();
  return { clock, registry: new FaultRegistry(clock, seededRandom(1)) };
}

test('a fault ends by itself, unless it is renewed', async () => {
  const { clock, registry } = world();
  const id = registry.add(cut, 'a test', 1000);
  await clock.advance(900);
  expect(registry.renew(id, 1000)).toBe(true);
  await clock.advance(900);
  expect(registry.list()).toEqual([{ id, fault: cut, owner: 'a test', endsInMs: 100, hits: 0 }]);
  await clock.advance(200);
  expect(registry.list()).toEqual([]);
  expect(registry.renew(id, 1000)).toBe(false);
});

test('a clock with an injected rate and offset returns to the correct time', async () => {
  const { clock, registry } = world();
  const faulty = faultyClock(clock, registry);
  await clock.advance(100);
  const id = registry.add({ kind: 'clock', skewMs: 3_600_000, rate: 2 }, 'a test', 10_000);
  const startMs = faulty.monotonicMs();
  let fired = false;
  faulty.setTimer(1000, () => {
    fired = true;
  });
  await clock.advance(500);
  expect(fired).toBe(true);
  expect(faulty.monotonicMs() - startMs).toBe(1000);
  expect(faulty.now() - clock.now()).toBe(3_600_000 + 500);
  registry.clear(id);
  expect(faulty.now()).toBe(clock.now());
  // Monotonic time keeps its offset, since it must never go back.
  await clock.advance(10);
  expect(faulty.monotonicMs() - startMs).toBe(1010);
});

test('a cut direction buffers data in order until it is healed, while the other direction continues', async () => {
  const { clock, registry } = world();
  const lane = (direction: 'in' | 'out') => new DelayQueue(registry, 'a:1', direction, clock, seededRandom(2));
  const incoming = lane('in');
  const outgoing = lane('out');
  const seen: string[] = [];
  const id = registry.add(cut, 'a test', 10_000);
  outgoing.pass(1, () => seen.push('first out'));
  outgoing.pass(1, () => seen.push('second out'));
  incoming.pass(1, () => seen.push('in'));
  await clock.advance(5000);
  expect(seen).toEqual(['in']);
  expect(outgoing.sizeBytes).toBe(2);
  registry.clear(id);
  expect(seen).toEqual(['in', 'first out', 'second out']);
});

test('a delay applies to each chunk, and preserves their order', async () => {
  const { clock, registry } = world();
  const lane = new DelayQueue(registry, 'a:1', 'out', clock, seededRandom(2));
  const seen: number[] = [];
  registry.add({ ...cut, effect: 'delay', delayMs: 100, jitterMs: 50 }, 'a test', 10_000);
  for (let i = 0; i < 5; i++) {
    lane.pass(1, () => seen.push(i));
  }
  await clock.advance(99);
  expect(seen).toEqual([]);
  await clock.advance(51);
  expect(seen).toEqual([0, 1, 2, 3, 4]);
});

/** The latency of each of several chunks that are sent in sequence. */
async function tookMs(clock: VirtualClock, lane: DelayQueue): Promise<readonly number[]> {
  const times: number[] = [];
  for (let i = 0; i < 200; i++) {
    const sentMs = clock.monotonicMs();
    lane.pass(1, () => times.push(clock.monotonicMs() - sentMs));
    await clock.advance(5000);
  }
  return times;
}

test.each([
  ['jitter', { effect: 'delay', delayMs: 0, jitterMs: 200 }, 0.5],
  ['drop', { effect: 'drop', percent: 25 }, 0.25],
] as const)('%s delays its share of the chunks, and none afterwards', async (_name, effect, share) => {
  const { clock, registry } = world();
  const lane = new DelayQueue(registry, 'a:1', 'out', clock, seededRandom(2));
  const id = registry.add({ ...cut, ...effect }, 'a test', 3_600_000);
  const times = await tookMs(clock, lane);
  expect(Math.abs(times.filter((ms) => ms > 100).length / times.length - share)).toBeLessThan(0.1);
  // A lost packet is a hit, and so is each of its retransmissions that is lost.
  const hits = times.filter((ms) => ms > 0).length / (effect.effect === 'drop' ? 1 - share : 1);
  expect(Math.abs(registry.list()[0].hits - hits)).toBeLessThanOrEqual(effect.effect === 'drop' ? 10 : 0);
  registry.clear(id);
  expect(new Set(await tookMs(clock, lane))).toEqual(new Set([0]));
});

test('data that a fault has lost is sent again when later data arrives, and does not delay that', async () => {
  const { clock, registry } = world();
  const lane = new DelayQueue(registry, 'a:1', 'out', clock, seededRandom(2));
  const seen: string[] = [];
  const id = registry.add({ ...cut, effect: 'drop', percent: 100 }, 'a test', 10_000);
  lane.pass(1, () => seen.push('lost'));
  expect(seen).toEqual([]);
  registry.clear(id);
  lane.pass(1, () => seen.push('later'));
  await clock.advance(0);
  expect(seen).toEqual(['lost', 'later']);
});

test.each([
  [{ kind: 'wind' }, 'A fault\'s kind must be link, clock, disk, cache, watch, field, nodes or client, not "wind"'],
  [{ kind: 'link', peers: [], effect: 'cut' }, '"peers" must be 1 to 100 addresses'],
  [{ kind: 'link', peers: ['a:1'], effect: 'burn' }, '"effect" must be one of cut, delay, drop, not "burn"'],
  [{ kind: 'clock', rate: 0 }, '"rate" must be a number from 0.01 to 100, not 0'],
  [{ kind: 'disk', effect: 'slow' }, '"delayMs" must be a number from 0 to 600000, not nothing'],
  [{ kind: 'field', object: 'pods/a/b', path: [] }, 'A fault of a field needs "object", "path"'],
  ['x', 'A fault is an object'],
])('parseFault refuses %j', (given, problem) => {
  expect(() => parseFault(given)).toThrow(problem);
});
