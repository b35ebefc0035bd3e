import type { MutatingAdmissionPolicySpec, Mutation } from '@wherry/api';
import { silentLogger, systemClock } from '@wherry/daemon';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { runCrdController } from '../../../controllers/crd-controller.ts';
import { allApis, startTestServer, type TestResponse, type TestServer } from '../../../testing/test-server.ts';

const ending = new AbortController();
let api: TestServer;
const registration = '/apis/admissionregistration.k8s.io/v1';

beforeAll(async () => {
  api = await startTestServer(allApis);
  void runCrdController(api.server, systemClock, silentLogger, ending.signal);
});
afterAll(async () => {
  ending.abort();
  await api[Symbol.asyncDispose]();
});

afterEach(async () => {
  for (const kind of ['policies', 'policybindings']) {
    await api.request('DELETE', `${registration}/mutatingadmission${kind}`);
  }
  await api.server.registry.objects.fresh();
});

const apply = (expression: string): Mutation => ({
  patchType: 'ApplyConfiguration',
  applyConfiguration: { expression },
});
const patch = (expression: string): Mutation => ({ patchType: 'JSONPatch', jsonPatch: { expression } });

async function enforce(
  mutations: readonly Mutation[],
  spec: Partial<MutatingAdmissionPolicySpec> = {},
  name = 'test',
): Promise<void> {
  const resourceRules = [
    { operations: ['*'], apiGroups: ['', 'apps'], apiVersions: ['v1'], resources: ['configmaps', 'deployments'] },
  ];
  const policy = { matchConstraints: { resourceRules }, reinvocationPolicy: 'Never', mutations, ...spec };
  const create = async (path: string, body: object): Promise<void> => {
    const { status, text } = await api.request('POST', `${registration}/${path}`, { body });
    expect([status, text]).toEqual([201, expect.anything()]);
  };
  await create('mutatingadmissionpolicies', { metadata: { name }, spec: policy });
  await create('mutatingadmissionpolicybindings', {
    metadata: { name: `${name}-binding` },
    spec: { policyName: name },
  });
  await api.server.registry.objects.fresh();
}

const make = (): Promise<TestResponse> =>
  api.request('POST', '/api/v1/namespaces/default/configmaps?dryRun=All', {
    body: { metadata: { name: 'm' }, data: { x: 'n' } },
  });
const container = 'Object.spec.template.spec.containers';
const within = (fields: string): Mutation =>
  apply(
    `Object{spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{containers: [${container}{${fields}}]}}}}`,
  );
const makeDeployment = (): Promise<TestResponse> => {
  const template = { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'i' }] } };
  const spec = { selector: { matchLabels: { a: 'b' } }, template };
  return api.request('POST', '/apis/apps/v1/namespaces/default/deployments?dryRun=All', {
    body: { metadata: { name: 'd' }, spec },
  });
};

describe('an applied configuration', () => {
  it('is merged into the object by list keys, and defaulted', async () => {
    await enforce([
      within('name: "c", env: [Object.spec.template.spec.containers.env{name: "E"}]'),
      within('name: "new", image: "x"'),
    ]);
    const { json } = await makeDeployment();
    expect(json.spec).toMatchObject({
      template: {
        spec: {
          containers: [
            { name: 'c', image: 'i', env: [{ name: 'E' }] },
            { name: 'new', image: 'x', terminationMessagePolicy: 'File' },
          ],
        },
      },
    });
  });

  it('cannot replace atomic values', async () => {
    await enforce([within('name: "c", args: ["a"]')]);
    expect((await makeDeployment()).json).toMatchObject({
      message:
        "policy 'test' with binding 'test-binding' denied request: error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: .spec.template.spec.containers[0].args",
      reason: 'Invalid',
      code: 403,
    });
  });
});

describe('a JSON patch', () => {
  it('sees the result of the previous mutation, variables and the namespace', async () => {
    const variables = [{ name: 'v', expression: 'namespaceObject.metadata.name + object.data.x' }];
    const first = patch('[JSONPatch{op: "add", path: "/data/" + jsonpatch.escapeKey("y"), value: variables.v}]');
    await enforce([first, patch('[JSONPatch{op: "copy", from: "/data/y", path: "/data/z"}]')], { variables });
    expect((await make()).json.data).toEqual({ x: 'n', y: 'defaultn', z: 'defaultn' });
  });

  it('changes nothing when its test fails', async () => {
    await enforce([
      patch('[JSONPatch{op: "remove", path: "/data/x"}, JSONPatch{op: "test", path: "/metadata/name", value: "o"}]'),
    ]);
    expect((await make()).json.data).toEqual({ x: 'n' });
  });
});

describe('a mutation that fails', () => {
  const denied = "policy 'test' with binding 'test-binding' denied request:";
  it.each<readonly [string, Mutation, string]>([
    [
      'its patch',
      patch('[JSONPatch{op: "remove", path: "/data/y"}]'),
      `${denied} JSON Patch: error in remove for path`,
    ],
    ['its expression', apply('Object{data: {"a": object.data.q}}'), `${denied} expression 'Object{data`],
    ['an unknown field', apply('Object{foo: 1}'), `${denied} error applying patch: failed to convert patch object`],
    ['a wrong name', apply('Object{metadata: Object.spec{}}'), `${denied} type mismatch: unexpected type name`],
    [
      'a wrong type',
      patch('[JSONPatch{op: "add", path: "/data/y", value: 1}]'),
      'Internal error occurred: json: cannot',
    ],
  ])('refuses the request: %s', async (_what, mutation, message) => {
    await enforce([mutation]);
    expect((await make()).json.message).toContain(message);
  });

  it('is skipped with failurePolicy Ignore', async () => {
    await enforce([apply('Object{foo: 1}'), apply('Object{data: {"a": "b"}}')], { failurePolicy: 'Ignore' });
    expect((await make()).json.data).toEqual({ a: 'b', x: 'n' });
  });
});

describe('a policy', () => {
  const count = patch('[JSONPatch{op: "add", path: "/data/n", value: (object.data[?"n"].orValue("")) + "i"}]');

  it('applies only where its match conditions hold', async () => {
    await enforce([count], { matchConditions: [{ name: 'never', expression: 'object.data.x == "y"' }] });
    expect((await make()).json.data).toEqual({ x: 'n' });
  });

  it('is reinvoked after later changes with reinvocationPolicy IfNeeded', async () => {
    await enforce([count], { reinvocationPolicy: 'IfNeeded' }, 'a');
    await enforce([apply('Object{data: {"b": object.data.n}}')], {}, 'b');
    expect((await make()).json.data).toEqual({ b: 'i', n: 'ii', x: 'n' });
  });

  it('is reinvoked after its own change with reinvocationPolicy IfNeeded', async () => {
    await enforce([count], { reinvocationPolicy: 'IfNeeded' });
    expect((await make()).json.data).toEqual({ n: 'ii', x: 'n' });
  });
});

it('policies and bindings are served in three versions, and stored as v1', async () => {
  await enforce([apply('Object{}')]);
  const group = 'admissionregistration.k8s.io';
  for (const version of ['v1', 'v1beta1', 'v1alpha1']) {
    const { json } = await api.request('GET', `/apis/${group}/${version}/mutatingadmissionpolicies/test`);
    expect(json).toMatchObject({ apiVersion: `${group}/${version}`, spec: { failurePolicy: 'Fail' } });
  }
  for (const resource of ['mutatingadmissionpolicies', 'mutatingadmissionpolicybindings']) {
    const [entry] = api.server.kinds.storedKind(group, resource).cache.entries();
    expect(entry?.object().apiVersion).toBe(`${group}/v1`);
  }
});

it('custom resources are changed by their schemas', async () => {
  const group = 'stones.example.com';
  const properties = { size: { type: 'integer' }, shape: { type: 'string', default: 'round' } };
  const schema = { openAPIV3Schema: { type: 'object', properties } };
  const names = { plural: 'stones', singular: 'stone', kind: 'Stone', listKind: 'StoneList' };
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  const definition = { metadata: { name: `stones.${group}` }, spec: { group, scope: 'Cluster', names, versions } };
  await api.request('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', { body: definition });
  const stones = `/apis/${group}/v1/stones`;
  await expect.poll(async () => (await api.request('GET', stones)).status).toBe(200);
  const resourceRules = [{ operations: ['*'], apiGroups: [group], apiVersions: ['v1'], resources: ['stones'] }];
  const changes = '[JSONPatch{op: "add", path: "/colour", value: "red"}, JSONPatch{op: "remove", path: "/shape"}]';
  await enforce([apply('Object{size: object.size + 1}'), patch(changes)], { matchConstraints: { resourceRules } });
  const body = { apiVersion: `${group}/v1`, kind: 'Stone', metadata: { name: 's' }, size: 6, shape: 'flat' };
  const { json } = await api.request('POST', stones, { body });
  expect(json).toMatchObject({ size: 7, shape: 'round' });
  expect(json).not.toHaveProperty('colour');
});
