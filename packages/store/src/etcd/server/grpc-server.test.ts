import { type ClientHttp2Session, connect, type OutgoingHttpHeaders } from 'node:http2';
import { duplexPair } from 'node:stream';
import { seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { ByteReader, GrpcMessageReader } from '@wherry/formats';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { encode } from '../../schema/codec.ts';
import { putRequest, rangeRequest, rangeResponse, txnRequest } from '../../schema/kv-codecs.ts';
import { REQUEST_BYTES_MAX, REQUEST_FRAME_BYTES_MAX } from '../../schema/limits.ts';
import { Requests } from '../../service/requests.ts';
import { Member } from '../../testing/member.ts';
import { testCluster } from '../../testing/single-member-cluster.ts';
import { grpcStatusResponse, type WatchResponse, watchResponse } from '../protocol/codecs.ts';
import { createEtcdApi, type EtcdApi } from './etcd-api.ts';
import { serveGrpc } from './grpc-server.ts';

const member = new Member();
let api: EtcdApi;
let session: ClientHttp2Session;

beforeAll(async () => {
  await member.start();
  const { replica } = member;
  if (replica === undefined) {
    throw new Error('the member has not started');
  }
  await replica.leaderKnown();
  const requests = new Requests(replica, seededRandom(2));
  const cluster = testCluster(requests);
  const logger = silentLogger;
  const pages = async (path: string) => ({ status: 200, type: 'text/plain', body: path.repeat(10_000) });
  api = createEtcdApi({ replica, requests, cluster, clock: stallFreeClock, logger, onRequest: () => undefined, pages });
  session = connected();
});

afterAll(async () => {
  session.destroy();
  await member.stop();
});

function connected(parts = api): ClientHttp2Session {
  const [here, there] = duplexPair();
  serveGrpc(there, parts);
  return connect('http://member', { createConnection: () => here });
}

function framed(payload: Uint8Array, flag = 0): Buffer {
  const head = Buffer.alloc(5);
  head[0] = flag;
  head.writeUInt32BE(payload.length, 1);
  return Buffer.concat([head, payload]);
}

interface Outcome {
  readonly http: number;
  readonly code: number;
  readonly text: string;
  readonly messages: readonly Buffer[];
}

/** Sends bytes to a method and collects the whole response. */
function call(path: string, body: Uint8Array, headers: OutgoingHttpHeaders = {}, over = session): Promise<Outcome> {
  return new Promise((resolve, reject) => {
    const stream = over.request({
      ':method': 'POST',
      ':path': `/etcdserverpb.${path}`,
      'content-type': 'application/grpc',
      te: 'trailers',
      ...headers,
    });
    const reader = new GrpcMessageReader(2 ** 30);
    const messages: Buffer[] = [];
    let all: Readonly<Record<string, unknown>> = {};
    stream.on('response', (got) => {
      all = { ...all, ...got };
    });
    stream.on('trailers', (got) => {
      all = { ...all, ...got };
    });
    stream.on('data', (chunk: Buffer) => reader.push(chunk, (message) => messages.push(Buffer.from(message))));
    stream.on('error', reject);
    // Does not wait for the stream to close: after a reset the client keeps it open until it has sent everything.
    stream.on('end', () => {
      stream.close();
      resolve({
        http: Number(all[':status']),
        code: Number(all['grpc-status']),
        text: decodeURIComponent(String(all['grpc-message'] ?? '')),
        messages,
      });
    });
    stream.end(body);
  });
}

const get = (key: string) => framed(encode(rangeRequest, { key }));

describe('the gRPC server', () => {
  it('puts and gets', async () => {
    const put = await call('KV/Put', framed(encode(putRequest, { key: 'a', value: 'b' })));
    expect(put).toMatchObject({ http: 200, code: 0 });
    const { messages } = await call('KV/Range', get('a'));
    const [kv] = rangeResponse.read(new ByteReader(messages[0] ?? Buffer.alloc(0))).kvs;
    expect(kv?.value.toString()).toBe('b');
  });

  it.each<[string, string, Uint8Array, OutgoingHttpHeaders, Partial<Outcome>]>([
    [
      'an unknown method',
      'KV/Nothing',
      get('a'),
      {},
      { code: 12, text: 'unknown method Nothing for service etcdserverpb.KV' },
    ],
    ['an unknown service', 'Nothing/Range', get('a'), {}, { code: 12, text: 'unknown service etcdserverpb.Nothing' }],
    ['compression', 'KV/Range', get('a'), { 'grpc-encoding': 'gzip' }, { code: 12 }],
    ['a compressed message', 'KV/Range', framed(Buffer.alloc(3), 1), {}, { code: 12 }],
    ['a request that is not gRPC', 'KV/Range', get('a'), { 'content-type': 'application/json' }, { http: 415 }],
    ['garbage', 'KV/Range', framed(Buffer.from([0xff, 0xff])), {}, { code: 13 }],
    ['no message', 'KV/Range', Buffer.alloc(0), {}, { code: 13 }],
    ['half a message', 'KV/Range', get('abc').subarray(0, 7), {}, { code: 13 }],
    ['a timeout that is none', 'KV/Range', get('a'), { 'grpc-timeout': 'soon' }, { code: 13 }],
    ['an empty key', 'KV/Range', get(''), {}, { code: 3, text: 'etcdserver: key is not provided' }],
    [
      'users',
      'Auth/Authenticate',
      framed(Buffer.alloc(0)),
      {},
      { code: 9, text: 'etcdserver: authentication is not enabled' },
    ],
    [
      'a downgrade',
      'Maintenance/Downgrade',
      framed(Buffer.from([0x08, 1, 0x12, 3, ...Buffer.from('3.4')])),
      {},
      { code: 3, text: 'etcdserver: invalid downgrade target version' },
    ],
    [
      'a downgrade to nothing',
      'Maintenance/Downgrade',
      framed(Buffer.alloc(0)),
      {},
      { code: 3, text: 'etcdserver: wrong downgrade target version format' },
    ],
    [
      'an order that is none',
      'KV/Range',
      framed(Buffer.from([0x0a, 1, 0x61, 0x28, 7])),
      {},
      { code: 3, text: 'etcdserver: invalid sort option' },
    ],
    [
      'a lease that is none',
      'Lease/LeaseRevoke',
      framed(Buffer.from([8, 5])),
      {},
      { code: 5, text: 'etcdserver: requested lease not found' },
    ],
  ])('refuses %s', async (_, path, body, headers, expected) => {
    expect(await call(path, body, headers)).toMatchObject(expected);
  });

  it("refuses oversized requests, in etcd's two ways", async () => {
    const put = (size: number) => framed(encode(putRequest, { key: 'a', value: Buffer.alloc(size) }));
    expect(await call('KV/Put', put(REQUEST_BYTES_MAX))).toMatchObject({
      code: 3,
      text: 'etcdserver: request is too large',
    });
    expect(await call('KV/Put', put(REQUEST_FRAME_BYTES_MAX))).toMatchObject({ code: 8, text: /larger than max/ });
  });

  it('obeys a lower --max-request-bytes for writes, and --max-txn-ops', async () => {
    const requests = new Requests(api.replica, seededRandom(3), undefined, { bytesMax: 1000, txnOpsMax: 3 });
    const limited = connected(createEtcdApi({ ...api, requests, cluster: testCluster(requests) }));
    onTestFinished(() => limited.destroy());
    const ask = (path: string, request: Uint8Array) => call(path, framed(request), {}, limited);
    const put = (size: number) => ask('KV/Put', encode(putRequest, { key: 'a', value: Buffer.alloc(size) }));
    expect(await put(900)).toMatchObject({ code: 0 });
    expect(await put(1000)).toMatchObject({ code: 3, text: 'etcdserver: request is too large' });
    expect(await put(600_000)).toMatchObject({ code: 8, text: expect.stringContaining('vs. 525288') });
    expect(await ask('KV/Range', encode(rangeRequest, { key: 'a'.repeat(2000) }))).toMatchObject({ code: 0 });

    const read = { kind: 'range', request: { key: 'a' } } as const;
    const nested = { kind: 'txn', request: { success: [read, read] } } as const;
    const tooMany = { code: 3, text: 'etcdserver: too many operations in txn request' };
    expect(await ask('KV/Txn', encode(txnRequest, { success: [read, read, read, read] }))).toMatchObject(tooMany);
    expect(await ask('KV/Txn', encode(txnRequest, { success: [nested] }))).toMatchObject({ code: 0 });
    expect(await ask('KV/Txn', encode(txnRequest, { success: [nested, read] }))).toMatchObject(tooMany);
  });

  it('serves the HTTP endpoints on GET', async () => {
    const stream = session.request({ ':path': '/health' });
    const chunks: Buffer[] = [];
    for await (const chunk of stream) {
      chunks.push(chunk as Buffer);
    }
    expect(Buffer.concat(chunks).toString()).toBe('/health'.repeat(10_000));
  });

  it('serves read-only transactions without the Raft log', async () => {
    const appended = () => member.replica?.raft.lastIndex;
    const before = appended();
    const read = { success: [{ kind: 'range', request: { key: 'a' } }] } as const;
    expect((await call('KV/Txn', framed(encode(txnRequest, read)))).code).toBe(0);
    expect(appended()).toBe(before);
    const write = { success: [{ kind: 'put', request: { key: 'a', value: 'c' } }] } as const;
    expect((await call('KV/Txn', framed(encode(txnRequest, write)))).code).toBe(0);
    expect(appended()).toBe((before ?? 0) + 1);
  });

  it('ends a call at its deadline', async () => {
    const clock = new VirtualClock();
    const own = connected({ ...api, clock });
    onTestFinished(() => own.destroy());
    const outcome = call('Watch/Watch', Buffer.alloc(0), { 'grpc-timeout': '50m' }, own);
    await expect.poll(() => clock.pendingTimers).toBe(1);
    await clock.advance(49);
    expect(clock.pendingTimers).toBe(1);
    await clock.advance(1);
    expect(await outcome).toMatchObject({ code: 4 });
  });

  it('reports an etcd version followed by its own', async () => {
    const { messages } = await call('Maintenance/Status', framed(Buffer.alloc(0)));
    expect(grpcStatusResponse.read(new ByteReader(messages[0] ?? Buffer.alloc(0))).version).toMatch(
      /^3\.5\.\d+\+wherry\./,
    );
  });

  it('answers arbitrary input with a status and keeps serving', async () => {
    const paths = [...api.methods.keys()].map((path) => path.slice('/etcdserverpb.'.length));
    const body = fc.oneof(
      fc.uint8Array({ maxLength: 60 }),
      fc.uint8Array({ maxLength: 60 }).map((each) => framed(each)),
    );
    await fc.assert(
      fc.property(fc.constantFrom(...paths), body, async (path, bytes) => {
        const { http, code } = await call(path, bytes, { 'grpc-timeout': '20m' });
        expect(http).toBe(200);
        expect(code).toBeGreaterThanOrEqual(0);
      }),
      { numRuns: 300 },
    );
    expect((await call('KV/Range', get('a'))).code).toBe(0);
  });
});

describe('a watch call', () => {
  const create = (fields: readonly number[]) => framed(Buffer.from([0x0a, fields.length, ...fields]));
  const key = (name: string) => [0x0a, name.length, ...Buffer.from(name)];
  const progress = framed(Buffer.from([0x1a, 0]));
  const cancel = (id: number) => framed(Buffer.from([0x12, 2, 8, id]));

  async function watch(bodies: readonly Buffer[], during?: () => Promise<unknown>): Promise<WatchResponse[]> {
    const answers = call('Watch/Watch', Buffer.concat(bodies), { 'grpc-timeout': '150m' });
    await during?.();
    return (await answers).messages.map((message) => watchResponse.read(new ByteReader(message)));
  }

  const put = (name: string, value = '') => call('KV/Put', framed(encode(putRequest, { key: name, value })));

  it('numbers watches from 0, separates their events, and cancels them individually', async () => {
    const got = await watch([create(key('w1')), create(key('w2')), cancel(0)], async () => {
      await put('w1');
      await put('w2');
    });
    expect(got.map(({ watchId, created, canceled, events }) => [watchId, created, canceled, events.length])).toEqual([
      [0, true, false, 0],
      [1, true, false, 0],
      [0, false, true, 0],
      [1, false, false, 1],
    ]);
  });

  it('accepts packed filters from other encoders', async () => {
    const noDelete = [0x2a, 1, 1];
    const got = await watch([create([...key('f'), ...noDelete])], async () => {
      await put('f');
      await call('KV/DeleteRange', framed(Buffer.from(key('f'))));
      await put('f');
    });
    expect(got.flatMap(({ events }) => events.map(({ kind }) => kind))).toEqual(['put', 'put']);
  });

  it('reports progress for all of its watches at once', async () => {
    const got = await watch([create(key('p')), progress]);
    expect(got.at(-1)).toMatchObject({ watchId: -1, events: [], created: false });
    expect(got.at(-1)?.revision).toBe(member.replica?.mvcc.revision);
  });

  it('gives the reason for a rejected watch', async () => {
    const id = [0x38, 7];
    const emptyRange = [...key('b'), 0x12, 1, 0x61];
    const got = await watch([create([...key('a'), ...id]), create([...key('b'), ...id]), create(emptyRange)]);
    expect(got.map(({ watchId, canceled, cancelReason }) => [watchId, canceled, cancelReason])).toEqual([
      [7, false, ''],
      [-1, true, 'mvcc: duplicate watch ID provided on the WatchStream'],
      [-1, true, 'mvcc: watcher range is empty'],
    ]);
  });

  it('reports the compact revision to a watch that starts before it', async () => {
    await put('c', '1');
    const { revision } = member.replica?.mvcc ?? { revision: 0 };
    await call('KV/Compact', framed(Buffer.from([8, revision])));
    const got = await watch([create([...key('c'), 0x18, 1])]);
    expect(got).toMatchObject([{ created: true }, { canceled: true, compactRevision: revision }]);
  });
});
