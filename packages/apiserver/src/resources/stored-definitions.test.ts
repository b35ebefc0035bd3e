// CRDs as kube-apiserver leaves them in etcd: in v1beta1.
import { expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

const name = 'kites.toys.example';
const path = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/${name}`;
const names = { plural: 'kites', singular: 'kite', kind: 'Kite', listKind: 'KiteList' };
const common = { group: 'toys.example', scope: 'Cluster', names };
const spec = { type: 'object', properties: { span: { type: 'integer' } } };
const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } };

async function store(api: TestServer, fields: object): Promise<void> {
  const conditions = ['NamesAccepted', 'Established'].map((type) => ({ type, status: 'True' }));
  const stored = {
    kind: 'CustomResourceDefinition',
    apiVersion: 'apiextensions.k8s.io/v1beta1',
    metadata: { name, uid: 'u-1' },
    spec: { ...common, version: 'v1', ...fields },
    status: { acceptedNames: names, conditions },
  };
  const key = `/registry/apiextensions.k8s.io/customresourcedefinitions/${name}`;
  await api.storage.create(key, Buffer.from(JSON.stringify(stored)), {});
}

it('gives each version what the stored spec has for all', async () => {
  await using api = await startTestServer();
  const versions = ['v1', 'v2'].map((each) => ({ name: each, served: true, storage: each === 'v1' }));
  const shared = { subresources: { status: {} }, selectableFields: [{ jsonPath: '.spec.span' }] };
  const column = { name: 'Span', type: 'integer' };
  const clientConfig = { service: { namespace: 'toys', name: 'convert', port: 443 } };
  await store(api, {
    ...shared,
    versions,
    validation: schema,
    additionalPrinterColumns: [{ ...column, JSONPath: '.spec.span' }],
    conversion: { strategy: 'Webhook', webhookClientConfig: clientConfig, conversionReviewVersions: ['v1'] },
    preserveUnknownFields: false,
  });
  const additionalPrinterColumns = [{ ...column, jsonPath: '.spec.span' }];
  expect((await api.request('GET', path)).json.spec).toEqual({
    ...common,
    versions: versions.map((version) => ({ ...version, ...shared, schema, additionalPrinterColumns })),
    conversion: { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } },
  });
});

it.each([
  ['a schema', { validation: schema }],
  ['no schema', {}],
])('an old CRD with %s prunes nothing, and can be updated', async (_what, fields) => {
  await using api = await startTestServer();
  await store(api, fields);
  const kites = '/apis/toys.example/v1/kites';
  await expect.poll(async () => (await api.request('GET', kites)).status).toBe(200);
  const body = { apiVersion: 'toys.example/v1', kind: 'Kite', metadata: { name: 'red' }, spec: { tail: 'long' } };
  expect((await api.request('POST', kites, { body })).json).toMatchObject(body);
  const patch = { body: { metadata: { labels: { age: 'old' } } }, contentType: 'application/merge-patch+json' };
  expect((await api.request('PATCH', path, patch)).status).toBe(200);
});
