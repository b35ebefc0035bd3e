import type { PolicyRule } from '@wherry/api';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { AuthorizationAttributes } from './authorizer.ts';
import { describeRules, permissionCount, ruleAllows, uncovered } from './rbac-rules.ts';

const pods: PolicyRule = { verbs: ['get', 'list'], apiGroups: [''], resources: ['pods', '*/scale'] };

function asking(about: Partial<AuthorizationAttributes>): AuthorizationAttributes {
  return {
    user: { name: 'u', uid: '', groups: [], extra: {} },
    verb: 'get',
    isResourceRequest: true,
    group: '',
    version: 'v1',
    resource: 'pods',
    subresource: '',
    namespace: '',
    name: '',
    path: '',
    fields: [],
    ...about,
  };
}

describe('ruleAllows', () => {
  it.each<[string, PolicyRule, Partial<AuthorizationAttributes>, boolean]>([
    ['a granted verb', pods, {}, true],
    ['another verb', pods, { verb: 'delete' }, false],
    ['a rule without resources', { verbs: ['get'], apiGroups: [''] }, { subresource: 'log' }, false],
    ['another group', pods, { group: 'apps' }, false],
    ['a subresource of a granted resource', pods, { subresource: 'log' }, false],
    ['a subresource granted for all resources', pods, { resource: 'x', subresource: 'scale' }, true],
    [
      'everything',
      { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
      { group: 'g', resource: 'r', subresource: 's' },
      true,
    ],
    ['a named object', { ...pods, resourceNames: ['a'] }, { name: 'a' }, true],
    ['another object', { ...pods, resourceNames: ['a'] }, { name: 'b' }, false],
    ['a list where only names are granted', { ...pods, resourceNames: ['a'] }, { verb: 'list' }, false],
    [
      'a path by prefix',
      { verbs: ['get'], nonResourceURLs: ['/healthz/*'] },
      { isResourceRequest: false, path: '/healthz/etcd' },
      true,
    ],
    [
      'a path by a prefix with two stars',
      { verbs: ['get'], nonResourceURLs: ['/healthz/**'] },
      { isResourceRequest: false, path: '/healthz/etcd' },
      true,
    ],
    [
      'a path beside the prefix',
      { verbs: ['get'], nonResourceURLs: ['/healthz/*'] },
      { isResourceRequest: false, path: '/metrics' },
      false,
    ],
  ])('%s', (_name, rule, about, expected) => {
    expect(ruleAllows(rule, asking(about))).toBe(expected);
  });
});

describe('uncovered', () => {
  it.each<[string, readonly PolicyRule[], readonly PolicyRule[], number]>([
    ['what is held is covered', [pods], [{ verbs: ['get'], apiGroups: [''], resources: ['pods'] }], 0],
    ['a verb more is not', [pods], [{ verbs: ['get', 'delete'], apiGroups: [''], resources: ['pods'] }], 1],
    ['two rules together cover', [pods, { ...pods, verbs: ['watch'] }], [{ ...pods, verbs: ['get', 'watch'] }], 0],
    ['a name does not cover all names', [{ ...pods, resourceNames: ['a'] }], [pods], 4],
    ['all names cover one', [pods], [{ ...pods, resourceNames: ['a'] }], 0],
  ])('%s', (_name, owned, wanted, count) => {
    expect(uncovered(owned, wanted)).toHaveLength(count);
  });
});

describe('the escalation check', () => {
  const some = (minLength: number, ...words: string[]) => fc.subarray(words, { minLength, maxLength: 2 });
  const verbs = some(1, 'get', 'list', '*');
  const anyRule = fc.oneof(
    fc.record({
      verbs,
      apiGroups: some(1, '', 'apps', '*'),
      resources: some(1, 'pods', 'pods/log', 'pods/*', '*/log', '*/*', '*'),
      resourceNames: some(0, 'web', 'web*', '', '*'),
    }),
    fc.record({ verbs, nonResourceURLs: some(1, '/a', '/a*', '/a**', '/a/*', '/a/b', '/*/b', '*') }),
  );
  // Each word of the rules, and one that no rule has.
  const requests = ['get', 'list', '*', 'other'].flatMap((verb) => [
    ...['/a', '/a*', '/ab', '/a/b', '/a/c', '/*/b', '/other'].map((path) =>
      asking({ verb, path, isResourceRequest: false }),
    ),
    ...['', 'apps', '*', 'other'].flatMap((group) =>
      ['pods', '*', 'other'].flatMap((resource) =>
        ['', 'log', '*', 'other'].flatMap((subresource) =>
          ['web', 'web*', '', '*', 'other'].map((name) => asking({ verb, group, resource, subresource, name })),
        ),
      ),
    ),
  ]);

  it('accepts only roles that allow no request which their author could not make', async () => {
    const property = fc.property(fc.array(anyRule, { minLength: 1, maxLength: 4 }), anyRule, (owned, wanted) => {
      fc.pre(uncovered(owned, [wanted]).length === 0);
      const gained = requests.find(
        (request) => ruleAllows(wanted, request) && !owned.some((rule) => ruleAllows(rule, request)),
      );
      expect(gained).toBeUndefined();
    });
    await fc.assert(property, { numRuns: 1_000 });
  });

  it('accepts the rules that the author has', async () => {
    await fc.assert(fc.property(fc.array(anyRule), (rules) => uncovered(rules, rules).length === 0));
  });
});

it('counts the single permissions of rules, and those without a verb once', () => {
  expect(permissionCount([pods])).toBe(4);
  expect(permissionCount([{ ...pods, resourceNames: ['a', 'b', 'c'], verbs: [] }])).toBe(6);
});

it('describes the verbs of one resource in one line, and each path in its own', () => {
  const parts = ['get', 'list'].flatMap((verb) => [
    { verbs: [verb], apiGroups: [''], resources: ['pods'] },
    { verbs: [verb], nonResourceURLs: ['/a'] },
  ]);
  expect(describeRules(parts).split('\n')).toEqual([
    '{APIGroups:[""], Resources:["pods"], Verbs:["get" "list"]}',
    '{NonResourceURLs:["/a"], Verbs:["get"]}',
    '{NonResourceURLs:["/a"], Verbs:["list"]}',
  ]);
});
