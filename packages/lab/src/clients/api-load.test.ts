import type { ApiRequest, Transport } from '@wherry/client';
import { systemClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { ApiLoad } from './api-load.ts';

test('a load repeats its request and counts responses by status', async () => {
  const seen: ApiRequest[] = [];
  let closed = false;
  const transport: Transport = {
    async request(request) {
      seen.push(request);
      if (seen.length === 2) {
        throw new Error('no connection');
      }
      await systemClock.sleep(1, request.signal);
      return { status: seen.length % 7 === 0 ? 429 : 200, headers: {}, body: (async function* () {})() };
    },
    async close() {
      closed = true;
    },
  };
  const load = new ApiLoad({ request: { clients: 3, path: '/version', slowRead: false }, clock: systemClock });
  const { tally } = load;
  expect(tally.summary).toBe('no answer yet');
  await load.start(async () => transport);
  await expect.poll(() => Math.min(tally.answered(200), tally.answered(429))).toBeGreaterThan(0);
  await load.stop();
  expect(closed).toBe(true);
  expect(tally.summary).toMatch(/^200: \d+, 429: \d+$/);
  expect(tally.outcomes.filter(({ tookMs }) => tookMs === undefined)).toHaveLength(tally.answered(429) + 1);
  const asked = seen.length;
  await systemClock.sleep(20);
  expect(seen).toHaveLength(asked);
  expect(seen[0]).toMatchObject({ method: 'GET', path: '/version', headers: { 'impersonate-user': 'lab-crowd' } });
});
