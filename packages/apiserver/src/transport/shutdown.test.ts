import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { expect, it, vi } from 'vitest';
import { startTlsServer } from '../testing/tls-server.ts';
import { gracefulShutdown } from './shutdown.ts';

async function start(clock = stallFreeClock) {
  const logger = { ...silentLogger, warn: vi.fn() };
  const received = Promise.withResolvers<void>();
  const answer = Promise.withResolvers<void>();
  const { server, tls } = await startTlsServer({
    async handle() {
      received.resolve();
      await answer.promise;
      return { kind: 'bytes', status: 200, headers: {}, body: Buffer.from('done') };
    },
    clock,
    logger,
  });
  return { server, tls, logger, received: received.promise, answer: answer.resolve };
}

/** A TCP connection that the server has accepted, before its TLS handshake. */
async function accepted({ tls, received }: Awaited<ReturnType<typeof start>>) {
  const socket = connect(tls).on('error', () => undefined);
  await once(socket, 'connect');
  // By the time a later connection has been served, this one has been accepted.
  const later = connectTls(tls).on('error', () => undefined);
  later.write('GET /api HTTP/1.1\r\nHost: a\r\n\r\n');
  await received;
  later.destroy();
  return socket;
}

it('lets a request finish, and then closes its keep-alive connection', async () => {
  const { server, tls, logger, received, answer } = await start();
  const socket = connectTls(tls);
  socket.write('GET /api HTTP/1.1\r\nHost: a\r\n\r\n');
  await received;
  const closed = server.close();
  await stallFreeClock.sleep(50);
  answer();
  expect((await socket.toArray()).join('')).toMatch(/^HTTP\/1.1 200.*done$/s);
  await closed;
  expect(logger.warn).not.toHaveBeenCalled();
});

it('closes an HTTP/2 connection whose handshake ends during the shutdown', async () => {
  const started = await start();
  const { server, tls, logger } = started;
  const socket = await accepted(started);
  const closed = server.close();
  const createConnection = () => connectTls({ ...tls, socket, ALPNProtocols: ['h2'] });
  connectHttp2('https://127.0.0.1', { createConnection }).on('error', () => undefined);
  await closed;
  expect(logger.warn).not.toHaveBeenCalled();
});

it('closes a silent connection after the grace period', async () => {
  const started = await start({ ...stallFreeClock, setTimer: (ms, run) => stallFreeClock.setTimer(ms / 20, run) });
  const socket = await accepted(started);
  await Promise.all([started.server.close(), once(socket.resume(), 'close')]);
  expect(started.logger.warn).toHaveBeenCalledWith({}, 'closing the connections that outlasted the grace period');
});

async function startWithWatch() {
  const output = Promise.withResolvers();
  const handle = async () => ({ kind: 'stream', status: 200, headers: {}, run: output.resolve });
  const { server, tls } = await startTlsServer({ handle });
  const session = connectHttp2(`https://${tls.host}:${tls.port}`, tls);
  const watch = session.request({ ':path': '/api/v1/pods?watch=true' });
  return { server, session, watch, output: await output.promise };
}

it("with upstream's default, serves an open watch until its client leaves", async () => {
  const { server, session, watch, output } = await startWithWatch();
  const onClosed = vi.fn();
  const closed = server.close(gracefulShutdown(0)).then(onClosed);
  await once(session, 'goaway');
  output.write(Buffer.from('later'));
  expect(String(await once(watch, 'data'))).toBe('later');
  expect(onClosed).not.toHaveBeenCalled();
  watch.close();
  await closed;
});

it('with a grace period for watches, ends them at 200 a second or faster', async () => {
  const shutdown = gracefulShutdown(10_000);
  expect([shutdown.watchIntervalMs(100), shutdown.watchIntervalMs(10_000)]).toEqual([5, 1]);
  const { server, watch } = await startWithWatch();
  await Promise.all([server.close(shutdown), once(watch.resume(), 'end')]);
});
