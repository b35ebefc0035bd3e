// tests/oracles/apiserver/flags.test.ts compares the decisions with those of the official server.
import { expect, test } from 'vitest';
import { abacAuthorizer, readAbacPolicies } from './abac.ts';
import { forPath, forResource } from './authorizer.ts';

const line = (spec: object) =>
  JSON.stringify({ apiVersion: 'abac.authorization.kubernetes.io/v1beta1', kind: 'Policy', spec });
const read = (text: string) => readAbacPolicies(text, 'abac.jsonl', expect.unreachable);
const bob = { name: 'bob', groups: ['system:authenticated'] };
const anonymous = { name: 'system:anonymous', groups: ['system:unauthenticated'] };
const lines = [
  line({ user: 'bob', namespace: 'dev', resource: 'pods', readonly: true }),
  line({ user: '*', nonResourcePath: '/open/*' }),
  line({ user: 'bob', nonResourcePath: '/exact' }),
  line({ nonResourcePath: '/nobody' }),
];
const abac = abacAuthorizer(read(lines.join('\n')));

test.each([
  [forResource(bob, 'list', { namespace: 'dev', resource: 'pods' }), 'allow'],
  [forResource(bob, 'delete', { namespace: 'dev', resource: 'pods' }), 'noOpinion'],
  [forResource(bob, 'list', { resource: 'pods' }), 'noOpinion'],
  [forPath(bob, 'get', '/open/a'), 'allow'],
  [forPath(bob, 'get', '/exact'), 'allow'],
  [forPath(bob, 'get', '/nobody'), 'noOpinion'],
  [forPath(anonymous, 'get', '/open/a'), 'noOpinion'],
])('decides request %#', (attributes, kind) => {
  expect(abac.authorize(attributes).kind).toBe(kind);
});

// Upstream: pkg/apis/abac/v0/conversion.go.
test.each([
  [{}, { group: 'system:authenticated', resource: '*', namespace: '*', nonResourcePath: '*' }],
  [
    { user: 'bob', resource: 'pods' },
    { user: 'bob', resource: 'pods', namespace: '*', nonResourcePath: '' },
  ],
  [
    { group: 'dev', namespace: 'dev' },
    { group: 'dev', resource: '*', namespace: 'dev', nonResourcePath: '' },
  ],
])('in the unversioned rule %j a missing field matches everything', (rule, policy) => {
  expect(readAbacPolicies(JSON.stringify(rule), 'abac.jsonl', () => {})).toEqual([{ apiGroup: '*', ...policy }]);
});

test("lists a user's rules in a namespace", () => {
  expect(abac.rulesFor(bob, 'dev').rules).toEqual([
    { verbs: ['get', 'list', 'watch'], apiGroups: [''], resources: ['pods'] },
  ]);
});

test.each(['{"user":', line({ readonly: 'yes' }), '{"apiVersion":"v1","kind":"Policy"}'])('refuses %s', (text) => {
  expect(() => read(`# A comment\n${text}`)).toThrow('error reading policy file abac.jsonl, line 2: ');
});
