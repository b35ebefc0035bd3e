import { systemClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';
import { Auditor } from './auditor.ts';
import { type AuditRule, evaluatePolicy } from './policy.ts';

const user = { name: 'ann', uid: '', groups: ['staff'], extra: {} };
const request = {
  isResourceRequest: true,
  verb: 'create',
  group: '',
  version: 'v1',
  resource: 'pods',
  subresource: '',
  namespace: 'shop',
  name: 'web',
  path: '/api/v1/namespaces/shop/pods',
} as Parameters<typeof evaluatePolicy>[2];
const page = { ...request, isResourceRequest: false, verb: 'get', path: '/healthz/ping' } as typeof request;

test.each<[string, Omit<AuditRule, 'level'>, boolean, boolean]>([
  ['nothing asked', {}, true, true],
  ['his name', { users: ['ann'] }, true, true],
  ['another name', { users: ['bob'] }, false, false],
  ['his group', { userGroups: ['staff', 'others'] }, true, true],
  ['another verb', { verbs: ['delete'] }, false, false],
  ['the resource', { resources: [{ group: '', resources: ['pods'] }] }, true, false],
  ['every group', { resources: [{ group: '*' }] }, true, false],
  ['another group', { resources: [{ group: 'apps' }] }, false, false],
  ['a subresource', { resources: [{ resources: ['pods/status'] }] }, false, false],
  ['all of the resource', { resources: [{ resources: ['pods/*'] }] }, true, false],
  ['the name', { resources: [{ resources: ['pods'], resourceNames: ['web'] }] }, true, false],
  ['the namespace', { namespaces: ['shop'] }, true, false],
  ['a path', { nonResourceURLs: ['/healthz*'] }, false, true],
  ['another path', { nonResourceURLs: ['/healthz'] }, false, false],
])('a rule with %s matches pods: %s', (_, rule, ofPods, ofPage) => {
  const policy = { rules: [{ level: 'Metadata', ...rule } as const] };
  expect(evaluatePolicy(policy, user, request).level === 'Metadata').toBe(ofPods);
  expect(evaluatePolicy(policy, user, page).level === 'Metadata').toBe(ofPage);
});

test('an event records the user, verb, object and resulting revision', async () => {
  const events: Record<string, unknown>[] = [];
  const policy = {
    rules: [
      { level: 'RequestResponse', verbs: ['create'] },
      { level: 'Metadata', verbs: ['delete'] },
    ],
    omitStages: ['RequestReceived'],
  } as const;
  const auditor = new Auditor(policy, { write: (event) => events.push(event as Record<string, unknown>) }, systemClock);
  await using server = await startTestServer({ auditor });
  const maps = '/api/v1/namespaces/default/configmaps';
  const made = await server.request('POST', maps, { body: { metadata: { generateName: 'a-' }, data: { a: 'b' } } });
  const name = made.json['metadata']?.['name'];
  await server.request('GET', `${maps}/${name}`);
  await server.request('DELETE', `${maps}/${name}`);
  expect(events).toMatchObject([
    {
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level: 'RequestResponse',
      stage: 'ResponseComplete',
      requestURI: maps,
      verb: 'create',
      user: { username: 'kubernetes-admin', groups: expect.arrayContaining(['system:masters']) },
      objectRef: { resource: 'configmaps', namespace: 'default', name, apiVersion: 'v1' },
      responseStatus: { code: 201 },
      requestObject: { data: { a: 'b' } },
      responseObject: { metadata: { name } },
      annotations: { 'wherry.io/resource-version': made.json['metadata']?.['resourceVersion'] },
    },
    {
      level: 'Metadata',
      verb: 'delete',
      objectRef: { name },
      annotations: {
        'wherry.io/resource-version': expect.toSatisfy(
          (removal) => Number(removal) > Number(made.json['metadata']?.['resourceVersion']),
        ),
      },
    },
  ]);
  expect(events[1]).not.toHaveProperty('requestObject');
});

test('an impersonating request is logged under the real user, also when forbidden or unauthenticated', async () => {
  const events: object[] = [];
  const policy = { rules: [{ level: 'None', users: ['quiet'] }, { level: 'Metadata' }] } as const;
  const auditor = new Auditor(policy, { write: (event) => events.push(event) }, systemClock);
  await using server = await startTestServer({ auditor });
  const headers = { 'impersonate-user': 'quiet' };
  await server.request('GET', '/version', { headers });
  await server.request('GET', '/version', { headers, user: { name: 'eve', groups: [] } });
  await server.request('GET', '/api/v1/pods', { user: null, headers: { authorization: 'Bearer guessed' } });
  expect(events).toMatchObject([
    { stage: 'RequestReceived', user: { username: 'kubernetes-admin' } },
    { stage: 'ResponseComplete', user: { username: 'kubernetes-admin' }, impersonatedUser: { username: 'quiet' } },
    { stage: 'RequestReceived', user: { username: 'eve' } },
    { stage: 'ResponseComplete', user: { username: 'eve' }, responseStatus: { code: 403 } },
    { stage: 'ResponseStarted', user: {}, responseStatus: { code: 401 } },
  ]);
});

test('an eviction is logged with the revision at which its pod began to terminate', async () => {
  const events: object[] = [];
  const auditor = new Auditor(
    { rules: [{ level: 'Metadata', verbs: ['create'] }] },
    { write: (event) => events.push(event) },
    systemClock,
  );
  await using server = await startTestServer({ auditor });
  const namespace = '/api/v1/namespaces/default';
  const metadata = { name: 'web' };
  const spec = { nodeName: 'n', serviceAccountName: 'web', containers: [{ name: 'c', image: 'i' }] };
  await server.request('POST', `${namespace}/serviceaccounts`, { body: { metadata } });
  await server.request('POST', `${namespace}/pods`, { body: { metadata, spec } });
  await server.request('POST', `${namespace}/pods/web/eviction`, {
    body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata },
  });
  const { json } = await server.request('GET', `${namespace}/pods/web`);
  expect(events.at(-1)).toMatchObject({
    responseStatus: { code: 201 },
    annotations: { 'wherry.io/resource-version': json['metadata']?.['resourceVersion'] },
  });
});

test('an event records a response that was sent as protobuf', async () => {
  const events: object[] = [];
  const policy = { rules: [{ level: 'RequestResponse' }], omitStages: ['RequestReceived'] } as const;
  const auditor = new Auditor(policy, { write: (event) => events.push(event) }, systemClock);
  await using server = await startTestServer({ auditor });
  await server.request('GET', '/api/v1/namespaces/default', {
    headers: { accept: 'application/vnd.kubernetes.protobuf' },
  });
  expect(events).toMatchObject([{ responseObject: { kind: 'Namespace', metadata: { name: 'default' } } }]);
});
