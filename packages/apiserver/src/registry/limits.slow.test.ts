// The limits of docs/reference/limits.md. Without its limit each request here takes more memory or time than the server is given.
import { afterAll, describe, expect, it } from 'vitest';
import { CAPPED_MS_MAX, type CappedAnswer, CappedServer } from '../testing/capped-server.ts';

const api = new CappedServer();
afterAll(() => api.close());

const JSON_PATCH = 'application/json-patch+json';
const MERGE = 'application/merge-patch+json';
const STRATEGIC = 'application/strategic-merge-patch+json';
const APPLY = 'application/apply-patch+yaml';
const core = '/api/v1/namespaces/default';
const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

const times = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));
const nested = (depth: number) => `${'{"a":'.repeat(depth)}1${'}'.repeat(depth)}`;
const open = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
let kinds = 0;

function define(spec: object, version: object = {}): Promise<CappedAnswer> {
  kinds += 1;
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } };
  return api.request('POST', definitions, {
    metadata: { name: `k${kinds}.limits.test` },
    spec: {
      group: 'limits.test',
      scope: 'Cluster',
      names: { plural: `k${kinds}`, kind: `K${kinds}` },
      versions: [{ name: 'v1', served: true, storage: true, schema, ...version }],
    },
  });
}

const custom = () => `/apis/limits.test/v1/k${kinds}`;

/** Creates the object `x` of a new kind. */
async function create(schema: object, spec: unknown): Promise<CappedAnswer> {
  expect(await define(schema)).toMatchObject({ status: 201 });
  await expect.poll(async () => (await api.request('GET', custom(), '')).status).toBe(200);
  return api.request('POST', custom(), {
    apiVersion: 'limits.test/v1',
    kind: `K${kinds}`,
    metadata: { name: 'x' },
    spec,
  });
}

async function patch(spec: object, type: string, body: unknown): Promise<CappedAnswer> {
  await create(open, spec);
  return api.request('PATCH', `${custom()}/x?dryRun=All&fieldManager=m`, body, type);
}

const template = (spec: object) => ({ template: { spec: { containers: [{ name: 'a', image: 'a' }], ...spec } } });
const container = (fields: object) => ({ containers: [{ name: 'a', image: 'a', ...fields }] });
const createPod = (spec: object) =>
  api.request('POST', `${core}/podtemplates?dryRun=All`, { metadata: { name: 'x' }, ...template(spec) });

async function patchPod(spec: object, change: object): Promise<CappedAnswer> {
  kinds += 1;
  await api.request('POST', `${core}/podtemplates`, { metadata: { name: `t${kinds}` }, ...template(spec) });
  return api.request('PATCH', `${core}/podtemplates/t${kinds}?dryRun=All`, template(change), STRATEGIC);
}

const texts = { type: 'object', properties: { a: { type: 'string' }, b: { type: 'string' } } };
const shortTexts = { type: 'object', properties: { a: { type: 'string', maxLength: 4_000 } } };
const ruled = (rule: string, schema: object = shortTexts) => ({ ...schema, 'x-kubernetes-validations': [{ rule }] });
const variables = times(10_000, (index) => ({ name: `V${index}` }));
const hugePattern = '.{1000}'.repeat(500);

type Case = [what: string, status: number, text: string, send: () => Promise<CappedAnswer>];

const patches: Case[] = [
  [
    'copies that double a value',
    422,
    'rejected our request',
    () =>
      patch(
        { a: ['x'.repeat(1000)] },
        JSON_PATCH,
        times(30, () => ({ op: 'copy', from: '/spec/a', path: '/spec/a/-' })),
      ),
  ],
  [
    'too many operations',
    413,
    'maximum operations',
    () =>
      patch(
        {},
        JSON_PATCH,
        times(10_001, () => ({ op: 'test', path: '' })),
      ),
  ],
  [
    'many operations on a wide object',
    200,
    '',
    () =>
      patch(
        Object.fromEntries(times(30_000, (index) => [`k${index}`, 1])),
        JSON_PATCH,
        times(10_000, (index) => ({ op: 'remove', path: `/spec/k${index}` })),
      ),
  ],
  [
    'many removals from a long list',
    413,
    'items within lists',
    () =>
      patch(
        { a: times(500_000, () => 0) },
        JSON_PATCH,
        times(10_000, () => ({ op: 'remove', path: '/spec/a/0' })),
      ),
  ],
  [
    'moves that nest an object ever deeper',
    400,
    'nested deeper',
    () =>
      patch(
        { a: 1 },
        JSON_PATCH,
        times(200, () => [
          { op: 'add', path: '/spec/b', value: JSON.parse(nested(500)) },
          { op: 'move', from: '/spec/a', path: `/spec/b${'/a'.repeat(500)}` },
          { op: 'move', from: '/spec/b', path: '/spec/a' },
        ]).flat(),
      ),
  ],
  ['a deep body', 400, 'nested deeper', () => api.request('POST', `${core}/configmaps`, nested(100_000))],
  ['a deep JSON patch', 400, 'nested deeper', () => patch({}, JSON_PATCH, `[${nested(100_000)}]`)],
  ['a deep merge patch', 400, 'nested deeper', () => patch({}, MERGE, nested(100_000))],
  ['a deep applied object', 400, '', () => patch({}, APPLY, nested(100_000))],
  ['a deep strategic patch', 400, 'nested deeper', () => api.request('PATCH', core, nested(100_000), STRATEGIC)],
  ['the deepest object that is allowed', 200, '', () => patch({}, MERGE, `{"spec":${nested(990)}}`)],
  [
    'a strategic merge of long lists',
    200,
    '',
    () =>
      patchPod(
        container({ env: variables }),
        container({ env: variables.toReversed(), '$setElementOrder/env': variables.toReversed() }),
      ),
  ],
  [
    'deletions from a long list',
    200,
    '',
    () =>
      patchPod(
        container({ env: variables }),
        container({ env: variables.map((one) => ({ ...one, $patch: 'delete' })) }),
      ),
  ],
  [
    'one list item merged again and again',
    413,
    'items with one name',
    () =>
      patchPod(container({ env: variables }), {
        containers: times(20_000, () => ({ name: 'a', env: [{ name: 'V' }] })),
      }),
  ],
];

const createConfigMap = (metadata: object, data = {}) =>
  api.request('POST', `${core}/configmaps?dryRun=All`, { metadata: { name: 'x', ...metadata }, data });

const objects: Case[] = [
  [
    'many controllers',
    422,
    'metadata.ownerReferences',
    () =>
      createConfigMap({
        ownerReferences: times(20_000, (index) => ({
          apiVersion: 'v1',
          kind: 'A',
          name: 'a',
          uid: `${index}`,
          controller: true,
        })),
      }),
  ],
  [
    'many field managers',
    201,
    '',
    () => {
      const entry = (index: number) => ({
        manager: `m${index}`,
        operation: 'Update',
        apiVersion: 'v1',
        fieldsType: 'FieldsV1',
        fieldsV1: { [`f:k${index}`]: {} },
      });
      return createConfigMap({ managedFields: times(20_000, entry) });
    },
  ],
  [
    'a search for duplicates in a long list',
    201,
    '',
    () =>
      api.request('POST', '/apis/node.k8s.io/v1/runtimeclasses?dryRun=All', {
        metadata: { name: 'x' },
        handler: 'h',
        scheduling: { tolerations: times(60_000, (index) => ({ key: `k${index}` })) },
      }),
  ],
  ['a million empty containers', 413, 'list items', () => createPod({ containers: times(1_000_000, () => ({})) })],
  ['many wrong items', 422, 'containers[0].name', () => createPod({ containers: times(30_000, () => ({})) })],
  [
    'many wrong labels',
    422,
    'metadata.labels',
    () =>
      api.request('POST', `${core}/configmaps`, {
        metadata: { name: 'x', labels: Object.fromEntries(times(70_000, (index) => [`-${index}`, '-'])) },
      }),
  ],
  [
    'errors that each repeat a long value',
    422,
    'clientConfig.service.path',
    () =>
      api.request('POST', '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
        metadata: { name: 'x' },
        webhooks: [
          { name: 'a.b.c', clientConfig: { service: { namespace: 'a', name: 'a', path: '/'.repeat(100_000) } } },
        ],
      }),
  ],
  [
    'a warning for each pair of ports',
    201,
    '',
    () => createPod(container({ ports: times(20_000, () => ({ containerPort: 80 })) })),
  ],
  [
    'a warning for each pair of files',
    201,
    '',
    () =>
      createPod({
        volumes: [{ name: 'v', configMap: { name: 'c', items: times(20_000, () => ({ key: 'k', path: 'p' })) } }],
      }),
  ],
  [
    'a quantity of a million digits',
    400,
    'at most 1024 characters',
    () => createPod({ overhead: { cpu: '9'.repeat(1e6) } }),
  ],
  [
    'quantities with huge exponents',
    201,
    '',
    () => createPod(container({ resources: { limits: { cpu: '1e2000000000' }, requests: { cpu: '1e-2000000000' } } })),
  ],
  [
    'a long label selector',
    400,
    'at most 5000 requirements',
    () => api.request('GET', `${core}/configmaps?labelSelector=${times(20_000, (index) => `k${index}`)}`, ''),
  ],
];

const schemas: Case[] = [
  [
    'a duration that a backtracking search would retry',
    422,
    'is invalid',
    () => create({ type: 'string', format: 'duration' }, `${'1'.repeat(1e6)}!`),
  ],
  [
    'a huge pattern',
    422,
    "isn't: error parsing regexp: expression too large",
    () => define({ type: 'string', description: '', pattern: '.{1000}'.repeat(60) }),
  ],
  [
    'many large patterns',
    422,
    'all patterns together',
    () => define({ type: 'string', allOf: times(5_000, (index) => ({ pattern: `${index}${'.{1000}'.repeat(40)}` })) }),
  ],
  [
    'a large pattern on a long text',
    422,
    'too costly',
    () => create({ type: 'string', pattern: `[ab]*a${'[ab]{1000}'.repeat(10)}[cd]` }, 'ab'.repeat(500_000)),
  ],
  [
    'a deep schema',
    422,
    'nested deeper than 100',
    () => define(times(400, () => 0).reduce<object>((a) => ({ type: 'object', default: {}, properties: { a } }), open)),
  ],
  [
    'a long default in each item of a list',
    400,
    'defaults of its schema',
    () =>
      create(
        {
          type: 'array',
          items: { type: 'object', properties: { a: { type: 'string', default: 'x'.repeat(100_000) } } },
        },
        times(100_000, () => ({})),
      ),
  ],
  [
    'many schemas for each item of a list',
    422,
    'too costly',
    () =>
      create(
        { type: 'array', items: { type: 'integer', allOf: times(10_000, () => ({ minimum: 0 })) } },
        times(500_000, () => 1),
      ),
  ],
  [
    'many values of a wrong type',
    422,
    'spec[0]',
    () =>
      create(
        { type: 'array', items: { type: 'string' } },
        times(500_000, () => 1),
      ),
  ],
];

const expressions: Case[] = [
  ['a long sum', 422, 'is invalid', () => define(ruled(`0 < 1${'+1'.repeat(40_000)}`))],
  ['a tree that doubles', 422, 'macros expanded', () => define(ruled(`optional.of(1)${'.optMap(x, x)'.repeat(40)}`))],
  ['many errors in a long rule', 422, 'is invalid', () => define(ruled(`[${times(40_000, () => 'x')}]`))],
  [
    'the deepest macros',
    201,
    '',
    () => create(ruled(`${'[1].map(x,true,'.repeat(247)}1${')'.repeat(247)}.size() > 0`), {}),
  ],
  [
    'many long rules',
    422,
    'all CEL expressions together',
    () =>
      define({ ...texts, 'x-kubernetes-validations': times(20, () => ({ rule: `true${'||true'.repeat(15_000)}` })) }),
  ],
  [
    'a long text that is no double',
    422,
    'type conversion',
    () => create(ruled('double(self.a) > 0.0', texts), { a: `${'1'.repeat(1e6)}x` }),
  ],
  ['a huge literal pattern', 422, 'invalid matches argument', () => define(ruled(`self.a.matches('${hugePattern}')`))],
  [
    'a huge pattern in the object',
    422,
    'expression too large',
    () => create(ruled("''.find(self.a) == ''"), { a: hugePattern }),
  ],
  [
    'a type that doubles',
    422,
    'more than 1000 parts',
    () => define(ruled(`[1]${'.map(x, {x: x})'.repeat(40)}.size() > 0`)),
  ],
  ['many open types', 201, '', () => define(ruled(`[${times(20_000, () => '[]')}].size() > 0`))],
  ['a list that doubles', 422, 'cost limit', () => create(ruled(`[[1]]${'.map(x, x + x)'.repeat(40)}.size() > 0`), {})],
  [
    'a comparison of lists that hold each other twice',
    422,
    'out of cost budget',
    () => create(ruled(times(2, () => `[1]${'.map(x, [x, x])'.repeat(40)}`).join(' == ')), {}),
  ],
  [
    'a replacement that squares a text',
    422,
    'out of cost budget',
    () =>
      create(ruled("self.a.replace('', self.b) != ''", texts), { a: 'a'.repeat(20_000), b: '\u0100'.repeat(20_000) }),
  ],
  [
    'trimming a text with many blanks inside',
    201,
    '',
    () => create(ruled("self.a.trim() != ''", texts), { a: `a${' '.repeat(1e6)}a` }),
  ],
];

const long = 'L'.repeat(300_000);
const wide = (count: number, value: unknown) => Object.fromEntries(times(count, (index) => [`k${index}`, value]));
const mapOf = (values: object) => ({ type: 'object', maxProperties: 1, additionalProperties: values });
const integers = { type: 'array', maxItems: 100_000, items: { type: 'integer' } };
const body = (spec: unknown) => ({ apiVersion: 'limits.test/v1', kind: `K${kinds}`, metadata: { name: 'x' }, spec });

/** Each problem repeats the path of the long key above it. */
const problems: Case[] = [
  ['many unknown fields', 201, '', () => create(mapOf({ type: 'object' }), { [long]: wide(10_000, 1) })],
  [
    'many repeated keys',
    201,
    '',
    () =>
      api.request(
        'POST',
        `${core}/configmaps?dryRun=All`,
        `{"metadata":{"name":"x"},"${long}":{${times(50_000, (index) => `"${index >> 1}":1`)}}}`,
      ),
  ],
  [
    'many duplicates in a set',
    422,
    'is invalid',
    () =>
      create(mapOf({ ...integers, 'x-kubernetes-list-type': 'set' }), { [long]: times(20_000, (index) => index >> 1) }),
  ],
  [
    'many failed rules',
    422,
    'is invalid',
    () => create(mapOf({ ...integers, items: ruled('self > 0', integers.items) }), { [long]: times(10_000, () => 0) }),
  ],
  [
    'many conflicts',
    409,
    'Apply failed with 5000 conflicts',
    async () => {
      await create(open, { [long]: wide(5_000, 1) });
      return api.request('PATCH', `${custom()}/x?fieldManager=m`, body({ [long]: wide(5_000, 2) }), APPLY);
    },
  ],
];

it('takes back the deepest object, with its managedFields', { timeout: 2 * CAPPED_MS_MAX }, async () => {
  const spec = JSON.parse(nested(999));
  expect(await create(open, spec)).toMatchObject({ status: 201 });
  const path = `${custom()}/x`;
  const { text } = await api.request('GET', path, '');
  const replace = [{ op: 'replace', path: '/spec', value: spec }];
  expect(await api.request('PUT', `${path}?dryRun=All`, text)).toMatchObject({ status: 200 });
  expect(await api.request('PUT', `${path}?dryRun=All`, text, 'application/yaml')).toMatchObject({ status: 200 });
  expect(await api.request('PATCH', path, replace, JSON_PATCH)).toMatchObject({ status: 200 });
  expect(await api.request('PATCH', `${path}?fieldManager=m`, body(spec), APPLY)).toMatchObject({ status: 200 });
  expect(await api.request('PATCH', path, body({ spec }), MERGE)).toMatchObject({ status: 400 });
});

describe.each(Object.entries({ patches, objects, schemas, expressions, problems }))('%s', (_group, cases) => {
  it.each(cases)('answers %s with %d', { timeout: 2 * CAPPED_MS_MAX }, async (_what, status, text, send) => {
    const answer = await send();
    expect(answer).toMatchObject({ status, text: expect.stringContaining(text) });
  });
});
