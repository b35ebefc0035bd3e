import type { ValidatingAdmissionPolicyBindingSpec, ValidatingAdmissionPolicySpec } from '@wherry/api';
import { systemClock } from '@wherry/daemon';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { Auditor } from '../../../audit/auditor.ts';
import { startTestServer, type TestResponse, type TestServer } from '../../../testing/test-server.ts';

let api: TestServer;
const audited: { readonly annotations?: Record<string, string> }[] = [];
const core = '/api/v1/namespaces/default';
const registration = '/apis/admissionregistration.k8s.io/v1';

beforeAll(async () => {
  const write = (event: object) => audited.push(event as (typeof audited)[number]);
  const policy = { rules: [{ level: 'Request' }], omitStages: ['RequestReceived'] } as const;
  api = await startTestServer({ auditor: new Auditor(policy, { write }, systemClock) });
  await api.request('POST', '/api/v1/namespaces', { body: { metadata: { name: 'other', labels: { team: 'a' } } } });
});
afterAll(() => api[Symbol.asyncDispose]());

afterEach(async () => {
  for (const kind of ['policies', 'policybindings']) {
    await api.request('DELETE', `${registration}/validatingadmission${kind}`);
  }
  await api.request('DELETE', `${core}/configmaps`);
  audited.length = 0;
  await settled();
});

/** Waits for the watch cache, which admission reads and which lags behind acknowledged writes. */
const settled = () => api.server.registry.objects.fresh();

const configMaps = { operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] };

async function create(path: string, body: object): Promise<void> {
  const { status, text } = await api.request('POST', path, { body });
  expect([status, text]).toEqual([201, expect.anything()]);
}

async function enforce(
  spec: Partial<ValidatingAdmissionPolicySpec>,
  binding: Partial<ValidatingAdmissionPolicyBindingSpec> = {},
  name = 'test',
): Promise<void> {
  const policy = { matchConstraints: { resourceRules: [configMaps] }, validations: [{ expression: 'true' }], ...spec };
  await create(`${registration}/validatingadmissionpolicies`, { metadata: { name }, spec: policy });
  const bound = { policyName: name, validationActions: ['Deny'], ...binding };
  await create(`${registration}/validatingadmissionpolicybindings`, {
    metadata: { name: `${name}-binding` },
    spec: bound,
  });
  await settled();
}

const make = (
  data: Record<string, string>,
  metadata: object = { name: 'm' },
  namespace = 'default',
): Promise<TestResponse> =>
  api.request('POST', `/api/v1/namespaces/${namespace}/configmaps?dryRun=All`, { body: { metadata, data } });
const messageOf = ({ text }: TestResponse): unknown => (JSON.parse(text) as { readonly message?: string }).message;
const denied = (why: string, name = 'test', of = 'configmaps "m"'): string =>
  `${of} is forbidden: ValidatingAdmissionPolicy '${name}' with binding '${name}-binding' denied request: ${why}`;

const deployment = (name: string, replicas: number): object => ({
  metadata: { name },
  spec: {
    replicas,
    selector: { matchLabels: { app: 'nginx' } },
    template: {
      metadata: { labels: { app: 'nginx' } },
      spec: { containers: [{ name: 'nginx', image: 'nginx:latest' }] },
    },
  },
});

describe('a bound policy', () => {
  it('denies invalid objects, only of the resources that it matches', async () => {
    const matchConstraints = { resourceRules: [{ ...configMaps, apiGroups: ['apps'], resources: ['deployments'] }] };
    await enforce({
      matchConstraints,
      validations: [
        {
          expression: 'object.spec.replicas > 1',
          messageExpression: "'wants replicas > 1, got ' + object.spec.replicas",
        },
      ],
    });
    const apps = '/apis/apps/v1/namespaces/default';
    const refused = await api.request('POST', `${apps}/deployments`, { body: deployment('marker', 1) });
    // Adding a string and a number fails, so the message falls back to the expression.
    const message = denied('failed expression: object.spec.replicas > 1', 'test', 'deployments.apps "marker"');
    expect(refused.status).toBe(422);
    expect(JSON.parse(refused.text)).toEqual({
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Failure',
      message,
      reason: 'Invalid',
      details: {
        name: 'marker',
        group: 'apps',
        kind: 'deployments',
        causes: [{ message: message.replace(/^.*?forbidden: /, '') }],
      },
      code: 422,
    });
    await create(`${apps}/deployments`, deployment('replicated', 2));
    await create(`${apps}/replicasets`, deployment('single', 1));
  });

  it('lets expressions refer to variables, which refer to others', async () => {
    await enforce({
      variables: [
        { name: 'size', expression: 'int(object.data.size)' },
        { name: 'isOdd', expression: 'variables.size % 2 == 1' },
      ],
      validations: [
        { expression: 'variables.size > 1' },
        { expression: 'variables.isOdd', messageExpression: "'is even: ' + string(variables.size)" },
      ],
    });
    expect((await make({ size: '3' })).status).toBe(201);
    expect(messageOf(await make({ size: '2' }))).toBe(denied('is even: 2'));
    const why = "composited variable \"size\" fails to evaluate: type conversion error from 'string' to 'int'";
    expect(messageOf(await make({ size: 'x' }))).toBe(
      denied(`expression 'variables.size > 1' resulted in error: ${why}`),
    );
  });

  it('reports its own message and reason', async () => {
    await enforce({ validations: [{ expression: 'object.data.x == "y"', message: 'wants y', reason: 'Forbidden' }] });
    const refused = await make({ x: 'n' });
    expect([refused.status, messageOf(refused)]).toEqual([403, denied('wants y')]);
  });

  it('denies on an evaluation error unless failurePolicy is Ignore', async () => {
    const validations = [{ expression: 'object.data.x == "y"' }];
    await enforce({ validations });
    const why = `expression 'object.data.x == "y"' resulted in error: no such key: x`;
    expect(messageOf(await make({ a: 'b' }))).toBe(denied(why));
    await api.request('PATCH', `${registration}/validatingadmissionpolicies/test`, {
      body: { spec: { failurePolicy: 'Ignore' } },
      headers: { 'content-type': 'application/merge-patch+json' },
    });
    await settled();
    expect((await make({ a: 'b' })).status).toBe(201);
    expect((await make({ x: 'n' })).status).toBe(422);
  });

  it('sees no name in a deletecollection', async () => {
    await create(`${core}/configmaps`, { metadata: { name: 'm' } });
    await enforce({ validations: [{ expression: 'has(request.name)' }] });
    const refused = await api.request('DELETE', `${core}/configmaps`);
    expect(messageOf(refused)).toBe(denied('failed expression: has(request.name)', 'test', 'configmaps "Unknown"'));
  });

  it('sees oldObject in updates and deletes', async () => {
    await enforce({
      validations: [
        { expression: 'request.operation != "UPDATE" || object.data.x == oldObject.data.x', message: 'x is fixed' },
        { expression: 'request.operation != "DELETE" || oldObject.data.x != "keep"', message: 'keep it' },
      ],
    });
    await create(`${core}/configmaps`, { metadata: { name: 'm' }, data: { x: 'keep' } });
    const changed = await api.request('PUT', `${core}/configmaps/m`, {
      body: { metadata: { name: 'm' }, data: { x: '2' } },
    });
    expect(messageOf(changed)).toBe(denied('x is fixed'));
    expect(messageOf(await api.request('DELETE', `${core}/configmaps/m`))).toBe(denied('keep it'));
    await api.request('DELETE', `${registration}/validatingadmissionpolicies/test`);
    await settled();
  });

  it('sees the namespace, the user and the authorizer', async () => {
    await enforce({
      validations: [
        {
          expression: 'namespaceObject.metadata.name == "other" && namespaceObject.metadata.labels["team"] == "a"',
          message: 'other',
        },
        { expression: 'namespaceObject.metadata.creationTimestamp < timestamp("9999-01-01T00:00:00Z")' },
        { expression: 'authorizer.requestResource.check("delete").allowed() && request.userInfo.username != ""' },
        { expression: '!authorizer.serviceAccount("a", "b").group("").resource("pods").check("get").allowed()' },
      ],
    });
    expect(messageOf(await make({}))).toBe(denied('other'));
    expect(await make({}, { name: 'm' }, 'other')).toMatchObject({ status: 201 });
  });
});

describe('the requests that a policy matches', () => {
  const never = { validations: [{ expression: 'false', message: 'no' }] };

  it('those that meet all its conditions', async () => {
    await enforce({ ...never, matchConditions: [{ name: 'c', expression: '!("skip" in object.data)' }] });
    expect((await make({ skip: '' })).status).toBe(201);
    expect((await make({ a: '' })).status).toBe(422);
  });

  it('those of selected namespaces and objects, in policy and binding', async () => {
    const namespaceSelector = { matchLabels: { team: 'a' } };
    await enforce({ ...never, matchConstraints: { resourceRules: [configMaps], namespaceSelector } });
    await enforce(never, { matchResources: { objectSelector: { matchLabels: { seen: 'yes' } } } }, 'labels');
    expect((await make({})).status).toBe(201);
    expect(messageOf(await make({}, { name: 'm' }, 'other'))).toBe(denied('no'));
    expect(messageOf(await make({}, { name: 'm', labels: { seen: 'yes' } }))).toBe(denied('no', 'labels'));
  });

  it('none that are excluded, and none without a binding', async () => {
    const excludeResourceRules = [{ ...configMaps, resourceNames: ['m'] }];
    await enforce({ ...never, matchConstraints: { resourceRules: [configMaps], excludeResourceRules } });
    expect((await make({})).status).toBe(201);
    expect((await make({}, { name: 'n' })).status).toBe(422);
    await api.request('DELETE', `${registration}/validatingadmissionpolicybindings/test-binding`);
    await settled();
    expect((await make({}, { name: 'n' })).status).toBe(201);
  });
});

describe('validationActions', () => {
  const validations = [{ expression: 'object.data.x == "y"', message: 'wants y' }];

  it('a warning, and an audit log entry', async () => {
    const auditAnnotations = [{ key: 'value', valueExpression: '"x is " + object.data.x' }];
    await enforce({ validations, auditAnnotations }, { validationActions: ['Warn', 'Audit'] });
    const { status, headers } = await make({ x: 'n' });
    const warning = "Validation failed for ValidatingAdmissionPolicy 'test' with binding 'test-binding': wants y";
    expect([status, headers['warning']]).toEqual([201, [`299 - "${warning}"`]]);
    const { annotations = {} } = audited.at(-1) ?? {};
    expect(annotations['test/value']).toBe('x is n');
    expect(JSON.parse(annotations['validation.policy.admission.k8s.io/validation_failure'] ?? '')).toEqual([
      {
        message: 'wants y',
        policy: 'test',
        binding: 'test-binding',
        expressionIndex: 0,
        validationActions: ['Warn', 'Audit'],
      },
    ]);
  });
});

describe('parameters', () => {
  const spec = {
    paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
    matchConstraints: { resourceRules: [{ ...configMaps, resources: ['secrets'] }] },
    validations: [
      { expression: 'params != null && size(object.metadata.name) < int(params.data.max)', message: 'too long' },
    ],
  };
  const secret = (name: string) => api.request('POST', `${core}/secrets?dryRun=All`, { body: { metadata: { name } } });
  const refusal = (name: string, why: string) => denied(why, 'test', `secrets "${name}"`);

  it('are found by name and read on every request', async () => {
    await enforce(spec, { paramRef: { name: 'limits', namespace: 'default', parameterNotFoundAction: 'Deny' } });
    const missing =
      'failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction';
    expect(messageOf(await secret('abc'))).toBe(refusal('abc', missing));
    await create(`${core}/configmaps`, { metadata: { name: 'limits' }, data: { max: '4' } });
    expect((await secret('abc')).status).toBe(201);
    expect(messageOf(await secret('abcd'))).toBe(refusal('abcd', 'too long'));
  });

  it('are selected by labels, and all must pass', async () => {
    const selector = { matchLabels: { limit: 'yes' } };
    await enforce(spec, { paramRef: { selector, parameterNotFoundAction: 'Allow' } });
    expect((await secret('abcdef')).status).toBe(201);
    for (const max of ['9', '4']) {
      await create(`${core}/configmaps`, { metadata: { name: `l${max}`, labels: { limit: 'yes' } }, data: { max } });
    }
    await settled();
    expect((await secret('abc')).status).toBe(201);
    expect(messageOf(await secret('abcdef'))).toBe(refusal('abcdef', 'too long'));
  });

  it('of an unserved kind are a policy misconfiguration', async () => {
    const paramKind = { apiVersion: 'a.example/v1', kind: 'Limit' };
    await enforce({ ...spec, paramKind }, { paramRef: { name: 'limits', parameterNotFoundAction: 'Allow' } });
    expect(messageOf(await secret('a'))).toContain(
      "failed to find resource referenced by paramKind: 'a.example/v1, Kind=Limit'",
    );
  });
});

it('a policy does not apply to reviews', async () => {
  const everything = { operations: ['CREATE'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*'] };
  await enforce({ matchConstraints: { resourceRules: [everything] }, validations: [{ expression: 'false' }] });
  const body = { spec: { nonResourceAttributes: { path: '/', verb: 'get' } } };
  await create('/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', body);
  await create('/apis/authentication.k8s.io/v1/selfsubjectreviews', {});
  expect((await make({})).status).toBe(422);
});
