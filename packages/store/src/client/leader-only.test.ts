import { type Duplex, duplexPair, Transform } from 'node:stream';
import { type Logger, seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Member } from '../testing/member.ts';
import { createStoreClient } from './store-client.ts';
import type { StoreClient } from './types.ts';

describe('a store client with several endpoints', () => {
  let member: Member;
  let client: StoreClient | undefined;
  beforeEach(async () => {
    member = new Member();
    await member.start();
  });
  afterEach(async () => {
    await client?.close();
    await member.stop();
  });

  function connectTo(streams: Readonly<Record<string, () => Duplex>>, more = {}): StoreClient {
    client = createStoreClient({
      balancing: 'leaderOnly',
      endpoints: Object.keys(streams),
      connector: async (endpoint) => {
        const stream = streams[endpoint]?.();
        if (stream === undefined) {
          throw new Error('connection refused');
        }
        return { stream, protocol: 'frames' };
      },
      clock: stallFreeClock,
      random: seededRandom(1),
      logger: silentLogger,
      ...more,
    });
    return client;
  }

  /** A paused process: the kernel accepts the connection, but no response comes. */
  const silent = (): Duplex => duplexPair()[0];

  it('logs an unreachable endpoint once, and its return once', async () => {
    const told: string[] = [];
    const logger: Logger = {
      ...silentLogger,
      warn: (_facts: object, message: string) => void told.push(message),
      info: (_facts: object, message: string) => void told.push(message),
    };
    let tries = 0;
    const late = (): Duplex => {
      tries += 1;
      if (tries < 5) {
        throw new Error('connection refused');
      }
      return member.connect();
    };
    await connectTo({ late }, { logger }).put({ key: '/a', value: 'x' });
    expect(tries).toBeGreaterThanOrEqual(5);
    expect(told).toEqual([
      'grpc: addrConn.createTransport failed to connect to the store',
      'store endpoint is usable again',
    ]);
  });

  it('does not wait for a member that accepts but never responds', async () => {
    await member.replica?.leaderKnown();
    // This clock does not move, so a client that waited for a timeout would never finish.
    const store = connectTo({ paused: silent, alive: () => member.connect() }, { clock: new VirtualClock() });
    expect(await store.put({ key: '/a', value: 'x' })).toEqual({ revision: 2 });
  });

  it('says that it found no leader when a request times out before it is sent', async () => {
    const put = connectTo({ first: silent, second: silent }).put({ key: '/a', value: 'x' }, { timeoutMs: 50 });
    await expect(put).rejects.toThrow('no leader answered within 50 ms');
  });

  it('leaves an unresponsive member, and resumes its watches elsewhere without a gap', async () => {
    let muted = false;
    let connections = 0;
    const mutable = (): Duplex => {
      connections += 1;
      if (muted) {
        return silent();
      }
      const [here, there] = duplexPair();
      const mute = () => new Transform({ transform: (chunk, _, done) => (muted ? done() : done(null, chunk)) });
      const inner = member.connect();
      there.pipe(mute()).pipe(inner);
      inner.pipe(mute()).pipe(there);
      return here;
    };
    let others = 0;
    const other = (): Duplex => {
      others += 1;
      if (!muted) {
        throw new Error('connection refused');
      }
      return member.connect();
    };
    const store = connectTo({ first: mutable, second: other });
    const { revision } = await store.put({ key: '/a/0', value: '' });
    const seen: string[] = [];
    const watch = store.watch({ key: '/a/', rangeEnd: '/a0', startRevision: revision });
    const watching = (async () => {
      for await (const { events } of watch) {
        for (const { kv } of events) {
          seen.push(kv.key.toString());
        }
      }
    })();
    while (seen.length < 1) {
      await stallFreeClock.sleep(5);
    }
    expect([connections, others]).toEqual([1, 1]);
    muted = true;
    // In flight when the member went silent: its outcome is unknown.
    const lost = store.put({ key: '/a/lost', value: '' });
    await expect(lost).rejects.toMatchObject({ kind: 'connectionLost', outcome: 'unknown' });
    await store.put({ key: '/a/1', value: '' });
    while (seen.length < 2) {
      await stallFreeClock.sleep(5);
    }
    watch.close();
    await watching;
    expect(seen).toEqual(['/a/0', '/a/1']);
  });

  it('stays with an idle member that answers pings', async () => {
    let connections = 0;
    const counted = (): Duplex => {
      connections += 1;
      return member.connect();
    };
    const store = connectTo({
      alive: counted,
      refused: () => {
        throw new Error('connection refused');
      },
    });
    await store.status();
    await stallFreeClock.sleep(2_200);
    await store.status();
    expect(connections).toBe(1);
  });
});
