import { seededRandom } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { encryptedStorage } from '../encryption/encrypted-storage.ts';
import { KeyPrefix } from '../storage/key-prefix.ts';
import { startTestServer } from '../testing/test-server.ts';

const PROTOBUF = 'application/vnd.kubernetes.protobuf';
const secrets = '/api/v1/namespaces/default/secrets';
const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' }, stringData: { password: 'open-sesame' } };
const stored = async ({ storage }, path = 'secrets/default/a') =>
  (await storage.get(`/registry/${path}`)).value.toString('latin1');

test.each([
  [undefined, PROTOBUF, 'k8s\0\n\f\n\x02v1\x12\x06Secret'],
  [PROTOBUF, 'application/yaml', 'apiVersion: v1\ndata:\n'],
  ['application/yaml', 'application/json', '{"kind":"Secret"'],
])('from %s to %s: the first update that changes nothing rewrites the value', async (before, mediaType, start) => {
  await using former = await startTestServer({ mediaType: before });
  const { json: created } = await former.request('POST', secrets, { body: secret });
  await using server = await startTestServer({ storage: former.storage, mediaType });
  expect((await server.request('GET', `${secrets}/a`)).json).toEqual(created);

  const { json: rewritten } = await server.request('PUT', `${secrets}/a`, { body: created });
  expect((await stored(former)).slice(0, start.length)).toBe(start);
  expect(rewritten.metadata.managedFields).toEqual(created.metadata.managedFields);
  expect((await server.request('PUT', `${secrets}/a`, { body: rewritten })).json).toEqual(rewritten);
  expect((await former.request('GET', `${secrets}/a`)).json).toEqual(rewritten);
});

test('protobuf shows the value of a Secret until it is encrypted', async () => {
  await using plain = await startTestServer({ mediaType: PROTOBUF });
  const { json: body } = await plain.request('POST', secrets, { body: secret });
  expect(await stored(plain)).toContain('open-sesame');

  const providers = [{ kind: 'aescbc', keys: [{ name: 'k', secret: Buffer.alloc(32) }] }, { kind: 'identity' }];
  const rules = () => new Map([['secrets.', providers]]);
  const storage = encryptedStorage(plain.storage, rules, new KeyPrefix('/registry', '/registry'), seededRandom(1));
  await using keyed = await startTestServer({ storage, mediaType: PROTOBUF });
  expect((await keyed.request('PUT', `${secrets}/a`, { body })).json.data).toEqual(body.data);
  expect(await stored(plain)).not.toContain('open-sesame');
  expect(await stored(keyed)).toContain('open-sesame');
});

test('an empty list that protobuf loses is no change, and all servers agree about it', async () => {
  await using writer = await startTestServer({ mediaType: PROTOBUF });
  await using reader = await startTestServer({ storage: writer.storage, mediaType: PROTOBUF });
  const slices = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';
  const body = { metadata: { name: 'a' }, addressType: 'IPv4', endpoints: [], ports: [] };
  const created = await writer.request('POST', slices, { body });
  expect((await reader.request('GET', `${slices}/a`)).text).toBe(created.text);
  const replaced = await writer.request('PUT', `${slices}/a`, { body: { ...body, metadata: created.json.metadata } });
  expect(replaced.text).toBe(created.text);
});
