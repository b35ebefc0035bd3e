import type { ApiAnswer, ApiRequest } from '../api-client.ts';
import { type Case, namespace, type Step, type Suite } from '../cases.ts';
import { appliers } from './appliers.ts';
import { directives } from './directives.ts';
import { droppedVersion } from './dropped-version.ts';

const core = `/api/v1/namespaces/${namespace}`;
const maps = `${core}/configmaps`;
const access = '/apis/authorization.k8s.io/v1';

const get = (path: string, headers: Readonly<Record<string, string>> = {}): ApiRequest => ({
  method: 'GET',
  path,
  headers,
});
const post = (path: string, body: object, headers: Readonly<Record<string, string>> = {}): ApiRequest => ({
  method: 'POST',
  path,
  body,
  headers,
});
const remove = (path: string): ApiRequest => ({ method: 'DELETE', path: `${path}?gracePeriodSeconds=0` });

interface Told {
  readonly metadata?: { readonly continue?: string; readonly resourceVersion?: string };
  readonly status?: { readonly token?: string };
}

const told = (answer: ApiAnswer | undefined): Told => JSON.parse(answer?.body.toString() ?? '{}') as Told;

/** Pagination, selectors and deletecollection. */
const pages: Case = {
  name: 'pages',
  before: [{ method: 'DELETE', path: `${maps}?labelSelector=story` }],
  steps: [
    ...['a', 'b', 'c', 'd', 'e'].map((name, index) =>
      post(maps, {
        metadata: { name: `page-${name}`, labels: { story: 'pages', parity: index % 2 ? 'odd' : 'even' } },
      }),
    ),
    get(`${maps}?labelSelector=story&limit=2`),
    (answers) => get(`${maps}?labelSelector=story&limit=2&continue=${told(answers.at(-1)).metadata?.continue}`),
    (answers) => get(`${maps}?labelSelector=story&limit=2&continue=${told(answers.at(-1)).metadata?.continue}`),
    ...[
      'parity%3Dodd',
      'parity!%3Dodd,story',
      'parity%20in%20(odd,none)',
      'parity%20notin%20(odd),story',
      '!parity,story',
    ].map((selector) => get(`${maps}?labelSelector=${selector}`)),
    get(`${maps}?fieldSelector=metadata.name%3Dpage-c`),
    get(`${maps}?labelSelector=story&fieldSelector=metadata.name!%3Dpage-c,metadata.namespace%3D${namespace}`),
    get(`/api/v1/configmaps?labelSelector=parity%3Dodd`),
    (answers) =>
      get(
        `${maps}?labelSelector=story&resourceVersionMatch=Exact&resourceVersion=${told(answers[5]).metadata?.resourceVersion}`,
      ),
    { method: 'DELETE', path: `${maps}?labelSelector=parity%3Dodd` },
    get(`${maps}?labelSelector=story`),
    (answers) =>
      get(
        `${maps}?watch=1&timeoutSeconds=1&labelSelector=story&resourceVersion=${told(answers[5]).metadata?.resourceVersion}`,
      ),
    { method: 'DELETE', path: `${maps}?labelSelector=story` },
  ],
};

const rbac = `/apis/rbac.authorization.k8s.io/v1/namespaces/${namespace}`;
const may = (user: string, attributes: object, groups: readonly string[] = []): Step =>
  post(`${access}/subjectaccessreviews`, { spec: { user, groups, ...attributes } });

/** Authorization decisions and their reasons. */
const rights: Case = {
  name: 'rights',
  before: [remove(`${rbac}/roles/reader`), remove(`${rbac}/rolebindings/reads`)],
  steps: [
    post(`${rbac}/roles`, {
      metadata: { name: 'reader' },
      rules: [{ apiGroups: [''], resources: ['configmaps'], verbs: ['get'], resourceNames: ['one'] }],
    }),
    post(`${rbac}/rolebindings`, {
      metadata: { name: 'reads' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'reader' },
      subjects: [{ kind: 'User', name: 'ann', apiGroup: 'rbac.authorization.k8s.io' }],
    }),
    { ...get(`${maps}/one`, { 'impersonate-user': 'ann' }), until: 404 },
    may('ann', { resourceAttributes: { namespace, verb: 'get', resource: 'configmaps', name: 'one' } }),
    may('ann', { resourceAttributes: { namespace, verb: 'get', resource: 'configmaps', name: 'two' } }),
    may('ann', { resourceAttributes: { namespace, verb: 'list', resource: 'configmaps' } }),
    // One binding allows this path. Of several, either server may name any.
    may('ann', { nonResourceAttributes: { verb: 'get', path: '/api' } }, ['system:authenticated']),
    may('ann', { nonResourceAttributes: { verb: 'get', path: '/metrics' } }),
    may('root', { resourceAttributes: { verb: '*', group: '*', resource: '*' } }, ['system:masters']),
    may('system:node:n', { resourceAttributes: { verb: 'get', resource: 'nodes', name: 'n' } }, ['system:nodes']),
    may('system:node:n', { resourceAttributes: { verb: 'get', resource: 'secrets', namespace, name: 's' } }, [
      'system:nodes',
    ]),
    post(`${access}/namespaces/${namespace}/localsubjectaccessreviews`, {
      metadata: { namespace },
      spec: { user: 'ann', resourceAttributes: { namespace, verb: 'get', resource: 'configmaps', name: 'one' } },
    }),
    post(
      `${access}/selfsubjectaccessreviews`,
      {
        spec: { resourceAttributes: { namespace, verb: 'get', resource: 'configmaps', name: 'one' } },
      },
      { 'impersonate-user': 'ann' },
    ),
    post(`${access}/selfsubjectrulesreviews`, { spec: { namespace } }, { 'impersonate-user': 'ann' }),
    get(`${maps}/one`, { 'impersonate-user': 'ann' }),
    get(`${maps}/two`, { 'impersonate-user': 'ann' }),
    post(
      `${rbac}/rolebindings`,
      {
        metadata: { name: 'more' },
        roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
      },
      { 'impersonate-user': 'ann' },
    ),
  ],
};

const account = `${core}/serviceaccounts/default`;
const reviews = '/apis/authentication.k8s.io/v1/tokenreviews';

/** A token from its request to its use. */
const tokens: Case = {
  name: 'tokens',
  steps: [
    post(`${account}/token`, { spec: { expirationSeconds: 3600 } }),
    (answers) => post(reviews, { spec: { token: told(answers[0]).status?.token } }),
    (answers) => post(reviews, { spec: { token: told(answers[0]).status?.token, audiences: ['others'] } }),
    (answers) => ({
      ...get(maps, { authorization: `Bearer ${told(answers[0]).status?.token}` }),
      anonymous: true,
    }),
    (answers) => ({
      ...post(
        '/apis/authentication.k8s.io/v1/selfsubjectreviews',
        {},
        { authorization: `Bearer ${told(answers[0]).status?.token}` },
      ),
      anonymous: true,
    }),
    post(`${account}/token`, {
      spec: { audiences: ['others'], boundObjectRef: { kind: 'Pod', name: 'nobody', apiVersion: 'v1' } },
    }),
    post(reviews, { spec: { token: 'nonsense' } }),
    post(reviews, { spec: {} }),
  ],
};

const pods = `${core}/pods`;
const budgets = `/apis/policy/v1/namespaces/${namespace}/poddisruptionbudgets`;
const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'mover' } };
const patched = (path: string, body: object): ApiRequest => ({
  method: 'PATCH',
  path,
  body,
  headers: { 'content-type': 'application/strategic-merge-patch+json' },
});

/** Operations on a pod other than plain updates. */
const pod: Case = {
  name: 'pod',
  before: [remove(`${pods}/mover`), remove(`${budgets}/moves`)],
  steps: [
    post(pods, {
      metadata: { name: 'mover', labels: { app: 'mover' } },
      spec: { containers: [{ name: 'c', image: 'i', resources: { requests: { cpu: '1' } } }] },
    }),
    patched(`${pods}/mover/ephemeralcontainers`, { spec: { ephemeralContainers: [{ name: 'e', image: 'i' }] } }),
    patched(`${pods}/mover/ephemeralcontainers`, { spec: { ephemeralContainers: [{ name: 'e', image: 'other' }] } }),
    patched(`${pods}/mover/resize`, { spec: { containers: [{ name: 'c', resources: { requests: { cpu: '2' } } }] } }),
    patched(`${pods}/mover/resize`, { spec: { containers: [{ name: 'c', image: 'other' }] } }),
    post(`${pods}/mover/binding`, { target: { kind: 'Node', name: 'n' } }),
    post(`${pods}/mover/binding`, { metadata: { name: 'mover' }, target: { kind: 'Node', name: 'n' } }),
    post(`${pods}/mover/binding`, { metadata: { name: 'mover' }, target: { kind: 'Node', name: 'm' } }),
    patched(`${pods}/mover/status`, { status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] } }),
    post(budgets, {
      metadata: { name: 'moves' },
      spec: { minAvailable: 1, selector: { matchLabels: { app: 'mover' } } },
    }),
    post(`${pods}/mover/eviction`, eviction),
    post(`${pods}/mover/eviction`, { ...eviction, metadata: { name: 'another' } }),
    remove(`${budgets}/moves`),
    post(`${pods}/mover/eviction?dryRun=All`, eviction),
    post(`${pods}/mover/eviction`, eviction),
    get(`${pods}/mover`),
    remove(`${pods}/mover`),
    post(`${pods}/mover/eviction`, eviction),
  ],
};

/** Scenarios of dependent requests. */
export const stories: Suite = {
  *cases(): Iterable<Case> {
    yield* [pages, rights, tokens, pod, appliers, directives, droppedVersion];
  },
};
