import { once } from 'node:events';
import { type ClientHttp2Session, connect, constants } from 'node:http2';
import { connect as connectTcp, createServer } from 'node:net';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { describe, expect, it, onTestFinished } from 'vitest';
import { GRPC_CALLS_MAX, GRPC_PING_INTERVAL_MS_MIN, REQUEST_FRAME_BYTES_MAX } from '../../schema/limits.ts';
import { serveGrpc } from './grpc-server.ts';
import { OK } from './status.ts';

/** A server with one method, which only records its calls and their events. */
async function serve() {
  const clock = new VirtualClock();
  const calls = [];
  const record = (call) => {
    const events = [];
    calls.push({ call, events });
    return Object.fromEntries(
      ['message', 'halfClosed', 'drained', 'closed'].map((name) => [name, () => events.push(name)]),
    );
  };
  const parts = { methods: new Map([['/S/M', record]]), clock, logger: silentLogger, onRequest: () => undefined };
  const server = createServer((socket) => serveGrpc(socket.setNoDelay(true), parts)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const socket = connectTcp(server.address().port, '127.0.0.1').setNoDelay(true);
  const session = connect('http://member', { createConnection: () => socket, maxSessionMemory: 1000 });
  session.on('error', () => undefined);
  onTestFinished(() => {
    session.destroy();
    server.close();
  });
  await once(session, 'remoteSettings');
  return { clock, calls, session, socket };
}

const open = (session: ClientHttp2Session) =>
  session
    .request({ ':method': 'POST', ':path': '/S/M', 'content-type': 'application/grpc' })
    .on('error', () => undefined);

const ping = (session: ClientHttp2Session) => new Promise((resolve) => session.ping(resolve));
const closed = (stream) => new Promise((resolve) => stream.on('close', resolve));

describe('a connection', () => {
  it('announces its limits', async () => {
    const { session } = await serve();
    expect(session.remoteSettings).toMatchObject({
      maxConcurrentStreams: GRPC_CALLS_MAX,
      initialWindowSize: 1 << 20,
      maxHeaderListSize: 64 << 10,
    });
    await expect.poll(() => session.state.remoteWindowSize).toBe(8 << 20);
  });

  it('answers pings at the permitted rate, and is closed on more', async () => {
    const { session, clock, calls } = await serve();
    open(session);
    const goaway = once(session, 'goaway');
    for (let count = 0; count < 5; count++) {
      await clock.advance(GRPC_PING_INTERVAL_MS_MIN);
      expect(await ping(session)).toBeNull();
    }
    for (let count = 0; count < 3; count++) {
      await ping(session);
    }
    const [code, , text] = await goaway;
    expect([code, String(text)]).toEqual([constants.NGHTTP2_ENHANCE_YOUR_CALM, 'too_many_pings']);
    await expect.poll(() => calls[0].events).toEqual(['closed']);
  });

  it('is closed on rapid stream resets', async () => {
    const { session } = await serve();
    const cancel = async (count: number) => {
      const streams = Array.from({ length: count }, () => open(session));
      await ping(session);
      await Promise.all(streams.map((stream) => closed(stream.destroy(new Error('canceled')))));
    };
    await cancel(900);
    expect(await ping(session)).toBeNull();
    const goaway = once(session, 'goaway');
    await cancel(2500);
    expect((await goaway)[0]).not.toBe(constants.NGHTTP2_NO_ERROR);
  });

  it('holds at most 128 MiB of incomplete messages', async () => {
    const { session, calls } = await serve();
    const allButOneByte = Buffer.alloc(4 + REQUEST_FRAME_BYTES_MAX);
    allButOneByte.writeUInt32BE(REQUEST_FRAME_BYTES_MAX, 1);
    const send = async () => {
      const stream = open(session);
      await new Promise((resolve) => stream.write(allButOneByte, resolve));
      return stream;
    };
    const first = await send();
    for (let count = 1; count < 63; count++) {
      await send();
    }
    // A call that ends gives its part back.
    first.destroy();
    await send();
    const last = open(session);
    last.write(allButOneByte);
    await closed(last);
    expect(last.rstCode).toBe(constants.NGHTTP2_ENHANCE_YOUR_CALM);
    expect(calls.filter(({ call }) => call.open)).toHaveLength(63);
  });
});

describe('a call', () => {
  it('counts what its client does not read, and is told when that is sent', async () => {
    const { session, calls } = await serve();
    const stream = open(session).pause();
    await expect.poll(() => calls.length).toBe(1);
    const [{ call, events }] = calls;
    call.send((writer) => writer.bytes(Buffer.alloc(3 << 20)));
    await once(stream, 'response');
    // Go's client pings throughout a large response, to size its windows.
    for (let count = 0; count < 6; count++) {
      expect(await ping(session)).toBeNull();
    }
    expect(call.waitingBytes).toBeGreaterThan(2 << 20);
    expect(events).toEqual([]);
    stream.resume();
    await expect.poll(() => events).toEqual(['drained']);
    expect(call.waitingBytes).toBe(0);
  });

  it.each([0, 1, 3 << 20])('ends a client that is still sending, after %i bytes and the status', async (bytes) => {
    const { session, calls } = await serve();
    const stream = open(session);
    const got = { bytes: 0, status: undefined };
    stream.on('data', (chunk) => (got.bytes += chunk.length));
    for (const event of ['response', 'trailers']) {
      stream.on(event, (headers) => (got.status = headers['grpc-status']));
    }
    await expect.poll(() => calls.length).toBe(1);
    if (bytes > 0) {
      calls[0].call.send((writer) => writer.bytes(Buffer.alloc(bytes)));
    }
    calls[0].call.finish(OK);
    await closed(stream);
    expect(got).toEqual({ bytes: bytes && bytes + 5, status: '0' });
    expect(stream.rstCode).toBe(constants.NGHTTP2_NO_ERROR);
  });

  it.each(['stream', 'socket'])('is closed with its %s, and then sends nothing', async (what) => {
    const { session, socket, calls } = await serve();
    const stream = open(session);
    await expect.poll(() => calls.length).toBe(1);
    if (what === 'stream') {
      stream.destroy(new Error('canceled'));
    } else {
      socket.resetAndDestroy();
    }
    await expect.poll(() => calls[0].events).toEqual(['closed']);
    calls[0].call.reply(() => expect.unreachable());
    expect(calls[0].call.open).toBe(false);
  });
});
