import { expect, it } from 'vitest';
import { allApis, startTestServer } from '../testing/test-server.ts';
import { findUnappliedPolicies } from './unapplied-policies.ts';

const resourceRules = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }];
const applyConfiguration = { expression: 'Object{data: {"a": "b"}}' };
const mutating = {
  matchConstraints: { resourceRules },
  reinvocationPolicy: 'Never',
  mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration }],
};
const validating = { matchConstraints: { resourceRules }, validations: [{ expression: 'true' }] };

async function create(api, resource, name, more) {
  const body = { metadata: { name }, ...more };
  const response = await api.request('POST', `/apis/admissionregistration.k8s.io/${resource}`, { body });
  expect(response.status).toBe(201);
  await api.server.registry.objects.fresh();
  return response;
}

async function serverWithPolicies() {
  const api = await startTestServer(allApis);
  await create(api, 'v1beta1/mutatingadmissionpolicies', 'unbound', { spec: mutating });
  await create(api, 'v1beta1/mutatingadmissionpolicies', 'guard', { spec: mutating });
  await create(api, 'v1beta1/mutatingadmissionpolicybindings', 'b', { spec: { policyName: 'guard' } });
  await create(api, 'v1/validatingadmissionpolicies', 'check', { spec: validating });
  const spec = { policyName: 'check', validationActions: ['Deny'] };
  await create(api, 'v1/validatingadmissionpolicybindings', 'b', { spec });
  await create(api, 'v1/validatingwebhookconfigurations', 'hook', {});
  return api;
}

const disabled = (plugin, subject) => [`--disable-admission-plugins=${plugin}`, `the stored ${subject} is not applied`];

it.each([
  [true, [], []],
  [undefined, [], []],
  [false, [], [['--feature-gates=MutatingAdmissionPolicy=false', expect.stringContaining('"guard" is not applied')]]],
  [undefined, ['MutatingAdmissionPolicy'], [disabled('MutatingAdmissionPolicy', 'MutatingAdmissionPolicy "guard"')]],
  [
    true,
    ['ValidatingAdmissionPolicy', 'MutatingAdmissionWebhook', 'ValidatingAdmissionWebhook'],
    [
      disabled('ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicy "check"'),
      disabled('ValidatingAdmissionWebhook', 'ValidatingWebhookConfiguration "hook"'),
    ],
  ],
])('with the gate at %s and the plugins %j disabled', async (gate, disabledPlugins, expected) => {
  await using api = await serverWithPolicies();
  const gates = new Map(gate === undefined ? [] : [['MutatingAdmissionPolicy', gate]]);
  const found = findUnappliedPolicies(api.server.registry.reader, { gates, disabledPlugins });
  expect(found.map(({ switchedOffBy, message }) => [switchedOffBy, message])).toEqual(expected);
});

it('a policy is applied although --runtime-config does not serve its version', async () => {
  await using first = await serverWithPolicies();
  await using api = await startTestServer({ storage: first.storage, gates: allApis.gates });
  const body = { metadata: { name: 'new' } };
  expect((await api.request('POST', '/api/v1/namespaces/default/configmaps', { body })).json.data).toEqual({ a: 'b' });
});
