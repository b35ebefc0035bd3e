// Admission policies and webhooks. They match only objects with their label.
import type { ApiRequest } from '../api-client.ts';
import { type Case, namespace, type Suite } from '../cases.ts';

const group = '/apis/admissionregistration.k8s.io';
const label = 'oracle-admission';
const objectSelector = { matchExpressions: [{ key: label, operator: 'Exists' }] };
const post = (path: string, body: object): ApiRequest => ({ method: 'POST', path, body });

const rulesFor = (resources: readonly string[], operations: readonly string[] = ['CREATE']): object => ({
  apiGroups: [''],
  apiVersions: ['v1'],
  operations,
  resources,
});
const matching = (...resources: readonly string[]): object => ({
  objectSelector,
  resourceRules: [rulesFor(resources)],
});

interface Made {
  readonly path: string;
  readonly name: string;
  readonly body: object;
}

/** A policy and its only binding. */
function policy(kind: 'mutating' | 'validating', name: string, spec: object, binding: object): readonly Made[] {
  const version = kind === 'mutating' ? 'v1beta1' : 'v1';
  const path = `${group}/${version}/${kind}admissionpolic`;
  return [
    { path: `${path}ies`, name, body: { spec } },
    { path: `${path}ybindings`, name, body: { spec: { policyName: name, ...binding } } },
  ];
}

function webhook(name: string, resource: string, rest: object = {}): object {
  return {
    name: `${name}.example.com`,
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    timeoutSeconds: 5,
    objectSelector,
    clientConfig: { url: 'https://127.0.0.1:1/x' },
    rules: [rulesFor([resource])],
    ...rest,
  };
}

const without = (key: string): string => `!has(object.data) || !('${key}' in object.data)`;

const made: readonly Made[] = [
  ...policy(
    'validating',
    'oracle-denies',
    {
      matchConstraints: matching('configmaps'),
      variables: [{ name: 'long', expression: "has(object.data) && size(object.data[?'long'].orValue('')) > 3" }],
      validations: [
        { expression: without('bad'), message: 'no bad data', reason: 'Forbidden' },
        { expression: '!variables.long' },
        {
          expression: without('said'),
          messageExpression: "'said ' + object.data['said']",
          reason: 'RequestEntityTooLarge',
        },
        { expression: `${without('fails')} || object.data['nothing'] == 'x'` },
      ],
    },
    { validationActions: ['Deny'] },
  ),
  ...policy(
    'validating',
    'oracle-warns',
    {
      matchConstraints: matching('configmaps'),
      validations: [{ expression: without('warned'), message: 'careful' }, { expression: without('warned') }],
    },
    { validationActions: ['Warn', 'Audit'] },
  ),
  ...policy(
    'validating',
    'oracle-asks-nobody',
    {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      matchConstraints: matching('secrets'),
      validations: [{ expression: "params.data.limit == 'x'" }],
    },
    { validationActions: ['Deny'], paramRef: { name: 'nobody', namespace, parameterNotFoundAction: 'Deny' } },
  ),
  ...policy(
    'validating',
    'oracle-ignores',
    {
      failurePolicy: 'Ignore',
      matchConstraints: matching('serviceaccounts'),
      validations: [{ expression: "object.nothing == 'x'" }],
    },
    { validationActions: ['Deny'] },
  ),
  ...policy(
    'validating',
    'oracle-fails',
    {
      matchConstraints: matching('limitranges'),
      matchConditions: [{ name: 'fails', expression: "object.nothing == 'x'" }],
      validations: [{ expression: 'true' }],
    },
    { validationActions: ['Deny'] },
  ),
  ...policy(
    'mutating',
    'oracle-changes',
    {
      reinvocationPolicy: 'Never',
      matchConstraints: matching('configmaps'),
      mutations: [
        {
          patchType: 'ApplyConfiguration',
          applyConfiguration: { expression: "Object{metadata: Object.metadata{annotations: {'by': 'policy'}}}" },
        },
        {
          patchType: 'JSONPatch',
          jsonPatch: {
            expression:
              "has(object.data) && 'patched' in object.data ? [JSONPatch{op: 'replace', path: '/data/patched', value: 'yes'}] : []",
          },
        },
      ],
    },
    {},
  ),
  {
    path: `${group}/v1/validatingwebhookconfigurations`,
    name: 'oracle-hooks',
    body: {
      webhooks: [
        webhook('refused', 'resourcequotas'),
        webhook('missing', 'podtemplates', {
          clientConfig: { service: { namespace, name: 'nobody', path: '/p' } },
        }),
        webhook('ignored', 'endpoints', { failurePolicy: 'Ignore' }),
        webhook('fails', 'replicationcontrollers', {
          matchConditions: [{ name: 'fails', expression: "object.nothing == 'x'" }],
        }),
      ],
    },
  },
  {
    path: `${group}/v1/mutatingwebhookconfigurations`,
    name: 'oracle-hooks',
    body: { webhooks: [webhook('changing', 'services')] },
  },
];

const removals: readonly ApiRequest[] = made.map(({ path, name }) => ({ method: 'DELETE', path: `${path}/${name}` }));

function creation(resource: string, body: object): ApiRequest {
  const metadata = { name: 'admitted', labels: { [label]: 'yes' } };
  return post(`/api/v1/namespaces/${namespace}/${resource}?dryRun=All`, { metadata, ...body });
}

const template = { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'a', image: 'a' }] } };
const asked: readonly (readonly [resource: string, body: object])[] = [
  ...[{}, { bad: 'x' }, { long: 'xxxx' }, { said: 'so' }, { fails: 'x' }, { warned: 'x' }, { patched: 'no' }].map(
    (data) => ['configmaps', { data }] as const,
  ),
  ['configmaps', { data: { warned: 'x', bad: 'x', said: 'x' } }],
  ['secrets', {}],
  ['serviceaccounts', {}],
  ['limitranges', { spec: { limits: [] } }],
  ['resourcequotas', {}],
  ['podtemplates', { template }],
  ['endpoints', {}],
  ['replicationcontrollers', { spec: { selector: { a: 'b' }, template } }],
  ['services', { spec: { ports: [{ port: 1 }] } }],
];

/** Policies take effect after a delay. Once the last one created responds, all are active. */
const begin: Case = {
  name: 'policies and webhooks',
  before: removals,
  steps: [
    ...made.map(({ path, name, body }) => post(path, { metadata: { name }, ...body })),
    { ...creation('configmaps', { data: { bad: 'x' } }), until: 403 },
    { ...creation('secrets', {}), until: 422 },
    { ...creation('limitranges', { spec: { limits: [] } }), until: 422 },
    { ...creation('replicationcontrollers', { spec: { selector: { a: 'b' }, template } }), until: 403 },
    { ...creation('services', { spec: { ports: [{ port: 1 }] } }), until: 500 },
  ],
};

export const admission: Suite = {
  prepare: () => [begin],
  cases: () =>
    asked.map(([resource, body]) => ({
      name: `${resource} ${JSON.stringify(body)}`,
      steps: [creation(resource, body)],
    })),
  cleanUp: () => [{ name: 'end of policies and webhooks', steps: removals }],
};
