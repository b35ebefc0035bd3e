import { VirtualClock } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import type { LinkEvents } from './session.ts';
import { SessionPool } from './session-pool.ts';

const AS_CLIENT_GO = { hasClientGoTimeouts: true };

function setUp() {
  const clock = new VirtualClock();
  const log: string[] = [];
  const note = (what: string) => log.push(`${what} at ${clock.monotonicMs() / 1000}`);
  const dials: LinkEvents[] = [];
  const pongs: (() => void)[] = [];
  const pool = new SessionPool({
    clock,
    streamsMax: 2,
    connect(events) {
      dials.push(events);
      return {
        ping(onAnswer) {
          note('ping');
          pongs.push(onAnswer);
        },
        destroy: (error) => note(error.message),
      };
    },
  });
  const open = async () => {
    const reserved = pool.reserve({});
    dials.at(-1).opened();
    return reserved;
  };
  return { clock, log, dials, pongs, pool, open };
}

describe('a connection', () => {
  it('is pinged 30 s after its last frame, and lost 15 s later', async () => {
    const { clock, log, pongs, open } = setUp();
    const session = await open();
    await clock.advance(20_000);
    session.heard();
    await clock.advance(31_000);
    pongs[0]();
    await clock.advance(100_000);
    expect(log).toEqual(['ping at 50', 'ping at 81', 'http2: client connection lost at 96']);
  });

  it('is closed when it has had no stream for 90 s', async () => {
    const { clock, log, pongs, open } = setUp();
    (await open()).release();
    for (let round = 0; round < 4; round++) {
      await clock.advance(30_000);
      pongs.pop()?.();
    }
    expect(log).toEqual(['ping at 30', 'ping at 60', 'The connection was not in use at 90']);
  });

  it('outlives closeIdle while it has a stream', async () => {
    const { log, pool, open } = setUp();
    const session = await open();
    pool.closeIdle();
    expect(log).toEqual([]);
    session.release();
    pool.closeIdle();
    expect(log).toHaveLength(1);
  });

  it('is used again when it has room again', async () => {
    const { pool, open } = setUp();
    const first = await open();
    await pool.reserve({});
    expect(await open()).not.toBe(first);
    first.release();
    expect(await pool.reserve({})).toBe(first);
  });
});

describe('a dial', () => {
  it.each([
    [{}, undefined, 'dial tcp: i/o timeout at 10'],
    [AS_CLIENT_GO, undefined, 'dial tcp: i/o timeout at 30'],
    [AS_CLIENT_GO, 25_000, 'net/http: TLS handshake timeout at 35'],
  ])('for %j that connects after %s ms ends with %s', async (request, connectedMs, wanted) => {
    const { clock, log, dials, pool } = setUp();
    const failed = expect(pool.reserve(request)).rejects.toMatchObject({ code: 'ETIMEDOUT' });
    if (connectedMs !== undefined) {
      clock.setTimer(connectedMs, () => dials[0].connected());
    }
    await clock.advance(60_000);
    await failed;
    expect(log).toEqual([wanted]);
  });

  it('serves later requests too, but with the timeouts of client-go each also dials', async () => {
    for (const [request, wanted] of [
      [{}, 1],
      [AS_CLIENT_GO, 2],
    ]) {
      const { clock, log, dials, pool } = setUp();
      const first = pool.reserve(request);
      await clock.advance(1_000);
      const second = pool.reserve(request);
      expect(dials).toHaveLength(wanted);
      dials.at(-1).opened();
      expect(await first).toBe(await second);
      (await first).release();
      dials[0].opened();
      expect(log).toHaveLength(wanted - 1);
    }
  });

  it('goes on when its request is aborted', async () => {
    const { dials, pool } = setUp();
    const giveUp = new AbortController();
    const aborted = pool.reserve({ signal: giveUp.signal });
    giveUp.abort(new Error('enough'));
    await expect(aborted).rejects.toThrow('enough');
    dials[0].opened();
    expect((await pool.reserve({})).streams).toBe(1);
    expect(dials).toHaveLength(1);
  });
});
