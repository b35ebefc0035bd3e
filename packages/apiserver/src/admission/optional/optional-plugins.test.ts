import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { Scope, silentLogger, systemClock } from '@wherry/daemon';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startTestServer, type TestServer } from '../../testing/test-server.ts';
import { defaultConfiguration } from '../configuration/admission-file.ts';
import { readImagePolicy } from '../configuration/image-policy.ts';
import { imagePolicyWebhook } from './image-policy.ts';

const host = { clock: systemClock, logger: silentLogger, scope: new Scope('test', silentLogger) };
const folder = mkdtempSync(join(tmpdir(), 'wherry-image-policy-'));
const webhook = createServer(async (request, response) => {
  const [{ image }] = (await json(request)).spec.containers;
  response.writeHead(image === 'unknown' ? 400 : 200, { 'content-type': 'application/json' });
  response.end(JSON.stringify({ status: { allowed: image !== 'unsigned', reason: image } }));
});
let api: TestServer;

beforeAll(async () => {
  await once(webhook.listen(0, '127.0.0.1'), 'listening');
  const kubeConfigFile = join(folder, 'kubeconfig');
  const clusters = [{ name: 'a', cluster: { server: `http://127.0.0.1:${webhook.address().port}` } }];
  writeFileSync(
    kubeConfigFile,
    JSON.stringify({ clusters, contexts: [{ name: 'a', context: { cluster: 'a' } }], 'current-context': 'a' }),
  );
  const configuration = {
    ...defaultConfiguration,
    eventLimits: [{ type: 'Namespace', qps: 0.0001, burst: 1 }],
    imagePolicy: readImagePolicy(
      JSON.stringify({ imagePolicy: { kubeConfigFile } }),
      'images.json',
      expect.unreachable,
    ),
    nodeSelectors: { clusterDefaultNodeSelector: 'pool=a', default: 'pool=a,disk=ssd' },
  };
  const enable = [
    'EventRateLimit',
    'ImagePolicyWebhook',
    'PodNodeSelector',
    'AlwaysPullImages',
    'DenyServiceExternalIPs',
    'LimitPodHardAntiAffinityTopology',
  ];
  api = await startTestServer({
    admission: {
      enable,
      disable: ['ServiceAccount'],
      configuration,
      imagePolicyWebhook: (policy) => imagePolicyWebhook(policy, host),
    },
  });
});
afterAll(async () => {
  webhook.close();
  rmSync(folder, { recursive: true });
  await api?.[Symbol.asyncDispose]();
});

const create = async (resource, fields, namespace = 'default') =>
  (
    await api.request('POST', `/api/v1/namespaces/${namespace}/${resource}`, {
      body: { metadata: { generateName: 'a' }, ...fields },
    })
  ).json;
const pod = (spec, container) => ({ spec: { containers: [{ name: 'c', image: 'web:1', ...container }], ...spec } });
const byZone = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'zone' }] } };

test('a pod gets the pull policy and the node selector', async () => {
  expect((await create('pods', pod({ nodeSelector: { disk: 'ssd' } }))).spec).toMatchObject({
    containers: [{ imagePullPolicy: 'Always' }],
    nodeSelector: { pool: 'a', disk: 'ssd' },
  });
});

test.each([
  ['pods', 403, 'conflicts with its namespace node label selector', pod({ nodeSelector: { pool: 'b' } })],
  ['pods', 403, 'conflict with its namespace whitelist', pod({ nodeSelector: { disk: 'hdd' } })],
  ['pods', 403, 'denied one or more images: unsigned', pod({}, { image: 'unsigned' })],
  ['pods', 403, 'is forbidden', pod({}, { image: 'unknown' })],
  ['pods', 403, 'has TopologyKey zone', pod({ affinity: byZone })],
  ['services', 403, 'Use of external IPs is denied', { spec: { ports: [{ port: 1 }], externalIPs: ['192.0.2.1'] } }],
])('%s get %d: %s', async (resource, code, message, fields) => {
  expect(await create(resource, fields)).toMatchObject({ code, message: expect.stringContaining(message) });
});

test('each namespace has its own limit of events', async () => {
  const report = (namespace) => create('events', { involvedObject: { namespace } }, namespace);
  expect(await report('default')).toMatchObject({ kind: 'Event' });
  expect(await report('default')).toMatchObject({
    code: 429,
    message: 'Too many requests: limit reached on type Namespace for key default',
  });
  expect(await report('kube-system')).toMatchObject({ kind: 'Event' });
});
