import { createServer } from 'node:http';
import { stallFreeClock } from '@wherry/daemon/testing';
import { expect, onTestFinished, test } from 'vitest';
import { Endpoint } from './endpoint.ts';

// Which failures are repeated was observed on kube-apiserver 1.34.3.
test.each([
  [400, {}, 1],
  [404, { 'retry-after': '0' }, 1],
  [429, {}, 5],
  [500, {}, 5],
  [502, {}, 5],
  [503, {}, 1],
  [503, { 'retry-after': '0' }, 5],
  [504, {}, 5],
])('the status %d with %j leads to %d calls', async (status, headers, expected) => {
  const urls = [];
  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    urls.push(request.url);
    response.writeHead(status, headers).end();
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => server.close().closeAllConnections());
  const endpoint = new Endpoint({ server: `http://127.0.0.1:${server.address().port}//review/` }, stallFreeClock);
  // A pause that Retry-After failed to replace would not fit into the timeout.
  const backoffMs = 'retry-after' in headers ? 60_000 : 1;
  await expect(endpoint.post('{}', { backoffMs })).rejects.toMatchObject({ code: status });
  expect(urls).toEqual(Array(expected).fill('/review?timeout=30s'));
});
