import { describe, expect, test } from 'vitest';
import { VirtualClock } from '../clock/virtual-clock.ts';
import { Sender } from './sender.ts';

/** The test plays the receiver. `take` returns the segments that were sent since its last call, such as `0-2`. */
function setUp(userTimeoutMs?: number) {
  const clock = new VirtualClock();
  const sent: string[] = [];
  const sender = new Sender({
    clock,
    userTimeoutMs,
    isUnplugged: () => false,
    transmit: ({ start, end }) => sent.push(`${start}-${end}`),
    giveUp: () => sent.push('gave up'),
  });
  const take = () => sent.splice(0);
  return {
    sender,
    take,
    /** Each message is a segment of its own, as far as the window allows. */
    write(count: number) {
      for (let index = 0; index < count; index++) {
        sender.write(1);
      }
      return take();
    },
    acknowledge(next: number, selected: number[] = [], echoMs = clock.monotonicMs()) {
      sender.acknowledge({ next, selected: selected.map((start) => ({ start, end: start + 1 })), echoMs });
      return take();
    },
    async until(ms: number) {
      await clock.advance(ms - clock.monotonicMs());
      return take();
    },
  };
}

test('ten segments are in flight, and all that has waited for an acknowledgement goes into one', () => {
  const { write, acknowledge } = setUp();
  expect(write(13)).toHaveLength(10);
  expect(acknowledge(1)).toEqual(['10-13']);
});

describe('when a later segment is acknowledged (RFC 8985, 6)', () => {
  test('those before it are sent again as one, and only once', () => {
    const { write, acknowledge } = setUp();
    write(4);
    expect(acknowledge(0, [2])).toEqual(['0-2']);
    expect(acknowledge(0, [2])).toEqual([]);
    // It was sent before the retransmission, and so says nothing of it.
    expect(acknowledge(0, [2, 3])).toEqual([]);
  });

  test('each gap before the last selected segment is filled', () => {
    const { write, acknowledge } = setUp();
    write(4);
    expect(acknowledge(0, [1, 3])).toEqual(['0-1', '2-3']);
  });

  test('a segment is sent only for each one that arrives, until all that was sent before the loss has arrived', () => {
    const { write, acknowledge } = setUp();
    write(4);
    expect(acknowledge(0, [1, 3])).toHaveLength(2);
    expect(write(2)).toEqual([]);
    expect(acknowledge(2, [3])).toEqual(['4-6']);
    expect(write(1)).toEqual([]);
    expect(acknowledge(4)).toEqual(['6-7']);
    expect(write(3)).toHaveLength(3);
  });
});

describe('the tail loss probe (RFC 8985, 7)', () => {
  test('repeats the last of several segments after two round trips', async () => {
    const { write, until } = setUp();
    write(3);
    expect(await until(10)).toEqual(['2-3']);
    expect(await until(200)).toEqual([]);
  });

  test('waits 200 ms more for a single segment, whose acknowledgement may be delayed', async () => {
    const { write, until } = setUp();
    write(1);
    expect(await until(200)).toEqual([]);
    expect(await until(210)).toEqual(['0-1']);
  });

  test('comes no later than the timeout', async () => {
    const { sender, write, until } = setUp();
    sender.timeout.begin(100);
    write(1);
    expect(await until(330)).toEqual(['0-1']);
  });

  test('carries new data, if some waits', async () => {
    const { write, until } = setUp();
    write(12);
    expect(await until(10)).toEqual(['10-12']);
  });

  test('is sent again only after the last one is acknowledged', async () => {
    const { write, acknowledge, until } = setUp();
    write(3);
    await until(10);
    acknowledge(1);
    expect(await until(100)).toEqual([]);
    acknowledge(3);
    write(2);
    expect(await until(120)).toEqual(['4-5']);
  });
});

describe('the timeout', () => {
  test('repeats all as one segment, and nothing else is sent until that is acknowledged', async () => {
    const { write, acknowledge, until } = setUp();
    write(3);
    expect(await until(230)).toEqual(['2-3', '0-3']);
    expect(write(2)).toEqual([]);
    expect(await until(600)).toEqual([]);
    expect(await until(660)).toEqual(['0-3']);
    expect(acknowledge(3)).toEqual(['3-5']);
  });

  test('is not put off by new data during a recovery, nor by a selective acknowledgement', async () => {
    const { write, acknowledge, until } = setUp();
    write(3);
    expect(acknowledge(0, [1])).toEqual(['0-1']);
    await until(150);
    acknowledge(0, [1, 2]);
    expect(write(1)).toEqual(['3-4']);
    expect(await until(210)).toEqual(['0-1']);
  });

  test('follows a probe that carried new data', async () => {
    const { write, until } = setUp();
    write(12);
    await until(10);
    expect(await until(210)).toEqual([]);
    expect(await until(220)).toEqual(['0-12']);
  });

  test('gives up by TCP_USER_TIMEOUT only if nothing was acknowledged for that long', async () => {
    const { write, acknowledge, until } = setUp(2_000);
    write(1);
    await until(1_900);
    acknowledge(1);
    write(1);
    expect(await until(4_000)).not.toContain('gave up');
    expect(await until(4_600)).toContain('gave up');
  });
});

describe('a round trip', () => {
  const smoothed = (sampleMs: number, beforeMs = 1_000) => beforeMs + (sampleMs - beforeMs) / 8;

  function slow() {
    const parts = setUp();
    parts.sender.timeout.begin(1_000);
    return parts;
  }

  test('is measured from the oldest segment that an acknowledgement covers', async () => {
    const { sender, write, acknowledge, until } = slow();
    write(1);
    await until(400);
    write(1);
    await until(600);
    acknowledge(2);
    expect(sender.timeout.rttMs).toBe(smoothed(600));
  });

  test("is measured by the echoed timestamp after a retransmission (Karn's rule)", async () => {
    const { sender, write, acknowledge, until } = slow();
    write(2);
    expect(await until(2_100)).toEqual(['1-2']);
    acknowledge(2, [], 1_900);
    expect(sender.timeout.rttMs).toBe(smoothed(200));
  });

  test('is not measured from a retransmission that is only selected', async () => {
    const { sender, write, acknowledge, until } = slow();
    write(2);
    await until(2_100);
    acknowledge(0, [1]);
    expect(sender.timeout.rttMs).toBe(1_000);
  });

  test('is measured from a selected segment once', async () => {
    const { sender, write, acknowledge, until } = slow();
    write(3);
    await until(600);
    acknowledge(0, [1]);
    await until(800);
    acknowledge(0, [1, 2]);
    expect(sender.timeout.rttMs).toBe(smoothed(800, smoothed(600)));
  });

  test('lowers the timeout once, however many segments it has', async () => {
    const { sender, write, acknowledge, until } = slow();
    write(3);
    await until(1_000);
    for (const next of [1, 2, 3]) {
      acknowledge(next);
    }
    expect(sender.timeout.ms).toBe(3_000);
    write(1);
    await until(2_000);
    acknowledge(4);
    expect(sender.timeout.ms).toBeLessThan(3_000);
  });
});
