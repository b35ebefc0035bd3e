import { expect, it } from 'vitest';
import { forbiddenText, forPath } from './authorizer.ts';
import { RbacAuthorizer } from './rbac.ts';

it('resolves aggregated ClusterRoles that select each other', () => {
  const role = (name, selects) => ({
    metadata: { name, labels: { name } },
    rules: [{ verbs: [name] }],
    aggregationRule: { clusterRoleSelectors: selects.map((other) => ({ matchLabels: { name: other } })) },
  });
  const roles = [role('a', ['b']), role('b', ['a', 'c']), role('c', ['c']), role('d', ['a'])];
  const authorizer = new RbacAuthorizer({
    onChange: () => undefined,
    all: () => roles,
    read: (_resource, _namespace, name) => roles.find(({ metadata }) => metadata.name === name),
  });
  const rules = authorizer.rulesOfRole({ kind: 'ClusterRole', name: 'a' }, '');
  expect(rules.flatMap(({ verbs }) => verbs)).toEqual(['a', 'b', 'c']);
});

it("lists the rules of a user's roles, and names each role that does not exist", () => {
  const binding = (name) => ({
    metadata: { name },
    roleRef: { kind: 'ClusterRole', name },
    subjects: [{ kind: 'User', name: 'ann' }],
  });
  const role = { metadata: { name: 'reader' }, rules: [{ verbs: ['get'], nonResourceURLs: ['*'] }] };
  const authorizer = new RbacAuthorizer({
    onChange: () => undefined,
    all: ({ resource }) => (resource === 'clusterrolebindings' ? [binding('gone'), binding('reader')] : []),
    read: (_resource, _namespace, name) => (name === 'reader' ? role : undefined),
  });
  const found = authorizer.rulesFor({ name: 'ann', groups: [] }, '');
  expect(found.rules).toEqual(role.rules);
  expect(JSON.stringify(found)).toMatch(/gone\\" not found/);
  const ask = (verb) => authorizer.authorize(forPath({ name: 'ann', groups: [] }, verb, '/metrics')).reason;
  expect(ask('post')).toBe('RBAC: clusterrole.rbac.authorization.k8s.io "gone" not found');
  expect(ask('get')).toBe('RBAC: allowed by ClusterRoleBinding "reader" of ClusterRole "reader" to User "ann"');
});

it("quotes a user's name as Go does, so that no character of it is invisible", () => {
  const attributes = forPath({ name: '\ufeffann\x7f', groups: [] }, 'get', '/');
  expect(forbiddenText(attributes, '')).toBe('User "\\ufeffann\\x7f" cannot get path "/"');
});
