import type { ApiAnswer, ApiRequest } from '../api-client.ts';
import { type Case, namespace, type Step, type Suite } from '../cases.ts';

const core = `/api/v1/namespaces/${namespace}`;
const table = 'application/json;as=Table;v=v1;g=meta.k8s.io';
const partialList = 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io';

const get = (path: string, accept = 'application/json'): ApiRequest => ({ method: 'GET', path, headers: { accept } });

interface ListAnswer {
  readonly metadata?: { readonly continue?: string; readonly resourceVersion?: string };
}

const metadataOf = (answer: ApiAnswer | undefined): NonNullable<ListAnswer['metadata']> =>
  (JSON.parse(answer?.body.toString() ?? '{}') as ListAnswer).metadata ?? {};

/** Builds a request from the response to an earlier list. */
const after =
  (step: number, path: (list: NonNullable<ListAnswer['metadata']>) => string, accept?: string): Step =>
  (answers) =>
    get(path(metadataOf(answers[step])), accept);

const selectors = [
  'team%3Dred',
  'team%3D%3Dred',
  'team!%3Dred',
  'team',
  '!team',
  '%20team%20in%20(%20red%20,%20blue%20)%20',
  'team%20notin%20(red),odd',
  'team%20in%20()',
  'team%20in%20(red,)',
  'size%3E1',
  'size%3C3,size%3E0',
  'size%3Ex',
  'team%20exists',
  'team%3D',
  'team%3Dred%3Dblue',
  'team,,odd',
  ',',
  'team%3D%22red%22',
  'example.com/team%3Dred',
  'a/b/c%3Dd',
  '(team)',
  'team%20in%20red',
  '%3Dred',
] as const;

const fields = [
  'metadata.name%3Da',
  'metadata.name!%3Da',
  'metadata.name%3D%3Da,metadata.namespace%3Doracle',
  'metadata.name%3Da,metadata.name%3Db',
  'metadata.name%20in%20(a)',
  'metadata.uid%3Dx',
  'data%3Dx',
  'metadata.name%3E1',
  'metadata.name%3D%5C,',
  ',',
  '%3D',
] as const;

const names = ['a', 'b', 'c', 'd', 'e'] as const;

/** A handful of objects, listed, watched and deleted in every way. */
function collection(resource: 'configmaps' | 'secrets' | 'services'): Case {
  const path = `${core}/${resource}`;
  const only = 'labelSelector=suite%3Dcollections';
  const make = names.map((name, size): ApiRequest => {
    const labels = { suite: 'collections', team: size % 2 ? 'red' : 'blue', size: String(size) };
    const spec = resource === 'services' ? { spec: { clusterIP: 'None', selector: { a: 'b' } } } : {};
    return { method: 'POST', path, body: { metadata: { name: `col-${name}`, labels }, ...spec } };
  });
  const pages = (accept?: string): readonly Step[] => [
    get(`${path}?${only}&limit=2`, accept),
    (answers) => get(`${path}?${only}&limit=2&continue=${metadataOf(answers.at(-1)).continue}`, accept),
    (answers) => get(`${path}?${only}&limit=2&continue=${metadataOf(answers.at(-1)).continue}`, accept),
  ];
  const match = (query: string): Step =>
    after(5, ({ resourceVersion }) => `${path}?${only}&${query}${resourceVersion}`);
  return {
    name: `all ${resource}`,
    before: [
      { method: 'DELETE', path: `${path}?${only}` },
      ...names.map((name) => ({ method: 'DELETE', path: `${path}/col-${name}` })),
    ],
    steps: [
      ...make,
      ...pages(),
      ...pages(table),
      ...pages(partialList),
      match('resourceVersionMatch=Exact&resourceVersion='),
      match('resourceVersionMatch=NotOlderThan&resourceVersion='),
      match('limit=2&resourceVersionMatch=Exact&resourceVersion='),
      match('limit=2&resourceVersionMatch=NotOlderThan&resourceVersion='),
      match('limit=2&resourceVersion='),
      match('resourceVersion='),
      after(5, (list) => `${path}?limit=2&continue=${list.continue}&resourceVersion=${list.resourceVersion}`),
      after(5, (list) => `${path}?limit=2&continue=${list.continue}&resourceVersionMatch=Exact`),
      after(5, (list) => `${path}?${only}&continue=${list.continue}`),
      after(5, (list) => `${core}/pods?continue=${list.continue}`),
      ...['', '&allowWatchBookmarks=true', '&sendInitialEvents=false&resourceVersionMatch=NotOlderThan'].map((more) =>
        match(`watch=1&timeoutSeconds=1${more}&resourceVersion=`),
      ),
      get(`${path}?${only}&watch=1&timeoutSeconds=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan`),
      get(
        `${path}?${only}&watch=1&timeoutSeconds=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=1`,
        table,
      ),
      get(`${path}?${only}&watch=1&timeoutSeconds=1`, table),
      get(
        `${path}?${only}&watch=1&timeoutSeconds=1&resourceVersion=0`,
        'application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io',
      ),
      get(`${path}/col-a?watch=1&timeoutSeconds=1`),
      get(`/api/v1/watch/namespaces/${namespace}/${resource}/col-a?timeoutSeconds=1`),
      get(`/api/v1/watch/namespaces/${namespace}/${resource}?timeoutSeconds=1&${only}`),
      { method: 'DELETE', path: `${path}?${only}&fieldSelector=metadata.name%3Dcol-a&dryRun=All` },
      { method: 'DELETE', path: `${path}?${only}&fieldSelector=nobody%3Dcol-a` },
      { method: 'DELETE', path: `${path}?labelSelector=a%20in%20b` },
      {
        method: 'DELETE',
        path: `${path}?${only}&fieldSelector=metadata.name%3Dcol-a`,
        body: { propagationPolicy: 'Orphan' },
      },
      { method: 'DELETE', path: `${path}?${only},team%3Dred`, body: { propagationPolicy: 'Foreground' } },
      { method: 'DELETE', path: `${path}?${only}`, body: { propagationPolicy: 'Sideways' } },
      { method: 'DELETE', path: `${path}?${only}`, body: { gracePeriodSeconds: -1 } },
      { method: 'DELETE', path: `${path}?${only}&propagationPolicy=Background` },
      { method: 'DELETE', path: `${path}?${only}` },
      get(`${path}?${only}`),
    ],
  };
}

/** Valid and unusual selectors, on objects that some of them match. */
function selection(): Case {
  const path = `${core}/configmaps`;
  const ends = ['s-a', 's-b'].map((name): ApiRequest => ({ method: 'DELETE', path: `${path}/${name}` }));
  return {
    name: 'selectors',
    before: ends,
    steps: [
      { method: 'POST', path, body: { metadata: { name: 's-a', labels: { team: 'red', size: '2' } } } },
      { method: 'POST', path, body: { metadata: { name: 's-b', labels: { team: 'blue', odd: '' } } } },
      ...selectors.map((selector) => get(`${path}?fieldSelector=metadata.name%3Ds-a&labelSelector=${selector}`)),
      ...selectors.map((selector) =>
        get(`${path}?watch=1&timeoutSeconds=1&fieldSelector=metadata.name%3Ds-b&labelSelector=${selector}`),
      ),
      ...fields.map((selector) => get(`${path}?labelSelector=team,!suite&fieldSelector=${selector}`)),
      ...['pods', 'services', 'events', 'secrets', 'replicationcontrollers'].flatMap((resource) =>
        [
          'status.phase%3DRunning',
          'type%3Dx',
          'spec.type%3DClusterIP',
          'involvedObject.kind%3DPod',
          'status.replicas%3D1',
        ].map((selector) => get(`${core}/${resource}?fieldSelector=${selector},metadata.name%3Dnobody`)),
      ),
      ...ends,
    ],
  };
}

export const collections: Suite = {
  *cases(): Iterable<Case> {
    for (const resource of ['configmaps', 'secrets', 'services'] as const) {
      yield collection(resource);
    }
    yield selection();
  },
};
