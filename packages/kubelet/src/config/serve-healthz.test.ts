import { once } from 'node:events';
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createMetrics, Health, startOpsServer } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { serveHealthz } from './serve-healthz.ts';

it('serves health and no metrics, on its port and on a private socket', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-healthz-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const socketPath = join(folder, 'healthz.sock');
  const host = '127.0.0.1';
  const free = await startOpsServer({ host, port: 0, health: new Health(), metrics: undefined });
  await free.close();
  const { port } = free.address;
  const flags = { 'healthz-bind-address': host, 'healthz-port': port, 'healthz-socket': socketPath };
  await serveHealthz(flags, new Health(), { metrics: createMetrics(), scope: { onClose: onTestFinished } });

  for (const listener of [{ host, port }, { socketPath }]) {
    const statuses = [];
    for (const path of ['/healthz', '/metrics', '/metrics/slis']) {
      const [response] = await once(get({ ...listener, path, agent: false }), 'response');
      statuses.push(response.resume().statusCode);
    }
    expect(statuses).toEqual([200, 404, 404]);
  }
  expect((await stat(socketPath)).mode & 0o777).toBe(0o600);
});
