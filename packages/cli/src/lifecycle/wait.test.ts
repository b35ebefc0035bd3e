import { once } from 'node:events';
import { VirtualClock } from '@wherry/daemon';
import { expect, test, vi } from 'vitest';
import { clusterLayout } from '../state/layout.ts';
import { waitForApi } from './wait.ts';

test('a request that gets no response ends at the time limit', async () => {
  const clock = new VirtualClock();
  const context = { clock, signal: new AbortController().signal, environment: { WHERRY_TIMEOUT: '10s' } };
  const client = {
    async raw({ signal }) {
      await once(signal, 'abort');
      throw signal.reason;
    },
  };
  const failed = vi.fn();
  waitForApi(context, clusterLayout('/nonexistent', 'test'), client).catch(failed);

  await clock.advance(9_999);
  expect(failed).not.toHaveBeenCalled();
  await clock.advance(1);
  expect(failed.mock.lastCall?.[0].message).toBe('Waited 10 s (--timeout) for the API server: No answer in 10000 ms');
});
