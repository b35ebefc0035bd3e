import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

/** Upstream's exact errors for invalid requests, which clients print. */
const base = '/api/v1/namespaces/default/configmaps';
const deployments = '/apis/apps/v1/namespaces/default/deployments';
const json = 'application/json';
const yaml = 'application/yaml';
const merge = 'application/merge-patch+json';
const strategic = 'application/strategic-merge-patch+json';
const jsonPatch = 'application/json-patch+json';
let api: TestServer;

beforeAll(async () => {
  api = await startTestServer();
  await api.request('POST', base, { body: { metadata: { name: 'h' }, data: { z: 'z' } } });
});
afterAll(async () => {
  await api[Symbol.asyncDispose]();
});

const asked = async (method: string, target: string, rawBody: string, contentType: string) => {
  const { status, json: answer, headers } = await api.request(method, target, { rawBody, contentType });
  return { status, message: answer.message, warnings: headers['warning'] };
};

const nginx =
  '"selector":{"matchLabels":{"app":"nginx"}},"template":{"metadata":{"labels":{"app":"nginx"}},"spec":{"containers":[{"name":"nginx","image":"nginx"}]}}';

describe('a body', () => {
  it.each([
    [
      json,
      '{"data":{"a":1}}',
      'ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal number into Go struct field ConfigMap.data of type string',
    ],
    [
      json,
      '{"kind":"Pod","apiVersion":"v1"}',
      'Pod in version "v1" cannot be handled as a ConfigMap: converting (v1.Pod) to (core.ConfigMap): unknown conversion',
    ],
    [
      json,
      '{"apiVersion":"v2"}',
      'ConfigMap in version "v2" cannot be handled as a ConfigMap: no kind "ConfigMap" is registered for version "v2" in scheme "pkg/api/legacyscheme/scheme.go:30"',
    ],
    [
      json,
      '{"metadata":{"name":"x","namespace":"other"}}',
      'the namespace of the provided object does not match the namespace sent on the request',
    ],
    [yaml, 'a: [', 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 1: '],
  ])('of %s %s', async (type, body, message) => {
    expect(await asked('POST', base, body, type)).toMatchObject({
      status: 400,
      message: expect.stringContaining(message),
    });
  });

  it('gets unknown and duplicate fields reported in document order', async () => {
    const body = `{"metadata":{"name":"d"},"spec":{"unknownField":"foo","replicas":2,"replicas":3,${nginx}},"foo":{"a":1,"a":2}}`;
    const problems = ['unknown field "spec.unknownField"', 'duplicate field "spec.replicas"', 'unknown field "foo"'];
    expect(await asked('POST', `${deployments}?fieldValidation=Strict`, body, json)).toMatchObject({
      status: 400,
      message: `Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: ${problems.join(', ')}`,
    });
    expect(await asked('POST', `${deployments}?dryRun=All`, body, json)).toMatchObject({
      status: 201,
      warnings: problems.map((problem) => `299 - "${problem.replaceAll('"', '\\"')}"`),
    });
    expect(await asked('POST', `${deployments}?dryRun=All&fieldValidation=Ignore`, body, json)).toMatchObject({
      status: 201,
      warnings: undefined,
    });
  });

  it('of YAML may repeat keys unless validation is strict', async () => {
    const body = 'metadata:\n  name: twice\ndata:\n  a: b\n  a: c\n';
    expect(await asked('POST', `${base}?fieldValidation=Strict`, body, yaml)).toMatchObject({
      status: 400,
      message:
        'ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: yaml: unmarshal errors:\n  line 5: key "a" already set in map',
    });
    expect(await asked('POST', base, body, yaml)).toMatchObject({
      status: 201,
      warnings: ['299 - "line 5: key \\"a\\" already set in map"'],
    });
    expect((await api.request('GET', `${base}/twice`)).json.data).toEqual({ a: 'c' });
  });

  it('of a cluster-scoped kind may name a namespace', async () => {
    const roles = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
    const made = await api.request('POST', roles, { body: { metadata: { name: 'r', namespace: 'x' } } });
    expect([made.status, made.json.metadata?.namespace]).toEqual([201, undefined]);
    const body = { metadata: { name: 'r', namespace: 'y', labels: { a: 'b' } } };
    expect((await api.request('PUT', `${roles}/r`, { body })).json.metadata).toMatchObject({ labels: { a: 'b' } });
  });
});

describe('an update', () => {
  it.each([
    ['{"metadata":{"name":"i"}}', 'the name of the object (i) does not match the name on the URL (h)'],
    ['{}', 'the name of the object (h based on URL) was undeterminable: name must be provided'],
  ])('%s', async (body, message) => {
    expect(await asked('PUT', `${base}/h`, body, json)).toMatchObject({ status: 400, message });
  });
});

describe('an update without a resourceVersion', () => {
  it('is refused where upstream requires one', async () => {
    const leases = '/apis/coordination.k8s.io/v1/namespaces/default/leases';
    await api.request('POST', leases, { body: { metadata: { name: 'l' } } });
    expect(await asked('PUT', `${leases}/l`, '{"metadata":{"name":"l"}}', json)).toMatchObject({
      status: 422,
      message:
        'leases.coordination.k8s.io "l" is invalid: metadata.resourceVersion: Invalid value: 0: must be specified for an update',
    });
  });
});

describe('a patch', () => {
  const whole = '{\\"kind\\":\\"ConfigMap\\",\\"apiVersion\\":\\"v1\\"';
  it.each([
    [merge, '{', 400, 'invalid JSON patch'],
    [
      merge,
      '[]',
      400,
      'error decoding patch: json: cannot unmarshal array into Go value of type map[string]interface {}',
    ],
    [strategic, '[]', 400, 'json: cannot unmarshal array into Go value of type map[string]interface {}'],
    [
      jsonPatch,
      '{}',
      400,
      'error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp',
    ],
    [
      jsonPatch,
      '[{"op":"test","path":"/data/z","value":"1"}]',
      422,
      'the server rejected our request due to an error in our request',
    ],
    [merge, '{"data":{"a":1}}', 422, ` "" is invalid: patch: Invalid value: "${whole}`],
    [
      strategic,
      '{"data":{"a":1}}',
      422,
      ' "" is invalid: patch: Invalid value: "map[data:map[a:1]]": cannot convert int64 to string',
    ],
    [
      strategic,
      '{"foo":{"b":null,"a":["x",true]}}',
      422,
      ' "" is invalid: patch: Invalid value: "map[foo:map[a:[x true] b:<nil>]]": strict decoding error: unknown field "foo"',
    ],
    [
      merge,
      '{"data":{"a":"b","a":"c"},"foo":1}',
      422,
      'strict decoding error: duplicate field "data.a", unknown field "foo"',
    ],
    [
      jsonPatch,
      '[{"op":"add","path":"/data/a","value":"b","x":1}]',
      422,
      'strict decoding error: json patch unknown field "[0].x"',
    ],
  ])('of %s %s', async (type, body, status, message) => {
    expect(await asked('PATCH', `${base}/h?fieldValidation=Strict`, body, type)).toMatchObject({
      status,
      message: expect.stringContaining(message),
    });
  });
});

describe('a method', () => {
  it.each([
    ['POST', `${base}/h`],
    ['PUT', base],
    ['PATCH', base],
    ['POST', '/api/v1/configmaps'],
    ['DELETE', '/api/v1/configmaps'],
    ['DELETE', '/api/v1/namespaces'],
    ['POST', base.replace('/v1/', '/v1/watch/')],
    ['POST', `${base}/h/status`.replace('configmaps', 'pods')],
  ])('%s %s has no route', async (method, target) => {
    expect(await asked(method, target, '{"metadata":{"name":"h"}}', json)).toMatchObject({
      status: 405,
      message: 'the server does not allow this method on the requested resource',
    });
  });

  it('DELETE of a collection may select one name', async () => {
    await api.request('POST', base, { body: { metadata: { name: 'one' } } });
    expect((await api.request('DELETE', `${base}?fieldSelector=metadata.name%3Done`)).status).toBe(200);
    expect((await api.request('GET', `${base}/one`)).status).toBe(404);
  });
});

describe('duplicate owner references', () => {
  it('count once, with a warning', async () => {
    const owner = { apiVersion: 'v1', kind: 'Pod', name: 'p', uid: 'u' };
    const body = { metadata: { name: 'owned', ownerReferences: [owner, owner, { ...owner, uid: 'v' }] } };
    const { json: made, headers } = await api.request('POST', base, { body });
    expect(made.metadata?.ownerReferences).toHaveLength(2);
    expect(String(headers['warning'])).toContain('duplicate UID(s) observed: u');
  });
});

describe('a dry run', () => {
  it('returns the new object without a resourceVersion', async () => {
    const { json: made } = await api.request('POST', `${base}?dryRun=All`, { body: { metadata: { name: 'dry' } } });
    expect(made.metadata).toMatchObject({ name: 'dry', uid: expect.any(String) });
    expect(made.metadata).not.toHaveProperty('resourceVersion');
  });
});

describe('YAML', () => {
  it('has the whole object, including managedFields', async () => {
    const { status, text } = await api.request('GET', base, { headers: { accept: yaml } });
    expect([status, text]).toEqual([200, expect.stringMatching(/^ +'?f:data'?:$/m)]);
  });
});

describe('interactive clients', () => {
  it.each([
    ['curl/8.0', '', true],
    ['Mozilla/5.0 (X11)', '', true],
    ['kubectl/v1.35.0', '', false],
    ['curl/8.0', '?pretty=false', false],
    ['kubectl/v1.35.0', '?pretty=true', true],
  ])('%s%s', async (agent, query, indented) => {
    const { text } = await api.request('GET', `${base}/h${query}`, { headers: { 'user-agent': agent } });
    expect(text.startsWith('{\n  "kind"')).toBe(indented);
  });
});

it.each([
  ['invalid', 400, 'invalid timeout specified in the request URL - time: invalid duration "invalid"'],
  ['5', 400, 'invalid timeout specified in the request URL - time: missing unit in duration "5"'],
  ['0s', 200, undefined],
  ['3m', 200, undefined],
])('answers a request with the timeout %s', async (timeout, status, message) => {
  for (const path of ['/version', `${base}/h`]) {
    const answer = await api.request('GET', `${path}?timeout=${timeout}`);
    expect([answer.status, answer.json.message]).toEqual([status, message]);
  }
});

it('reads YAML 1.1, as upstream does', async () => {
  const rawBody = 'kind: Secret\nmetadata: {name: octal}\nimmutable: yes\nstringData: {a: "0644"}';
  const path = '/api/v1/namespaces/default/secrets';
  expect((await api.request('POST', path, { rawBody, contentType: yaml })).json).toMatchObject({ immutable: true });
  const volume = '{name: v, secret: {secretName: s, defaultMode: 0644}}';
  const pod = `metadata: {name: p}\ntemplate: {spec: {containers: [{name: c, image: i}], volumes: [${volume}]}}`;
  const { json: made } = await api.request('POST', '/api/v1/namespaces/default/podtemplates', {
    rawBody: pod,
    contentType: yaml,
  });
  expect(made).toMatchObject({ template: { spec: { volumes: [{ secret: { defaultMode: 0o644 } }] } } });
});
