import type { ClusterRole, ClusterRoleBinding } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { bootstrap, startTestServer } from '../testing/test-server.ts';
import { reconciledBinding, reconciledRole } from './rbac-reconciliation.ts';

const autoUpdate = 'rbac.authorization.kubernetes.io/autoupdate';
const metadata = { name: 'r', labels: { ours: 'yes' }, annotations: { [autoUpdate]: 'true' } };
const read = { verbs: ['get'], apiGroups: [''], resources: ['pods'] };
const write = { verbs: ['update'], apiGroups: [''], resources: ['pods'] };
const selector = (label: string) => ({ matchLabels: { [label]: 'true' } });
const collects = (...labels: readonly string[]) => ({ clusterRoleSelectors: labels.map(selector) });

describe('a role found at start', () => {
  const wanted: ClusterRole = { metadata, rules: [read] };
  const cases: readonly (readonly [string, ClusterRole, ClusterRole, ClusterRole | undefined])[] = [
    ['is left when it is as it should be', wanted, wanted, undefined],
    [
      'gets the missing rule and keeps added ones',
      { metadata, rules: [write] },
      wanted,
      { metadata, rules: [write, read] },
    ],
    ['is unchanged when it has extra rules', { metadata, rules: [write, read] }, wanted, undefined],
    [
      'gets missing labels and annotations, and keeps changed ones',
      { metadata: { name: 'r', labels: { ours: 'no', theirs: 'a' } }, rules: [read] },
      wanted,
      { metadata: { ...metadata, labels: { ours: 'no', theirs: 'a' } }, rules: [read] },
    ],
    [
      'is not touched when protected',
      { metadata: { annotations: { [autoUpdate]: 'false' } }, rules: [] },
      wanted,
      undefined,
    ],
    [
      'gets the missing aggregation selector and keeps its own',
      { metadata, aggregationRule: collects('a') },
      { metadata, aggregationRule: collects('b') },
      { metadata, aggregationRule: collects('a', 'b') },
    ],
    ['stops collecting when it was not meant to', { ...wanted, aggregationRule: collects('a') }, wanted, wanted],
  ];
  it.each(cases)('%s', (_name, present, should, result) => expect(reconciledRole(present, should)).toEqual(result));
});

describe('a binding found at start', () => {
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'r' };
  const user = (name: string) => ({ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name });
  const wanted: ClusterRoleBinding = { metadata, roleRef, subjects: [user('a')] };
  const cases: readonly (readonly [string, ClusterRoleBinding, ClusterRoleBinding | 'recreate' | undefined])[] = [
    ['is left when it is as it should be', wanted, undefined],
    [
      'gets the missing subject and keeps others',
      { ...wanted, subjects: [user('b')] },
      { ...wanted, subjects: [user('b'), user('a')] },
    ],
    ['is made anew when it grants another role', { ...wanted, roleRef: { ...roleRef, name: 'x' } }, 'recreate'],
    [
      'is not touched when protected',
      { roleRef: { ...roleRef, name: 'x' }, metadata: { annotations: { [autoUpdate]: 'false' } } },
      undefined,
    ],
  ];
  it.each(cases)('%s', (_name, present, result) => expect(reconciledBinding(present, wanted)).toEqual(result));
});

it('reconciles namespaced roles and bindings, and recreates a binding with another roleRef', async () => {
  await using api = await startTestServer();
  const rbac = '/apis/rbac.authorization.k8s.io/v1';
  const role = `${rbac}/namespaces/kube-system/roles/system:controller:token-cleaner`;
  await api.request('PATCH', role, { body: { rules: [] }, contentType: 'application/merge-patch+json' });
  const binding = `${rbac}/clusterrolebindings/system:basic-user`;
  await api.request('DELETE', binding);
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' };
  await api.request('POST', `${rbac}/clusterrolebindings`, {
    body: { metadata: { name: 'system:basic-user' }, roleRef },
  });
  await bootstrap(api.server, {
    serviceRange: '10.96.0.0/12',
    securePort: 6443,
    clientAuthority: 'PEM',
    frontProxy: undefined,
    authorizationModes: ['Node', 'RBAC'],
  });
  const secrets = ['delete', 'get', 'list', 'watch'].map((verb) => ({
    verbs: [verb],
    apiGroups: [''],
    resources: ['secrets'],
  }));
  expect((await api.request('GET', role)).json).toMatchObject({ rules: expect.arrayContaining(secrets) });
  expect((await api.request('GET', binding)).json).toMatchObject({
    roleRef: { name: 'system:basic-user' },
    subjects: [{ name: 'system:authenticated' }],
  });
});
