import { createHash } from 'node:crypto';
import { systemClock } from '@wherry/daemon';
import { expect, test, vi } from 'vitest';
import { Monitor } from '../monitor/monitor.ts';
import { consoleServer } from './console-server.ts';

const host = '127.0.0.1:4000';
const kill = { kind: 'kill', targets: ['store-1'], for: '10s' };

function setUp() {
  const cluster = {
    faults: { listed: () => [], begin: vi.fn(async () => undefined) },
    experiments: () => [
      { name: 'small', lacks: [] },
      { name: 'draining', lacks: [], needsOwnCluster: true },
      { name: 'large', lacks: ['--stores 3'] },
    ],
    runExperiment: vi.fn(async () => ({ verdict: 'passed', report: '<script>draw()</script>' })),
  };
  const app = consoleServer('secret', new Monitor(cluster, cluster, {}, systemClock), { script: '', style: '' });
  const send = (url, headers = {}, payload = undefined) =>
    app.inject({ method: payload === undefined ? 'GET' : 'POST', url, headers: { host, ...headers }, payload });
  return { cluster, send };
}

test.each([{}, { origin: `http://${host}` }, { host: 'localhost:9', origin: 'http://localhost:9' }])(
  'makes a fault for a request with the token and %j',
  async (headers) => {
    const { cluster, send } = setUp();
    expect((await send('/secret/api/fault', headers, kill)).statusCode).toBe(200);
    expect(cluster.faults.begin).toHaveBeenCalledWith(
      { kind: 'kill', targets: ['store-1'], forMs: 10_000 },
      { bound: true },
    );
  },
);

test.each([
  ['no token', '', {}],
  ['a wrong token', '/secreT', {}],
  ['a token with a suffix', '/secret2', {}],
  ['a foreign Host', '/secret', { host: 'example.com:4000' }],
  ['a Host that only begins as loopback', '/secret', { host: '127.0.0.1.example.com' }],
  ['a foreign Origin', '/secret', { origin: 'https://example.com' }],
  ['the Origin of another port', '/secret', { origin: 'http://127.0.0.1:4001' }],
  ['an opaque Origin', '/secret', { origin: 'null' }],
])('refuses %s on every route', async (_, prefix, headers) => {
  const { cluster, send } = setUp();
  for (const path of ['/', '/page.js', '/report', '/api/view', '/api/fault']) {
    const { statusCode, body } = await send(prefix + path, headers, path === '/api/fault' ? kill : undefined);
    expect([path, statusCode, body.includes('secret')]).toEqual([path, 403, false]);
  }
  expect(cluster.faults.begin).not.toHaveBeenCalled();
});

test.each([
  [415, 'fault', JSON.stringify(kill), { 'content-type': 'text/plain' }],
  [400, 'fault', { kind: 'kill' }],
  [413, 'fault', { ...kill, padding: 'x'.repeat(20_000) }],
  [400, 'delete', { key: 'nodes//node-1', force: true }],
  [400, 'view?revision=soon'],
  [404, 'fault'],
  [404, 'object?key=pods/default/none'],
  [404, 'run', { name: '/tmp/mine.yaml', here: true }],
  [409, 'run', { name: 'draining', here: true }],
  [409, 'run', { name: 'large', here: true }],
])('answers %i to a bad request for %s', async (status, path, payload, headers) => {
  const { cluster, send } = setUp();
  const response = await send(`/secret/api/${path}`, headers, payload);
  expect([response.statusCode, typeof response.json().message]).toEqual([status, 'string']);
  expect([...cluster.faults.begin.mock.calls, ...cluster.runExperiment.mock.calls]).toEqual([]);
});

test('lets the page load only its own files, and keeps the token out of Referer', async () => {
  const { send } = setUp();
  const { headers } = await send('/secret/');
  expect(headers['content-security-policy']).toMatch(
    /^default-src 'none';.*frame-ancestors 'none'; script-src 'self';/,
  );
  expect(headers['content-security-policy']).not.toContain('unsafe');
  expect(headers['referrer-policy']).toBe('no-referrer');
  expect((await send('/secret')).headers.location).toBe('/secret/');
});

test('serves a report in a sandbox, with the hashes of its scripts', async () => {
  const { send } = setUp();
  await send('/secret/api/run', {}, { name: 'small', here: true });
  const policy = (await send('/secret/report')).headers['content-security-policy'];
  expect(policy).toContain(`script-src 'sha256-${createHash('sha256').update('draw()').digest('base64')}';`);
  expect(policy).toMatch(/sandbox allow-scripts(?!.*allow-same-origin)/);
});
