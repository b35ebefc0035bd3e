import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { Command } from 'commander';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { nodeMachine } from '../../machine/node-machine.ts';
import { proxyCommand } from './command.ts';

const folder = mkdtempSync(join(tmpdir(), 'wherry-proxy-'));
const api = createServer({ keepAliveTimeout: 0 }, async (message, response) =>
  response.end(`${message.method} ${message.url} ${message.headers.authorization} ${await text(message)}`),
);
new WebSocketServer({ server: api }).on('connection', (socket) => socket.on('message', (data) => socket.send(data)));
const stop = new AbortController();
let running: Promise<unknown>;
let address: string;

beforeAll(async () => {
  await once(api.listen(0, '127.0.0.1'), 'listening');
  const KUBECONFIG = join(folder, 'config');
  const cluster = `{name: c, cluster: {server: "http://127.0.0.1:${api.address().port}"}}`;
  writeFileSync(
    KUBECONFIG,
    `{current-context: c, clusters: [${cluster}], contexts: [{name: c, context: {cluster: c}}]}`,
  );
  const line = await new Promise((out, reject) => {
    const program = new Command();
    proxyCommand(program, {
      home: folder,
      environment: { KUBECONFIG },
      machine: nodeMachine,
      terminal: { out },
      signal: stop.signal,
    });
    running = program
      .parseAsync(['proxy', '--port=0', '--token=t', '--reject-methods=PUT'], { from: 'user' })
      .catch(reject);
  });
  address = /^Starting to serve on (127\.0\.0\.1:\d+)$/.exec(line)[1];
});
afterAll(async () => {
  stop.abort();
  await running;
  api.close();
  rmSync(folder, { recursive: true });
});

async function send(options, body) {
  const [response] = await once(request(`http://${address}`, options).end(body), 'response');
  return `${response.statusCode} ${await text(response)}`;
}

it('forwards requests with the credentials', async () => {
  expect(await send({ method: 'POST', path: '/api/v1/pods?a=b' }, 'pod')).toBe(
    '200 POST /api/v1/pods?a=b Bearer t pod',
  );
});

it.each([
  { headers: { host: 'localhost.example' } },
  { method: 'PUT' },
  { path: '/api/v1/namespaces/a/pods/b/exec' },
  { path: '/api/v1/namespaces/a/pods/b/%61ttach' },
  { path: '//api/v1/namespaces/a/pods/b/exec' },
  { path: '/api/v1/namespaces/a/pods/b/exec', headers: { connection: 'upgrade', upgrade: 'websocket' } },
])('rejects %j', async (options) => expect(await send(options)).toBe('403 Forbidden\n'));

it('forwards a WebSocket', async () => {
  const socket = new WebSocket(`ws://${address}/echo`);
  await once(socket, 'open');
  socket.send('hello');
  expect(String((await once(socket, 'message'))[0])).toBe('hello');
});
