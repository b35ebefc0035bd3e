import { createMetrics, VirtualClock } from '@wherry/daemon';
import { scrape } from '@wherry/daemon/testing';
import { describe, expect, it, test } from 'vitest';
import type { ApiRequest, ApiResponse, StreamOutput } from '../request/exchange.ts';
import { parseRequestInfo } from '../request/request-info.ts';
import { RequestMetrics } from './request-metrics.ts';

const pods = '/api/v1/namespaces/a/pods';
const ofPods = { group: '', version: 'v1', resource: 'pods', subresource: '', component: 'apiserver' };

/** A request that took 5 s, of which webhooks had 4. */
function asked(method: string, path: string, query = '') {
  const request = { method, query, header: () => 'application/apply-patch+yaml' } as unknown as ApiRequest;
  const info = parseRequestInfo(method, path, new URLSearchParams(query));
  const deprecation = { endpoints: 'gone some day', servicecidrs: 'old, unavailable in v1.37+; use v1' }[info.resource];
  return { info, request, deprecation, elapsedMs: () => 5_000, delayedMs: () => 4_000 };
}

const bytes: ApiResponse = { kind: 'bytes', status: 200, headers: {}, body: Buffer.alloc(1234) };
const open = new AbortController().signal;

/** The lines of a metric: labels → value. */
async function read(metrics: ReturnType<typeof createMetrics>, name: string) {
  const lines = (await metrics.registry.metrics()).split('\n').filter((line) => line.startsWith(`${name}{`));
  return lines.map((line) => ({
    labels: Object.fromEntries([...line.matchAll(/(\w+)="([^"]*)"/g)].map(([, label, value]) => [label, value])),
    value: Number(line.split(' ').at(-1)),
  }));
}

test.each([
  ['POST', pods, '', { ...ofPods, verb: 'POST', dry_run: '', scope: 'resource' }],
  ['GET', pods, '', { ...ofPods, verb: 'LIST', dry_run: '', scope: 'namespace' }],
  ['GET', pods, 'fieldSelector=metadata.name=x', { ...ofPods, verb: 'LIST', scope: 'namespace' }],
  ['PUT', `${pods}/x`, 'dryRun=All', { ...ofPods, verb: 'PUT', dry_run: 'All' }],
  ['PATCH', `${pods}/x`, '', { verb: 'APPLY' }],
  ['DELETE', pods, '', { ...ofPods, verb: 'DELETE', dry_run: '', scope: 'namespace' }],
  ['GET', `${pods}/x/log`, '', { verb: 'CONNECT' }],
  ['GET', '/healthz', '', { subresource: '/healthz', scope: '', component: '' }],
])('%s %s has upstream’s labels', async (method, path, query, labels) => {
  const metrics = createMetrics();
  new RequestMetrics(metrics, new VirtualClock()).observe(asked(method, path, query), bytes, open);
  expect(await read(metrics, 'apiserver_request_total')).toMatchObject([
    { labels: { ...labels, code: '200' }, value: 1 },
  ]);
});

describe('a completed request', () => {
  it('records its size, and its duration without webhooks', async () => {
    const metrics = createMetrics();
    const requests = new RequestMetrics(metrics, new VirtualClock());
    requests.observe(asked('GET', `${pods}/x`), bytes, open);
    requests.observe(asked('PUT', `${pods}/x`), bytes, open);
    requests.observe(asked('PUT', `${pods}/x`, 'dryRun=All'), bytes, open);
    expect(await read(metrics, 'apiserver_response_sizes_sum')).toMatchObject([
      { labels: { verb: 'GET' }, value: 1234 },
    ]);
    expect(await read(metrics, 'apiserver_request_duration_seconds_sum')).toMatchObject([
      { labels: { verb: 'GET' }, value: 5 },
      { labels: { verb: 'PUT', dry_run: '' }, value: 5 },
      { labels: { verb: 'PUT', dry_run: 'All' }, value: 5 },
    ]);
    expect(await read(metrics, 'apiserver_request_sli_duration_seconds_sum')).toMatchObject([
      { labels: { verb: 'GET' }, value: 1 },
      { labels: { verb: 'PUT' }, value: 2 },
    ]);
  });

  it('reports deprecated APIs', async () => {
    const metrics = createMetrics();
    const observed = new RequestMetrics(metrics, new VirtualClock());
    observed.observe(asked('GET', '/api/v1/endpoints'), bytes, open);
    observed.observe(asked('GET', '/apis/networking.k8s.io/v1beta1/servicecidrs'), bytes, open);
    expect(await read(metrics, 'apiserver_requested_deprecated_apis')).toEqual([
      { labels: { group: '', version: 'v1', resource: 'endpoints', subresource: '', removed_release: '' }, value: 1 },
      { labels: expect.objectContaining({ resource: 'servicecidrs', removed_release: '1.37' }), value: 1 },
    ]);
  });
});

it('a watch runs until its connection is closed, and counts then', async () => {
  const metrics = createMetrics();
  const connection = new AbortController();
  const written: number[] = [];
  const watch: ApiResponse = {
    kind: 'stream',
    status: 200,
    headers: {},
    run: (output) => output.write(Buffer.alloc(70)),
  };
  const answer = new RequestMetrics(metrics, new VirtualClock()).observe(
    asked('GET', pods, 'watch=1'),
    watch,
    connection.signal,
  );
  const output: StreamOutput = { write: (chunk) => written.push(chunk.length) > 0, end: () => {}, onDrain: () => {} };
  if (answer.kind === 'stream') {
    answer.run(output, connection.signal);
  }
  expect(written).toEqual([70]);
  const running = { labels: { ...ofPods, verb: 'WATCH', scope: 'namespace' }, value: 1 };
  expect(await read(metrics, 'apiserver_longrunning_requests')).toEqual([running]);
  expect(await read(metrics, 'apiserver_request_total')).toEqual([]);
  connection.abort();
  expect(await read(metrics, 'apiserver_longrunning_requests')).toEqual([{ ...running, value: 0 }]);
  expect(await read(metrics, 'apiserver_request_total')).toMatchObject([{ labels: { verb: 'WATCH' }, value: 1 }]);
  expect(await read(metrics, 'apiserver_response_sizes_sum')).toMatchObject([{ value: 70 }]);
});

it('reports the most requests that were in flight during the last second', async () => {
  const metrics = createMetrics();
  const clock = new VirtualClock();
  const requests = new RequestMetrics(metrics, clock);
  const ends = [true, true, true, false].map((isMutating) => requests.begin(isMutating));
  await clock.advance(10);
  for (const end of ends) {
    end();
  }
  const inFlightAfter = async (ms: number) => {
    await clock.advance(ms);
    const samples = await scrape(metrics);
    return ['mutating', 'readOnly'].map((kind) => samples[`apiserver_current_inflight_requests{request_kind=${kind}}`]);
  };
  expect(await inFlightAfter(0)).toEqual([0, 0]);
  expect(await inFlightAfter(1_000)).toEqual([3, 1]);
  expect(await inFlightAfter(1_000)).toEqual([0, 0]);
});

it('counts a request that it has terminated, with the code', async () => {
  const metrics = createMetrics();
  const { info, request } = asked('POST', pods);
  new RequestMetrics(metrics, new VirtualClock()).terminated(info, request, 429);
  expect(await read(metrics, 'apiserver_request_terminations_total')).toMatchObject([
    { labels: { ...ofPods, verb: 'POST', code: '429' }, value: 1 },
  ]);
});
