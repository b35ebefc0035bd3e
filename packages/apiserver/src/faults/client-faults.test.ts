import { FaultRegistry, parseFault, seededRandom, VirtualClock } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';
import { HeldOutput } from './held-output.ts';

const registry = new FaultRegistry(stallFreeClock, seededRandom(1));
const configMaps = '/api/v1/namespaces/default/configmaps';
const secrets = '/api/v1/namespaces/default/secrets';
const operator = { headers: { 'user-agent': 'my-operator/v1 (linux)' } };
let api: TestServer;
let count = 0;

beforeAll(async () => {
  api = await startTestServer({ faults: registry });
});
afterEach(() => registry.clearAll());
afterAll(() => api[Symbol.asyncDispose]());

const add = (fault) => registry.add(parseFault({ kind: 'client', agent: 'my-operator', ...fault }), 'test', 60_000);
const create = (who, name = `object-${++count}`, path = configMaps) =>
  api.request('POST', path, { body: { metadata: { name } }, ...who });
const statuses = async (...requests) => (await Promise.all(requests)).map(({ status }) => status);

async function watchFromNow(who, path = configMaps) {
  const { resourceVersion } = (await api.request('GET', path)).json.metadata;
  return api.watch(`${path}?watch=true&resourceVersion=${resourceVersion}`, who);
}

it('refuses only the requests of that client, resource and verb, as often as asked', async () => {
  add({ effect: 'refuse', status: 409, resource: 'configmaps', verb: 'create', times: 2 });
  const spared = [create({}), create(operator, 'a', secrets), api.request('GET', configMaps, operator)];
  expect(await statuses(...spared)).toEqual([201, 201, 200]);
  expect((await create(operator, 'refused')).json).toMatchObject({ kind: 'Status', code: 409, reason: 'Conflict' });
  expect(await statuses(create(operator, 'refused'))).toEqual([409]);
  expect(await statuses(create(operator, 'refused'))).toEqual([201]);
  expect(registry.list()).toMatchObject([{ hits: 2 }]);
});

it('finds a client by the user that it impersonates, and leaves health checks alone', async () => {
  add({ agent: undefined, user: 'jane', effect: 'refuse', status: 500 });
  const jane = { headers: { 'impersonate-user': 'jane' } };
  const requests = ['/version', '/livez'].map((path) => api.request('GET', path, jane));
  expect(await statuses(...requests, api.request('GET', '/version'))).toEqual([500, 200, 200]);
});

it.each([
  ['pods', 503],
  ['pods/status', 503],
  ['pods/binding', 404],
  ['pods.apps', 404],
])('with the resource %s, a request for the status of a missing pod gets %d', async (resource, status) => {
  add({ effect: 'refuse', status: 503, resource });
  expect(await statuses(api.request('GET', '/api/v1/namespaces/default/pods/a/status', operator))).toEqual([status]);
});

it('commits a write whose response it loses, and does not count one that fails', async () => {
  add({ effect: 'lose-response', status: 504, times: 1 });
  expect(await statuses(create(operator, 'Invalid'))).toEqual([422]);
  expect((await create(operator, 'lost')).json).toMatchObject({ code: 504, reason: 'Timeout' });
  expect(await statuses(api.request('GET', `${configMaps}/lost`, operator), create(operator))).toEqual([200, 201]);
});

it('cuts a client off after its nth write, also when it writes concurrently', async () => {
  const own = await watchFromNow(operator);
  const other = await watchFromNow({});
  const id = add({ effect: 'cut-off', writes: 1 });
  expect(await statuses(create(operator, 'Invalid'))).toEqual([422]);
  expect(await statuses(create(operator, 'last'), create(operator), create(operator))).toEqual([201, 503, 503]);
  expect(await statuses(api.request('GET', secrets, operator))).toEqual([503]);
  await other.next();
  expect(own.pending).toBe(0);
  registry.clear(id);
  expect((await own.next()).object.metadata.name).toBe('last');
});

it('stalls an open watch of one resource, and delivers its events when the fault ends', async () => {
  const stalled = await watchFromNow(operator);
  const spared = await watchFromNow(operator, secrets);
  const id = add({ effect: 'stall-watch', resource: 'configmaps' });
  await create({}, 'held');
  await create({}, 'later', secrets);
  await spared.next();
  expect(stalled.pending).toBe(0);
  registry.clear(id);
  expect((await stalled.next()).object.metadata.name).toBe('held');
});

it('ends a stalled watch with 410 in the place of its events, if asked', async () => {
  const id = add({ effect: 'stall-watch', expire: true });
  const stalled = await watchFromNow(operator);
  const other = await watchFromNow({});
  await create({});
  await other.next();
  registry.clear(id);
  expect(await stalled.next()).toMatchObject({ type: 'ERROR', object: { code: 410, reason: 'Expired' } });
  expect(await stalled.next()).toBeUndefined();
});

it('keeps that history expired for its client and resource, who can watch from a new list', async () => {
  const { resourceVersion } = (await create({})).json.metadata;
  const id = add({ effect: 'stall-watch', expire: true, resource: 'configmaps' });
  const other = await watchFromNow({});
  await create({}, 'dropped');
  await create({}, 'kept', secrets);
  await other.next();
  registry.clear(id);
  const resume = async (who, path = configMaps) =>
    (await api.watch(`${path}?watch=true&resourceVersion=${resourceVersion}`, who)).next();
  for (const _ of [1, 2]) {
    expect(await resume(operator)).toMatchObject({ type: 'ERROR', object: { code: 410, reason: 'Expired' } });
  }
  expect((await resume({})).object.metadata.name).toBe('dropped');
  expect((await resume(operator, secrets)).object.metadata.name).toBe('kept');

  const relisted = await watchFromNow(operator);
  await create({}, 'next');
  expect((await relisted.next()).object.metadata.name).toBe('next');
});

it('serves a delayed request when the fault ends', async () => {
  const id = add({ effect: 'delay', delayMs: 3_600_000 });
  const delayed = create(operator, 'delayed');
  await create({});
  expect(await statuses(api.request('GET', `${configMaps}/delayed`))).toEqual([404]);
  registry.clear(id);
  expect(await statuses(delayed)).toEqual([201]);
});

function heldOutput() {
  const clock = new VirtualClock();
  const passed = [];
  const write = (chunk) => passed.push([clock.monotonicMs(), chunk.length]) > 0;
  const end = () => passed.push([clock.monotonicMs(), 'end']);
  return { clock, passed, held: new HeldOutput({ write, end, onDrain: () => undefined }, clock) };
}

it('passes on each event of a lagging watch, and its end, as much later as asked', async () => {
  const { clock, passed, held } = heldOutput();
  held.delayBy(1_000);
  held.write(Buffer.alloc(1));
  await clock.advance(300);
  held.write(Buffer.alloc(2));
  held.end();
  await clock.advance(5_000);
  expect(passed).toEqual([
    [1_000, 1],
    [1_300, 2],
    [1_300, 'end'],
  ]);
});

it('makes the watch wait when it holds 4 MiB, and lets it go on afterwards', () => {
  const { held } = heldOutput();
  let drains = 0;
  held.onDrain(() => drains++);
  held.delayBy(Infinity);
  expect([held.write(Buffer.alloc(3 << 20)), held.write(Buffer.alloc(1 << 20)), drains]).toEqual([true, false, 0]);
  held.delayBy(0);
  expect(drains).toBe(1);
});
