import { silentLogger } from '@wherry/daemon';
import { expect, test, vi } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';

test('a request that times out is logged with the phrase of kube-apiserver', async () => {
  const warn = vi.fn();
  await using api = await startTestServer({ logger: { ...silentLogger, warn } });
  vi.spyOn(api.server.registry.storage, 'create').mockReturnValue(new Promise(() => undefined));
  const answer = await api.request('POST', '/api/v1/namespaces?timeout=1ms', { body: { metadata: { name: 'a' } } });
  expect(answer.status).toBe(504);
  expect(warn).toHaveBeenCalledWith(expect.anything(), expect.stringContaining('http: Handler timeout'));
});
