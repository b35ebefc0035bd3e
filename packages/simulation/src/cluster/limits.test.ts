import { resources } from '@wherry/api';
import { parseFaultFlags } from '@wherry/lab';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { costsOf } from '../capacity/costs.ts';
import { SimulatedCluster } from './cluster.ts';

const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, nodes: 1 });
const { client, faults, world } = cluster;
const namespace = 'default';
let count = 0;

beforeAll(() => cluster.run(cluster.up()));
afterEach(async () => {
  for (const id of [...faults.active.keys()]) {
    await cluster.run(faults.end(id));
  }
});

const add = (kind, target, flags) =>
  cluster.run(faults.begin(parseFaultFlags(kind, [target], { for: '1h', ...flags })));
const create = (labels = {}) =>
  client.create(resources.configmaps, { metadata: { name: `object-${++count}`, namespace, labels } });

async function virtualMsOf(work) {
  const startedMs = world.clock.monotonicMs();
  await cluster.run(work());
  return world.clock.monotonicMs() - startedMs;
}

it.each(['apiserver', 'store'])('a write takes the time of its costs only while the %s has a limit', async (kind) => {
  const { id } = await add('limit-cpu', kind, { percent: '10' });
  expect(await virtualMsOf(create)).toBeGreaterThan(10 * costsOf(kind).requestMs);
  await cluster.run(faults.end(id));
  expect(await virtualMsOf(create)).toBeLessThan(5);
});

it('a limited scheduler binds a pod later', async () => {
  await add('limit-cpu', 'scheduler', { percent: '1' });
  const spec = { containers: [{ name: 'c', image: 'wherry/echo:1' }] };
  const nodeName = async () => (await cluster.run(client.get(resources.pods, 'late', { namespace }))).spec.nodeName;
  await cluster.run(client.create(resources.pods, { metadata: { name: 'late', namespace }, spec }));
  await cluster.advance(50 * costsOf('scheduler').requestMs);
  expect(await nodeName()).toBeUndefined();
  await cluster.advance(5_000);
  expect(await nodeName()).toBe('node-1');
});

it('refuses a second limit of one resource', async () => {
  await add('limit-cpu', 'scheduler', { percent: '50' });
  await add('limit-memory', 'scheduler', { memory: '1Gi' });
  await expect(add('limit-cpu', 'scheduler', { percent: '20' })).rejects.toThrow('has a fault "limit-cpu" already');
});

it('kills a daemon whose cache outgrows its memory, and restarts it with back-off under the same limit', async () => {
  const server = cluster.process('apiserver');
  const { id } = await add('limit-memory', 'apiserver', { memory: '+1Mi' });
  await cluster.advance(2_000);
  expect(server.restarts).toEqual({});
  const data = { text: 'x'.repeat(1_000_000) };
  await cluster.run(client.create(resources.configmaps, { metadata: { name: 'large', namespace }, data }));
  await cluster.advance(2_000);
  expect(server.restarts).toMatchObject({
    restarts: 0,
    backingOff: true,
    lastExit: { code: 137, reason: 'OOMKilled' },
  });
  // It is over the limit again when its clients have come back from their back-off.
  for (let seconds = 0; seconds < 120 && server.restarts.lastExit.delayMs === 10_000; seconds++) {
    await cluster.advance(1_000);
  }
  expect(server.restarts).toMatchObject({ restarts: 1, backingOff: true, lastExit: { delayMs: 20_000 } });
  await cluster.run(faults.end(id));
  await cluster.advance(25_000);
  expect(server.restarts).toMatchObject({ restarts: 2, backingOff: false });
});

it('the sample webhook decides, and answers as late as its path says', async () => {
  // The API server's restarts have ended the leaders, and the kubelet's watch backs off for up to a minute.
  await cluster.run(cluster.up());
  await cluster.advance(60_000);
  const labels = { app: 'hook' };
  const containers = [{ name: 'c', image: 'wherry/webhook:1' }];
  await cluster.run(
    client.create(resources.pods, { metadata: { name: 'hook', namespace, labels }, spec: { containers } }),
  );
  const ports = [{ port: 443, targetPort: 8443 }];
  await cluster.run(
    client.create(resources.services, { metadata: { name: 'hook', namespace }, spec: { selector: labels, ports } }),
  );
  await cluster.advance(20_000);
  const register = async (path) => {
    const webhook = {
      name: 'hook.example.com',
      clientConfig: { service: { namespace, name: 'hook', path } },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
      timeoutSeconds: 5,
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
    };
    const configuration = { metadata: { name: 'hook' }, webhooks: [webhook] };
    await cluster.run(client.apply(resources.validatingwebhookconfigurations, configuration, { fieldManager: 'test' }));
  };
  await register('/delay/2000');
  expect(await virtualMsOf(create)).toBeCloseTo(2_000, -2);
  await expect(cluster.run(create({ policy: 'deny' }))).rejects.toThrow('the label policy=deny is not allowed');
  await register('/delay/6000');
  await expect(cluster.run(create())).rejects.toThrow(/failed calling webhook.*deadline exceeded/);
});
