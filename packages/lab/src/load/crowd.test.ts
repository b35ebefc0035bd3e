import type { ApiRequest, Transport } from '@wherry/client';
import { systemClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { Crowd } from './crowd.ts';

test('a crowd repeats its request and counts responses by status', async () => {
  const seen: ApiRequest[] = [];
  let closed = false;
  const transport: Transport = {
    async request(request) {
      seen.push(request);
      if (seen.length === 2) throw new Error('no connection');
      await systemClock.sleep(1, request.signal);
      return { status: seen.length % 7 === 0 ? 429 : 200, headers: {}, body: (async function* () {})() };
    },
    async close() {
      closed = true;
    },
  };
  const crowd = new Crowd(transport, { clients: 3, path: '/version', slowly: false }, systemClock);
  expect(crowd.summary).toBe('no answer yet');
  crowd.start();
  await expect.poll(() => Math.min(crowd.answered(200), crowd.answered(429))).toBeGreaterThan(0);
  await crowd.stop();
  expect(closed).toBe(true);
  expect(crowd.summary).toMatch(/^200: \d+, 429: \d+$/);
  const asked = seen.length;
  await systemClock.sleep(20);
  expect(seen).toHaveLength(asked);
  expect(seen[0]).toMatchObject({ method: 'GET', path: '/version', headers: { 'impersonate-user': 'lab-crowd' } });
});
