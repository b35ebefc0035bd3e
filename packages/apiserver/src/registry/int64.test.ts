// Integers beyond 2^53 through the whole server.
import type { JSONSchemaProps } from '@wherry/api';
import { silentLogger, systemClock } from '@wherry/daemon';
import { parseJson } from '@wherry/formats';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { decodeProtobuf } from '../codecs/protobuf/decode.ts';
import { encodeObject } from '../codecs/protobuf/encode.ts';
import { runCrdController } from '../controllers/crd-controller.ts';
import { type RequestOptions, startTestServer, type TestServer } from '../testing/test-server.ts';
import { patching, startWebhookServer } from '../testing/webhook-server.ts';

const MAX = 9223372036854775807n;
const MIN = -9223372036854775808n;
/** Has the same nearest float64 as its neighbours. */
const ID = 1234567890123456789n;

const ending = new AbortController();
let api: TestServer;

const send = async (method: string, target: string, options?: RequestOptions) =>
  parseJson((await api.request(method, target, options)).text);
const patch = (target: string, type: string, body: unknown) =>
  send('PATCH', target, { body, contentType: `application/${type}` });

const integer = { type: 'integer', format: 'int64' };
const spec = {
  type: 'object',
  properties: {
    id: integer,
    preset: { ...integer, default: ID },
    bounded: { ...integer, maximum: 2n ** 53n },
    even: { ...integer, multipleOf: 2 },
    choice: { ...integer, enum: [ID] },
    ruled: { ...integer, 'x-kubernetes-validations': [{ rule: `self == ${ID}` }] },
    ratio: { type: 'number', 'x-kubernetes-validations': [{ rule: 'self > 1.0' }] },
    text: { type: 'string', maxLength: MAX, 'x-kubernetes-validations': [{ rule: "self != ''" }] },
    set: { type: 'array', items: integer, 'x-kubernetes-list-type': 'set' },
    free: { 'x-kubernetes-preserve-unknown-fields': true },
  },
} as unknown as JSONSchemaProps;
const version = (name: string) => ({
  name,
  served: true,
  storage: name === 'v1',
  schema: { openAPIV3Schema: { type: 'object', properties: { spec } } },
  additionalPrinterColumns: [{ name: 'Id', type: 'integer', jsonPath: '.spec.id' }],
  selectableFields: [{ jsonPath: '.spec.id' }],
});
const counters = '/apis/test.example/v1/namespaces/default/counters';
const counter = (name: string, fields: object) => ({
  apiVersion: 'test.example/v1',
  kind: 'Counter',
  metadata: { name },
  spec: fields,
});

beforeAll(async () => {
  api = await startTestServer({ admission: { disable: ['ServiceAccount'] } });
  void runCrdController(api.server, systemClock, silentLogger, ending.signal);
  const names = { plural: 'counters', kind: 'Counter' };
  const body = {
    metadata: { name: 'counters.test.example' },
    spec: { group: 'test.example', scope: 'Namespaced', names, versions: [version('v1'), version('v2')] },
  };
  const created = await api.request('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', { body });
  expect(created).toMatchObject({ status: 201 });
  await vi.waitFor(async () => expect((await api.request('GET', counters)).status).toBe(200), 60_000);
});
afterAll(async () => {
  ending.abort();
  await api[Symbol.asyncDispose]();
});

describe('an int64 of a custom resource', () => {
  it('is identical in every served encoding', async () => {
    const fields = { id: ID, set: [MIN, MAX, MAX - 1n], free: { deep: [-ID] }, ratio: ID, text: 'a' };
    const kept = { spec: { ...fields, preset: ID } };
    expect(await send('POST', counters, { body: counter('a', fields) })).toMatchObject(kept);
    expect(await send('GET', `${counters}/a?pretty=true`)).toMatchObject(kept);
    expect(await send('GET', `${counters.replace('v1', 'v2')}/a`)).toMatchObject(kept);
    expect(await send('GET', `${counters}?fieldSelector=spec.id=${ID}`)).toMatchObject({ items: [kept] });
    expect(await send('GET', `${counters}?fieldSelector=spec.id=${ID + 1n}`)).toMatchObject({ items: [] });
    const yaml = await api.request('GET', `${counters}/a`, { headers: { accept: 'application/yaml' } });
    expect(yaml.text).toContain(`  id: ${ID}\n`);
    const headers = { accept: 'application/json;as=Table;g=meta.k8s.io;v=v1' };
    expect(await send('GET', `${counters}/a`, { headers })).toMatchObject({ rows: [{ cells: ['a', ID] }] });
    expect((await api.request('GET', '/openapi/v3/apis/test.example/v1')).text).toContain(`"default":${ID}`);
    const accept = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf';
    expect((await api.request('GET', '/openapi/v2', { headers: { accept } })).status).toBe(200);
  });

  it('is patched and compared digit for digit', async () => {
    const target = `${counters}/b`;
    await send('POST', counters, { body: counter('b', { id: ID }) });
    const state = (generation: number, id: bigint) => ({ metadata: { generation }, spec: { id, preset: ID } });
    expect(await patch(target, 'merge-patch+json', { spec: { id: ID } })).toMatchObject(state(1, ID));
    expect(await patch(target, 'merge-patch+json', { spec: { id: ID + 1n } })).toMatchObject(state(2, ID + 1n));
    const replace = (old: bigint) => [
      { op: 'test', path: '/spec/id', value: old },
      { op: 'replace', path: '/spec/id', value: MAX },
    ];
    expect(await patch(target, 'json-patch+json', replace(ID))).toMatchObject({ code: 422 });
    expect(await patch(target, 'json-patch+json', replace(ID + 1n))).toMatchObject(state(3, MAX));
    const rawBody = `{apiVersion: test.example/v1, kind: Counter, metadata: {name: b}, spec: {id: ${ID}, set: [${MIN}, ${MAX}]}}`;
    const apply = (query: string) =>
      send('PATCH', `${target}?fieldManager=m${query}`, { rawBody, contentType: 'application/apply-patch+yaml' });
    expect(await apply('')).toMatchObject({ code: 409 });
    expect(await apply('&force=true')).toMatchObject(state(4, ID));
    const again = await apply('');
    expect(again).toMatchObject({ ...state(4, ID), spec: { set: [MIN, MAX] } });
    expect(JSON.stringify(again)).toContain(`"f:set":{"v:${MIN}":{},"v:${MAX}":{}}`);
  });

  it.each([
    ['bounded', 2n ** 53n, 2n ** 53n + 1n, 'should be less than or equal to 9007199254740992'],
    ['even', ID + 1n, ID, 'should be a multiple of 2'],
    ['choice', ID, ID + 1n, `Unsupported value: ${ID + 1n}`],
    ['ruled', ID, ID + 1n, 'failed rule'],
    ['id', MAX, MAX + 1n, 'must be of type'],
    ['set', [ID, ID + 1n], [ID, ID], `Duplicate value: ${ID}`],
  ])('is validated exactly: %s', async (field, good, bad, message) => {
    const tried = (value: unknown) =>
      send('POST', `${counters}?dryRun=All`, { body: counter('c', { [field]: value }) });
    expect(await tried(good)).toMatchObject({ spec: { [field]: good } });
    expect(await tried(bad)).toMatchObject({ code: 422, message: expect.stringContaining(message) });
  });

  it('passes through a mutating webhook', async () => {
    await using hooks = await startWebhookServer();
    hooks.answers.set('/', () => patching({ op: 'add', path: '/spec/free', value: MIN }));
    const rules = [{ apiGroups: ['test.example'], apiVersions: ['*'], operations: ['CREATE'], resources: ['*'] }];
    const webhook = { name: 'a.test.example', sideEffects: 'None', admissionReviewVersions: ['v1'], rules };
    const body = { metadata: { name: 'a' }, webhooks: [{ ...webhook, clientConfig: hooks.clientConfig('/') }] };
    const configurations = '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations';
    await send('POST', configurations, { body });
    await api.server.registry.objects.fresh();
    const created = await send('POST', counters, { body: counter('d', { id: ID }) });
    await send('DELETE', configurations);
    await api.server.registry.objects.fresh();
    expect(created).toMatchObject({ spec: { id: ID, free: MIN } });
    expect(hooks.seen[0]?.review.request.object).toMatchObject({ spec: { id: ID } });
  });
});

describe('an int64 of a built-in kind', () => {
  const pods = '/api/v1/namespaces/default/pods';
  const pod = (name: string, fields: object) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers: [{ name: 'c', image: 'i' }], ...fields },
  });

  it.each([MAX, MIN, ID, 2n ** 53n])('passes through protobuf and a strategic merge patch: %s', async (value) => {
    const revisions = '/apis/apps/v1/namespaces/default/controllerrevisions';
    const revision = value < 0n ? 0 : value;
    const object = { apiVersion: 'apps/v1', kind: 'ControllerRevision', revision, data: { value } };
    const protobuf = 'application/vnd.kubernetes.protobuf';
    const rawBody = encodeObject({ ...object, metadata: { name: `r${value}` } });
    const created = await api.request('POST', revisions, {
      rawBody,
      contentType: protobuf,
      headers: { accept: protobuf },
    });
    expect(decodeProtobuf(created.bytes)).toMatchObject(object);
    const patched = await patch(`${revisions}/r${value}`, 'strategic-merge-patch+json', { revision: MAX - 1n });
    expect(patched).toMatchObject({ ...object, revision: MAX - 1n });
    const tolerating = pod('p', { tolerations: [{ tolerationSeconds: value }] });
    expect(decodeProtobuf(encodeObject(tolerating))).toMatchObject(tolerating);
  });

  it('does not keep a pod from being deleted', async () => {
    const body = pod('a', { nodeName: 'n', terminationGracePeriodSeconds: MAX });
    await send('POST', pods, { body });
    expect(await send('DELETE', `${pods}/a`)).toMatchObject({ metadata: { deletionGracePeriodSeconds: MAX } });
    const shortened = await send('DELETE', `${pods}/a?gracePeriodSeconds=${MAX - 1n}`);
    // Go's Duration wraps around, so the shortened period has already ended, and upstream leaves one second.
    expect(shortened).toMatchObject({ metadata: { deletionGracePeriodSeconds: 1 } });
    expect(await send('GET', `${pods}?limit=${MAX}&timeoutSeconds=${MAX}`)).toMatchObject({ items: [{}] });
    expect(await send('DELETE', `${pods}/a?gracePeriodSeconds=0`)).toMatchObject({ kind: 'Pod' });
    expect(await send('GET', `${pods}/a`)).toMatchObject({ code: 404 });
  });

  it('is refused with its digits where it does not fit', async () => {
    const refusal = async (fields: object) =>
      (await api.request('POST', pods, { body: pod('b', fields) })).json.message;
    expect(await refusal({ priority: ID })).toContain(`cannot unmarshal number ${ID} into Go struct field`);
    expect(await refusal({ hostname: ID })).toContain('cannot unmarshal number into Go struct field');
    expect(await refusal({ securityContext: { runAsUser: ID } })).toContain(`Invalid value: ${ID}: must be between`);
    expect(await refusal({ terminationGracePeriodSeconds: MIN - 1n })).toContain('of type int64');
  });

  it('may be a quantity', async () => {
    const created = await send('POST', '/api/v1/namespaces/default/resourcequotas?dryRun=All', {
      body: { metadata: { name: 'q' }, spec: { hard: { memory: ID } } },
    });
    expect(created).toMatchObject({ spec: { hard: { memory: String(ID) } } });
  });
});
