import type { Event } from '@wherry/api';
import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { ApiClient } from '../api/api-client.ts';
import { json, ScriptedTransport } from '../testing/scripted-transport.ts';
import { SeriesRecorder } from './series-recorder.ts';

const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web', namespace: 'shop', uid: 'u1' } } as const;
const news = { type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', message: 'no room' } as const;

let clock: VirtualClock;
let scope: Scope;
let transport: ScriptedTransport;
let recorder: SeriesRecorder;
const sent = (method: string) =>
  transport.requests
    .filter((request) => request.method === method)
    .map(({ body }) => JSON.parse(String(body)) as Event);

beforeEach(() => {
  clock = new VirtualClock();
  scope = new Scope('test', silentLogger);
  transport = new ScriptedTransport(({ body }) => json(JSON.parse(String(body))));
  const client = new ApiClient(transport);
  recorder = new SeriesRecorder({
    client,
    clock,
    logger: silentLogger,
    scope,
    component: 'default-scheduler',
    host: 'h',
  });
});
afterEach(() => scope.close());

it('records the reporter, action, time and related object', async () => {
  recorder.event(pod, { ...news, related: { ...pod, metadata: { ...pod.metadata, name: 'other' } } });
  await clock.advance(1);
  expect(sent('POST')[0]).toMatchObject({
    involvedObject: { kind: 'Pod', name: 'web', namespace: 'shop', uid: 'u1' },
    related: { name: 'other' },
    eventTime: expect.stringMatching(/\.\d{6}Z$/),
    action: 'Scheduling',
    reportingComponent: 'default-scheduler',
    reportingInstance: 'default-scheduler-h',
  });
  expect(sent('POST')[0]?.count).toBeUndefined();
});

it('turns repetitions into a series, and writes its count when it finishes', async () => {
  for (let turn = 0; turn < 20; turn++) {
    recorder.event(pod, news);
    await clock.advance(1_000);
  }
  expect(sent('POST')).toHaveLength(1);
  expect(sent('PATCH').map(({ series }) => series?.count)).toEqual([2]);
  await clock.advance(13 * 60_000);
  expect(sent('PATCH').map(({ series }) => series?.count)).toEqual([2, 20]);
  recorder.event(pod, news);
  recorder.event(pod, { ...news, message: 'still no room' });
  await clock.advance(1);
  expect(sent('POST')).toHaveLength(3);
});

it('writes every event of a burst, several at once, and a series only after its event', async () => {
  const stored = new Set();
  const early = [];
  let running = 0;
  let runningMax = 0;
  transport = new ScriptedTransport(async ({ method, path, body }) => {
    if (method === 'PATCH' && !stored.has(path.split('/').at(-1))) {
      early.push(path);
    }
    runningMax = Math.max(runningMax, ++running);
    await clock.sleep(10);
    running--;
    if (method === 'POST') {
      stored.add(JSON.parse(body).metadata.name);
    }
    return json({});
  });
  recorder = new SeriesRecorder({
    client: new ApiClient(transport),
    clock,
    logger: silentLogger,
    scope,
    component: 's',
  });
  for (let index = 0; index < 1_100; index++) {
    for (const _ of [1, 2]) {
      recorder.event({ ...pod, metadata: { name: `p${index}` } }, news);
    }
  }
  await clock.advance(60_000);
  expect([stored.size, sent('PATCH').length, runningMax > 1, early]).toEqual([1_100, 1_100, true, []]);
});

it('tries an event twelve times, 10 to 12.5 s apart, and lets later ones pass', async () => {
  const sentAtMs: number[] = [];
  transport = new ScriptedTransport(({ body }) => {
    if (!String(body).includes('no room')) {
      return json({});
    }
    sentAtMs.push(clock.monotonicMs());
    return undefined;
  });
  const random = { next: () => 0.5 };
  const client = new ApiClient(transport);
  recorder = new SeriesRecorder({ client, clock, random, logger: silentLogger, scope, component: 's' });
  recorder.event(pod, news);
  recorder.event(pod, { ...news, message: 'later' });
  await clock.advance(1);
  expect(sent('POST')).toHaveLength(2);
  await clock.advance(300_000);
  expect(sentAtMs).toEqual(Array.from({ length: 12 }, (_, attempt) => attempt * 11_250));
});
