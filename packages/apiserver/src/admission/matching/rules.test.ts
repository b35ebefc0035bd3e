import type { NamedRuleWithOperations } from '@wherry/api';
import { expect, it } from 'vitest';
import { type RuleAttributes, ruleMatches } from './rules.ts';

const rule: NamedRuleWithOperations = {
  operations: ['CREATE', 'UPDATE'],
  apiGroups: ['', 'apps'],
  apiVersions: ['v1'],
  resources: ['pods', 'pods/status', 'deployments/*', '*/scale'],
};
const deed: RuleAttributes = {
  operation: 'CREATE',
  group: '',
  version: 'v1',
  resource: 'pods',
  subresource: '',
  isNamespaced: true,
  name: 'p',
};
const all = { operations: ['*'], apiGroups: ['*'], apiVersions: ['*'] };

it.each<readonly [string, Partial<NamedRuleWithOperations>, Partial<RuleAttributes>, boolean]>([
  ['the resource that it names', {}, {}, true],
  ['another operation', {}, { operation: 'DELETE' }, false],
  ['another group', {}, { group: 'batch' }, false],
  ['another version', {}, { version: 'v2' }, false],
  ['a subresource that it names', {}, { subresource: 'status' }, true],
  ['one that it does not', {}, { subresource: 'exec' }, false],
  ['any subresource of one resource', {}, { group: 'apps', resource: 'deployments', subresource: 'status' }, true],
  ['that resource itself', {}, { group: 'apps', resource: 'deployments' }, true],
  ['one subresource of any resource', {}, { resource: 'replicasets', subresource: 'scale' }, true],
  [
    'everything, with one star',
    { ...all, resources: ['*'] },
    { operation: 'CONNECT', group: 'x', version: 'v9' },
    true,
  ],
  ['but nothing below', { ...all, resources: ['*'] }, { subresource: 'status' }, false],
  ['which takes two stars', { ...all, resources: ['*/*'] }, { subresource: 'status' }, true],
  ['a namespaced resource', { scope: 'Namespaced' }, {}, true],
  ['one of the cluster', { scope: 'Namespaced' }, { isNamespaced: false }, false],
  ['one of the cluster, if asked for', { scope: 'Cluster' }, { isNamespaced: false }, true],
  ['the object that it names', { resourceNames: ['p'] }, {}, true],
  ['another object', { resourceNames: ['q'] }, {}, false],
])('ruleMatches: %s', (_name, ruleChange, requestChange, expected) => {
  expect(ruleMatches({ ...rule, ...ruleChange }, { ...deed, ...requestChange })).toBe(expected);
});
