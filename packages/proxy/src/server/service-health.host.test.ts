import { createServer } from 'node:net';
import { silentLogger } from '@wherry/daemon';
import { afterEach, expect, it } from 'vitest';
import { ServiceHealth } from './service-health.ts';

let healthy = true;
const health = new ServiceHealth(() => healthy, silentLogger);
afterEach(() => health.close());

it('reports the number of local endpoints, and closes the port when its Service is deleted', async () => {
  const port = await freePort();
  const tell = (IPv4: number, IPv6 = 0) =>
    health.update('a/b', { port, namespace: 'a', name: 'b', localEndpoints: { IPv4, IPv6 } });
  const ask = (host = '127.0.0.1') => fetch(`http://${host}:${port}/healthz`, { headers: { connection: 'close' } });
  tell(2);
  const answer = await ask();
  expect(answer.status).toBe(200);
  expect(answer.headers.get('x-load-balancing-endpoint-weight')).toBe('2');
  expect(await answer.json()).toEqual({
    service: { namespace: 'a', name: 'b' },
    localEndpoints: 2,
    serviceProxyHealthy: true,
  });
  healthy = false;
  expect((await ask()).status).toBe(503);
  healthy = true;
  tell(0, 1);
  expect((await ask()).status).toBe(503);
  expect((await ask('[::1]')).status).toBe(200);
  health.update('a/b', undefined);
  await expect(ask()).rejects.toThrow();
});

function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, () => {
      const address = server.address();
      const port = typeof address === 'object' && address !== null ? address.port : 0;
      server.close(() => resolve(port));
    });
  });
}
