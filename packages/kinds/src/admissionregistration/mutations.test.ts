import type { MutatingAdmissionPolicy, Mutation } from '@wherry/api';
import { expect, it } from 'vitest';
import { createErrors, subresourceErrors, updateErrors } from '../testing/validation-cases.ts';
import {
  mutatingAdmissionPolicyBindingStrategy,
  mutatingAdmissionPolicyStrategy,
  validatingAdmissionPolicyStrategy,
} from './webhooks.ts';

const policy = (mutations: readonly Mutation[]): MutatingAdmissionPolicy => ({
  apiVersion: 'admissionregistration.k8s.io/v1beta1',
  kind: 'MutatingAdmissionPolicy',
  metadata: { name: 'x' },
  spec: {
    matchConstraints: {
      resourceRules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }],
    },
    variables: [{ name: 'key', expression: '"a/b"' }],
    mutations,
    reinvocationPolicy: 'Never',
  },
});
const apply = (expression: string): Mutation => ({
  patchType: 'ApplyConfiguration',
  applyConfiguration: { expression },
});
const patch = (expression: string): Mutation => ({ patchType: 'JSONPatch', jsonPatch: { expression } });

/** The errors are the official kube-apiserver's. */
it('a mutation’s expression must have the type of its patchType', () => {
  const found = createErrors(
    mutatingAdmissionPolicyStrategy,
    policy([
      apply('Object{spec: Object.spec{replicas: 1}}'),
      patch('[JSONPatch{op: "remove", path: "/metadata/labels/" + jsonpatch.escapeKey(variables.key)}]'),
      apply('object'),
      patch('JSONPatch{op: "a"}'),
      apply(''),
      { patchType: 'JSONPatch', applyConfiguration: { expression: 'Object{}' } },
      { patchType: 'Foo' as Mutation['patchType'] },
    ]),
  );
  expect(found.map((text) => text.replace('spec.mutations', ''))).toEqual([
    '[2].applyConfiguration.expression: Invalid value: "object": must evaluate to Object but got dyn',
    '[3].jsonPatch.expression: Invalid value: "JSONPatch{op: \\"a\\"}": must evaluate to list(JSONPatch) but got JSONPatch',
    '[4].applyConfiguration.expression: Required value',
    '[5].jsonPatch: Required value: must be specified when patchType is JSONPatch',
    '[5].applyConfiguration: Invalid value: "{applyConfiguration}": must not be specified when patchType is JSONPatch',
    '[6].patchType: Unsupported value: "Foo": supported values: "ApplyConfiguration", "JSONPatch"',
  ]);
});

it('a mutating binding cannot begin to match DELETE', () => {
  const resourceRules = [{ operations: ['DELETE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }];
  const type = { apiVersion: 'admissionregistration.k8s.io/v1', kind: 'MutatingAdmissionPolicyBinding' };
  const binding = { ...type, metadata: { name: 'x' }, spec: { policyName: 'x', matchResources: { resourceRules } } };
  const refused = [
    'spec.matchResources.resourceRules.operations: Unsupported value: "DELETE": supported values: "*", "CONNECT", "CREATE", "UPDATE"',
  ];
  const strategy = mutatingAdmissionPolicyBindingStrategy;
  expect(createErrors(strategy, binding)).toEqual(refused);
  expect(updateErrors(strategy, { ...binding, spec: { policyName: 'x' } }, binding)).toEqual(refused);
  expect(updateErrors(strategy, binding, binding)).toEqual([]);
});

it.each([
  ['spec.validations[0].expression', []],
  ['spec.validations[', [expect.stringMatching(/fieldRef: Invalid value: "spec.validations\[": invalid JSONPath: /)]],
])('a warning of type checking about %s', (fieldRef, expectedErrors) => {
  const old = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name: 'x' },
  };
  const next = { ...old, status: { typeChecking: { expressionWarnings: [{ fieldRef, warning: 'odd' }] } } };
  expect(subresourceErrors(validatingAdmissionPolicyStrategy, 'status', old, next)).toEqual(expectedErrors);
});
