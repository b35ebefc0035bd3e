import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../../testing/test-server.ts';

const authorization = '/apis/authorization.k8s.io/v1';
const invalid = '.authorization.k8s.io "" is invalid: ';
const alice: TestUser = { name: 'alice', groups: [] };
const kubelet = { name: 'system:node:n1', groups: ['system:nodes'] };
const pods = { resource: 'pods', verb: 'list' };

interface TestUser {
  readonly name: string;
  readonly groups: readonly string[];
}

let api: TestServer;
beforeAll(async () => {
  api = await startTestServer();
});
afterAll(() => api[Symbol.asyncDispose]());

function ask(resource: string, spec: object, user?: TestUser, metadata?: object) {
  const body = { spec, ...(metadata === undefined ? {} : { metadata }) };
  return api.request('POST', `${authorization}/${resource}`, { body, ...(user === undefined ? {} : { user }) });
}

describe('an access review', () => {
  const local = 'namespaces/default/localsubjectaccessreviews';
  const selectors = 'spec.resourceAttributes.fieldSelector';
  const refusals: readonly (readonly [string, string, object, string])[] = [
    [
      'without a user or group',
      'subjectaccessreviews',
      { resourceAttributes: pods },
      'spec.user: Invalid value: "": at least one of user or group must be specified',
    ],
    [
      'about nothing',
      'subjectaccessreviews',
      { user: 'a' },
      'spec: Invalid value: null: exactly one of nonResourceAttributes or resourceAttributes must be specified',
    ],
    [
      'about a resource and a path',
      'selfsubjectaccessreviews',
      { resourceAttributes: pods, nonResourceAttributes: { path: '/' } },
      'spec: Invalid value: {"path":"/"}: exactly one of nonResourceAttributes or resourceAttributes must be specified',
    ],
    [
      'about another namespace than its own',
      local,
      { user: 'a', resourceAttributes: { ...pods, namespace: 'b' } },
      'spec.resourceAttributes.namespace: Invalid value: "b": must match metadata.namespace',
    ],
    [
      'about a path of a namespace',
      local,
      { user: 'a', nonResourceAttributes: { path: '/' } },
      'spec.nonResourceAttributes: Invalid value: {"path":"/"}: disallowed on this kind of request',
    ],
    [
      'with an empty selector',
      'selfsubjectaccessreviews',
      { resourceAttributes: { ...pods, fieldSelector: {} } },
      `${selectors}.requirements: Required value: when ${selectors} is specified, requirements or rawSelector is required`,
    ],
    [
      'with two selectors',
      'selfsubjectaccessreviews',
      {
        resourceAttributes: {
          ...pods,
          fieldSelector: { rawSelector: 'a=b', requirements: [{ key: 'a', operator: 'Exists' }] },
        },
      },
      `${selectors}.rawSelector: Invalid value: "a=b": may not specified at the same time as requirements`,
    ],
    [
      'for labels without values',
      'selfsubjectaccessreviews',
      { resourceAttributes: { ...pods, labelSelector: { requirements: [{ key: 'a', operator: 'In' }] } } },
      "spec.resourceAttributes.labelSelector.requirements[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'",
    ],
  ];
  it.each(refusals)('%s is refused', async (_name, resource, spec, message) => {
    const { status, json } = await ask(resource, spec);
    expect([status, json.message]).toEqual([422, `${invalid}${message}`]);
  });

  it('has no metadata', async () => {
    const { json } = await ask('selfsubjectaccessreviews', { resourceAttributes: pods }, alice, { name: 'a' });
    expect(json.message).toBe(`${invalid}metadata: Invalid value: {"name":"a"}: must be empty`);
  });

  const own = { user: kubelet.name, groups: kubelet.groups };
  const fieldSelector = (...requirements: readonly object[]) => ({
    resourceAttributes: { ...pods, fieldSelector: { requirements } },
  });
  const onNode = { key: 'spec.nodeName', operator: 'In', values: ['n1'] };
  const answers: readonly (readonly [string, object, object])[] = [
    ['no', { user: 'alice', resourceAttributes: pods }, { allowed: false }],
    [
      'yes, and by what',
      { groups: ['system:authenticated'], nonResourceAttributes: { path: '/version', verb: 'get' } },
      {
        allowed: true,
        reason: expect.stringMatching(
          /^RBAC: allowed by ClusterRoleBinding "system:\S+" of ClusterRole "system:\S+" to Group "system:authenticated"$/,
        ),
      },
    ],
    ['what a selector allows', { ...own, ...fieldSelector(onNode) }, { allowed: true }],
    [
      'the same in one text',
      { ...own, resourceAttributes: { ...pods, fieldSelector: { rawSelector: 'spec.nodeName=n1' } } },
      { allowed: true },
    ],
    [
      'the supported part of a selector from a newer client',
      { ...own, ...fieldSelector(onNode, { key: 'a', operator: 'Like', values: ['b'] }) },
      { allowed: true, evaluationError: `${selectors} partially ignored due to parse error` },
    ],
    [
      'nothing of a selector that is none',
      { ...own, resourceAttributes: { ...pods, labelSelector: { rawSelector: 'a in' } } },
      {
        allowed: false,
        reason: 'node: can only list/watch pods with spec.nodeName field selector',
        evaluationError: 'spec.resourceAttributes.labelSelector ignored due to parse error',
      },
    ],
  ];
  it.each(answers)('is answered with %s', async (_name, spec, status) => {
    const { json } = await ask('subjectaccessreviews', spec);
    expect(json).toMatchObject({ metadata: {}, spec });
    expect(json.status).toEqual(status);
  });
});

describe('the rules of a user', () => {
  it('are returned without the spec', async () => {
    const { json } = await ask('selfsubjectrulesreviews', { namespace: 'default' }, alice);
    expect(json).toMatchObject({ metadata: {}, spec: {}, status: { incomplete: false } });
    expect(json.spec).toEqual({});
    expect(json.status).toMatchObject({
      resourceRules: expect.arrayContaining([
        { verbs: ['create'], apiGroups: ['authentication.k8s.io'], resources: ['selfsubjectreviews'] },
      ]),
    });
  });

  it('are incomplete for nodes, whose rights follow from their pods', async () => {
    const { json } = await ask('selfsubjectrulesreviews', { namespace: 'default' }, kubelet);
    const evaluationError = 'node authorizer does not support user rule resolution';
    expect(json.status).toMatchObject({ incomplete: true, evaluationError });
  });

  it('are those of a namespace', async () => {
    expect((await ask('selfsubjectrulesreviews', {})).json.message).toBe('no namespace on request');
  });
});

describe('impersonation', () => {
  const whoAmI = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
  const as = (headers: Readonly<Record<string, string | readonly string[]>>, user?: TestUser) =>
    api.request('POST', whoAmI, { body: {}, headers, ...(user === undefined ? {} : { user }) });
  const named = 'impersonate-user';
  const inGroup = 'impersonate-group';

  const cases: readonly (readonly [string, Readonly<Record<string, string | readonly string[]>>, object])[] = [
    ['a user', { [named]: 'bob' }, { username: 'bob', groups: ['system:authenticated'] }],
    [
      'a user of a group',
      { [named]: 'bob', [inGroup]: ['dev'] },
      { username: 'bob', groups: ['dev', 'system:authenticated'] },
    ],
    [
      'a user in system:unauthenticated',
      { [named]: 'bob', [inGroup]: ['system:masters', 'system:unauthenticated'] },
      { username: 'bob', groups: ['system:masters', 'system:unauthenticated'] },
    ],
    [
      'a service account',
      { [named]: 'system:serviceaccount:a:b' },
      {
        username: 'system:serviceaccount:a:b',
        groups: ['system:serviceaccounts', 'system:serviceaccounts:a', 'system:authenticated'],
      },
    ],
    [
      'what only looks like one',
      { [named]: 'system:serviceaccount:A:b' },
      { username: 'system:serviceaccount:A:b', groups: ['system:authenticated'] },
    ],
    [
      'the anonymous user',
      { [named]: 'system:anonymous', [inGroup]: ['system:masters'] },
      { username: 'system:anonymous', groups: ['system:masters', 'system:unauthenticated'] },
    ],
    [
      'a user with an identity and more',
      { [named]: 'bob', 'impersonate-uid': 'u', 'impersonate-extra-a%2fb': ['1', '2'], 'impersonate-extra-%': '3' },
      { username: 'bob', uid: 'u', groups: ['system:authenticated'], extra: { 'a/b': ['1', '2'], '%': ['3'] } },
    ],
  ];
  it.each(cases)('%s', async (_name, headers, userInfo) => {
    expect((await as(headers)).json.status).toEqual({ userInfo });
  });

  const refusals: readonly (readonly [Readonly<Record<string, string>>, string])[] = [
    [
      { [named]: 'bob' },
      'selfsubjectreviews.authentication.k8s.io is forbidden: User "alice" cannot impersonate-on:user-info:create resource "selfsubjectreviews" in API group "authentication.k8s.io" at the cluster scope',
    ],
    [
      { [named]: 'system:serviceaccount:a:b' },
      'selfsubjectreviews.authentication.k8s.io is forbidden: User "alice" cannot impersonate-on:serviceaccount:create resource "selfsubjectreviews" in API group "authentication.k8s.io" at the cluster scope',
    ],
  ];
  it.each(refusals)('%j needs the impersonate permission', async (headers, message) => {
    const { status, json } = await as(headers, alice);
    expect([status, json.message]).toEqual([403, message]);
  });

  it('needs a user', async () => {
    const { status, json } = await as({ [inGroup]: ['dev'] });
    const text = `requested &user.DefaultInfo{Name:"", UID:"", Groups:[]string{"dev"}, Extra:map[string][]string(nil)} without impersonating a user name`;
    expect([status, json.message]).toEqual([400, text]);
  });
});
