import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../../testing/test-server.ts';

const group = 'rbac.authorization.k8s.io';
const rbac = `/apis/${group}/v1`;
const editor = { name: 'editor', groups: [] };
const held = { verbs: ['get', 'list'], apiGroups: [''], resources: ['pods'] };
const who =
  'user "editor" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:';
const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { a: 'b' } }] };
const roleRef = (name: string) => ({ apiGroup: group, kind: 'ClusterRole', name });
const thousand = Array.from({ length: 1_000 }, (_, index) => `a${index}`);

let api: TestServer;

/** A user who may write all RBAC objects and holds `held`. */
beforeAll(async () => {
  api = await startTestServer();
  const create = (resource: string, body: object) => api.request('POST', `${rbac}/${resource}`, { body });
  const rbacRule = (verbs: readonly string[], resources: readonly string[], resourceNames: readonly string[] = []) => ({
    verbs,
    apiGroups: [group],
    resources,
    resourceNames,
  });
  const rules = [
    held,
    rbacRule(['create', 'update', 'patch', 'get'], ['*']),
    rbacRule(['escalate'], ['clusterroles'], ['free']),
    rbacRule(['bind'], ['clusterroles'], ['view']),
  ];
  await create('clusterroles', { metadata: { name: 'editor' }, rules });
  const subjects = [{ kind: 'User', apiGroup: group, name: 'editor' }];
  await create('clusterrolebindings', { metadata: { name: 'editor' }, roleRef: roleRef('editor'), subjects });
  for (const name of ['free', 'fixed']) {
    await create('clusterroles', { metadata: { name }, rules: [{ ...held, resources: ['secrets'] }] });
  }
  await create('clusterroles', { metadata: { name: 'collector' }, aggregationRule });
});
afterAll(() => api[Symbol.asyncDispose]());

describe('create', () => {
  const cases: readonly (readonly [string, string, object, number, string])[] = [
    ['a role with permissions that the user holds', 'clusterroles', { rules: [held] }, 201, ''],
    [
      'a role with more',
      'clusterroles',
      { rules: [{ verbs: ['delete', 'get', 'create'], apiGroups: [''], resources: ['pods', 'nodes'] }] },
      403,
      `clusterroles.${group} "x" is forbidden: ${who}\n{APIGroups:[""], Resources:["nodes"], Verbs:["delete" "get" "create"]}\n{APIGroups:[""], Resources:["pods"], Verbs:["delete" "create"]}`,
    ],
    [
      'a role whose lists multiply to a billion permissions',
      'clusterroles',
      { rules: [{ verbs: thousand, apiGroups: thousand, resources: thousand }] },
      403,
      'granting more than 100000 combinations',
    ],
    [
      'a role for paths',
      'clusterroles',
      { rules: [{ verbs: ['get'], nonResourceURLs: ['/metrics'] }] },
      403,
      `{NonResourceURLs:["/metrics"], Verbs:["get"]}`,
    ],
    [
      'a role that collects others',
      'clusterroles',
      { aggregationRule },
      403,
      `clusterroles.${group} "x" is forbidden: must have cluster-admin privileges to use the aggregationRule`,
    ],
    ['a binding to a role that the user may bind', 'clusterrolebindings', { roleRef: roleRef('view') }, 201, ''],
    ['a binding to permissions that the user lacks', 'clusterrolebindings', { roleRef: roleRef('fixed') }, 403, who],
    [
      'a binding to nothing',
      'clusterrolebindings',
      { roleRef: roleRef('none') },
      404,
      `clusterroles.${group} "none" not found`,
    ],
  ];
  it.each(cases)('%s', async (_name, resource, body, status, message) => {
    const answer = await api.request('POST', `${rbac}/${resource}`, {
      user: editor,
      body: { metadata: { name: 'x' }, ...body },
    });
    expect([answer.status, answer.json.message ?? '']).toEqual([status, expect.stringContaining(message)]);
  });
});

describe('update', () => {
  const rules = [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }];
  const cases: readonly (readonly [string, string, object, number])[] = [
    ['a role on which one holds `escalate`', 'free', { rules }, 200],
    ['the rules of another', 'fixed', { rules }, 403],
    ['only the labels of a role with more than one holds', 'fixed', { metadata: { labels: { a: 'b' } } }, 403],
    ['only what the garbage collector writes', 'fixed', { metadata: { finalizers: ['example.com/a'] } }, 200],
    ['a role that collected others', 'collector', { aggregationRule: null }, 403],
  ];
  it.each(cases)('%s', async (_name, role, body, status) => {
    const contentType = 'application/merge-patch+json';
    const answer = await api.request('PATCH', `${rbac}/clusterroles/${role}`, { user: editor, body, contentType });
    expect(answer.status).toBe(status);
  });
});
