import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { defaultProfile } from '../configuration/profiles.ts';
import { AttemptLog } from '../explanation/attempt-log.ts';
import { buildRecord } from '../explanation/attempt-record.ts';
import { SchedulingCycle } from '../framework/cycle.ts';
import { newPodInfo } from '../framework/pod-info.ts';
import { node, pod, viewOf } from '../testing/cluster-builder.ts';
import { attemptsEndpoint } from './attempts-endpoint.ts';

let server: Server;
const log = new AttemptLog(2);

beforeEach(async () => {
  const view = viewOf([node('a'), node('b', { spec: { unschedulable: true } }), node('c')]);
  for (const name of ['first', 'p', 'p']) {
    const info = newPodInfo(pod(name));
    const attempt = new SchedulingCycle(defaultProfile, () => 0).attempt(info, view);
    log.add(buildRecord({ info, attempt, count: 1, time: 'now', durationMs: 1 }, view));
  }
  const access = {
    authenticate: async (token) => (token === 'good' ? { name: 'ann', groups: [] } : undefined),
    refuseCaller: async (caller) => (caller ? undefined : { code: 401, message: 'Unauthorized' }),
  };
  server = createServer(attemptsEndpoint(log, access, undefined, () => [pod('p', { requests: { cpu: '250m' } })]));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});
afterEach(() => new Promise((resolve) => server.close(resolve)));

async function get(path: string, token = 'good'): Promise<{ status: number; body: { attempts?: object[] } }> {
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`;
  const response = await fetch(url, { headers: { authorization: `Bearer ${token}` } });
  return { status: response.status, body: (await response.json()) as { attempts?: object[] } };
}

it('serves the latest attempts to authorized callers', async () => {
  expect((await get('/attempts?pod=default/p', 'bad')).status).toBe(401);
  expect((await get('/attempts')).status).toBe(400);
  const { body } = await get('/attempts?pod=default/p');
  expect(body.attempts).toHaveLength(2);
  expect(body.attempts?.[0]).toMatchObject({
    nodeName: 'a',
    nodes: { all: 3, evaluated: 3, feasible: 2 },
    refusals: [{ node: 'b', plugin: 'NodeUnschedulable' }],
    scores: { nodes: ['a', 'c'], plugins: [{ name: 'NodeResourcesFit', weight: 1 }] },
  });
});

it("serves the pods' requests to authorized callers", async () => {
  expect((await get('/metrics/resources', 'bad')).status).toBe(401);
  const url = `http://127.0.0.1:${server.address().port}/metrics/resources`;
  const text = await (await fetch(url, { headers: { authorization: 'Bearer good' } })).text();
  expect(text).toMatch(
    /^kube_pod_resource_request\{namespace="default",pod="p",.*resource="cpu",unit="cores"\} 0.25$/m,
  );
});

it('drops the oldest attempts', async () =>
  expect((await get('/attempts?pod=default/first')).body.attempts).toEqual([]));
