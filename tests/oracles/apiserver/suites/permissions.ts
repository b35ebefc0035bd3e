// What a user with few rights may do, at each place where upstream asks its authorizer after the request's own check.
import type { ApiRequest } from '../api-client.ts';
import { type Case, namespace, type Step, type Suite } from '../cases.ts';

const RBAC = 'rbac.authorization.k8s.io';
const ADMISSION = 'admissionregistration.k8s.io';
const core = `/api/v1/namespaces/${namespace}`;
const rbac = `/apis/${RBAC}/v1`;
const rbacHere = `${rbac}/namespaces/${namespace}`;

const send = (method: string, path: string, body?: object): ApiRequest => ({ method, path, ...(body && { body }) });
const remove = (path: string): ApiRequest => send('DELETE', `${path}?gracePeriodSeconds=0`);
const merge = (path: string, body: object): ApiRequest => ({
  ...send('PATCH', path, body),
  headers: { 'content-type': 'application/merge-patch+json' },
});
const apply = (path: string, body: object): ApiRequest => ({
  ...send('PATCH', `${path}?fieldManager=oracle&dryRun=All`, body),
  headers: { 'content-type': 'application/apply-patch+yaml' },
});
const as = (user: string, request: ApiRequest): ApiRequest => ({
  ...request,
  headers: { ...request.headers, 'impersonate-user': user },
});
const rule = (verbs: string[], group: string, resources: string[], resourceNames?: string[]) => ({
  verbs,
  apiGroups: [group],
  resources,
  ...(resourceNames && { resourceNames }),
});

/** A case whose user, named after it, holds the rules in the whole cluster or in the tests' namespace. */
function withRules(user: string, scope: 'cluster' | 'namespace', rules: object[], steps: readonly Step[]): Case {
  const bindings = scope === 'cluster' ? `${rbac}/clusterrolebindings` : `${rbacHere}/rolebindings`;
  const metadata = { name: user };
  return {
    name: user,
    before: [remove(`${rbac}/clusterroles/${user}`), remove(`${bindings}/${user}`)],
    steps: [
      send('POST', `${rbac}/clusterroles`, {
        metadata,
        rules: [...rules, rule(['get'], '', ['configmaps'], ['none'])],
      }),
      send('POST', bindings, {
        metadata,
        roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: user },
        subjects: [{ kind: 'User', name: user }],
      }),
      { ...as(user, send('GET', `${core}/configmaps/none`)), until: 404 },
      ...steps,
    ],
  };
}

/** A RoleBinding grants nothing outside its namespace, whatever the path says. */
const namespaceAdministrator = withRules(
  'namespace-administrator',
  'namespace',
  [rule(['*'], '*', ['*'])],
  [
    send('GET', `${core}/nodes`),
    send('GET', `${core}/nodes/n`),
    send('GET', `${core}/nodes/n/status`),
    send('GET', `${core}/nodes/n/proxy/pods`),
    send('GET', `/api/v1/watch/namespaces/${namespace}/nodes?timeoutSeconds=1`),
    send('GET', `${core}/componentstatuses`),
    send('GET', `${core}/namespaces`),
    send('GET', `${core}/namespaces/kube-system`),
    send('DELETE', `${core}/namespaces/kube-node-lease?dryRun=All`),
    send('DELETE', `${core}/persistentvolumes?dryRun=All`),
    send('GET', `${rbacHere}/clusterroles/view`),
    send('POST', `${rbacHere}/clusterroles?dryRun=All`, { metadata: { name: 'x' } }),
    send('POST', `/apis/authentication.k8s.io/v1/namespaces/${namespace}/tokenreviews`, { spec: { token: 'x' } }),
    send('GET', `/apis/apiextensions.k8s.io/v1/namespaces/${namespace}/customresourcedefinitions`),
    send('GET', `/apis/apiregistration.k8s.io/v1/namespaces/${namespace}/apiservices`),
    send('GET', '/api/v1/nodes'),
  ].map((request) => as('namespace-administrator', request)),
);

const misplacedPaths: Case = {
  name: 'paths without their namespace, or with more than a subresource',
  steps: [
    send('GET', '/api/v1/serviceaccounts/default'),
    send('GET', '/api/v1/pods/x/status'),
    send('GET', '/api/v1/pods/x/log'),
    send('POST', '/api/v1/serviceaccounts/default/token', { spec: {} }),
    send('GET', '/apis/oracle.example.com/v1/boxes/x'),
    send('GET', `${core}/status/more`),
    send('GET', `${core}/pods/x/log/more`),
    send('PUT', `${core}/pods/x/exec`),
  ],
};

const ownSlices = 'resourceslices?fieldSelector=spec.nodeName%3Dnone&timeoutSeconds=1';
const devices = '/apis/resource.k8s.io/v1';
const asNode = { 'impersonate-user': 'system:node:none', 'impersonate-group': 'system:nodes' };
const selectors: Case = {
  name: 'a selector narrows a request, except below /watch',
  steps: [`${devices}/${ownSlices}`, `${devices}/watch/${ownSlices}`].map((path) => ({
    ...send('GET', path),
    headers: asNode,
  })),
};

const template = { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'i' }] } };
const named = (rest: object = {}) => ({ metadata: { name: 'by-put' }, ...rest });
const roleRef = { apiGroup: RBAC, kind: 'ClusterRole', name: 'updater' };
const leases = `/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases`;
const missingObjects: readonly (readonly [string, object])[] = [
  [`${core}/configmaps`, named()],
  [`${core}/endpoints`, named()],
  [`${core}/events`, named({ involvedObject: { namespace } })],
  [`${core}/limitranges`, named()],
  [`${core}/podtemplates`, named({ template })],
  [`${core}/replicationcontrollers`, named({ spec: { template } })],
  [`${core}/services`, named({ spec: { clusterIP: 'None' } })],
  [leases, named()],
  [leases, named({ spec: { leaseDurationSeconds: -1 } })],
  ['/apis/node.k8s.io/v1/runtimeclasses', named({ handler: 'a' })],
  [`${rbacHere}/roles`, named()],
  [`${rbacHere}/rolebindings`, named({ roleRef })],
  [`${rbac}/clusterroles`, named()],
  [`${rbac}/clusterrolebindings`, named({ roleRef })],
];
const puts = missingObjects.map(([path, body]) => send('PUT', `${path}/by-put?dryRun=All`, body));
const lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', ...named() };

const updater = withRules(
  'updater',
  'cluster',
  [rule(['update', 'patch'], '*', ['*'])],
  [
    ...puts,
    ...puts.map((request) => as('updater', request)),
    send('PUT', `${leases}/revised`, { metadata: { name: 'revised', resourceVersion: '1' } }),
    remove(`${leases}/revised`),
    as('updater', apply(`${leases}/by-put`, lease)),
    as('updater', apply(`${leases}/by-put`, { ...lease, spec: { leaseDurationSeconds: -1 } })),
  ],
);

const secretReader = { rules: [rule(['get'], '', ['secrets'])] };
const escalator = withRules(
  'escalator',
  'namespace',
  [rule(['create', 'update'], RBAC, ['roles']), rule(['escalate'], RBAC, ['roles'], ['free'])],
  [
    send('POST', `${rbacHere}/roles?dryRun=All`, { metadata: { name: 'free' }, ...secretReader }),
    send('PUT', `${rbacHere}/roles/free?dryRun=All`, { metadata: { name: 'free' }, ...secretReader }),
    send('PUT', `${rbacHere}/roles/fixed?dryRun=All`, { metadata: { name: 'fixed' }, ...secretReader }),
  ].map((request) => as('escalator', request)),
);

const podRequests = `/apis/certificates.k8s.io/v1/namespaces/${namespace}/podcertificaterequests`;
const podRequest = (name: string) => ({
  metadata: { name },
  spec: {
    signerName: `${name}.example.com/signer`,
    podName: 'p',
    podUID: 'pod-uid',
    serviceAccountName: 'default',
    serviceAccountUID: 'account-uid',
    nodeName: 'n',
    nodeUID: 'node-uid',
    // A request with an Ed25519 key and no subject.
    stubPKCS10Request:
      'MH8wMwIBADAAMCowBQYDK2VwAyEAFcvkw91s0/OahXzA8cMWhPCH+K/bpkxETt8h/YmqvXWgADAFBgMrZXADQQDatfGgXtXGX5OHD1+cQKWYbAtlQboSsitkeSMHNzbPwDKZQ93sA2Hzk038hE/qwyaO1ieh+PdNN3uEvkhQO9cJ',
  },
});
const denial = { type: 'Denied', status: 'True', reason: 'No', lastTransitionTime: '2020-01-02T00:00:00Z' };
const signer = withRules(
  'signer',
  'cluster',
  [
    rule(['patch'], 'certificates.k8s.io', ['podcertificaterequests/status']),
    rule(['sign'], 'certificates.k8s.io', ['signers'], ['own.example.com/*']),
  ],
  ['own', 'other'].flatMap((name) => [
    { ...send('POST', podRequests, podRequest(name)), expects: 201 },
    as('signer', merge(`${podRequests}/${name}/status`, { status: { conditions: [denial] } })),
    remove(`${podRequests}/${name}`),
  ]),
);

const claims = `/apis/resource.k8s.io/v1/namespaces/${namespace}/resourceclaims`;
const gpu = { driver: 'gpu.example.com', pool: 'p', device: 'd' };
const allocated = { status: { allocation: { devices: { results: [{ request: 'r', ...gpu }] } } } };

/** Each user may write the status, and has one further rule. */
function claimWriter(user: string, further: ReturnType<typeof rule>): Case {
  const spec = { devices: { requests: [{ name: 'r', exactly: { deviceClassName: 'c' } }] } };
  const status = `${claims}/${user}/status`;
  return withRules(
    user,
    'cluster',
    [rule(['patch'], 'resource.k8s.io', ['resourceclaims/status']), further],
    [
      { ...send('POST', claims, { metadata: { name: user }, spec }), expects: 201 },
      as(user, merge(status, allocated)),
      merge(status, allocated),
      as(user, merge(status, { status: { devices: [gpu] } })),
      remove(`${claims}/${user}`),
    ],
  );
}

const claimWriters = [
  claimWriter('binder', rule(['patch'], 'resource.k8s.io', ['resourceclaims/binding'])),
  claimWriter('driver', rule(['arbitrary-node:patch'], 'resource.k8s.io', ['resourceclaims/driver'], [gpu.driver])),
  claimWriter('node-driver', rule(['associated-node:patch'], 'resource.k8s.io', ['resourceclaims/driver'])),
];

/** The author may get all ConfigMaps, and one Secret. */
function policyAuthor(type: 'validating' | 'mutating'): Case {
  const user = `${type}-author`;
  const base = `/apis/${ADMISSION}/v1`;
  const policies = `${base}/${type}admissionpolicies`;
  const bindings = `${base}/${type}admissionpolicybindings`;
  const mutations = [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression: 'Object{}' } }];
  const policy = (paramKind?: object) => ({
    metadata: { name: user },
    spec: {
      paramKind,
      matchConstraints: {
        resourceRules: [{ apiGroups: ['x'], resources: ['x'], apiVersions: ['v1'], operations: ['CREATE'] }],
      },
      ...(type === 'validating'
        ? { validations: [{ expression: 'true' }] }
        : { mutations, reinvocationPolicy: 'Never' }),
    },
  });
  const binding = (paramRef?: object, policyName = user) => ({
    metadata: { name: user },
    spec: {
      policyName,
      paramRef: paramRef && { ...paramRef, parameterNotFoundAction: 'Allow' },
      ...(type === 'validating' && { validationActions: ['Warn'] }),
    },
  });
  const kinds = [
    undefined,
    { apiVersion: 'v1', kind: 'ConfigMap' },
    { apiVersion: 'v1', kind: 'Secret' },
    { apiVersion: 'v1', kind: 'Unknown' },
    { apiVersion: 'oracle.example.com/v1', kind: 'Box' },
  ];
  const references = [
    undefined,
    { name: 'own', namespace },
    { name: 'own' },
    { name: 'other', namespace },
    { selector: {}, namespace },
  ];
  const label = { metadata: { labels: { a: 'b' } } };
  const rules = [
    rule(['*'], ADMISSION, ['*']),
    rule(['get'], '', ['configmaps']),
    rule(['get'], '', ['secrets'], ['own']),
  ];
  const steps = [
    ...kinds.map((kind) => as(user, send('POST', `${policies}?dryRun=All`, policy(kind)))),
    { ...send('POST', policies, policy({ apiVersion: 'v1', kind: 'Secret' })), expects: 201 },
    as(user, merge(`${policies}/${user}`, label)),
    as(user, merge(`${policies}/${user}`, { spec: { paramKind: { kind: 'Pod' } } })),
    ...references.map((reference) => as(user, send('POST', `${bindings}?dryRun=All`, binding(reference)))),
    as(user, send('POST', `${bindings}?dryRun=All`, binding({ name: 'own' }, 'missing'))),
    send('POST', bindings, binding({ name: 'other', namespace })),
    as(user, merge(`${bindings}/${user}`, label)),
    as(user, merge(`${bindings}/${user}`, { spec: { paramRef: { name: 'own' } } })),
    merge(`${policies}/${user}`, { spec: { paramKind: { kind: 'Unknown' } } }),
    as(user, merge(`${bindings}/${user}`, { spec: { paramRef: { name: 'third' } } })),
    remove(`${bindings}/${user}`),
    remove(`${policies}/${user}`),
  ];
  const made = withRules(user, 'cluster', rules, steps);
  return { ...made, before: [...(made.before ?? []), remove(`${bindings}/${user}`), remove(`${policies}/${user}`)] };
}

const owned = (name: string, owner?: object) => ({
  metadata: {
    name,
    ownerReferences: owner ? [{ apiVersion: 'v1', kind: 'Secret', name: 'a', uid: '1', ...owner }] : [],
  },
});
const blocking = { blockOwnerDeletion: true };
const owners = [
  {},
  blocking,
  { ...blocking, name: 'finalizable' },
  { ...blocking, kind: 'Node', name: 'finalizable' },
  { ...blocking, kind: 'Unknown' },
];
const maps = `${core}/configmaps`;

/** Both servers run OwnerReferencesPermissionEnforcement. */
const ownerWriter = withRules(
  'owner-writer',
  'namespace',
  [
    rule(['create', 'update'], '', ['configmaps']),
    rule(['delete'], '', ['configmaps'], ['deletable']),
    rule(['update'], '', ['secrets/finalizers', 'nodes/finalizers'], ['finalizable']),
  ],
  [
    send('POST', maps, owned('deletable')),
    send('POST', maps, owned('kept')),
    ...owners.flatMap((owner) => [
      as('owner-writer', send('POST', `${maps}?dryRun=All`, owned('new', owner))),
      as('owner-writer', send('PUT', `${maps}/deletable?dryRun=All`, owned('deletable', owner))),
      as('owner-writer', send('PUT', `${maps}/kept?dryRun=All`, owned('kept', owner))),
    ]),
    send('PUT', `${maps}/deletable`, owned('deletable', blocking)),
    as('owner-writer', send('PUT', `${maps}/deletable`, owned('deletable', { ...blocking, controller: true }))),
    remove(`${maps}/deletable`),
    remove(`${maps}/kept`),
  ],
);

const uses = (secret: string) => [
  { env: [{ name: 'A', valueFrom: { secretKeyRef: { name: secret, key: 'a' } } }] },
  { envFrom: [{ secretRef: { name: secret } }] },
];
const container = (name: string, rest: object = {}) => ({ name, image: 'i', ...rest });
const limitedPod = (name: string, spec: object) => ({
  metadata: { name },
  spec: { serviceAccountName: 'limited', automountServiceAccountToken: false, containers: [container('c')], ...spec },
});

const mountableSecrets: Case = {
  name: 'a ServiceAccount that limits its pods to its Secrets',
  before: [remove(`${core}/pods/limited`), remove(`${core}/serviceaccounts/limited`)],
  steps: [
    send('POST', `${core}/serviceaccounts`, {
      metadata: { name: 'limited', annotations: { 'kubernetes.io/enforce-mountable-secrets': 'true' } },
      secrets: [{ name: 'listed' }],
    }),
    send('POST', `${core}/pods`, limitedPod('limited', {})),
    ...[...uses('listed'), ...uses('other')].flatMap((use) => [
      send('POST', `${core}/pods?dryRun=All`, limitedPod('next', { containers: [container('c', use)] })),
      send('POST', `${core}/pods?dryRun=All`, limitedPod('next', { initContainers: [container('init', use)] })),
      merge(`${core}/pods/limited/ephemeralcontainers?dryRun=All`, {
        spec: { ephemeralContainers: [container('debug', use)] },
      }),
    ]),
    send('POST', `${core}/pods?dryRun=All`, {
      metadata: { name: 'mirror', annotations: { 'kubernetes.io/config.mirror': 'x' } },
      spec: { nodeName: 'n', containers: [container('c', uses('other')[1])] },
    }),
    remove(`${core}/pods/limited`),
  ],
};

const cases: readonly Case[] = [
  namespaceAdministrator,
  misplacedPaths,
  selectors,
  updater,
  escalator,
  signer,
  ...claimWriters,
  ownerWriter,
  policyAuthor('validating'),
  policyAuthor('mutating'),
  mountableSecrets,
];

export const permissions: Suite = {
  cases: () => cases,
};
