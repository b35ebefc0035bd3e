import { resources } from '@wherry/api';
import { createMetrics, Scope, silentLogger, systemClock, VirtualClock } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { describe, expect, it } from 'vitest';
import { groups, type UserInfo } from '../auth/user.ts';
import { runFlowControlController } from '../controllers/flowcontrol-controller.ts';
import { parseRequestInfo } from '../request/request-info.ts';
import { startTestServer, type TestServer } from '../testing/test-server.ts';
import { seatsForWatchers } from './fairness/write-seats.ts';
import { FlowControl } from './flow-control.ts';
import type { Permit } from './max-in-flight.ts';

const flowcontrol = '/apis/flowcontrol.apiserver.k8s.io/v1';
const noxu: UserInfo = { name: 'noxu', uid: '', groups: [groups.authenticated], extra: {} };
const admin: UserInfo = { name: 'admin', uid: '', groups: [groups.masters], extra: {} };

/** A level for the user `noxu` alone. */
async function addLevel(test: TestServer, limitResponse: object): Promise<readonly (string | undefined)[]> {
  const level = await test.request('POST', `${flowcontrol}/prioritylevelconfigurations`, {
    body: {
      metadata: { name: 'slow' },
      spec: { type: 'Limited', limited: { nominalConcurrencyShares: 5, limitResponse } },
    },
  });
  const schema = await test.request('POST', `${flowcontrol}/flowschemas`, {
    body: {
      metadata: { name: 'testers' },
      spec: {
        matchingPrecedence: 1000,
        priorityLevelConfiguration: { name: 'slow' },
        rules: [
          {
            subjects: [{ kind: 'User', user: { name: noxu.name } }],
            nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
          },
        ],
      },
    },
  });
  expect([level.status, schema.status]).toEqual([201, 201]);
  return [schema.json.metadata?.uid, level.json.metadata?.uid];
}

/** Two seats: one for `slow`, one for the rest. */
function controlOf(test: TestServer) {
  const clock = new VirtualClock();
  const { reader } = test.server.registry;
  const metrics = createMetrics();
  const control = new FlowControl({ estimateWrite: seatsForWatchers, reader, clock, metrics, seats: 2 });
  const info = parseRequestInfo('GET', '/version', new URLSearchParams());
  const enter = async (user: UserInfo, signal = new AbortController().signal, timeoutMs = 60_000): Promise<Permit> =>
    control.enter(user, info, new URLSearchParams(), signal, timeoutMs);
  return { clock, control, enter, metrics };
}

describe('priority and fairness', () => {
  it('reports the FlowSchema and priority level in headers', async () => {
    await using test = await startTestServer();
    const [schema, level] = await addLevel(test, { type: 'Reject' });
    const { headers } = await test.request('GET', '/version', { user: { name: noxu.name, groups: [] } });
    expect(headers).toMatchObject({
      'x-kubernetes-pf-flowschema-uid': schema,
      'x-kubernetes-pf-prioritylevel-uid': level,
    });
  });

  it('rejects requests when no seat is free, but never an administrator’s', async () => {
    await using test = await startTestServer();
    await addLevel(test, { type: 'Reject' });
    const { enter } = controlOf(test);
    const first = await enter(noxu);
    expect([first.admitted, (await enter(noxu)).admitted]).toEqual([true, false]);
    for (let i = 0; i < 5; i++) {
      expect((await enter(admin)).admitted).toBe(true);
    }
    first.leave();
    expect((await enter(noxu)).admitted).toBe(true);
  });

  it('queues requests in order, for at most 15 s, until their client disconnects', async () => {
    await using test = await startTestServer();
    await addLevel(test, { type: 'Queue', queuing: { queues: 1, handSize: 1, queueLengthLimit: 3 } });
    const { clock, enter, metrics } = controlOf(test);
    const first = await enter(noxu);
    const gone = new AbortController();
    const waiting = [enter(noxu, gone.signal), enter(noxu), enter(noxu)];
    expect((await enter(noxu)).admitted).toBe(false);
    gone.abort();
    expect((await waiting[0])?.admitted).toBe(false);
    first.leave();
    expect((await waiting[1])?.admitted).toBe(true);
    await clock.advance(15_000);
    expect((await waiting[2])?.admitted).toBe(false);
    const text = await metrics.registry.metrics();
    for (const reason of ['queue-full', 'cancelled', 'time-out']) {
      const labels = `priority_level="slow",flow_schema="testers",reason="${reason}"`;
      expect(text).toContain(`apiserver_flowcontrol_rejected_requests_total{${labels}} 1`);
    }
    expect(text).toContain(
      'apiserver_flowcontrol_current_inqueue_requests{priority_level="slow",flow_schema="testers"} 0',
    );
  });

  it('lets a request wait for a quarter of its timeout, and asks for longer pauses while it rejects many', async () => {
    await using test = await startTestServer();
    await addLevel(test, { type: 'Queue', queuing: { queues: 1, handSize: 1, queueLengthLimit: 3 } });
    const { clock, enter } = controlOf(test);
    await enter(noxu);
    const pauses = [];
    const wait = () => enter(noxu, undefined, 4_000).then((permit) => pauses.push(permit.retryAfterSeconds));
    const waiting = [wait(), wait(), wait()];
    await clock.advance(999);
    expect(pauses).toEqual([]);
    await clock.advance(1);
    waiting.push(wait());
    await clock.advance(1_000);
    expect(pauses).toEqual([1, 1, 1, 2]);
    await Promise.all(waiting);
  });

  it('keeps the seats of a list until it is sent, and aborts one that outlasts its timeout', async () => {
    await using test = await startTestServer();
    const path = '/api/v1/namespaces/default/configmaps';
    await test.request('POST', path, { body: { metadata: { name: 'large' }, data: { text: 'x'.repeat(100_000) } } });
    const inFlight = async () =>
      /^apiserver_flowcontrol_current_executing_requests{.*"exempt".*} (\d+)/m.exec(
        (await test.request('GET', '/metrics')).text,
      )[1];
    const { chunks } = await test.handle('GET', path);
    // The scrape counts too.
    expect(await inFlight()).toBe('2');
    await Array.fromAsync(chunks);
    expect(await inFlight()).toBe('1');
    const slow = await test.handle('GET', `${path}?resourceVersion=0&timeout=50ms`);
    await stallFreeClock.sleep(60);
    await expect(Array.fromAsync(slow.chunks)).rejects.toThrow('not sent within the allotted timeout');
    expect(await inFlight()).toBe('1');
  });

  it('keeps the seats of a write with ten watchers for 5 ms after its response', async () => {
    await using test = await startTestServer();
    for (let count = 0; count < 10; count += 1) {
      await test.watch('/api/v1/configmaps?watch=true');
    }
    const { clock, control } = controlOf(test);
    const info = parseRequestInfo('POST', '/api/v1/namespaces/default/configmaps', new URLSearchParams());
    const permit = await control.enter(noxu, info, new URLSearchParams(), new AbortController().signal, 60_000);
    permit.leave();
    const seatsInUse = () => control.levels.byName.get('global-default')?.queues?.seatsInUse;
    expect(seatsInUse()).toBe(1);
    await clock.advance(5);
    expect(seatsInUse()).toBe(0);
  });

  it('dumps the waiting requests', async () => {
    await using test = await startTestServer();
    await addLevel(test, { type: 'Queue', queuing: { queues: 1, handSize: 1, queueLengthLimit: 3 } });
    const { clock, control, enter } = controlOf(test);
    const first = await enter(noxu);
    const second = enter(noxu);
    const rowOf = (name: string, withDetails = false): string | undefined =>
      control
        .dump(name, withDetails)
        ?.match(/^slow,.*$/m)?.[0]
        .replaceAll(/ +/g, ' ');
    expect(rowOf('dump_priority_levels')).toBe('slow, 1, false, false, 1, 1, 1, 0, 0, 0');
    expect(rowOf('dump_queues')).toMatch(/^slow, 0, 1, 1, 1, /);
    const arrived = new Date(clock.now()).toISOString();
    expect(rowOf('dump_requests')).toBe(`slow, testers, 0, 0, , ${arrived}, 1`);
    expect(rowOf('dump_requests', true)).toMatch(/, noxu, get, \/version, , , , , ?$/);
    expect(control.dump('other', false)).toBeUndefined();
    first.leave();
    (await second).leave();
    expect(rowOf('dump_priority_levels')).toBe('slow, 0, true, false, 0, 0, 2, 0, 0, 0');
    const path = '/debug/api_priority_and_fairness/dump_priority_levels';
    expect((await test.request('GET', path)).text).toMatch(/^PriorityLevelName, ActiveQueues, .*\ncatch-all,/);
    expect((await test.request('GET', `${path}x`)).status).toBe(404);
  });
});

describe('runFlowControlController', () => {
  /** One pass of the controller. */
  async function keep({ server }: TestServer): Promise<void> {
    const scope = new Scope('test', silentLogger);
    const ended = AbortSignal.abort();
    await runFlowControlController(server, systemClock, silentLogger, ended);
    await scope.close();
  }
  const shares = async (test: TestServer, name: string) =>
    (await test.request('GET', `${flowcontrol}/prioritylevelconfigurations/${name}`)).json.spec?.['limited'];
  const change = (test: TestServer, name: string, annotations: object) =>
    test.request('PATCH', `${flowcontrol}/prioritylevelconfigurations/${name}`, {
      contentType: 'application/merge-patch+json',
      body: { metadata: { annotations }, spec: { limited: { nominalConcurrencyShares: 7 } } },
    });

  it('restores the mandatory objects, and the suggested ones unless they opted out', async () => {
    await using test = await startTestServer();
    await keep(test);
    const own = { 'apf.kubernetes.io/autoupdate-spec': 'false' };
    await change(test, 'catch-all', own);
    await change(test, 'system', {});
    await change(test, 'workload-low', own);
    await test.request('DELETE', `${flowcontrol}/prioritylevelconfigurations/node-high`);
    await keep(test);
    expect(await shares(test, 'catch-all')).toMatchObject({ nominalConcurrencyShares: 5 });
    expect(await shares(test, 'system')).toMatchObject({ nominalConcurrencyShares: 30 });
    expect(await shares(test, 'workload-low')).toMatchObject({ nominalConcurrencyShares: 7 });
    expect(await shares(test, 'node-high')).toMatchObject({ nominalConcurrencyShares: 40 });
  });

  it('sets the Dangling condition when a schema or a level changes', async () => {
    await using test = await startTestServer();
    const scope = new Scope('test', silentLogger);
    // Only the pause that gathers changes passes on this clock, never the period of a minute.
    const clock = Object.assign(new VirtualClock(), { sleep: (ms: number) => systemClock.sleep(ms) });
    scope.run('controller', (signal) => runFlowControlController(test.server, clock, silentLogger, signal));
    const dangling = (name: string) =>
      expect.poll(() => {
        const schema = test.server.registry.reader.read(resources.flowschemas, '', name);
        return schema?.status?.conditions?.map(({ type, status, reason }) => [type, status, reason]);
      });
    try {
      await dangling('exempt').toEqual([['Dangling', 'False', 'Found']]);
      await addLevel(test, { type: 'Reject' });
      await dangling('testers').toEqual([['Dangling', 'False', 'Found']]);
      await test.request('DELETE', `${flowcontrol}/prioritylevelconfigurations/slow`);
      await dangling('testers').toEqual([['Dangling', 'True', 'NotFound']]);
    } finally {
      await scope.close();
    }
  });
});
