import { timeout } from '@wherry/api';
import { silentLogger } from '@wherry/daemon';
import { expect, test, vi } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';
import { withErrorResponses } from './error-responses.ts';

test('a request that times out is logged with the phrase of kube-apiserver, and its late end is counted', async () => {
  const warn = vi.fn();
  const write = Promise.withResolvers();
  await using api = await startTestServer({ logger: { ...silentLogger, warn } });
  vi.spyOn(api.server.registry.storage, 'create').mockReturnValue(write.promise);
  const answer = await api.request('POST', '/api/v1/namespaces?timeout=1ms', { body: { metadata: { name: 'a' } } });
  expect(answer.status).toBe(504);
  expect(warn).toHaveBeenCalledWith(
    expect.objectContaining({ err: expect.stringContaining('http: Handler timeout') }),
    'Unhandled Error',
  );
  write.resolve({ done: false });
  const metrics = async () => (await api.request('GET', '/metrics')).text;
  await expect.poll(metrics).toContain('apiserver_request_post_timeout_total{source="rest-handler",status="error"} 1');
});

test('a request whose client leaves during a call of the store is logged with the phrase of kube-apiserver', async () => {
  const warn = vi.fn();
  const request = { method: 'GET', header: () => undefined };
  const call = { request, info: { path: '/api' }, query: new URLSearchParams(), signal: AbortSignal.abort() };
  const canceled = timeout('request did not complete within the allotted time: context canceled (read)');
  await withErrorResponses({ logger: { warn } }, call, () => Promise.reject(canceled));
  const err = 'apiserver received an error that is not an metav1.Status: context canceled';
  expect(warn.mock.calls).toEqual([[{ err, method: 'GET', path: '/api' }, 'Unhandled Error']]);
});
