import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { connect } from 'node:http2';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { ensureTree, nodeCertificates } from '@wherry/pki';
import { expect, it, onTestFinished } from 'vitest';
import type { ApiResponse } from '../request/exchange.ts';
import { HttpServer } from './server.ts';

const folder = await mkdtemp(join(tmpdir(), 'apiserver-'));
await ensureTree(folder, nodeCertificates({ name: 'n', ipAddresses: ['127.0.0.1'] }), Date.now());
const read = (name: string) => readFile(join(folder, name), 'utf8');
const ca = await read('ca.crt');
const pair = { certificate: await read('nodes/n/kubelet.crt'), key: await read('nodes/n/kubelet.key') };
await rm(folder, { recursive: true });

/** More than the kernel's socket buffers hold. */
const body = Buffer.alloc(32 << 20);
const ok = { status: 200, headers: {} };
const answers = {
  list: { ...ok, kind: 'chunks', chunks: [body, body], compressible: true },
  watch: { ...ok, kind: 'stream', run: (output) => void output.write(body) },
  document: { ...ok, kind: 'bytes', body },
  log: { ...ok, kind: 'chunks', chunks: [body], compressible: false },
  silence: { ...ok, kind: 'stream', run: () => undefined },
} satisfies Record<string, ApiResponse>;

async function serving(answer: ApiResponse) {
  const clock = new VirtualClock();
  const gone = Promise.withResolvers<unknown>();
  const handle = async (_: unknown, signal: AbortSignal) => {
    signal.addEventListener('abort', gone.resolve);
    return answer;
  };
  const place = { host: '127.0.0.1', port: 0, authorities: { clients: ca }, onHandshakeError: () => undefined };
  const server = await HttpServer.listen({ ...pair, ...place, handle, clock, logger: silentLogger });
  const url = `https://127.0.0.1:${server.address.port}`;
  const session = connect(url, { ca });
  await once(session, 'remoteSettings');
  onTestFinished(() => {
    session.destroy();
    return server.close();
  });
  return { clock, url, session, gone: gone.promise };
}

it.each(['list', 'watch', 'document'] as const)('a %s that is not read for a minute is aborted', async (name) => {
  const { clock, session } = await serving(answers[name]);
  const stream = session.request();
  await once(stream, 'response');
  await clock.advance(60_000);
  await expect(stream.toArray()).rejects.toThrow('NGHTTP2_INTERNAL_ERROR');
});

it('also over HTTP/1.1', async () => {
  const { clock, url, gone } = await serving(answers.list);
  const [response] = await once(get(url, { ca }), 'response');
  await clock.advance(60_000);
  await gone;
  await expect(response.toArray()).rejects.toThrow('aborted');
});

it('a proxied response waits for its reader', async () => {
  const { clock, session } = await serving(answers.log);
  const stream = session.request();
  await once(stream, 'response');
  await clock.advance(600_000);
  expect(Buffer.concat(await stream.toArray())).toHaveLength(body.length);
});

it('a connection stays open during a watch, and closes when idle', async () => {
  const { clock, session, gone } = await serving(answers.silence);
  const watch = session.request();
  await once(watch, 'response');
  await clock.advance(600_000);
  await new Promise((resolve) => session.ping(resolve));
  expect(session.closed).toBe(false);
  watch.close();
  await gone;
  await Promise.all([once(session, 'goaway'), clock.advance(180_000)]);
});
