import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { systemClock } from '@wherry/daemon';
import { expect, onTestFinished, test } from 'vitest';
import { Traffic } from '../load/traffic.ts';
import { httpVisit } from './node-port.ts';

test('traffic counts errors and broken answers as failures, and forgets them after twenty good ones', async () => {
  // A stall of this process must not count as a fourth failure.
  const withoutTimeout = (visit) => () => visit(new AbortController().signal);
  const bad: RequestListener[] = [
    (_, response) => response.writeHead(503).end(),
    (request) => request.socket.destroy(),
    (_, response) => response.write('half', () => response.destroy()),
  ];
  const good: RequestListener = (_, response) => response.end('web-1');
  const server = createServer((request, response) => (bad.shift() ?? good)(request, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const traffic = new Traffic(
    withoutTimeout(httpVisit(() => `http://127.0.0.1:${(server.address() as AddressInfo).port}`)),
    systemClock,
  );
  onTestFinished(async () => {
    await traffic.stop();
    server.close();
  });
  await expect.poll(() => traffic.recentFailures).toBe(0);
  expect(traffic.visits.length).toBeGreaterThanOrEqual(23);
  expect(traffic.visits.filter(({ answer }) => answer !== 'web-1')).toHaveLength(3);
});
