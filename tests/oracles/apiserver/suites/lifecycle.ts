import type { ApiAnswer, ApiRequest } from '../api-client.ts';
import { type Case, type Material, namespace, resourceOf, type Step, type Suite } from '../cases.ts';
import { collectionPath, type Resource } from '../resources.ts';
import type { Sample } from '../samples.ts';
import { patches } from './patches.ts';
import { namespaceRemoval, removal } from './removal.ts';

const table = 'application/json;as=Table;v=v1;g=meta.k8s.io';
const partial = 'application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io';
const partialList = 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io';
const protobuf = 'application/vnd.kubernetes.protobuf';

/**
 * Controllers inside both servers update the first of these kinds at any time. On the official server the last one
 * waits for a controller that Wherry does not have.
 */
const watched = new Set([
  'APIService',
  'CustomResourceDefinition',
  'FlowSchema',
  'PriorityLevelConfiguration',
  'VolumeAttributesClass',
]);

/** Objects of every kind from creation to deletion, in every format and by every verb. */
export const lifecycle: Suite = {
  *cases(material: Material): Iterable<Case> {
    for (const sample of material.samples) {
      const resource = resourceOf(material, sample);
      if (!resource.verbs.includes('get') || watched.has(sample.kind)) {
        continue;
      }
      yield { name: `${sample.kind} ${sample.metadata.name}`, ...lifeOf(sample, resource) };
    }
  },
  *cleanUp({ samples }: Material): Iterable<Case> {
    for (const { kind, metadata } of samples) {
      if (kind !== 'Namespace') {
        continue;
      }
      yield { name: `end of Namespace ${metadata.name}`, before: namespaceRemoval(metadata.name ?? ''), steps: [] };
    }
  },
};

function lifeOf(sample: Sample, resource: Resource): Omit<Case, 'name'> {
  const collection = collectionPath(resource, namespace);
  const name = sample.metadata.name ?? '';
  const path = `${collection}/${name}`;
  const get = (accept: string, query = ''): ApiRequest => ({
    method: 'GET',
    path: `${path}${query}`,
    headers: { accept },
  });
  const list = (query: string, accept = 'application/json'): ApiRequest => {
    return { method: 'GET', path: `${collection}?fieldSelector=metadata.name%3D${name}${query}`, headers: { accept } };
  };
  return {
    before: removal(path),
    steps: [
      { method: 'POST', path: `${collection}?fieldManager=oracle`, body: sample },
      { method: 'POST', path: collection, body: sample },
      get('application/json'),
      get('application/yaml'),
      get(protobuf),
      get(table),
      get(table, '?includeObject=None'),
      get(table, '?includeObject=Object'),
      get(partial),
      get('text/html'),
      list(''),
      list('', table),
      list('', partialList),
      list('', protobuf),
      list('&limit=1&resourceVersion=0'),
      list('&labelSelector=nobody%3Dhas'),
      list(
        '&watch=true&timeoutSeconds=1&allowWatchBookmarks=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan',
      ),
      ...updates(path, resource),
      ...patches(path, sample),
      ...scales(path, resource),
      ...endings(path, collection, name),
    ],
  };
}

const parse = (answer: ApiAnswer | undefined): Record<string, unknown> => JSON.parse(answer?.body.toString() ?? '{}');

/** The third response is the object as it was created. */
function updates(path: string, resource: Resource): readonly Step[] {
  const put =
    (change: (object: Record<string, unknown>) => unknown, to = path): Step =>
    (answers) => ({ method: 'PUT', path: to, body: change(parse(answers[2])) as object });
  const withMetadata = (change: object) => (object: Record<string, unknown>) => {
    return { ...object, metadata: { ...(object['metadata'] as object), ...change } };
  };
  const status = `${path}/status`;
  return [
    put((object) => object),
    put(withMetadata({ labels: { changed: 'yes' } }), `${path}?fieldManager=second`),
    put(withMetadata({ labels: { stale: 'yes' } })),
    put(withMetadata({ resourceVersion: undefined, labels: { free: 'yes' } })),
    put(withMetadata({ name: 'another' })),
    put(withMetadata({ uid: 'b7f6ee6c-0000-4000-8000-000000000000', resourceVersion: undefined })),
    put(withMetadata({ resourceVersion: undefined, generation: 77, creationTimestamp: '2020-01-01T00:00:00Z' })),
    put(() => ({})),
    ...(resource.subresources.some(({ name }) => name === 'status')
      ? [
          { method: 'GET', path: status },
          put(
            withMetadata({
              resourceVersion: undefined,
              labels: { status: 'yes' },
            }),
            status,
          ),
          {
            method: 'PATCH',
            path: status,
            body: { status: null },
            headers: { 'content-type': 'application/merge-patch+json' },
          },
        ]
      : [{ method: 'GET', path: status }]),
  ];
}

function scales(path: string, { subresources }: Resource): readonly Step[] {
  const scale = `${path}/scale`;
  if (!subresources.includes('scale')) {
    return [{ method: 'GET', path: scale }];
  }
  const headers = { 'content-type': 'application/merge-patch+json' };
  return [
    { method: 'GET', path: scale },
    (answers) => {
      const object = parse(answers.at(-1)) as { spec?: object };
      return { method: 'PUT', path: scale, body: { ...object, spec: { replicas: 7 } } };
    },
    { method: 'PATCH', path: scale, headers, body: { spec: { replicas: -1 } } },
    { method: 'PATCH', path: scale, headers, body: { spec: { replicas: 4 } } },
    { method: 'GET', path },
  ];
}

function endings(path: string, collection: string, name: string): readonly Step[] {
  const precondition = { preconditions: { uid: 'b7f6ee6c-0000-4000-8000-000000000000' } };
  return [
    { method: 'DELETE', path: `${path}?dryRun=All` },
    { method: 'DELETE', path, body: precondition },
    { method: 'DELETE', path, body: { propagationPolicy: 'Sideways' } },
    { method: 'DELETE', path, body: { orphanDependents: true, propagationPolicy: 'Orphan' } },
    { method: 'DELETE', path, body: { gracePeriodSeconds: -5 } },
    { method: 'DELETE', path: `${collection}?dryRun=All&fieldSelector=metadata.name%3D${name}` },
    { method: 'DELETE', path, body: { propagationPolicy: 'Foreground' } },
    { method: 'GET', path },
    ...removal(path),
    { method: 'GET', path },
    { method: 'DELETE', path },
  ];
}
