// Objects that are created in one API version and read, updated and deleted in another.
import type { ApiRequest } from '../api-client.ts';
import { type Case, type Material, namespace, resourceOf, type Step, type Suite } from '../cases.ts';
import { collectionPath, type Resource } from '../resources.ts';
import type { Sample } from '../samples.ts';
import { removal } from './removal.ts';

const table = 'application/json;as=Table;v=v1;g=meta.k8s.io';
const groupOf = (apiVersion: string): string => apiVersion.split('/').toReversed()[1] ?? '';

/** Whether two resources are versions of the same one. Only Events span two groups. */
function isSame(one: Resource, other: Resource): boolean {
  if (one.kind !== other.kind || one.apiVersion === other.apiVersion) {
    return false;
  }
  return one.kind === 'Event' || groupOf(one.apiVersion) === groupOf(other.apiVersion);
}

function lifeIn(sample: Sample, first: Resource, second: Resource): Omit<Case, 'name'> {
  const name = `${sample.metadata.name}-${second.apiVersion.split('/').at(-1)}`;
  const [there, here] = [second, first].map((resource) => `${collectionPath(resource, namespace)}/${name}`) as [
    string,
    string,
  ];
  const body = { ...sample, metadata: { ...sample.metadata, name } };
  const get = (path: string, accept = 'application/json'): ApiRequest => ({ method: 'GET', path, headers: { accept } });
  const changed: Step = (answers) => {
    const read = JSON.parse(String(answers[1]?.body)) as Sample;
    const metadata = { ...read.metadata, annotations: { changed: second.apiVersion } };
    return { method: 'PUT', path: `${there}?fieldManager=second`, body: { ...read, metadata } };
  };
  return {
    before: removal(here),
    steps: [
      { method: 'POST', path: `${collectionPath(first, namespace)}?fieldManager=first`, body },
      get(there),
      get(there, table),
      get(there, 'application/vnd.kubernetes.protobuf'),
      get(`${collectionPath(second, namespace)}?fieldSelector=metadata.name%3D${name}`),
      changed,
      get(here),
      {
        method: 'PATCH',
        path: `${there}?fieldManager=third`,
        headers: { 'content-type': 'application/apply-patch+yaml' },
        body: { apiVersion: second.apiVersion, kind: second.kind, metadata: { name, labels: { applied: 'yes' } } },
      },
      get(here),
      { method: 'DELETE', path: there, body: { gracePeriodSeconds: 0 } },
    ],
  };
}

export const versions: Suite = {
  *cases(material: Material): Iterable<Case> {
    for (const sample of material.samples) {
      const first = resourceOf(material, sample);
      for (const second of material.resources.values()) {
        if (!isSame(first, second) || !second.verbs.includes('get')) {
          continue;
        }
        yield {
          name: `${sample.kind} ${sample.metadata.name} in ${second.apiVersion}`,
          ...lifeIn(sample, first, second),
        };
      }
    }
  },
};
