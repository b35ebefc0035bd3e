import { json } from 'node:stream/consumers';
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import { startLoginSite } from '../testing/login-server.ts';

/** Returns a review's status, an HTTP status, or a promise of either. */
let answer = () => Promise.resolve(500);
let seen = [];
const site = await startLoginSite(async (request, response) => {
  const body = await json(request);
  seen.push(body);
  const status = await answer(body.spec);
  if (typeof status === 'number') {
    response.writeHead(status).end();
  } else {
    response.end(JSON.stringify({ ...status.type, status }));
  }
});
afterAll(site.close);
beforeEach(() => {
  seen = [];
});

const user = { name: 'jane', groups: ['dev'] };
const maps = '/api/v1/namespaces/default/configmaps';

describe('authorization webhooks', () => {
  const connectionInfo = { type: 'KubeConfigFile', kubeConfigFile: site.kubeconfig };
  const hook = (fields) => ({
    type: 'Webhook',
    name: 'hook',
    webhook: {
      timeout: '30s',
      subjectAccessReviewVersion: 'v1',
      matchConditionSubjectAccessReviewVersion: 'v1',
      failurePolicy: 'Deny',
      connectionInfo,
      ...fields,
    },
  });
  const rbac = { type: 'RBAC', name: 'rbac' };
  const file = async (...authorizers) =>
    `--authorization-config=${await site.write('authz', { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'AuthorizationConfiguration', authorizers })}`;

  test('the mode Webhook is asked after RBAC, in v1beta1, with the selectors of a list, and is cached', async () => {
    answer = ({ resourceAttributes: { verb } }) => ({ allowed: verb === 'list', reason: 'lists only' });
    await using api = await site.apiserver([
      '--authorization-mode=Node,RBAC,Webhook',
      `--authorization-webhook-config-file=${site.kubeconfig}`,
    ]);
    const query = '?labelSelector=a%3Db&fieldSelector=metadata.name!%3Dx';
    for (const path of ['/api', maps + query, maps + query]) {
      expect((await api.request('GET', path, { user })).status).toBe(200);
    }
    expect(seen).toMatchObject([
      { apiVersion: 'authorization.k8s.io/v1beta1', spec: { user: 'jane', group: ['dev', 'system:authenticated'] } },
    ]);
    const target = { namespace: 'default', version: 'v1', resource: 'configmaps' };
    expect(seen[0].spec.resourceAttributes).toEqual({
      ...target,
      verb: 'list',
      fieldSelector: { requirements: [{ key: 'metadata.name', operator: 'NotIn', values: ['x'] }] },
      labelSelector: { requirements: [{ key: 'a', operator: 'In', values: ['b'] }] },
    });
    expect((await api.request('GET', `${maps}/a${query}`, { user })).json.message).toMatch(/forbidden.*: lists only$/);
    expect(seen[1].spec.resourceAttributes).toEqual({ ...target, verb: 'get', name: 'a' });
  });

  test('match conditions, failure policy and timeout apply, and the file is reloaded', async () => {
    const matchConditions = [
      { expression: 'has(request.nonResourceAttributes)' },
      { expression: "request.nonResourceAttributes.path != '/api'" },
    ];
    await using api = await site.apiserver([await file(hook({ matchConditions }), rbac)]);
    const status = async (path) => (await api.request('GET', path, { user })).status;
    expect([await status('/api'), await status(maps), seen.length]).toEqual([200, 403, 0]);
    answer = () => 404;
    expect(await api.request('GET', '/apis?a=b', { user })).toMatchObject({
      status: 500,
      text: 'Internal Server Error: "/apis?a=b": the server could not find the requested resource\n',
    });
    answer = () => ({ allowed: true, type: { apiVersion: 'v1', kind: 'Pod' } });
    expect(await status('/apis')).toBe(500);
    answer = () => ({ denied: true });
    expect(await status('/apis')).toBe(403);
    await file(hook({}));
    await expect.poll(() => api.logs.join()).toContain('non-webhook authorizer types must stay [RBAC]');
    answer = () => new Promise(() => {});
    await file(hook({ failurePolicy: 'NoOpinion', timeout: '50ms' }), rbac);
    await expect.poll(() => status('/apis')).toBe(200);
    expect((await api.request('GET', maps, { user })).text).toContain('context deadline exceeded');
  });

  test('impersonation, reviews, apply, escalation checks and policies ask it too, even without a cache', async () => {
    await using api = await site.apiserver([
      await file(rbac, hook({ cacheAuthorizedRequests: false, cacheUnauthorizedRequests: false })),
    ]);
    let verbs = [];
    answer = ({ resourceAttributes }) => ({ allowed: verbs.includes(resourceAttributes.verb) });
    /** The status without the last verb, and with it. */
    const needs = async (all, method, path, options) => {
      const statuses = [];
      for (verbs of [all.slice(0, -1), all]) {
        statuses.push((await api.request(method, path, { user, ...options })).status);
      }
      return statuses;
    };
    const headers = { 'impersonate-user': 'joe', 'impersonate-group': 'qa' };
    expect(await needs(['list', 'impersonate'], 'GET', maps, { headers })).toEqual([403, 200]);
    const ask = { spec: { resourceAttributes: { verb: 'list', resource: 'pods' } } };
    const review = await api.request('POST', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', {
      user,
      body: ask,
    });
    expect(review.json.status).toEqual({ allowed: true });
    const map = (name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
    const apply = { body: map('a'), contentType: 'application/apply-patch+yaml' };
    expect(await needs(['patch', 'create'], 'PATCH', `${maps}/a?fieldManager=m`, apply)).toEqual([403, 201]);
    const metadata = { name: 'p' };
    const roles = '/apis/rbac.authorization.k8s.io/v1/namespaces/default';
    const role = { metadata, rules: [{ verbs: ['get'], apiGroups: [''], resources: ['secrets'] }] };
    expect(await needs(['create', 'escalate'], 'POST', `${roles}/roles`, { body: role })).toEqual([403, 201]);
    const binding = { metadata, roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'p' } };
    expect(await needs(['create', 'bind'], 'POST', `${roles}/rolebindings`, { body: binding })).toEqual([403, 201]);
    const spec = { signerName: 'a.example/s', trustBundle: site.authority.pem };
    const bundle = { body: { metadata: { name: 'a.example:s:1' }, spec } };
    const bundles = '/apis/certificates.k8s.io/v1beta1/clustertrustbundles';
    expect(await needs(['create', 'attest'], 'POST', bundles, bundle)).toEqual([403, 201]);
    const policies = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolic';
    const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }];
    const validations = [{ expression: "authorizer.requestResource.check('bless').allowed()" }];
    await api.request('POST', `${policies}ies`, {
      body: { metadata, spec: { matchConstraints: { resourceRules }, validations } },
    });
    await api.request('POST', `${policies}ybindings`, {
      body: { metadata, spec: { policyName: 'p', validationActions: ['Deny'] } },
    });
    await expect
      .poll(() => needs(['create', 'bless'], 'POST', `${maps}?dryRun=All`, { body: map('b') }))
      .toEqual([422, 201]);
  });

  test.each([
    [[], 'at least one authorization mode must be defined'],
    [[{ type: 'ABAC', name: 'a' }], 'authorizers[0].type: Unsupported value: "ABAC"'],
    [[{ ...rbac, name: 'r' }], 'expected name rbac for authorizer RBAC instead of r'],
    [[rbac, rbac], 'authorizers[1].type: Duplicate value: "RBAC"'],
    [[hook({ timeout: '31s' })], 'must be > 0s and <= 30s'],
    [[hook({ failurePolicy: null })], 'authorizers[0].failurePolicy: Required value'],
    [[hook({ matchConditions: [{ expression: 'request.user' }] })], 'must evaluate to bool'],
    [
      [hook({ connectionInfo: { ...connectionInfo, kubeConfigFile: `${site.kubeconfig}-gone` } })],
      'webhook-gone: no such file or directory',
    ],
  ])('refuses case %#: $1', async (authorizers, message) => {
    await expect(site.apiserver([await file(...authorizers)])).rejects.toThrow(message);
  });

  test('refuses flags that contradict each other', async () => {
    await expect(site.apiserver([await file(rbac), '--authorization-mode=Node,RBAC'])).rejects.toThrow(
      'can not be specified',
    );
    await expect(site.apiserver(['--authorization-mode=Webhook'])).rejects.toThrow('config file not passed');
    await expect(site.apiserver(['--authorization-mode=RBAC,RBAC'])).rejects.toThrow('specified more than once');
  });
});

describe('the audit webhook', async () => {
  const rules = [
    { level: 'Request', omitStages: ['RequestReceived'], verbs: ['get', 'create'] },
    { level: 'Metadata' },
  ];
  const policy = await site.write('policy', { apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules });
  const start = (...flags) =>
    site.apiserver([
      `--audit-policy-file=${policy}`,
      ...[`config-file=${site.kubeconfig}`, 'initial-backoff=1ms', ...flags].map((flag) => `--audit-webhook-${flag}`),
    ]);
  const batches = () => seen.map(({ items }) => items.map(({ objectRef }) => objectRef.name).join(''));

  test('sends full batches, drops what the buffer cannot hold, and sends the rest at shutdown', async () => {
    const held = Promise.withResolvers();
    answer = () => held.promise;
    {
      await using api = await start('batch-max-size=2', 'batch-buffer-size=3', 'batch-max-wait=1h');
      for (const name of 'ab') {
        await api.request('GET', `${maps}/${name}`);
      }
      await expect.poll(batches).toEqual(['ab']);
      for (const name of 'cdefg') {
        await api.request('GET', `${maps}/${name}`);
      }
      expect(await api.metrics.registry.metrics()).toContain('apiserver_audit_error_total{plugin="buffered"} 2');
      held.resolve(200);
      await expect.poll(batches).toEqual(['ab', 'cd']);
    }
    await expect.poll(batches).toEqual(['ab', 'cd', 'e']);
    expect(seen[0]).toMatchObject({ kind: 'EventList', apiVersion: 'audit.k8s.io/v1' });
  });

  test('sends a batch that has waited, truncated, and again after a failure', async () => {
    answer = () => (seen.length === 1 ? 503 : 200);
    await using api = await start('batch-max-wait=10ms', 'truncate-enabled', 'truncate-max-event-size=2000');
    await api.request('POST', maps, { body: { metadata: { name: 'a' }, data: { a: 'x'.repeat(2000) } } });
    await expect.poll(batches).toEqual(['a', 'a']);
    expect(seen[1].items[0].annotations['audit.k8s.io/truncated']).toBe('true');
    expect(seen[1].items[0].requestObject).toBeUndefined();
  });

  test.each([
    ['blocking', 200, 5],
    ['blocking-strict', 500, 0],
  ])('in the mode %s a failure gives %d', async (mode, status, completions) => {
    answer = () => 503;
    await using api = await start(`mode=${mode}`);
    expect((await api.request('GET', maps)).status).toBe(status);
    expect(seen.map(({ items }) => items[0].stage)).toEqual([
      ...Array(5).fill('RequestReceived'),
      ...Array(completions).fill('ResponseComplete'),
    ]);
  });
});
