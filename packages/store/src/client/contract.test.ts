import { seededRandom, silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { afterEach, describe, expect, it } from 'vitest';
import { EtcdConnection } from '../etcd/client/etcd-connection.ts';
import { REQUEST_BYTES_MAX } from '../schema/limits.ts';
import { STORE_VERSION } from '../service/requests.ts';
import { all, type StoreUnderTest, storeContract, take } from '../testing/contract.ts';
import { Member } from '../testing/member.ts';
import type { Dialed } from './connector.ts';
import { createMemoryStore } from './memory-store.ts';
import { createStoreClient } from './store-client.ts';
import type { StoreClient } from './types.ts';

const closers: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) {
    await close();
  }
});

type Protocol = Dialed['protocol'];

function clientOf(member: Member, protocol: Protocol, requestTimeoutMs = 5000): StoreClient {
  const client = createStoreClient({
    balancing: 'leaderOnly',
    endpoints: ['http://member'],
    connector: async () => ({ stream: member.connect(protocol), protocol, Connection: EtcdConnection }),
    clock: stallFreeClock,
    random: seededRandom(3),
    logger: silentLogger,
    requestTimeoutMs,
  });
  closers.push(() => client.close());
  return client;
}

async function running(): Promise<Member> {
  const member = new Member();
  await member.start();
  closers.push(() => member.stop());
  return member;
}

const implementations: readonly StoreUnderTest[] = [
  {
    name: 'in this process',
    make: async () => createMemoryStore({ clock: stallFreeClock }),
    tellsCompactRevision: true,
  },
  { name: 'over our frames', make: async () => clientOf(await running(), 'frames'), tellsCompactRevision: true },
  { name: "over etcd's gRPC", make: async () => clientOf(await running(), 'grpc'), tellsCompactRevision: false },
];

for (const store of implementations) {
  storeContract(store);
}

/** Not in the shared contract, because old etcd versions lack progress notifications. */
describe.each(implementations)('a store $name', ({ make }) => {
  it('reports no progress from before the revision that a watch begins at', async () => {
    const store = await make();
    const watch = store.watch({ ...all, startRevision: 6 });
    watch.requestProgress();
    for (const value of ['1', '2', '3', '4']) {
      await store.put({ key: 'other', value });
    }
    // etcd may drop a progress request that it cannot answer yet.
    watch.requestProgress();
    for await (const batch of watch) {
      expect(batch).toMatchObject({ revision: 5, progress: true });
      break;
    }
  });
});

describe.each<Protocol>(['frames', 'grpc'])('a client over %s', (protocol) => {
  it('resumes its watches over lost connections and restarts, without gap or duplicate', async () => {
    const member = await running();
    const store = clientOf(member, protocol);
    const watch = store.watch(all);
    await store.put({ key: '/0', value: '' });
    // Only once the watch is created is "from now on" a revision.
    const batches = watch[Symbol.asyncIterator]();
    const first = await batches.next();
    const seen = take(
      (async function* () {
        yield first.value;
        yield* watch;
      })(),
      4,
    );
    member.breakConnections();
    await stallFreeClock.sleep(5);
    await store.put({ key: '/1', value: '' });
    await member.stop();
    await stallFreeClock.sleep(5);
    await member.start();
    await store.put({ key: '/2', value: '' });
    await store.put({ key: '/3', value: '' });
    expect(await seen).toEqual(['2 put /0 ', '3 put /1 ', '4 put /2 ', '5 put /3 ']);
  });

  it('waits for a member that is not up yet, and fails if it never starts', async () => {
    const member = new Member();
    const store = clientOf(member, protocol, 200);
    await expect(store.put({ key: '/a', value: '' })).rejects.toMatchObject({ kind: 'unavailable', outcome: 'none' });
    const waiting = store.range(all, { timeoutMs: 5000 });
    await member.start();
    closers.push(() => member.stop());
    expect((await waiting).count).toBe(0);
  });

  it('retries reads, but never a write whose outcome is unknown', async () => {
    const member = await running();
    const store = clientOf(member, protocol);
    await store.status();
    const answers = Promise.allSettled([store.put({ key: '/a', value: '' }), store.range(all)]);
    await Promise.resolve();
    member.breakConnections();
    const [write, read] = await answers;
    expect(write).toMatchObject({ status: 'rejected', reason: { kind: 'connectionLost', outcome: 'unknown' } });
    expect(read).toMatchObject({ status: 'fulfilled' });
  });
});

describe('the framed protocol', () => {
  const frame = (length: number, kind: number, payload: Buffer) => {
    const head = Buffer.alloc(9);
    head.writeUInt32BE(length, 0);
    head[4] = kind;
    head.writeUInt32BE(1, 5);
    return Buffer.concat([head, payload]);
  };

  it('closes a connection that sends no frames, and serves the others', async () => {
    const member = await running();
    const store = clientOf(member, 'frames');
    await store.status();
    const stranger = member.connect();
    const closed = new Promise((resolve) => stranger.on('close', resolve));
    stranger.resume();
    stranger.write('GET / HTTP/1.1\r\n\r\n');
    await closed;
    expect(await store.put({ key: '/a', value: '' })).toEqual({ revision: 2 });
  });

  it('refuses garbage, unknown and oversized requests, and keeps serving', async () => {
    const member = await running();
    const stranger = member.connect();
    const heard: Buffer[] = [];
    stranger.on('data', (chunk: Buffer) => heard.push(chunk));
    stranger.write(frame(8, 2, Buffer.from([0xff, 0xff, 0xff])));
    stranger.write(frame(5, 99, Buffer.alloc(0)));
    stranger.write(frame(5 + REQUEST_BYTES_MAX + 1, 2, Buffer.alloc(REQUEST_BYTES_MAX + 1)));
    stranger.write(frame(5, 10, Buffer.alloc(0)));
    for (const answer of ['invalidArgument', 'unknown request 99', 'requestTooLarge', STORE_VERSION]) {
      await expect.poll(() => Buffer.concat(heard).toString('latin1')).toContain(answer);
    }
    expect(member.replica?.mvcc.revision).toBe(1);
  });
});

describe.each(['frames', 'grpc'])('a member that has sent GOAWAY over %s', (protocol) => {
  it('gets no new request, is dialled again at once, and still serves the open watch', async () => {
    const member = await running();
    const other = clientOf(member, 'frames');
    await other.put({ key: 'a', value: '1' });
    const dialledAgain = Promise.withResolvers();
    let isListening = true;
    const client = createStoreClient({
      endpoints: ['http://member'],
      connector: async () => {
        if (!isListening) {
          dialledAgain.resolve();
          throw new Error('connection refused');
        }
        return { stream: member.connect(protocol), protocol, Connection: EtcdConnection };
      },
      clock: stallFreeClock,
      random: seededRandom(3),
      logger: silentLogger,
      requestTimeoutMs: 200,
    });
    closers.push(() => client.close());
    const batches = client.watch({ key: 'a', startRevision: 1 })[Symbol.asyncIterator]();
    await batches.next();

    isListening = false;
    member.sessions.at(-1).goAway();
    await dialledAgain.promise;

    await expect(client.put({ key: 'b', value: '1' })).rejects.toThrow();
    expect((await other.range({ key: 'b' })).kvs).toEqual([]);
    await other.put({ key: 'a', value: '2' });
    expect((await batches.next()).value.events.map(({ kv }) => String(kv.value))).toEqual(['2']);
  });
});
