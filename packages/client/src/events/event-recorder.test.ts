import type { Event } from '@wherry/api';
import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ApiClient } from '../api/api-client.ts';
import { json, ScriptedTransport } from '../testing/scripted-transport.ts';
import { EventRecorder } from './event-recorder.ts';

const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web', namespace: 'shop', uid: 'u1' } } as const;

describe('EventRecorder', () => {
  let clock: VirtualClock;
  let scope: Scope;
  let recorder: EventRecorder;
  let transport: ScriptedTransport;
  const sent = (method: string) =>
    transport.requests
      .filter((request) => request.method === method)
      .map(({ body }) => JSON.parse(String(body)) as Event);

  beforeEach(() => {
    clock = new VirtualClock();
    scope = new Scope('test', silentLogger);
    transport = new ScriptedTransport(({ body }) => json(JSON.parse(String(body))));
    recorder = new EventRecorder({
      client: new ApiClient(transport),
      clock,
      logger: silentLogger,
      scope,
      component: 'kubelet',
      host: 'node-1',
    });
  });
  afterEach(() => scope.close());

  it.each([
    ['tries an event twelve times, 10 s apart, while nothing answers', undefined, [1, 2, 12]],
    ['does not repeat an event that the server has refused', json({ kind: 'Status', code: 403 }, 403), [1, 1, 1]],
  ])('%s', async (_, answer, expected) => {
    transport = new ScriptedTransport(() => answer);
    recorder = new EventRecorder({
      client: new ApiClient(transport),
      clock,
      logger: silentLogger,
      scope,
      component: 'a',
    });
    recorder.event(pod, 'Normal', 'Started', 'Started container web');
    const counts = [];
    for (const ms of [9_000, 2_000, 600_000]) {
      await clock.advance(ms);
      counts.push(sent('POST').length);
    }
    expect(counts).toEqual(expected);
  });

  it('writes an event about an object, in its namespace', async () => {
    recorder.event(pod, 'Normal', 'Started', 'Started container web');
    await clock.advance(1);
    expect(transport.requests[0]?.path).toBe('/api/v1/namespaces/shop/events');
    expect(sent('POST')[0]).toMatchObject({
      involvedObject: { kind: 'Pod', name: 'web', namespace: 'shop', uid: 'u1' },
      reason: 'Started',
      type: 'Normal',
      count: 1,
      source: { component: 'kubelet', host: 'node-1' },
    });
  });

  it('raises the count of a repeated event instead of writing another', async () => {
    for (let i = 0; i < 3; i++) {
      recorder.event(pod, 'Warning', 'BackOff', 'Back-off restarting failed container');
    }
    await clock.advance(1);
    expect(sent('POST')).toHaveLength(1);
    expect(sent('PATCH').map(({ count }) => count)).toEqual([2, 3]);
  });

  it('waits a random part of 10 s before the second attempt, and 10 s before the others', async () => {
    const sentAtMs: number[] = [];
    const client = new ApiClient(new ScriptedTransport(() => void sentAtMs.push(clock.monotonicMs())));
    const options = { client, clock, random: { next: () => 0.25 }, logger: silentLogger, scope, component: 'c' };
    new EventRecorder(options).event(pod, 'Normal', 'Told', 'in vain');
    await clock.advance(25_000);
    expect(sentAtMs).toEqual([0, 2_500, 12_500, 22_500]);
  });

  it('avoids names that another component generates at the same time', async () => {
    const options = { client: new ApiClient(transport), clock, logger: silentLogger, scope };
    for (const component of ['deployment-controller', 'endpoint-slice-controller', 'kubelet']) {
      new EventRecorder({ ...options, component }).event(pod, 'Normal', 'Told', 'by somebody');
    }
    await clock.advance(1);
    expect(new Set(sent('POST').map(({ metadata }) => metadata?.name)).size).toBe(3);
  });

  it('aggregates similar events after ten, and rate-limits a flood', async () => {
    for (let i = 0; i < 40; i++) {
      recorder.event(pod, 'Warning', 'Failed', `error ${i}`);
    }
    for (let turn = 0; turn < 5; turn++) {
      await clock.advance(1);
    }
    const created = sent('POST');
    expect(created).toHaveLength(10);
    expect(created.at(-1)?.message).toMatch(/^\(combined from similar events\): /);
    expect(transport.requests).toHaveLength(25);
  });

  it('lets a Normal event pass a flood of warnings, and counts the dropped ones', async () => {
    const fail = () => recorder.event(pod, 'Warning', 'Unhealthy', 'Readiness probe failed');
    for (let count = 0; count < 40; count++) {
      fail();
    }
    recorder.event(pod, 'Normal', 'Killing', 'Stopping container web');
    for (let turn = 0; turn < 10; turn++) {
      await clock.advance(30_000);
    }
    fail();
    await clock.advance(1);
    expect(sent('POST').map(({ reason }) => reason)).toEqual(['Unhealthy', 'Killing']);
    expect(sent('PATCH').at(-1).count).toBe(41);
  });
});
