// Custom resources and their definitions, through the whole server.
import type { CustomResourceDefinition, CustomResourceDefinitionVersion, JSONSchemaProps } from '@wherry/api';
import { silentLogger, systemClock } from '@wherry/daemon';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { runCrdController } from '../../controllers/crd-controller.ts';
import { startTestServer, type TestServer } from '../../testing/test-server.ts';

const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const ending = new AbortController();
let api: TestServer;

beforeAll(async () => {
  api = await startTestServer();
  void runCrdController(api.server, systemClock, silentLogger, ending.signal);
});
afterAll(async () => {
  ending.abort();
  await api[Symbol.asyncDispose]();
});

const spec: JSONSchemaProps = {
  type: 'object',
  properties: {
    size: { type: 'integer', maximum: 9, default: 3 },
    color: { type: 'string' },
    marker: { type: 'object' },
    parts: {
      type: 'array',
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['name'],
      items: { type: 'object', required: ['name'], properties: { name: { type: 'string' }, n: { type: 'integer' } } },
    },
  },
};
const schemaOf = (inner: JSONSchemaProps): JSONSchemaProps => ({
  type: 'object',
  properties: { spec: inner, status: { type: 'object', properties: { size: { type: 'integer' } } } },
});

function definition(
  plural: string,
  version: Partial<CustomResourceDefinitionVersion> = {},
  others: readonly CustomResourceDefinitionVersion[] = [],
): CustomResourceDefinition {
  const kind = plural.charAt(0).toUpperCase() + plural.slice(1, -1);
  const first = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: schemaOf(spec) }, ...version };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.shop.example` },
    spec: { group: 'shop.example', scope: 'Namespaced', names: { plural, kind }, versions: [first, ...others] },
  };
}

async function define(body: CustomResourceDefinition): Promise<void> {
  expect(await api.request('POST', definitions, { body })).toMatchObject({ status: 201 });
  await vi.waitFor(async () => {
    const { text } = await api.request('GET', `${definitions}/${body.metadata?.name}`);
    expect(text).toContain('InitialNamesAccepted');
  }, 60_000);
}

const path = (plural: string, version = 'v1') => `/apis/shop.example/${version}/namespaces/default/${plural}`;
const object = (kind: string, name: string, fields: object = {}) => ({
  apiVersion: 'shop.example/v1',
  kind,
  metadata: { name },
  spec: fields,
});

describe('a CustomResourceDefinition', () => {
  it('gets its names accepted, unless they conflict with another’s', async () => {
    await define(definition('hats'));
    const rival = definition('caps');
    const body = { ...rival, spec: { ...rival.spec, names: { plural: 'caps', kind: 'Hat', shortNames: ['hats'] } } };
    await api.request('POST', definitions, { body });
    const found = async () => (await api.request('GET', `${definitions}/caps.shop.example`)).json.status;
    await expect.poll(found).toMatchObject({
      acceptedNames: { plural: 'caps', kind: '' },
      conditions: [
        { type: 'NamesAccepted', status: 'False', reason: 'ListKindConflict', message: '"HatList" is already in use' },
        { type: 'Established', status: 'False', reason: 'NotAccepted' },
      ],
    });
    expect((await api.request('GET', path('caps'))).status).toBe(404);
    await api.request('DELETE', `${definitions}/hats.shop.example`);
    await expect.poll(found).toMatchObject({ acceptedNames: { kind: 'Hat' } });
  });

  it('gets a name that another one asks for at the same time only once', async () => {
    await using other = await startTestServer();
    for (const plural of ['mugs', 'jugs']) {
      const { spec, ...rest } = definition(plural);
      const body = { ...rest, spec: { ...spec, names: { ...spec.names, shortNames: ['ug'] } } };
      await other.request('POST', definitions, { body });
    }
    await other.server.registry.objects.fresh();
    const stopping = new AbortController();
    const running = runCrdController(other.server, systemClock, silentLogger, stopping.signal);
    const reasons = async () =>
      (await other.request('GET', definitions)).text.match(/NoConflicts|ShortNamesConflict/g)?.sort();
    try {
      await expect.poll(reasons).toEqual(['NoConflicts', 'ShortNamesConflict']);
    } finally {
      stopping.abort();
      await running;
    }
  });

  it('appears in discovery and OpenAPI', async () => {
    await define(
      definition('lamps', { subresources: { status: {} }, selectableFields: [{ jsonPath: '.spec.color' }] }),
    );
    expect((await api.request('GET', '/apis/shop.example/v1')).text).toContain('"name":"lamps/status"');
    const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
    expect((await api.request('GET', '/apis', { headers: { accept } })).text).toContain(
      '{"resource":"lamps","responseKind":{"group":"shop.example","version":"v1","kind":"Lamp"}',
    );
    const { text, headers } = await api.request('GET', '/openapi/v2');
    expect(text).toContain('"example.shop.v1.LampList"');
    const again = await api.request('GET', '/openapi/v2', { headers: { 'if-none-match': String(headers['etag']) } });
    expect(again.status).toBe(304);
    await define(definition('rugs'));
    expect((await api.request('GET', '/openapi/v2')).headers['etag']).not.toBe(headers['etag']);
    const document = (await api.request('GET', '/openapi/v3/apis/shop.example/v1')).text;
    expect(document).toContain('example.shop.v1.Rug');
    expect(document).toContain('"x-kubernetes-selectable-fields":[{"fieldPath":"spec.color"}]');
    // kubectl would send such patches if they were listed.
    expect(document).not.toContain('strategic-merge');
  });

  it('is removed after its objects', async () => {
    await define(definition('cups'));
    const body = object('Cup', 'a');
    const held = { ...body, metadata: { name: 'b', finalizers: ['shop.example/wash'] } };
    await api.request('POST', path('cups'), { body });
    await api.request('POST', path('cups'), { body: held });
    const deleted = await api.request('DELETE', `${definitions}/cups.shop.example`);
    expect(deleted.json.metadata?.finalizers).toEqual(['customresourcecleanup.apiextensions.k8s.io']);
    await expect.poll(async () => (await api.request('GET', path('cups'))).json.items?.length).toBe(1);
    expect((await api.request('GET', `${definitions}/cups.shop.example`)).text).toContain('InstanceDeletionInProgress');
    expect(await api.request('POST', path('cups'), { body })).toMatchObject({
      status: 403,
      json: { message: expect.stringContaining('create not allowed while custom resource definition is terminating') },
    });
    const free = { metadata: { finalizers: null } };
    await api.request('PATCH', `${path('cups')}/b`, { body: free, contentType: 'application/merge-patch+json' });
    await expect.poll(async () => (await api.request('GET', `${definitions}/cups.shop.example`)).status).toBe(404);
    await expect.poll(async () => (await api.request('GET', path('cups'))).status).toBe(404);
  });
});

describe('a custom resource', () => {
  beforeAll(async () => {
    const scale = { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size' };
    const subresources = { status: {}, scale };
    const columns = [{ name: 'Size', type: 'integer', jsonPath: '.spec.size' }];
    const selectableFields = [{ jsonPath: '.spec.color' }];
    await define(definition('boxes', { subresources, additionalPrinterColumns: columns, selectableFields }));
  });

  it('has the fields of its schema, with their defaults', async () => {
    const body = object('Boxe', 'pruned', { color: 'red', weight: 7, size: null });
    const created = await api.request('POST', path('boxes'), { body });
    expect(created.json).toMatchObject({ metadata: { generation: 1 }, spec: { color: 'red', size: 3 } });
    expect(created.json.spec).not.toHaveProperty('weight');
    expect(created.headers['warning']).toEqual(['299 - "unknown field \\"spec.weight\\""']);
  });

  it.each([
    [{ size: 10 }, 'spec.size: Invalid value: 10: spec.size in body should be less than or equal to 9'],
    [{ size: '1' }, 'spec.size: Invalid value: "string": spec.size in body must be of type integer: "string"'],
    [{ parts: [{ name: 'a' }, { name: 'a' }] }, 'spec.parts[1]: Duplicate value: {"name":"a"}'],
  ])('is refused with %j', async (fields, why) => {
    const { status, json } = await api.request('POST', path('boxes'), { body: object('Boxe', 'x', fields) });
    expect(status).toBe(422);
    expect(json.message).toContain(why);
  });

  it('has status and scale subresources, printer columns and selectable fields', async () => {
    const merge = { contentType: 'application/merge-patch+json' };
    await api.request('POST', path('boxes'), { body: object('Boxe', 'parts', { color: 'blue' }) });
    const status = { status: { size: 2 }, spec: { size: 8 } };
    const written = await api.request('PATCH', `${path('boxes')}/parts/status`, { body: status, ...merge });
    expect(written.json).toMatchObject({ spec: { size: 3 }, status: { size: 2 }, metadata: { generation: 1 } });
    await api.request('PATCH', `${path('boxes')}/parts/scale`, { body: { spec: { replicas: 5 } }, ...merge });
    const scaled = await api.request('GET', `${path('boxes')}/parts/scale`);
    expect(scaled.json).toMatchObject({ kind: 'Scale', spec: { replicas: 5 }, status: { replicas: 2 } });
    const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io';
    const selected = `${path('boxes')}?fieldSelector=spec.color%3Dblue`;
    expect((await api.request('GET', selected, { headers: { accept } })).text).toContain('"cells":["parts",5]');
    expect((await api.request('GET', `${path('boxes')}?fieldSelector=spec.size%3D5`)).status).toBe(400);
  });

  it('without a replica count gets one through its Scale', async () => {
    const merge = { contentType: 'application/merge-patch+json' };
    const scale = { specReplicasPath: '.spec.count', statusReplicasPath: '.status.count' };
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    await define(definition('racks', { schema, subresources: { scale } }));
    await api.request('POST', path('racks'), { body: object('Rack', 'a') });
    const target = `${path('racks')}/a/scale`;
    expect((await api.request('GET', target)).status).toBe(500);
    expect((await api.request('PATCH', target, { body: {}, ...merge })).status).toBe(400);
    expect((await api.request('PATCH', target, { body: { spec: { replicas: 2 } }, ...merge })).status).toBe(200);
    expect((await api.request('GET', `${path('racks')}/a`)).json.spec.count).toBe(2);
  });

  it('is applied by the topology of its schema', async () => {
    const apply = (manager: string, name: string) =>
      api.request('PATCH', `${path('boxes')}/applied?fieldManager=${manager}`, {
        body: object('Boxe', 'applied', { parts: [{ name, n: 1 }] }),
        contentType: 'application/apply-patch+yaml',
      });
    await apply('one', 'a');
    expect((await apply('two', 'b')).json.spec).toMatchObject({ parts: [{ name: 'a' }, { name: 'b' }] });
  });

  it('prunes what is applied to an object without properties', async () => {
    const { json } = await api.request('PATCH', `${path('boxes')}/marked?fieldManager=one`, {
      body: object('Boxe', 'marked', { marker: { other: 1 } }),
      contentType: 'application/apply-patch+yaml',
    });
    expect(json.spec).toEqual({ size: 3, marker: {} });
  });

  it('rejects a strategic merge patch', async () => {
    const contentType = 'application/strategic-merge-patch+json';
    expect((await api.request('PATCH', `${path('boxes')}/parts`, { body: {}, contentType })).status).toBe(415);
  });
});

it('with history-at-start, a watch resumes at a server that started later', async () => {
  await define(definition('pens'));
  const { json } = await api.request('POST', path('pens'), { body: object('Pen', 'a') });
  await api.request('POST', path('pens'), { body: object('Pen', 'b') });
  await using successor = await startTestServer({ storage: api.storage, mitigations: new Set(['history-at-start']) });
  const watch = await successor.watch(`${path('pens')}?watch=1&resourceVersion=${json.metadata?.resourceVersion}`);
  expect(await watch.next()).toMatchObject({ type: 'ADDED', object: { metadata: { name: 'b' } } });
  watch.close();
});

describe('the metadata of an embedded resource', () => {
  const embedded = {
    type: 'object',
    'x-kubernetes-embedded-resource': true,
    'x-kubernetes-preserve-unknown-fields': true,
  };
  const type = { apiVersion: 'v1', kind: 'Pod' };
  const withMetadata = (schema: JSONSchemaProps) => ({
    ...embedded,
    properties: { metadata: { type: 'object', ...schema } },
  });

  it('gets the defaults of its schema, without unknown fields', async () => {
    const metadata = { name: 'inner', mood: 'calm' };
    const properties = {
      field: withMetadata({ properties: { name: { type: 'string', default: 'inner' } } }),
      whole: withMetadata({ default: metadata }),
      outer: { type: 'object', properties: { pod: embedded }, default: { pod: { ...type, metadata } } },
    };
    await define(definition('nests', { schema: { openAPIV3Schema: schemaOf({ type: 'object', properties }) } }));
    const body = object('Nest', 'a', { field: { ...type, metadata: {} }, whole: type });
    const pod = { ...type, metadata: { name: 'inner' } };
    const { json } = await api.request('POST', path('nests'), { body });
    expect(json.spec).toEqual({ field: pod, whole: pod, outer: { pod } });
  });
});

it('removes a preserved unknown object that is no longer applied', async () => {
  const open = { ...spec, 'x-kubernetes-preserve-unknown-fields': true };
  await define(definition('sacks', { schema: { openAPIV3Schema: schemaOf(open) } }));
  const apply = (fields: object) =>
    api.request('PATCH', `${path('sacks')}/a?fieldManager=packer`, {
      body: object('Sack', 'a', fields),
      contentType: 'application/apply-patch+yaml',
    });
  expect((await apply({ size: 1, lining: { silk: true } })).text).toContain('"f:lining":{".":{},"f:silk":{}}');
  expect((await apply({ size: 1 })).json.spec).toEqual({ size: 1 });
});

it('refuses a patch that removes the resourceVersion', async () => {
  await define(definition('pegs'));
  await api.request('POST', path('pegs'), { body: object('Peg', 'a') });
  const patch = { body: { metadata: { resourceVersion: null } }, contentType: 'application/merge-patch+json' };
  const { json } = await api.request('PATCH', `${path('pegs')}/a`, patch);
  expect(json.message).toContain('metadata.resourceVersion: Invalid value: 0: must be specified for an update');
});

it('does not ratchet a rule about the apiVersion', async () => {
  const openAPIV3Schema = { type: 'object', properties: { apiVersion: { type: 'string', pattern: '/v1$' } } };
  await define(definition('rods', {}, [{ name: 'v2', served: true, storage: false, schema: { openAPIV3Schema } }]));
  await api.request('POST', path('rods'), { body: object('Rod', 'a') });
  const patch = { body: { metadata: { labels: { bent: 'no' } } }, contentType: 'application/merge-patch+json' };
  expect((await api.request('PATCH', `${path('rods', 'v2')}/a`, patch)).status).toBe(422);
});

it('reports unknown fields in the order of their paths', async () => {
  await define(definition('urns'));
  const body = object('Urn', 'a', { zinc: 1, ash: 2 });
  const { json } = await api.request('POST', `${path('urns')}?fieldValidation=Strict`, { body });
  expect(json.message).toContain('unknown field "spec.ash", unknown field "spec.zinc"');
});

describe('a changed schema', () => {
  it('applies to existing objects, and ends watches', async () => {
    await define(definition('toys'));
    await api.request('POST', path('toys'), { body: object('Toy', 'a') });
    const watch = await api.watch(`${path('toys')}?watch=1`);
    await watch.next();
    const next = schemaOf({ ...spec, properties: { ...spec.properties, color: { type: 'string', default: 'grey' } } });
    const body = {
      spec: { versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: next } }] },
    };
    await api.request('PATCH', `${definitions}/toys.shop.example`, {
      body,
      contentType: 'application/merge-patch+json',
    });
    await expect
      .poll(async () => (await api.request('GET', `${path('toys')}/a`)).json.spec)
      .toEqual({ size: 3, color: 'grey' });
    expect(await watch.next()).toBeUndefined();
  });

  it('of another version prunes the fields that this version lacks', async () => {
    const small = schemaOf({ type: 'object', properties: { size: { type: 'integer' } } });
    const old = { name: 'v1beta1', served: true, storage: false, deprecated: true, schema: { openAPIV3Schema: small } };
    await define(definition('maps', {}, [old]));
    await api.request('POST', path('maps'), { body: object('Map', 'a', { color: 'red' }) });
    const { json, headers } = await api.request('GET', `${path('maps', 'v1beta1')}/a`);
    expect(json).toMatchObject({ apiVersion: 'shop.example/v1beta1', spec: { size: 3 } });
    expect(json.spec).not.toHaveProperty('color');
    expect(headers['warning']).toEqual(['299 - "shop.example/v1beta1 Map is deprecated; use shop.example/v1 Map"']);
  });
});

it('has the default of its status from the start, though a create cannot set one', async () => {
  const status = { type: 'object', default: {}, properties: { state: { type: 'string', default: 'waiting' } } };
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec, status } } };
  const other = { name: 'v2', served: true, storage: false, schema, subresources: { status: {} } };
  await define(definition('gates', { schema, subresources: { status: {} } }, [other]));
  const watch = await api.watch(`${path('gates')}?watch=1`);
  const waiting = { status: { state: 'waiting' } };
  const body = { ...object('Gate', 'a'), status: { state: 'open' } };
  expect((await api.request('POST', `${path('gates')}?dryRun=All`, { body })).json).toMatchObject(waiting);
  expect((await api.request('POST', path('gates'), { body })).json).toMatchObject(waiting);
  expect(await watch.next()).toMatchObject({ type: 'ADDED', object: waiting });
  watch.close();
  const applied = await api.request('PATCH', `${path('gates', 'v2')}/b?fieldManager=m`, {
    body: { ...object('Gate', 'b'), apiVersion: 'shop.example/v2' },
    contentType: 'application/apply-patch+yaml',
  });
  expect(applied.json).toMatchObject(waiting);
  expect((await api.request('GET', path('gates'))).json.items).toMatchObject([waiting, waiting]);
  // The default is applied on reading, so a later default shows in objects whose status was never written.
  expect((await api.storage.get('/registry/shop.example/gates/default/a'))?.value.toString()).not.toContain('waiting');
});

describe('a changed definition', () => {
  const merge = 'application/merge-patch+json';
  async function change(plural: string, version: object, others: CustomResourceDefinitionVersion[] = []) {
    const body = { spec: definition(plural, version, others).spec };
    const response = await api.request('PATCH', `${definitions}/${plural}.shop.example`, { body, contentType: merge });
    expect(response.status, response.text).toBe(200);
    await api.server.registry.objects.fresh();
  }
  const settled = () => api.server.customKinds.settled();
  const withSize = (size: number) => ({
    schema: { openAPIV3Schema: schemaOf({ type: 'object', properties: { size: { type: 'integer', default: size } } }) },
  });

  it('decides anew whether a writer owns the status', async () => {
    const create = (name: string) =>
      api.request('POST', path('kites'), { body: { ...object('Kite', name), status: { size: 1 } } });
    await define(definition('kites', { subresources: { status: {} } }));
    expect((await create('a')).text).not.toContain('f:status');
    await change('kites', {});
    await settled();
    expect((await create('b')).text).toContain('f:status');
  });

  it('ends the watches that were opened under the former one', async () => {
    const second = { name: 'v2', served: true, storage: false, ...withSize(1) };
    await define(definition('yoyos', {}, [second]));
    const watch = await api.watch(`${path('yoyos', 'v2')}?watch=1`);
    await change('yoyos', {}, [{ ...second, served: false }]);
    await settled();
    await api.request('POST', path('yoyos'), { body: object('Yoyo', 'a') });
    expect(await watch.next()).toBeUndefined();
  });

  it('is served although it arrived while the one before was being installed', async () => {
    await define(definition('ropes'));
    await settled();
    const { watchCache } = api.server;
    const release = Promise.withResolvers<void>();
    const fill = watchCache.fill.bind(watchCache);
    vi.spyOn(watchCache, 'fill').mockImplementationOnce((...args) => release.promise.then(() => fill(...args)));
    await change('ropes', withSize(1));
    await change('ropes', withSize(2));
    release.resolve();
    await settled();
    expect((await api.request('POST', path('ropes'), { body: object('Rope', 'a') })).json.spec).toEqual({ size: 2 });
  });

  it('stores objects under its own scope, if it replaces one of the same name at once', async () => {
    await define(definition('hoops'));
    await settled();
    const { key, value, revision } = await api.storage.get(
      '/registry/apiextensions.k8s.io/customresourcedefinitions/hoops.shop.example',
    );
    await api.storage.update(key, Buffer.from(String(value).replace('"Namespaced"', '"Cluster"')), revision);
    await api.server.registry.objects.fresh();
    await settled();
    await api.request('POST', '/apis/shop.example/v1/hoops', { body: object('Hoop', 'a') });
    expect(await api.storage.get('/registry/shop.example/hoops/a')).toBeDefined();
  });

  it('takes its objects with it, also if it serves no version', async () => {
    await define(definition('sleds'));
    expect((await api.request('POST', path('sleds'), { body: object('Sled', 'a') })).status).toBe(201);
    await change('sleds', { served: false });
    const target = `${definitions}/sleds.shop.example`;
    await api.request('DELETE', target);
    await vi.waitFor(async () => expect((await api.request('GET', target)).status).toBe(404), 60_000);
    expect(await api.storage.get('/registry/shop.example/sleds/default/a')).toBeUndefined();
  });
});

it('a custom resource with the name of a review needs its namespace', async () => {
  await define(definition('localsubjectaccessreviews'));
  const target = path('localsubjectaccessreviews').replace('default', 'absent');
  const { json } = await api.request('POST', target, { body: object('Localsubjectaccessreview', 'a') });
  expect(json.message).toBe('namespaces "absent" not found');
});

describe('blanks in an applied custom resource', () => {
  const open = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  const properties = {
    free: open,
    port: { 'x-kubernetes-int-or-string': true },
    inner: { ...open, 'x-kubernetes-embedded-resource': true },
  };
  const path = '/apis/shop.example/v1/namespaces/default/blanks';
  const inner = { apiVersion: 'v1', kind: 'ConfigMap' };
  const apply = (name: string, manager: string, fields: object) =>
    api.request('PATCH', `${path}/${name}?fieldManager=${manager}`, {
      body: { apiVersion: 'shop.example/v1', kind: 'Blank', metadata: { name }, spec: fields },
      contentType: 'application/apply-patch+yaml',
    });
  beforeAll(() =>
    define(definition('blanks', { schema: { openAPIV3Schema: schemaOf({ type: 'object', properties }) } })),
  );

  it.each([
    ['free', [], 500],
    ['port', {}, 422],
    ['inner', { ...inner, apiVersion: null }, 422],
    ['inner', { ...inner, metadata: null }, 201],
  ])('%s as %j gets %i', async (field, value, status) => {
    expect((await apply('single', 'chart', { [field]: value })).status).toBe(status);
  });

  it('a null leaves the free-form object of another manager', async () => {
    await apply('shared', 'first', { free: { deep: { a: 1 } } });
    expect((await apply('shared', 'second', { free: { deep: null } })).json.spec).toEqual({ free: { deep: { a: 1 } } });
  });
});
