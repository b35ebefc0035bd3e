import { createMetrics, Health, parseFlags, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { callerOf } from '../access/caller-of.ts';
import { ApiClient } from '../api/api-client.ts';
import { json, ScriptedTransport } from '../testing/scripted-transport.ts';
import { serveSecurePort } from './secure-port.ts';
import { securePortFlags } from './secure-port-flags.ts';

/** Every token but `bad` names a user, and the user `prometheus` may get /metrics. */
function review({ body }) {
  const { token, user, nonResourceAttributes: { verb, path } = {} } = JSON.parse(body).spec;
  const allowed = `${user} ${verb} ${path}` === 'prometheus get /metrics';
  return json({ status: { authenticated: token !== 'bad', user: { username: token }, allowed } }, 201);
}

async function serve(...args) {
  const served = [];
  const flags = { ...parseFlags(securePortFlags, args), 'bind-address': ['127.0.0.1', '10.0.0.1'], 'secure-port': 1 };
  const platform = {
    callerOf,
    connect: (path) =>
      new ApiClient(new ScriptedTransport((request) => (path === 'down' ? undefined : review(request)))),
    serveOps: async (options) => void served.push(options),
  };
  await serveSecurePort(
    flags,
    { clock: new VirtualClock(), metrics: createMetrics(), logger: silentLogger },
    platform,
    new Health(),
  );
  return served;
}

const request = (token, method = 'GET') => ({
  method,
  headers: token ? { authorization: `Bearer ${token}` } : {},
  headersDistinct: token ? { authorization: [`Bearer ${token}`] } : {},
});

it('listens on each address, and refuses nobody without --authorization-kubeconfig', async () => {
  const served = await serve();
  expect(served.map(({ host, refuse }) => [host, refuse])).toEqual([
    ['127.0.0.1', undefined],
    ['10.0.0.1', undefined],
  ]);
});

it.each([
  ['prometheus', 'GET', '/metrics', undefined],
  ['prometheus', 'POST', '/metrics', 403],
  ['prometheus', 'GET', '/metrics/slis', 403],
  ['ann', 'GET', '/metrics', 403],
  ['bad', 'GET', '/metrics', 401],
  ['', 'GET', '/metrics', 403],
  ['', 'GET', '/healthz', undefined],
  ['', 'GET', '/healthz/ping', 403],
])('answers the token "%s" on %s %s with %s', async (token, method, path, code) => {
  const [{ refuse }] = await serve('--authorization-kubeconfig=up');
  expect((await refuse(request(token, method), path))?.code).toBe(code);
});

it('allows nothing but the open paths while the API server is down', async () => {
  const [{ refuse }] = await serve('--authorization-kubeconfig=down', '--authorization-always-allow-paths=/livez/*');
  expect(await refuse(request(''), '/livez/ping')).toBeUndefined();
  await expect(refuse(request('prometheus'), '/metrics')).rejects.toThrow('Connection refused');
});
