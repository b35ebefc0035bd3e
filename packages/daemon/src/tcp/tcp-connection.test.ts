import { describe, expect, test } from 'vitest';
import { VirtualClock } from '../clock/virtual-clock.ts';
import { goSockets } from './go-sockets.ts';
import type { TcpOptions, TcpSide } from './path.ts';
import { TcpConnection } from './tcp-connection.ts';

/** `seen` has each delivery and error with its whole second. */
function setUp(options: TcpOptions = { client: {}, server: {} }) {
  const clock = new VirtualClock();
  const seen: string[] = [];
  const reasons: string[] = [];
  const waitedMs: number[] = [];
  const network = { lostFrom: [] as TcpSide[], isUnplugged: false, isLossy: false, carried: 0 };
  /** Each packet, lost or not, with its sender and time. */
  const packets: string[] = [];
  const note = (what: string) => () => seen.push(`${what} ${Math.floor(clock.monotonicMs() / 1000)}`);
  const tcp = new TcpConnection(
    {
      clock,
      isClear: () => network.lostFrom.length === 0 && !network.isLossy,
      loses(from) {
        packets.push(`${from} ${clock.monotonicMs()}`);
        return network.lostFrom.includes(from);
      },
      isUnplugged: (side) => side === 'client' && network.isUnplugged,
      carry(_, arrive) {
        network.carried++;
        clock.setTimer(0, arrive);
      },
      onError: (side, code) => note(`${side} ${code}`)(),
      onWait({ reason, ms }) {
        reasons.push(reason);
        waitedMs.push(ms);
      },
    },
    options,
  );
  const cut = (ms: number, lostFrom: TcpSide[] = ['client', 'server']) => {
    network.lostFrom = lostFrom;
    tcp.checkPath();
    clock.setTimer(ms, () => {
      network.lostFrom = [];
      network.isUnplugged = false;
    });
  };
  return { clock, tcp, network, seen, reasons, waitedMs, packets, note, cut };
}

test('a clear path costs one packet for each message and no timer, also after a cut', async () => {
  const { clock, tcp, network, note, cut } = setUp(goSockets.api);
  cut(1_000);
  tcp.send('client', note('late'));
  await clock.advance(5_000);
  expect(tcp.isDisturbed).toBe(true);
  network.carried = 0;
  tcp.send('client', note('prompt'));
  tcp.checkPath();
  expect(tcp.isDisturbed).toBe(false);
  await clock.advance(0);
  expect([network.carried, clock.pendingTimers]).toEqual([1, 0]);
});

test.each([
  [4, 6.6],
  [9, 13],
  [33, 53],
  [300, 360],
])('after a cut of %i s data waits for the retransmission at %d s, and later data behind it', async (cutS, dueS) => {
  const { clock, tcp, seen, reasons, note, cut } = setUp();
  cut(cutS * 1000);
  tcp.send('client', note('first'));
  await clock.advance(cutS * 1000);
  tcp.send('client', note('second'));
  await clock.advance(dueS * 900 - cutS * 1000);
  expect(seen).toEqual([]);
  await clock.advance(dueS * 200);
  expect(seen.map((each) => each.split(' ')[0])).toEqual(['first', 'second']);
  expect(reasons[0]).toBe('TCP waited to retransmit a lost packet');
});

test('a lost segment is repaired at once when the next one arrives', async () => {
  const { clock, tcp, seen, note, cut } = setUp();
  cut(1);
  tcp.send('client', note('lost'));
  await clock.advance(10);
  tcp.send('client', note('next'));
  await clock.advance(1);
  expect(seen).toEqual(['lost 0', 'next 0']);
});

test('without acknowledgements a sender stalls, and nothing is delivered twice', async () => {
  const { clock, tcp, seen, note, cut } = setUp();
  cut(9_000, ['server']);
  tcp.send('client', note('first'));
  await clock.advance(1_000);
  tcp.send('client', note('second'));
  await clock.advance(60_000);
  expect(seen).toEqual(['first 0', 'second 13']);
});

test.each([
  [2_500, false, ['established 3', 'data 3']],
  [9_000, false, ['established 11', 'data 11']],
  [100_000, false, ['client ETIMEDOUT 135']],
  [9_000, true, ['client EHOSTUNREACH 3']],
])('a dial during a cut of %i ms, unplugged: %s', async (cutMs, isUnplugged, wanted) => {
  const { clock, tcp, network, seen, note, cut } = setUp();
  network.lostFrom = ['client'];
  network.isUnplugged = isUnplugged;
  tcp.dial(note('established'));
  cut(cutMs);
  tcp.send('client', note('data'));
  await clock.advance(200_000);
  expect(seen).toEqual(wanted);
});

test('an unplugged sender goes on within a second of the repair', async () => {
  const { clock, tcp, network, seen, note, cut } = setUp();
  network.isUnplugged = true;
  cut(30_000);
  tcp.send('client', note('data'));
  await clock.advance(31_100);
  expect(seen).toHaveLength(1);
});

test.each([
  ['TCP_USER_TIMEOUT', { userTimeoutMs: 10_000 }, 10, 11],
  ['tcp_retries2', {}, 924, 1_060],
])('a sender gives up by %s', async (_, client, earliestS, latestS) => {
  const { clock, tcp, seen, note, cut } = setUp({ client, server: {} });
  cut(2_000_000);
  tcp.send('client', note('data'));
  await clock.advance(earliestS * 1000);
  expect(seen).toEqual([]);
  await clock.advance((latestS - earliestS) * 1000);
  expect(seen).toEqual([expect.stringContaining('client ETIMEDOUT')]);
});

test.each([
  ['a retransmission', true, 'client ECONNRESET 26'],
  ['a keepalive', false, 'client ECONNRESET 30'],
])('a peer that has rebooted answers %s with RST', async (_, writes, wanted) => {
  const { clock, tcp, seen, note, cut } = setUp(goSockets.api);
  cut(20_000);
  tcp.abort('server');
  if (writes) {
    tcp.send('client', note('data'));
  }
  await clock.advance(60_000);
  expect(seen).toEqual([wanted]);
  expect(clock.pendingTimers).toBe(0);
});

test("Go's keepalive ends an idle connection after 30 s and nine probes", async () => {
  const { clock, seen, cut } = setUp({ client: goSockets.api.client, server: {} });
  cut(1_000_000);
  await clock.advance(165_000);
  expect(seen).toEqual([]);
  await clock.advance(5_000);
  expect(seen).toEqual([expect.stringContaining('client ETIMEDOUT')]);
});

describe('keepalives', () => {
  const options = { client: goSockets.api.client, server: {} };

  test('count from the last message', async () => {
    const { clock, tcp, packets, note, cut } = setUp(options);
    await clock.advance(20_000);
    tcp.send('client', note('data'));
    cut(1_000_000);
    await clock.advance(32_000);
    expect(packets).toEqual(['client 51200']);
  });

  test('that are answered repeat every 30 s, and unanswered ones count anew afterwards', async () => {
    const { clock, seen, packets, cut } = setUp(options);
    cut(130_000);
    await clock.advance(140_000);
    packets.length = 0;
    await clock.advance(40_000);
    expect(packets.map((each) => each.split(' ')[0])).toEqual(['client', 'server']);
    cut(130_000);
    await clock.advance(200_000);
    expect(seen).toEqual([]);
  });

  test('are not sent while data is unacknowledged', async () => {
    const { clock, tcp, seen, note, cut } = setUp(options);
    cut(1_000_000);
    tcp.send('client', note('data'));
    await clock.advance(900_000);
    expect(seen).toEqual([]);
  });

  test.each([
    ['client', 'server', ['TCP waited for an acknowledgement until it gave up']],
    ['server', 'client', []],
  ] as const)('of a %s that hears nothing end with a RST to the %s', async (side, peer, waits) => {
    const { clock, seen, reasons, cut } = setUp({ client: {}, server: {}, [side]: goSockets.api.client });
    cut(1_000_000, [peer]);
    await clock.advance(200_000);
    expect(seen).toEqual([`${side} ETIMEDOUT 166`, `${peer} ECONNRESET 166`]);
    expect(reasons).toEqual(waits);
  });
});

describe('a dial', () => {
  function dialDuring(cutMs: number, lostFrom: TcpSide[], options?: TcpOptions) {
    const parts = setUp(options);
    parts.network.lostFrom = lostFrom;
    parts.tcp.dial(parts.note('established'));
    parts.cut(cutMs, lostFrom);
    return parts;
  }

  test('on a clear path takes no time and no packet', () => {
    const { tcp, seen, packets, note } = setUp();
    tcp.dial(note('established'));
    expect([seen, packets, tcp.isDialing]).toEqual([['established 0'], [], false]);
  });

  test('reports how long it waited, and leaves no timer', async () => {
    const { clock, tcp, network, reasons, waitedMs, packets, note, cut } = setUp();
    await clock.advance(1_024);
    network.lostFrom = ['client'];
    tcp.dial(note('established'));
    cut(500);
    await clock.advance(1_500);
    expect(packets).toEqual(['client 1024', 'client 2048', 'server 2048', 'client 2048']);
    expect([reasons, waitedMs]).toEqual([['TCP waited to repeat the SYN of a new connection'], [1_024]]);
    expect([tcp.isDialing, clock.pendingTimers]).toEqual([false, 0]);
  });

  test('is established by an answer that the server repeats, also if no further SYN arrives', async () => {
    const { clock, seen, cut } = dialDuring(500, ['server']);
    await clock.advance(600);
    cut(100_000, ['client']);
    await clock.advance(60_000);
    expect(seen).toEqual(['established 1']);
  });

  test.each(['client', 'server'] as const)('that lost a SYN leaves the %s the usual timeout', async (writer) => {
    const { clock, tcp, seen, note, cut } = dialDuring(2_500, ['client']);
    await clock.advance(3_100);
    cut(100);
    tcp.send(writer, note('data'));
    await clock.advance(210);
    expect(seen).toEqual(['established 3', 'data 3']);
  });

  test('whose last packet was lost makes the server wait three times as long for its first acknowledgement', async () => {
    const { clock, tcp, network, seen, note, cut } = setUp();
    network.isLossy = true;
    tcp.dial(() => {});
    // The SYN arrives, and so will its answer.
    cut(100, ['client']);
    await clock.advance(2_000);
    tcp.send('client', note('request'));
    await clock.advance(100);
    cut(100);
    tcp.send('server', note('answer'));
    await clock.advance(4_000);
    expect(seen).toEqual(['request 2']);
    await clock.advance(500);
    expect(seen).toEqual(['request 2', 'answer 6']);
  });

  test('begins the idle time of keepalives when it ends', async () => {
    const { clock, packets } = dialDuring(9_000, ['client'], goSockets.api);
    await clock.advance(12_000);
    packets.length = 0;
    await clock.advance(29_000);
    expect(packets).toEqual([]);
  });

  test('that is aborted sends and reports nothing more, also when its SYN is on the way', async () => {
    const { clock, tcp, network, seen, packets, note } = setUp();
    network.isLossy = true;
    tcp.dial(note('established'));
    tcp.abort('client');
    tcp.send('client', note('data'));
    await clock.advance(200_000);
    expect([seen, packets, tcp.isDialing]).toEqual([[], ['client 0'], false]);
  });

  test('that has failed carries nothing', async () => {
    const { clock, tcp, seen, note } = dialDuring(200_000, ['client']);
    await clock.advance(300_000);
    tcp.send('client', note('data'));
    await clock.advance(1_000);
    expect(seen).toEqual(['client ETIMEDOUT 135']);
  });
});

test('an abort resets the peer at once, and neither side sends anything afterwards', async () => {
  const { clock, tcp, seen, packets, note } = setUp(goSockets.api);
  tcp.abort('server');
  await clock.advance(0);
  tcp.send('client', note('request'));
  tcp.send('server', note('answer'));
  await clock.advance(60_000);
  expect([seen, packets]).toEqual([['client ECONNRESET 0'], ['server 0']]);
});

test('a stopped connection has no timer, whatever it was waiting for', async () => {
  const { clock, tcp, note, cut } = setUp(goSockets.api);
  cut(1);
  tcp.send('client', note('request'));
  await clock.advance(1);
  tcp.stop();
  expect(clock.pendingTimers).toBe(0);
});

describe('a side that answers what it reads', () => {
  /** The server has answered one request at once, and the client has acknowledged that. */
  async function afterAnExchange() {
    const parts = setUp();
    const { clock, tcp, network, packets, note } = parts;
    network.isLossy = true;
    tcp.send('client', () => tcp.send('server', note('answer')));
    await clock.advance(100);
    packets.length = 0;
    return parts;
  }

  test('acknowledges the next request with its answer', async () => {
    const { clock, tcp, packets, note } = await afterAnExchange();
    tcp.send('client', () => tcp.send('server', note('answer')));
    await clock.advance(100);
    expect(packets).toEqual(['client 100', 'server 100', 'client 100']);
  });

  test('acknowledges 40 ms after the first unanswered request, and from then on at once', async () => {
    const { clock, tcp, packets, note } = await afterAnExchange();
    for (const waitMs of [40, 60, 100]) {
      tcp.send('client', note('request'));
      await clock.advance(waitMs);
    }
    expect(packets).toEqual(['client 100', 'client 140', 'server 144', 'client 200', 'server 200']);
  });

  test('acknowledges at once what arrives out of order', async () => {
    const { clock, tcp, network, seen, note } = await afterAnExchange();
    network.lostFrom = ['client'];
    tcp.send('client', note('lost'));
    network.lostFrom = [];
    tcp.send('client', note('next'));
    await clock.advance(1);
    expect(seen).toEqual(['answer 0', 'lost 0', 'next 0']);
  });
});
