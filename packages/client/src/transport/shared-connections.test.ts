import { once } from 'node:events';
import {
  constants,
  createSecureServer,
  type Http2SecureServer,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from 'node:http2';
import { createServer as createHttps } from 'node:https';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTls } from 'node:tls';
import { TlsClient, VirtualClock } from '@wherry/daemon';
import { afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { selfSigned } from '../testing/self-signed.ts';
import { SharedConnections } from './shared-connections.ts';
import type { ApiResponse, Transport } from './transport.ts';
import { undiciTransport } from './undici-transport.ts';

const watch = { method: 'GET', path: '/api/v1/pods?watch=true', multiplexed: true } as const;
let pair: { readonly cert: string; readonly key: string };
beforeAll(async () => {
  pair = await selfSigned();
});

describe('multiplexed requests', () => {
  let server: Http2SecureServer;
  let sessions: ServerHttp2Session[];
  let streams: ServerHttp2Stream[];
  let transport: Transport;

  beforeEach(async () => {
    sessions = [];
    streams = [];
    server = createSecureServer({ ...pair, allowHTTP1: true });
    server.on('session', (session) => sessions.push(session));
    server.on('stream', (stream, headers) => {
      streams.push(stream);
      stream.on('error', () => undefined);
      stream.respond({ ':status': 200, 'x-agent': headers['user-agent'] });
      stream.write('one\n');
    });
    server.on('request', (request, response) => {
      if (request.httpVersion === '1.1') {
        response.end('http/1.1');
      }
    });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    transport = transportTo(server.address() as AddressInfo);
  });
  afterEach(async () => {
    await transport.close();
    for (const session of sessions) {
      session.destroy();
    }
    server.close();
  });

  it('may be writes, which then share the connection of the watches', async () => {
    await transport.request(watch);
    await transport.request({ method: 'PUT', path: '/lease', body: '{"a":1}', whole: true, multiplexed: true });
    const [body] = await once(streams[1], 'data');
    expect([sessions.length, String(body)]).toEqual([1, '{"a":1}']);
  });

  it.each([
    [7, 200],
    [8, 'ERR_HTTP2_STREAM_ERROR'],
  ])('that the server refuses %i times without processing them end with %s', async (refusals, outcome) => {
    server.removeAllListeners('request').removeAllListeners('stream');
    server.on('stream', (stream) => {
      stream.on('error', () => undefined);
      if (streams.push(stream) <= refusals) {
        stream.close(constants.NGHTTP2_REFUSED_STREAM);
      } else {
        stream.respond({ ':status': 200 });
      }
    });
    const ended = transport.request(watch).then(
      ({ status }) => status,
      ({ code }) => code,
    );
    expect(await ended).toBe(outcome);
  });

  it('may be read after they have arrived completely', async () => {
    const { body } = await transport.request(watch);
    await once(streams[0].end('two\n'), 'close');
    // Its response follows the end of the first on the same connection.
    await transport.request(watch);
    expect(await text(body)).toBe('one\ntwo\n');
  });

  it('share a connection, and others have their own', async () => {
    const responses = await Promise.all(Array.from({ length: 30 }, () => transport.request(watch)));
    expect(responses.map(({ status }) => status)).toEqual(Array(30).fill(200));
    expect(responses[0]?.headers['x-agent']).toBe('wherry');
    expect(sessions).toHaveLength(1);
    const plain = await transport.request({ method: 'GET', path: '/api/v1/pods' });
    expect(await text(plain.body)).toBe('http/1.1');
    for (const { body } of responses) {
      expect(await first(body)).toBe('one\n');
    }
  });

  it('leave whole responses to HTTP/1.1, which verifies the server too', async () => {
    const request = { method: 'GET', path: '/api/v1/pods', whole: true } as const;
    expect(await text((await transport.request(request)).body)).toBe('http/1.1');
    const untrusting = undiciTransport({ server: `https://127.0.0.1:${server.address().port}` });
    await expect(untrusting.request(request)).rejects.toThrow('x509: certificate signed by unknown authority');
  });

  it('get another connection when there are many', async () => {
    await Promise.all(Array.from({ length: 250 }, () => transport.request(watch)));
    expect(sessions).toHaveLength(3);
  });

  it('end at the server when the reader leaves or aborts', async () => {
    const leaving = await transport.request(watch);
    await first(leaving.body);
    await once(streams[0] as ServerHttp2Stream, 'close');
    const abort = new AbortController();
    const aborted = await transport.request({ ...watch, signal: abort.signal });
    abort.abort(new Error('enough'));
    await expect(text(aborted.body)).rejects.toThrow('enough');
    await once(streams[1] as ServerHttp2Stream, 'close');
  });

  it('end when the connection breaks, and the next one opens another', async () => {
    const broken = await transport.request(watch);
    const ended = text(broken.body).then(
      (read) => read,
      () => 'failed',
    );
    sessions[0]?.destroy();
    expect(['one\n', 'failed']).toContain(await ended);
    const again = await transport.request(watch);
    expect(await first(again.body)).toBe('one\n');
    expect(sessions).toHaveLength(2);
  });

  it('fail with the cause when the connection is refused', async () => {
    const { port } = server.address() as AddressInfo;
    const nowhere = transportTo({ port: port === 1 ? 2 : 1 });
    await expect(nowhere.request(watch)).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    await nowhere.close();
  });

  it('use HTTP/1.1 when the server does not support HTTP/2', async () => {
    const old = createHttps(pair, (_, response) => response.end('http/1.1'));
    old.listen(0, '127.0.0.1');
    await once(old, 'listening');
    const client = transportTo(old.address() as AddressInfo);
    const { body } = await client.request(watch);
    expect(await text(body)).toBe('http/1.1');
    await client.close();
    old.closeAllConnections();
    old.close();
  });

  describe('to an unresponsive peer', () => {
    const trusting = () => new TlsClient({ ca: pair.cert });
    const clock = new VirtualClock();
    const timeouts = { clock, headersTimeoutMs: 60_000 };
    let peers: Socket[];
    let relay: Server;
    let connections: SharedConnections;

    beforeEach(async () => {
      peers = [];
      relay = createServer((socket) => {
        const { port } = server.address() as AddressInfo;
        const behind = connect(port, '127.0.0.1');
        for (const end of [socket, behind]) {
          end.on('error', () => undefined);
        }
        peers.push(socket, behind);
        socket.pipe(behind).pipe(socket);
      });
      relay.listen(0, '127.0.0.1');
      await once(relay, 'listening');
      const { port } = relay.address() as AddressInfo;
      connections = new SharedConnections({ server: `https://127.0.0.1:${port}`, tls: trusting(), ...timeouts });
    });
    afterEach(() => {
      connections.close();
      for (const peer of peers) {
        peer.destroy();
      }
      relay.close();
    });
    const silence = () => {
      for (const peer of peers) {
        peer.unpipe().pause();
      }
    };

    it('end, and the next one opens another connection', async () => {
      const { body } = (await connections.request(watch)) as ApiResponse;
      for (let round = 0; round < 2; round++) {
        await Promise.all([once(sessions[0], 'ping'), clock.advance(30_000)]);
        // The client reads this PING after the acknowledgement of its own.
        await new Promise((answered) => sessions[0]?.ping(answered));
      }
      silence();
      const ended = expect(text(body)).rejects.toThrow('http2: client connection lost');
      await clock.advance(45_000);
      await ended;
      const again = (await connections.request(watch)) as ApiResponse;
      expect(await first(again.body)).toBe('one\n');
    });

    it('stay open on a server that is stopping, until it no longer answers', async () => {
      const { body } = (await connections.request(watch)) as ApiResponse;
      const [session] = sessions;
      // The client answers this after it has read all that was sent before.
      const roundTrip = () => new Promise((answered) => session.settings({}, answered));
      session.close();
      await roundTrip();
      for (let round = 0; round < 2; round++) {
        await Promise.all([once(session, 'remoteSettings'), clock.advance(30_000)]);
        await roundTrip();
      }
      silence();
      const ended = expect(text(body)).rejects.toThrow('http2: client connection lost');
      await clock.advance(45_000);
      await ended;
    });

    it('fail soon when a write meets a reset, which node:http2 does not report', async () => {
      const patient = transportTo(relay.address() as AddressInfo);
      onTestFinished(() => patient.close());
      await patient.request(watch);
      const [socket, behind] = peers as [Socket, Socket];
      await new Promise((answered) => sessions[0]?.ping(answered));
      // The next PING of the server arrives with the reset. The request is written before the PING is read and answered.
      behind.unpipe();
      sessions[0]?.ping(() => {});
      socket.setNoDelay().write((await once(behind.resume(), 'data'))[0]);
      socket.resetAndDestroy();
      await expect(patient.request(watch)).rejects.toMatchObject({ code: 'ECONNRESET' });
      expect(await first((await patient.request(watch)).body)).toBe('one\n');
    });

    it('fail when it sends nothing after the handshake', async () => {
      const mute = createTls({ ...pair, ALPNProtocols: ['h2'] }, (socket) => peers.push(socket.on('error', () => {})));
      mute.listen(0, '127.0.0.1');
      await once(mute, 'listening');
      const { port } = mute.address() as AddressInfo;
      const nowhere = new SharedConnections({
        server: `https://127.0.0.1:${port}`,
        tls: trusting(),
        ...timeouts,
      });
      const failed = expect(nowhere.request(watch)).rejects.toThrow('net/http: TLS handshake timeout');
      await once(mute, 'secureConnection');
      await clock.advance(10_000);
      await failed;
      mute.close();
    });
  });

  function transportTo({ port }: { readonly port: number }): Transport {
    return undiciTransport({ server: `https://127.0.0.1:${port}`, ca: pair.cert });
  }
});

async function text(body: AsyncIterable<Uint8Array>): Promise<string> {
  let read = '';
  for await (const chunk of body) {
    read += Buffer.from(chunk).toString();
  }
  return read;
}

async function first(body: AsyncIterable<Uint8Array>): Promise<string> {
  for await (const chunk of body) {
    return Buffer.from(chunk).toString();
  }
  throw new Error('nothing came');
}
