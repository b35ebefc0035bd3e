import { silentLogger, systemClock } from '@wherry/daemon';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';
import { createApp } from './app.ts';
import { ResponseSender } from './streams.ts';

let api: TestServer;
let app: ReturnType<typeof createApp>;

beforeAll(async () => {
  api = await startTestServer({ tokenFile: 'root,root,1,system:masters\nguest,guest,2' });
  const sender = new ResponseSender(systemClock);
  app = createApp({ handle: api.server.handle, sender, logger: silentLogger });
  // Marks the responses that fastify sends itself.
  app.addHook('onSend', async (_request, reply) => void reply.header('x-sent-by', 'fastify'));
});

afterAll(async () => {
  await app.close();
  await api[Symbol.asyncDispose]();
});

it.each([
  ['GET', '/healthz', '', 200, 'fastify'],
  ['GET', '/readyz?verbose', '', 200, 'fastify'],
  ['GET', '/livez/no-such-check', 'root', 404, 'fastify'],
  ['GET', '/version', '', 200, 'fastify'],
  ['GET', '/metrics', '', 401, 'fastify'],
  ['GET', '/metrics', 'guest', 403, 'fastify'],
  ['GET', '/metrics/slis', 'root', 200, 'fastify'],
  ['GET', '/openid/v1/jwks', 'root', 200, 'fastify'],
  ['POST', '/version', 'root', 405, undefined],
  ['GET', '/api/v1/namespaces/default', 'root', 200, undefined],
  ['GET', '/api/v1/namespaces/%zz', 'root', 400, undefined],
] as const)('answers %s %s with token %j as the handler chain does', async (method, url, token, status, sentBy) => {
  const headers = { 'audit-id': 'id', 'user-agent': 'test', ...(token && { authorization: `Bearer ${token}` }) };
  const expected = await api.request(method, url, { user: null, headers });
  const response = await app.inject({ method, url, headers });
  expect([response.statusCode, response.headers['x-sent-by']]).toEqual([status, sentBy]);
  expect(response.headers).toMatchObject(expected.headers);
  expect(response.body).toBe(expected.text);
});
