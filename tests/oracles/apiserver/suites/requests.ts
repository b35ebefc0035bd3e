import type { ApiRequest } from '../api-client.ts';
import { type Case, type Material, namespace, type PatientRequest, type Suite } from '../cases.ts';

const maps = `/api/v1/namespaces/${namespace}/configmaps`;
const pods = `/api/v1/namespaces/${namespace}/pods`;
const boxes = `/apis/oracle.example.com/v1/namespaces/${namespace}/boxes`;
const json = { 'content-type': 'application/json' };
const get = (path: string, headers: Readonly<Record<string, string>> = {}): ApiRequest => ({
  method: 'GET',
  path,
  headers,
});
const as = (user: string, ...groups: readonly string[]): Readonly<Record<string, string>> => ({
  'impersonate-user': user,
  ...(groups.length === 0 ? {} : { 'impersonate-group': groups.join(',') }),
});

const lists = [
  'limit=-1',
  'limit=x',
  'limit=1&continue=nonsense',
  'continue=nonsense',
  'labelSelector=a%3D%3D%3Db',
  'labelSelector=a%20in%20(b',
  'labelSelector=A!b%3Dc',
  'fieldSelector=nobody%3Da',
  'fieldSelector=metadata.name',
  'fieldSelector=metadata.name%3D%3Da,metadata.namespace!%3Db',
  'resourceVersion=x',
  'resourceVersion=-1',
  'resourceVersion=999999999',
  'resourceVersionMatch=Exact',
  'resourceVersionMatch=Exact&resourceVersion=0',
  'resourceVersionMatch=Sideways&resourceVersion=1',
  'resourceVersionMatch=NotOlderThan&resourceVersion=0&limit=1',
  'sendInitialEvents=true',
  'watch=true&resourceVersion=x&timeoutSeconds=1',
  'watch=true&fieldSelector=nobody%3Da',
  'watch=true&sendInitialEvents=true&timeoutSeconds=1',
  'watch=true&resourceVersionMatch=NotOlderThan&timeoutSeconds=1',
  'watch=maybe&timeoutSeconds=1',
  'timeoutSeconds=x',
  'pretty=true',
  'watch=true&limit=5&timeoutSeconds=1',
  'unknown=parameter',
  'allowWatchBookmarks=x',
  'timeout=x',
  'timeout=-1s',
] as const;

const writes = [
  'dryRun=Some',
  'dryRun=All&dryRun=All',
  'fieldValidation=Loose',
  'fieldManager=%01',
  `fieldManager=${'x'.repeat(129)}`,
  'dryRun=All&pretty=1',
  'fieldValidation=Strict&dryRun=All',
  'force=true&dryRun=All',
] as const;

const bodies: readonly (readonly [string, string])[] = [
  ['application/json', ''],
  ['application/json', '{'],
  ['application/json', '[]'],
  ['application/json', 'null'],
  ['application/json', '"text"'],
  ['application/json', '{"kind":"Pod","apiVersion":"v1"}'],
  ['application/json', '{"kind":"ConfigMap","apiVersion":"v2"}'],
  ['application/json', '{"kind":"Nothing","apiVersion":"v1"}'],
  ['application/json', '{"kind":"ConfigMap","apiVersion":"a/b/c"}'],
  ['application/json', '{"metadata":{"name":"a"},"metadata":{"name":"b"}}'],
  ['application/json', '{"metadata":{"name":"a","nonsense":1}}'],
  ['application/json', '{"Metadata":{"name":"a"}}'],
  ['application/json', '{"metadata":{"namespace":"elsewhere","name":"a"}}'],
  ['application/json', '{"metadata":{"generateName":"a-"}}'],
  ['application/json', '{"metadata":{"name":"a"}} trailing'],
  ['application/yaml', 'a: b: c'],
  ['application/yaml', '{}'],
  ['application/yaml', 'metadata: {name: a}\n---\nmetadata: {name: b}'],
  ['text/plain', '{}'],
  ['application/cbor', '{}'],
  ['application/vnd.kubernetes.protobuf', 'k8s'],
  ['application/vnd.kubernetes.protobuf', 'nonsense'],
  ['nonsense', '{}'],
];

const plain: readonly PatientRequest[] = [
  ...[
    '/',
    '/api',
    '/api/',
    '/apis',
    '/apis/',
    '/apis/apps',
    '/apis/apps/',
    '/apis/apps/v1',
    '/api/v1',
    '/apis/nope',
    '/apis/apps/v9',
    '/api/v2',
    '/apis/apps/v1/nope',
    '/api/v1/nope',
    '/nope',
    '/version',
    '/version/',
    '/healthz',
    '/livez',
    '/readyz',
    '/healthz/ping',
    '/livez/ping',
    '/readyz/ping',
    '/livez/nope',
    '/healthz/etcd',
    '/openapi',
    '/openapi/v3/nope',
    '/openapi/v3/api/v1/nope',
    '/logs',
    '/metrics/nope',
    '/.well-known/openid-configuration',
    '/openid/v1/jwks',
    '/swagger.json',
    '/ui',
    '/debug/nope',
    '/configz',
    `${maps}/nope`,
    `${maps}/nope/status`,
    `${maps}/a/b/c`,
    `${pods}/nope/log`,
    `${pods}/nope/exec`,
    `${pods}/nope/nope`,
    '/api/v1/namespaces/nope',
    '/api/v1/namespaces/nope/pods',
    `/api/v1/watch/namespaces/${namespace}/nope`,
    '/api/v1/nodes/nope/proxy/',
    '/api/v1/namespaces/nope/finalize',
    '/api/v1/componentstatuses/nope',
    '/apis/apps/v1/namespaces/default/deployments/nope/scale',
  ].map((path) => get(path)),
  ...['POST', 'PUT', 'DELETE', 'PATCH', 'OPTIONS', 'HEAD'].flatMap((method) =>
    [
      '/version',
      '/healthz',
      '/api',
      '/apis/apps/v1',
      '/api/v1/namespaces',
      maps,
      `${maps}/nope`,
      `/api/v1/watch/namespaces/${namespace}/configmaps?timeoutSeconds=1`,
    ].map((path) => ({ method, path })),
  ),
  ...['10.96.0.7', '192.0.2.1, 10.96.0.7'].map((client) => get('/api', { 'x-forwarded-for': client })),
  get('/api', { 'x-real-ip': '10.96.0.7' }),
  get('/index.html'),
  get('/index.html/'),
  get('/api', { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' }),
  // The history of a custom resource begins with its CRD, so both servers must send 410.
  { ...get(`${boxes}?watch=true&resourceVersion=1&timeoutSeconds=1`), until: 200 },
  get('/version', { accept: 'text/html' }),
  get(maps, { accept: 'text/html' }),
  get(maps, { accept: 'application/json;as=Nothing' }),
  get(maps, { accept: 'application/cbor' }),
  get(maps, { accept: 'application/yaml, */*' }),
  get(maps, { accept: 'application/json;as=Table;v=v9;g=meta.k8s.io' }),
  get(pods, { accept: 'application/json;as=Table;v=v1beta1;g=meta.k8s.io' }),
  get(maps, { 'accept-encoding': 'gzip' }),
];

const identities: readonly ApiRequest[] = [
  ...['/version', '/healthz', '/api', maps, '/nope', '/metrics', '/openapi/v2'].map((path) => ({
    method: 'GET',
    path,
    anonymous: true,
  })),
  { method: 'GET', path: maps, anonymous: true, headers: { authorization: 'Bearer nonsense' } },
  { method: 'GET', path: maps, anonymous: true, headers: { authorization: 'Basic bm86bm8=' } },
  ...[
    maps,
    `${maps}/a`,
    '/api/v1/nodes',
    '/apis/apps/v1/deployments',
    '/metrics',
    '/version',
    '/api',
    '/nope',
    `${pods}/a/log`,
    `${pods}/a/exec`,
  ].map((path) => get(path, as('alice'))),
  get(maps, as('alice', 'system:masters')),
  get(maps, { 'impersonate-group': 'x' }),
  get(maps, { 'impersonate-uid': 'x' }),
  get(maps, as('system:serviceaccount:oracle:default')),
  get('/api/v1/nodes/nope', as('system:node:nope', 'system:nodes')),
  get(maps, as('system:node:nope', 'system:nodes')),
  ...['POST', 'PUT', 'PATCH', 'DELETE'].map((method) => ({
    method,
    path: `${maps}${method === 'POST' ? '' : '/a'}`,
    headers: { ...as('alice'), ...json },
    body: {},
  })),
  { method: 'POST', path: '/apis/authentication.k8s.io/v1/selfsubjectreviews', headers: as('alice', 'dev'), body: {} },
  {
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/serviceaccounts/default/token`,
    body: { spec: { expirationSeconds: 5 } },
  },
  { method: 'POST', path: `/api/v1/namespaces/${namespace}/serviceaccounts/nope/token`, body: {} },
];

/** Any patch release may be the official server. */
function withoutBuild(body) {
  if (body.gitVersion === undefined) {
    return body;
  }
  const { gitCommit: _commit, gitTreeState: _state, gitVersion, ...rest } = body;
  return { ...rest, gitVersion: /^v\d+\.\d+\./.exec(gitVersion)?.[0] };
}

/** Malformed requests and discovery requests. */
export const requests: Suite = {
  *cases({ resources }: Material): Iterable<Case> {
    const versions = new Set([...resources.values()].map(({ apiVersion }) => apiVersion));
    const all: ApiRequest[] = [
      ...[...versions].map((version) => get(`/${version.includes('/') ? 'apis' : 'api'}/${version}`)),
      ...plain,
      ...identities,
      ...lists.map((query) => get(`${maps}?${query}`)),
      ...writes.map((query) => ({
        method: 'POST',
        path: `${maps}?${query}`,
        body: { metadata: { generateName: 'w-' } },
      })),
      ...bodies.map(([type, body]) => ({
        method: 'POST',
        path: `${maps}?dryRun=All`,
        headers: { 'content-type': type },
        body,
      })),
    ];
    for (const step of all) {
      const about = [step.anonymous === true ? 'anonymous' : '', ...Object.entries(step.headers ?? {}).flat()].join(
        ' ',
      );
      const body = typeof step.body === 'string' ? step.body : '';
      yield {
        name: `${step.method} ${step.path} ${about} ${body}`.trimEnd(),
        steps: [step],
        ...(step.path.startsWith('/version') && { view: withoutBuild }),
      };
    }
    // Below the heading stand each program's own flags and times. `gates.test.ts` compares how values are written.
    for (const path of ['/flagz', '/statusz']) {
      yield { name: `GET ${path}`, steps: [get(path)], view: (body) => String(body).split('\n').slice(0, 3) };
    }
  },
};
