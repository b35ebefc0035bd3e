// Names that Object.prototype has are keys like any other.
import { silentLogger, systemClock } from '@wherry/daemon';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runCrdController } from '../controllers/crd-controller.ts';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

const ending = new AbortController();
let api: TestServer;

beforeAll(async () => {
  api = await startTestServer({ admission: { disable: ['ServiceAccount'] } });
  void runCrdController(api.server, systemClock, silentLogger, ending.signal);
});
afterAll(async () => {
  ending.abort();
  await api[Symbol.asyncDispose]();
});

const core = '/api/v1/namespaces/default';
const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const post = (target: string, body: object) => api.request('POST', target, { body });
const patch = (target: string, type: string, body: object) =>
  api.request('PATCH', `${target}?fieldManager=m`, { body, contentType: `application/${type}` });
const pod = (fields: object, container: object = {}) => ({
  metadata: { name: 'p' },
  spec: { containers: [{ name: 'c', image: 'i', ...container }], ...fields },
});
const definition = (group: string, spec: object, more: object = {}) => {
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } };
  const versions = [{ name: 'v1', served: true, storage: true, schema, ...more }];
  const names = { plural: 'things', kind: 'Thing' };
  return { metadata: { name: `things.${group}` }, spec: { group, scope: 'Cluster', names, versions } };
};

describe.each([
  ['constructor', 'a'],
  ['toString', 'b'],
  ['__proto__', 'c'],
])('the key %s', (key, name) => {
  const entry = (value: unknown) => JSON.stringify({ [key]: value });

  it('is kept in a Secret, through every kind of patch', async () => {
    const target = `${core}/secrets/${name}`;
    const data = async (answer: ReturnType<typeof post>) => JSON.stringify((await answer).json.data);
    expect(await data(post(`${core}/secrets`, { metadata: { name }, stringData: { [key]: 'a' } }))).toBe(entry('YQ=='));
    expect(await data(patch(target, 'merge-patch+json', { data: { [key]: 'Yg==' } }))).toBe(entry('Yg=='));
    expect(await data(patch(target, 'strategic-merge-patch+json', { data: { [key]: null } }))).toBeUndefined();
    const applied = (given: object) => ({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, data: given });
    await patch(target, 'apply-patch+yaml', applied({ [key]: 'Yw==', other: '' }));
    expect(await data(patch(target, 'apply-patch+yaml', applied({ [key]: 'Yw==' })))).toBe(entry('Yw=='));
  });

  it('cannot be added to an immutable ConfigMap', async () => {
    await post(`${core}/configmaps`, { metadata: { name }, immutable: true, data: { a: '' } });
    expect((await patch(`${core}/configmaps/${name}`, 'merge-patch+json', { data: { [key]: 'x' } })).status).toBe(422);
  });

  it('is a property of a custom resource, with a default and an owner', async () => {
    const text = { type: 'string' };
    const properties = { [key]: { ...text, default: 'd' }, formed: { ...text, format: key } };
    const group = `${name}.example`;
    expect((await post(definitions, definition(group, { type: 'object', properties }))).status).toBe(201);
    const things = `/apis/${group}/v1/things`;
    await expect.poll(async () => (await api.request('GET', things)).status).toBe(200);
    const thing = (spec: object) => ({ apiVersion: `${group}/v1`, kind: 'Thing', metadata: { name }, spec });
    expect((await post(`${things}?dryRun=All`, thing({}))).text).toContain(`"spec":${entry('d')}`);
    expect((await post(`${things}?dryRun=All`, thing({ formed: 'x' }))).status).toBe(201);
    const pruned = await post(things, thing({ [key]: 'x', unknown: 1 }));
    expect(pruned.text).toContain(`"spec":${entry('x')}`);
    expect(pruned.text).toContain(`"f:${key}"`);
  });

  it('is not a property of a schema that lacks it', async () => {
    const items = { type: 'object', properties: { a: { type: 'string' } } };
    const list = { type: 'array', items, 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': [key] };
    const ruled = { ...items, 'x-kubernetes-validations': [{ rule: 'true', fieldPath: `.${key}` }] };
    expect((await post(definitions, definition('x.example', list))).json.message).toContain(
      'entries must all be names',
    );
    expect((await post(definitions, definition('x.example', ruled))).json.message).toContain('must be a valid path');
  });

  it('is not an operator, resource or metric type', async () => {
    const resources = { requests: { [key]: '1' }, limits: { cpu: '1' } };
    expect((await post(`${core}/pods`, pod({}, { resources }))).status).toBe(422);
    const limits = [{ type: 'Container', max: { cpu: '1' }, min: { [key]: '1' } }];
    expect((await post(`${core}/limitranges`, { metadata: { name }, spec: { limits } })).status).toBe(422);
    expect((await api.request('GET', `${core}/pods?labelSelector=a+${key}+b`)).status).toBe(400);
    const spec = { scaleTargetRef: { kind: 'K', name, apiVersion: 'a/v1' }, maxReplicas: 1, metrics: [{ type: key }] };
    const scalers = '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers';
    expect((await post(scalers, { metadata: { name }, spec })).json.message).not.toMatch(/native code|object Object/);
  });
});

it('a RuntimeClass may select nodes by the label constructor', async () => {
  const nodeSelector = { constructor: 'x' };
  await post('/apis/node.k8s.io/v1/runtimeclasses', {
    metadata: { name: 'r' },
    handler: 'h',
    scheduling: { nodeSelector },
  });
  const created = await post(`${core}/pods?dryRun=All`, pod({ runtimeClassName: 'r', nodeSelector: { a: 'b' } }));
  expect(created.json.spec?.['nodeSelector']).toEqual({ a: 'b', constructor: 'x' });
});

it('matchLabelKeys skips the label constructor of a pod that lacks it', async () => {
  const spread = { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'DoNotSchedule', labelSelector: {} };
  const body = pod({ topologySpreadConstraints: [{ ...spread, matchLabelKeys: ['constructor'] }] });
  const created = await post(`${core}/pods?dryRun=All`, { ...body, metadata: { name: 'p', labels: { a: 'b' } } });
  expect(created.status).toBe(201);
  expect(created.text).not.toContain('matchExpressions');
});
