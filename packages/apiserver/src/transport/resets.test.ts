import { once } from 'node:events';
import { stat } from 'node:fs/promises';
import { connect as connectHttp2, constants } from 'node:http2';
import { connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { startTlsServer } from '../testing/tls-server.ts';

// The frames are written by hand, because node:http2 would send them only after the reset.
const frame = (type, flags, stream, payload = []) =>
  Buffer.from([0, 0, payload.length, type, flags, 0, 0, 0, stream, ...payload]);
const preface = Buffer.concat([Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'), frame(4, 0, 0)]);
/** GET https://a/ */
const request = (stream) => frame(1, 5, stream, [0x82, 0x87, 0x84, 0x01, 0x01, 0x61]);
const ping = frame(6, 0, 0, Buffer.alloc(8));

it('cancels the requests of an HTTP/2 client whose reset a write has met, which node:http2 does not report', async () => {
  const calls = [];
  const { server, tls: target } = await startTlsServer({
    async handle(_, signal) {
      await new Promise((answer) => calls.push({ answer, signal }));
      return { kind: 'bytes', status: 200, headers: {}, body: Buffer.from('done') };
    },
  });
  onTestFinished(() => server.close());
  const socket = connect({ ...target, noDelay: true });
  const tls = connectTls({ ...target, socket, ALPNProtocols: ['h2'] });
  await once(tls.resume(), 'secureConnect');
  tls.write(Buffer.concat([preface, request(1), request(3)]));
  await expect.poll(() => calls.length).toBe(2);

  // After an I/O callback the server writes its response before it reads again.
  await stat('.');
  tls.write(ping);
  socket.resetAndDestroy();
  calls[0].answer();

  await expect.poll(() => calls[1].signal.aborted).toBe(true);
});

it('keeps the connection of a client that ends thousands of watches at once', async () => {
  const { server, tls } = await startTlsServer({
    handle: async () => ({ kind: 'stream', status: 200, headers: {}, run: () => undefined }),
  });
  const session = connectHttp2(`https://${tls.host}:${tls.port}`, { ca: tls.ca });
  onTestFinished(() => {
    session.destroy();
    return server.close();
  });
  // Node counts a stream against the limit of 250 until the turn after its reset, so two rounds must fit together.
  for (let round = 0; round < 20; round++) {
    const streams = Array.from({ length: 100 }, () => session.request({ ':path': '/' }));
    await Promise.all(streams.map((stream) => once(stream, 'response')));
    for (const stream of streams) {
      stream.close(constants.NGHTTP2_CANCEL);
    }
  }
  expect(session.closed).toBe(false);
});
