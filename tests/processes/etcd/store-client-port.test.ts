import { once } from 'node:events';
import { request } from 'node:https';
import { connect as connectPlain } from 'node:net';
import { type ConnectionOptions, connect } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { EtcdClient } from '../../harness/etcd/client.ts';
import type { Message } from '../../harness/etcd/messages.ts';
import { Etcdctl } from '../../harness/etcdctl.ts';
import { eventually } from '../../harness/eventually.ts';
import { StoreProcesses } from '../../harness/store-processes.ts';

/** Tests the store's client port with other protocols, bad input and slow readers. */

/** Each value has 1 MiB. */
const VALUES = 25;

let store: StoreProcesses;
let etcd: EtcdClient;
let tls: ConnectionOptions;
let url: URL;

beforeAll(async () => {
  store = await StoreProcesses.make(1);
  store.start(0);
  tls = await store.tls();
  url = new URL(store.members[0]?.clientUrl ?? '');
  etcd = await EtcdClient.serving(url.href, tls);
});
afterAll(async () => {
  etcd.close();
  await store.close();
});

/** Sends an HTTP/1.1 request, as probes do. */
async function page(path: string, method = 'GET'): Promise<{ readonly status: number; readonly body: string }> {
  const asking = request(new URL(path, url), { ...tls, method });
  asking.end();
  const [response] = await once(asking, 'response');
  let body = '';
  for await (const chunk of response) {
    body += chunk;
  }
  return { status: response.statusCode, body };
}

async function residentMiB(): Promise<number> {
  const { body } = await page('/metrics');
  return Number(/^process_resident_memory_bytes (\S+)$/m.exec(body)?.[1]) / 2 ** 20;
}

/** Sends bytes and waits until the server closes the connection. */
async function sent(socket: ReturnType<typeof connectPlain>, bytes: Uint8Array | string): Promise<string> {
  let heard = '';
  socket.on('data', (chunk: Buffer) => {
    heard += chunk.toString('latin1');
  });
  socket.on('error', () => undefined);
  socket.write(bytes);
  if (!socket.closed) {
    await once(socket, 'close');
  }
  return heard;
}

describe('the client port', () => {
  it('serves health, version and metrics to HTTP-only clients', async () => {
    expect(await page('/health')).toEqual({ status: 200, body: '{"health":"true","reason":""}' });
    expect(JSON.parse((await page('/version')).body)).toMatchObject({ etcdcluster: '3.5.0' });
    expect(await residentMiB()).toBeGreaterThan(10);
    expect(await page('/v2/keys')).toMatchObject({ status: 404 });
    expect(await page('/', 'POST')).toEqual({
      status: 405,
      body: "This port speaks etcd's gRPC API, which needs HTTP/2\n",
    });
  });

  it.each<[string, readonly string[] | undefined]>([
    ['without TLS', undefined],
    ['in the framed protocol', ['wherry-store/1']],
    ['in HTTP/2', ['h2']],
    ['in HTTP/1', ['http/1.1']],
  ])('ends a connection that talks nonsense %s', async (_, protocols) => {
    const port = Number(url.port);
    const socket =
      protocols === undefined
        ? connectPlain(port, url.hostname)
        : connect({ ...tls, host: url.hostname, port, ALPNProtocols: [...protocols] });
    await sent(socket, Buffer.alloc(100, 'nonsense \xff\r\n', 'latin1'));
    expect((await etcd.call('KV/Put', { key: 'after', value: 'nonsense' })).code).toBe(0);
  });

  it('passes etcdctl’s data scale check', async () => {
    const ctl = await Etcdctl.of(store);
    const { stdout } = await ctl.run(['check', 'datascale', '--insecure-skip-tls-verify']);
    expect(stdout).toContain('PASS: Approximate system memory used');
  });

  it('buffers little for stalled readers, and does not block other clients', async () => {
    const slow = Array.from({ length: 6 }, () => {
      const client = new EtcdClient(url.href, tls);
      const call = client.open('Watch/Watch');
      call.send({ create: { key: 'slow/', rangeEnd: 'slow0' } });
      return { client, call };
    });
    for (const { call } of slow) {
      await eventually('it watches', () => expect(call.messages).toHaveLength(1));
    }
    for (const { call } of slow) {
      call.pause();
    }
    const before = await residentMiB();
    const value = 'x'.repeat(1 << 20);
    for (let i = 0; i < VALUES; i++) {
      expect((await etcd.call('KV/Put', { key: `slow/${i}`, value })).code).toBe(0);
    }
    // Allows for the values themselves, but not for the 150 MiB that six stalled readers have not read.
    expect((await residentMiB()) - before).toBeLessThan(110);
    for (const { client, call } of slow) {
      call.resume();
      const keys = () =>
        call.messages.flatMap(({ events = [] }) => (events as Message[]).map(({ kv }) => (kv as Message).key));
      await eventually('it has read all', () => expect(keys()).toHaveLength(VALUES));
      // The backlog arrives in chunks: one message would have to be buffered whole on both sides.
      expect(call.messages.length).toBeGreaterThan(10);
      expect(keys()).toEqual(Array.from({ length: VALUES }, (_, i) => `slow/${i}`));
      client.close();
    }
  });
});
