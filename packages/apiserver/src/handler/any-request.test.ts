import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { anyRequest } from '../testing/arbitrary-requests.ts';
import { startTestServer } from '../testing/test-server.ts';

const RUNS = 1_500;

/** The mistakes of a client that upstream answers with 500. */
const UPSTREAM_500 = [
  'resourceVersion should not be set',
  'failed to create typed patch object',
  'failed to create typed live object',
  'unable to convert unstructured object',
  'unknown patch type',
  'does not contain declared merge key',
  'list element types are not identical',
  ', but received a ',
];

/** A bug shows as a 500, a missing response, or a JSON response that does not parse. */
it('no generated request causes an internal error', async () => {
  await using api = await startTestServer();
  await fc.assert(
    fc.property(anyRequest, async ({ method, target, options }) => {
      const response = await api.handle(method, target, options);
      if (response.kind === 'stream') {
        const ended = AbortSignal.abort();
        response.run({ write: () => true, end: () => {}, onDrain: () => {} }, ended);
        return;
      }
      const text = response.kind === 'bytes' ? Buffer.from(response.body).toString() : '';
      if (!UPSTREAM_500.some((words) => text.includes(words))) {
        expect(response.status, text).not.toBe(500);
      }
      if (response.kind === 'bytes' && response.headers['content-type'] === 'application/json') {
        JSON.parse(text);
      }
    }),
    { numRuns: RUNS },
  );
  expect((await api.request('GET', '/api/v1/namespaces/default')).status).toBe(200);
});
