import { expect, test } from 'vitest';
import { VirtualClock } from '../clock/virtual-clock.ts';
import { goSockets } from './go-sockets.ts';
import type { TcpOptions, TcpSide } from './path.ts';
import { TcpConnection } from './tcp-connection.ts';

/** `seen` has each delivery and error with its whole second. */
function setUp(options: TcpOptions = { client: {}, server: {} }) {
  const clock = new VirtualClock();
  const seen: string[] = [];
  const reasons: string[] = [];
  const network = { lostFrom: [] as TcpSide[], isUnplugged: false, carried: 0 };
  const note = (what: string) => () => seen.push(`${what} ${Math.floor(clock.monotonicMs() / 1000)}`);
  const tcp = new TcpConnection(
    {
      clock,
      isClear: () => network.lostFrom.length === 0,
      loses: (from) => network.lostFrom.includes(from),
      isUnplugged: (side) => side === 'client' && network.isUnplugged,
      carry(_, arrive) {
        network.carried++;
        clock.setTimer(0, arrive);
      },
      onError: (side, code) => note(`${side} ${code}`)(),
      onWait: ({ reason }) => reasons.push(reason),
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
  return { clock, tcp, network, seen, reasons, note, cut };
}

test('a clear path costs one packet for each message and no timer, also after a cut', async () => {
  const { clock, tcp, network, note, cut } = setUp(goSockets.api);
  cut(1_000);
  tcp.send('client', note('late'));
  await clock.advance(5_000);
  network.carried = 0;
  tcp.send('client', note('prompt'));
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
