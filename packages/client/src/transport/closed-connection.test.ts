import { once } from 'node:events';
import { createServer } from 'node:https';
import { expect, it, onTestFinished } from 'vitest';
import { selfSigned } from '../testing/self-signed.ts';
import { commandTransport } from './command-transport.ts';
import { undiciTransport } from './undici-transport.ts';

it.each([
  ['a daemon', 'GET', 200, undiciTransport],
  ['a daemon', 'POST', 'failed', undiciTransport],
  ['a command', 'GET', 200, commandTransport],
])('%s whose %s finds its kept connection closed: %s', async (_, method, outcome, transportOf) => {
  const used = new Set();
  const server = createServer(await selfSigned(), ({ socket }, response) => {
    if (used.has(socket)) {
      socket.destroy();
    } else {
      response.end();
    }
    used.add(socket);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const address = `https://127.0.0.1:${server.address().port}`;
  const transport = transportOf({ server: address, insecureSkipTlsVerify: true, connectionsMax: 1 });
  onTestFinished(() => transport.close());
  const send = () =>
    transport.request({ method, path: '/', whole: true }).then(
      ({ status }) => status,
      () => 'failed',
    );
  expect([await send(), await send()]).toEqual([200, outcome]);
});
