import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { dataHead, FrameReader, HeaderReader, reset, synReply } from '@wherry/daemon/spdy';
import { stallFreeClock } from '@wherry/daemon/testing';
import { afterEach, expect, it } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { Http1Request } from '../transport/http1.ts';
import { Dialer } from './dialer.ts';
import { spdyTranslation } from './spdy-translation.ts';
import { upgradeTo } from './upgrade.ts';

type Upgraded = (message: IncomingMessage, socket: Duplex, head: Buffer) => void;

const servers: Server[] = [];
const sockets: Duplex[] = [];
const failures: unknown[] = [];
afterEach(() => {
  for (const socket of sockets.splice(0)) {
    socket.destroy();
  }
  for (const server of servers.splice(0)) {
    server.close();
  }
  failures.length = 0;
});

async function listening(upgraded: Upgraded): Promise<number> {
  const server = createServer().on('upgrade', upgraded).listen(0, '127.0.0.1');
  server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined)));
  servers.push(server);
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

/** The address of an API server in front of the kubelet. */
async function inFrontOf(kubelet: Upgraded, kind: 'exec' | 'portforward', path: string): Promise<number> {
  const port = await listening(kubelet);
  return listening((message, socket, head) => {
    // The server's own sockets have TLS.
    Object.assign(socket, { getPeerCertificate: () => ({}) });
    const request = new Http1Request(message);
    const target = { host: '127.0.0.1', port, path, tls: undefined, translation: spdyTranslation(request, kind, path) };
    upgradeTo(request, target, new Dialer(undefined), stallFreeClock, (error) => failures.push(error)).join(
      socket,
      head,
    );
  });
}

/** Like the official kubelet, it refuses the newer WebSocket protocols. */
const spdyOnly =
  (protocol: string, serve: (socket: Duplex) => unknown): Upgraded =>
  ({ headers }, socket) => {
    if (headers.upgrade !== 'SPDY/3.1' || headers['x-stream-protocol-version'] !== protocol) {
      socket.end('HTTP/1.1 403 Forbidden\r\nContent-Length: 2\r\n\r\nno');
      return;
    }
    socket.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n\r\n');
    void serve(socket);
  };

/**
 * Copies stdin to stdout. When stdin ends, it reports its streams and terminal sizes as the status, and resets all
 * streams.
 */
async function cat(socket: Duplex): Promise<void> {
  const frames = new FrameReader();
  const headers = new HeaderReader();
  const ids = new Map<string, number>();
  const send = (name: string, bytes: Buffer) =>
    socket.write(Buffer.concat([dataHead(ids.get(name) ?? 0, bytes.length, false), bytes]));
  let sizes = '';
  for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
    for (const frame of frames.push(chunk)) {
      if (frame.kind === 'synStream') {
        ids.set((await headers.read(frame.headers)).get('streamtype') ?? '', frame.streamId);
        socket.write(synReply(frame.streamId, Buffer.alloc(0)));
      }
      if (frame.kind !== 'data') {
        continue;
      }
      if (frame.streamId === ids.get('resize')) {
        sizes += frame.payload;
      } else {
        send('stdout', frame.payload);
      }
      if (!frame.fin) {
        continue;
      }
      send('error', Buffer.from(`${[...ids.keys()]} ${sizes}`));
      socket.end(Buffer.concat([...ids.values()].map((id) => reset(id, 'cancel'))));
      return headers.close();
    }
  }
}

/** Sends the messages, and resolves with the data of each channel once the server has closed. */
async function exec(kubelet: Upgraded, query: string, ...messages: Buffer[]) {
  const port = await inFrontOf(kubelet, 'exec', `/exec/n/p/c?${query}`);
  const client = new WebSocket(`ws://127.0.0.1:${port}`, ['v5.channel.k8s.io', 'v4.channel.k8s.io']);
  const channels: string[] = [];
  client.on('open', () => messages.map((message) => client.send(message)));
  client.on('message', (data: Buffer) => {
    channels[data[0] ?? 0] = (channels[data[0] ?? 0] ?? '') + data.subarray(1);
  });
  const [code] = await once(client, 'close');
  return { protocol: client.protocol, code, stdout: channels[1], status: channels[3] };
}

const END_OF_STDIN = Buffer.of(255, 0);

it('carries stdin, its end, stdout and the status of a command', async () => {
  const text = 'x'.repeat(3 << 20);
  const kubelet = spdyOnly('v4.channel.k8s.io', cat);
  const seen = await exec(kubelet, 'input=1&output=1&error=1', Buffer.from(`\0${text}`), END_OF_STDIN);
  expect({ ...seen, stdout: seen.stdout === text }).toEqual({
    protocol: 'v5.channel.k8s.io',
    code: 1000,
    stdout: true,
    status: 'error,stdin,stdout,stderr ',
  });
  expect(failures).toEqual([]);
});

it('carries the sizes of a terminal, which has no stderr', async () => {
  const size = '{"Width":80,"Height":24}';
  const kubelet = spdyOnly('v4.channel.k8s.io', cat);
  const { status } = await exec(kubelet, 'input=1&output=1&error=1&tty=1', Buffer.from(`\x04${size}`), END_OF_STDIN);
  expect(status).toBe(`error,stdin,stdout,resize ${size}\n`);
});

it('reports a kubelet that disconnects without a status as a failure', async () => {
  const kubelet = spdyOnly('v4.channel.k8s.io', (socket) => socket.once('data', () => socket.end()));
  expect(JSON.parse((await exec(kubelet, 'output=1')).status ?? '')).toMatchObject({ status: 'Failure', code: 500 });
});

it('passes on the refusal of a kubelet that supports neither protocol', async () => {
  await expect(exec(spdyOnly('other', cat), 'output=1')).rejects.toThrow('Unexpected server response: 403');
});

it('proxies the WebSocket to a kubelet that supports it, and offers it no older protocol', async () => {
  const server = new WebSocketServer({ noServer: true });
  const kubelet: Upgraded = (message, socket, head) =>
    server.handleUpgrade(message, socket, head, (client) => {
      client.send(`\x01${message.headers['sec-websocket-protocol']}`);
      client.close();
    });
  expect((await exec(kubelet, 'output=1')).stdout).toBe('v5.channel.k8s.io');
});

it('unwraps the SPDY that kubectl port-forward sends inside a WebSocket', async () => {
  const left = Promise.withResolvers<void>();
  const kubelet = spdyOnly('portforward.k8s.io', (socket) => socket.on('end', left.resolve).pipe(socket));
  const port = await inFrontOf(kubelet, 'portforward', '/portForward/n/p');
  const protocol = 'SPDY/3.1+portforward.k8s.io';
  const client = new WebSocket(`ws://127.0.0.1:${port}`, { headers: { 'sec-websocket-protocol': protocol } });
  let agreed: unknown;
  client.on('upgrade', ({ headers }) => {
    // The library would refuse the name.
    agreed = headers['sec-websocket-protocol'];
    delete headers['sec-websocket-protocol'];
  });
  await once(client, 'open');
  client.send(Buffer.from('frames'));
  expect([agreed, String((await once(client, 'message'))[0])]).toEqual([protocol, 'frames']);
  client.terminate();
  await left.promise;
});
