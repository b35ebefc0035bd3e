import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, test } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { ChannelSocket } from './channel-socket.ts';
import { servePortForward } from './port-forward.ts';

/** What a client receives from a port that listens only on the pod's loopback. */
async function forwarded(port: number): Promise<readonly string[]> {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1' });
  const served = new Promise<void>((resolve, reject) => {
    server.on('connection', (socket) => {
      servePortForward(new ChannelSocket(socket, ''), [port], { addresses: ['127.0.0.2'], pid: process.pid }).then(
        resolve,
        reject,
      );
    });
  });
  await once(server, 'listening');
  const client = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const texts: string[] = [];
  client.on('message', (data: Buffer) => texts.push(`${data[0]} ${data.subarray(1)}`));
  client.on('open', () => client.send(Buffer.from('\0GET / HTTP/1.1\r\n\r\n')));
  await once(client, 'close');
  await served;
  server.close();
  return texts;
}

test('a closed port is reported on the error channel', async () => {
  const message = 'error forwarding port 1 to pod: connect ECONNREFUSED 127.0.0.1:1';
  expect(await forwarded(1)).toEqual(['0 \u0001\0', '1 \u0001\0', `1 ${message}`]);
});

test('a server on the loopback of the pod is reached, until it ends the connection', async () => {
  const server = createServer((socket) => socket.once('data', (data) => socket.end(`heard ${data}`)));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const texts = await forwarded((server.address() as AddressInfo).port);
  server.close();
  expect(texts.slice(2)).toEqual(['0 heard GET / HTTP/1.1\r\n\r\n']);
});
