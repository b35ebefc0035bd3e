import { seededRandom } from '@wherry/daemon';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { encryptedStorage } from '../encryption/encrypted-storage.ts';
import { KeyPrefix } from '../storage/key-prefix.ts';
import { startTestServer } from '../testing/test-server.ts';

const provider = (kind, ...names) => ({ kind, keys: names.map((name) => ({ name, secret: Buffer.alloc(32, name) })) });
const identity = { kind: 'identity' };
const secrets = (namespace) => `/api/v1/namespaces/${namespace}/secrets`;
let providers = [identity];
// Two servers on one store; only `keyed` has an encryption configuration.
let [plain, keyed] = [];

beforeAll(async () => {
  plain = await startTestServer();
  const rules = () => new Map([['secrets.', providers]]);
  const storage = encryptedStorage(plain.storage, rules, new KeyPrefix('/registry', '/registry'), seededRandom(1));
  keyed = await startTestServer({ storage });
});
afterAll(async () => {
  await keyed[Symbol.asyncDispose]();
  await plain[Symbol.asyncDispose]();
});

async function create(name) {
  const body = { apiVersion: 'v1', kind: 'Secret', metadata: { name }, data: { a: btoa('very secret') } };
  const { json, status } = await keyed.request('POST', secrets('default'), { body });
  expect(status).toBe(201);
  return json;
}
const stored = async (name) => (await plain.storage.get(`/registry/secrets/default/${name}`)).value.toString('latin1');
const remove = (name) => keyed.request('DELETE', `${secrets('default')}/${name}`);

test.each(['aescbc', 'aesgcm', 'secretbox'])(
  '%s: an update that changes nothing moves to the first key',
  async (kind) => {
    providers = [identity];
    let body = await create(kind);
    const replace = async () => {
      body = (await keyed.request('PUT', `${secrets('default')}/${kind}`, { body })).json;
      expect(body.data).toEqual({ a: btoa('very secret') });
      return stored(kind);
    };
    providers = [provider(kind, 'a'), identity];
    const first = await replace();
    expect(first).toMatch(new RegExp(`^k8s:enc:${kind}:v1:a:`));
    expect(first).not.toContain(btoa('very secret'));
    expect(await replace()).toBe(first);
    providers = [provider(kind, 'b', 'a')];
    expect(await replace()).toMatch(new RegExp(`^k8s:enc:${kind}:v1:b:`));
    providers = [identity, provider(kind, 'b')];
    expect(await replace()).toContain(btoa('very secret'));
    await remove(kind);
  },
);

test('a server without the key fails what needs the object, and changes nothing', async () => {
  providers = [provider('secretbox', 'a')];
  const { json: before } = await plain.request('GET', secrets('default'));
  const watch = await plain.watch(`${secrets('default')}?watch=1&resourceVersion=${before.metadata.resourceVersion}`);
  const body = await create('locked');
  expect(await watch.next()).toMatchObject({ type: 'ERROR', object: { code: 410 } });
  const value = await stored('locked');
  const problem = 'identity transformer tried to read encrypted data';
  const one = `${secrets('default')}/locked`;
  for (const [method, target] of [
    ['GET', one],
    ['PUT', one],
    ['DELETE', one],
    ['DELETE', secrets('default')],
    ['GET', '/api/v1/secrets'],
    ['GET', '/api/v1/secrets?watch=1'],
  ]) {
    const { json } = await plain.request(method, target, method === 'PUT' ? { body } : {});
    expect(json, `${method} ${target}`).toMatchObject({ code: 500, message: expect.stringContaining(problem) });
  }
  expect(await stored('locked')).toBe(value);
  expect((await plain.request('GET', secrets('kube-system'))).status).toBe(200);
  await remove('locked');
  expect((await plain.request('GET', secrets('default'))).json.items).toEqual([]);
});

test.each([
  [[provider('aesgcm', 'b')], 'no matching key was found for the provided AES transformer'],
  [[provider('secretbox', 'a'), identity], 'no matching prefix found'],
  [[{ kind: 'aesgcm', keys: [{ name: 'a', secret: Buffer.alloc(32) }] }], 'cipher: message authentication failed'],
])('a refill follows changed keys: %#', async (wrong, problem) => {
  const right = [provider('aesgcm', 'a')];
  providers = right;
  await create('kept');
  const get = async () => (await keyed.request('GET', `${secrets('default')}/kept`)).json;
  await get();
  const change = (next) => {
    providers = next;
    keyed.server.watchCache.refill((prefix) => prefix === '/registry/secrets/');
  };
  change(wrong);
  await expect.poll(get).toMatchObject({ message: `Internal error occurred: ${problem}` });
  change(right);
  await expect.poll(get).toMatchObject({ data: { a: btoa('very secret') } });
  await remove('kept');
});
