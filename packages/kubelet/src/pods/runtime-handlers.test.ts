import type { Pod } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { FakeApi } from '../testing/fake-api.ts';
import { runtimeHandlers } from './runtime-handlers.ts';

it('a RuntimeClass that was missing is fetched again', async () => {
  const api = new FakeApi();
  const clock = new VirtualClock();
  const handlerOf = runtimeHandlers(new ApiClient(api), clock);
  const pod: Pod = { spec: { containers: [], runtimeClassName: 'fast' } };
  await expect(handlerOf(pod)).rejects.toThrow('RuntimeClass "fast" not found');
  await clock.advance(1);
  const metadata = { name: 'fast' };
  api.put('runtimeclasses', { apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', metadata, handler: 'crun' });
  expect(await handlerOf(pod)).toBe('crun');
});
