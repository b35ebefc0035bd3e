import { WholeBody } from '@wherry/client';
import { seededRandom, VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { readExperiment } from '../experiments/read-experiment.ts';
import { Observations } from '../facts/observations.ts';
import { ApiLoad } from './api-load.ts';

const read = (step) => readExperiment('test', JSON.stringify({ title: 'test', steps: [{ name: 'a', ...step }] }));
const answer = (status, text) => ({ status, headers: {}, body: new WholeBody(Buffer.from(text)) });
const never = ({ signal }) => new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));

/** @param answers one for each request; the rest get none */
async function play(step, answers, forMs) {
  const clock = new VirtualClock();
  const observations = new Observations(clock);
  const [{ request }] = read({ clients: 1, request: '/things', ...step }).steps;
  const load = new ApiLoad({ name: 'a', request, clock, random: seededRandom(1), observations, isSimulated: false });
  const sent = [];
  const requests = [];
  const transport = {
    async request(asked) {
      requests.push(asked);
      sent.push(`${clock.monotonicMs()} ${asked.path.replace(/&allowWatchBookmarks=true|&timeoutSeconds=\d+/g, '')}`);
      return answers.shift() ?? never(asked);
    },
    close: async () => undefined,
  };
  await load.start(async () => transport);
  await clock.advance(forMs);
  await load.stop();
  return { sent, requests, tally: load.tally, facts: observations.all.map(({ fact }) => fact) };
}

test.each([
  '{"kind":"List","metadata":{"resourceVersion":"7"},"items":[{"metadata":{"resourceVersion":"3"}}]}',
  '{"items":[{"metadata":{"resourceVersion":"3"}}],"kind":"List","metadata":{"resourceVersion":"7"}}',
])('an informer resumes from its last event, and lists again after 410: %s', async (list) => {
  const event = '{"type":"ADDED","object":{"metadata":{"resourceVersion":"9"}}}\n';
  const expired = '{"type":"ERROR","object":{"code":410}}\n';
  const answers = [answer(200, list), answer(200, event), answer(200, expired)];
  const { sent, facts } = await play({ pattern: 'informer', retry: '2s' }, answers, 5_000);
  expect(sent).toEqual([
    '0 /things?resourceVersion=0',
    '0 /things?watch=true&resourceVersion=7',
    '0 /things?watch=true&resourceVersion=9',
    '2000 /things?resourceVersion=9',
  ]);
  expect(facts).toEqual(['a client listed again']);
});

test('a poller waits for its interval after a list, and for its retry after a timeout', async () => {
  const step = { pattern: 'poller', every: '10s', timeout: '3s', retry: '1s' };
  const { sent, tally, facts } = await play(step, [answer(200, '{"metadata":{"resourceVersion":"7"}}')], 15_000);
  expect(sent).toEqual([0, 10_000, 14_000].map((atMs) => `${atMs} /things?timeout=3000ms`));
  expect([tally.totals, tally.clientsThat(false)]).toEqual([{ served: 1, waitedMs: 3000, rejected: 0, failed: 1 }, 1]);
  expect(facts).toEqual(['a client timed out']);
});

test('clients write at their rate, whatever the answer, and no two writes are equal', async () => {
  const body = { metadata: { name: 'a-$n' }, data: { text: '$padding' } };
  const answers = [201, 500, 201, 201, 201, 201].map((status) => answer(status, '{}'));
  const { sent, requests, tally } = await play({ clients: 2, method: 'POST', body, padding: 2, rate: 4 }, answers, 600);
  expect(sent).toEqual([0, 0, 250, 250, 500, 500].map((atMs) => `${atMs} /things`));
  expect(requests.map((each) => JSON.parse(each.body))).toEqual(
    [1, 2, 3, 4, 5, 6].map((number) => ({ metadata: { name: `a-${number}` }, data: { text: 'x'.repeat(2048) } })),
  );
  expect(tally.totals).toMatchObject({ served: 5, failed: 1 });
});

test.each([
  [{ method: 'PATCH', body: {} }, 'application/merge-patch+json'],
  [{ method: 'PUT', body: {} }, 'application/json'],
  [{ method: 'DELETE' }, undefined],
])('a client with %j sends %s', async (step, type) => {
  const { requests } = await play({ request: '/things/a-$n', ...step }, [], 10);
  expect(requests).toMatchObject([{ method: step.method, path: '/things/a-1' }]);
  expect(requests[0].headers['content-type']).toBe(type);
});

test.each([
  [{ request: '/a', method: 'PUT' }, '"body" is needed for the method PUT'],
  [{ request: '/a', body: {} }, '"body" needs the "method" POST, PUT or PATCH'],
  [{ request: '/a', method: 'PUT', body: {}, padding: 1 }, '"padding" is of no use without $padding'],
  [{ request: '/a', pattern: 'informer', rate: 1 }, '"rate" is of no use for the pattern "informer"'],
  [{}, '"request" is needed for clients without a "pattern"'],
  [{ request: '/a', timeout: '1s' }, '"timeout" is of no use for clients without a "pattern"'],
  [{ pattern: 'poller', request: '/a' }, '"every" is needed for the pattern "poller"'],
  [{ pattern: 'heartbeat', name: 'My nodes' }, 'the nodes are named after this step'],
  [{ pattern: 'informer', request: '/a?watch=true' }, 'an informer sets "watch"'],
  [{ pattern: 'informer', request: '/a', retry: '0s' }, '"retry" must be at least 100ms'],
])('a step with %j is refused', (step, message) => {
  expect(() => read({ clients: 1, ...step })).toThrow(message);
});
