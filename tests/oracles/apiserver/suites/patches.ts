import type { ApiRequest } from '../api-client.ts';
import type { Sample } from '../samples.ts';

const types = {
  merge: 'application/merge-patch+json',
  json: 'application/json-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  apply: 'application/apply-patch+yaml',
} as const;

/** Patches of each type on one object, good and bad. */
export function patches(path: string, sample: Sample): readonly ApiRequest[] {
  const patch = (type: string, body: object | string, query = ''): ApiRequest => {
    return { method: 'PATCH', path: `${path}${query}`, body, headers: { 'content-type': type } };
  };
  const { apiVersion, kind, metadata } = sample;
  const applied = (labels: object): object => ({ apiVersion, kind, metadata: { name: metadata.name, labels } });
  return [
    patch(types.merge, { metadata: { labels: { merged: 'yes' }, annotations: null } }),
    patch(types.merge, { metadata: { labels: { merged: 'yes' } } }),
    patch(types.merge, '{"metadata":'),
    patch(types.merge, '[]'),
    patch(types.merge, { nonsense: { a: 1 } }, '?fieldValidation=Strict'),
    patch(types.merge, { metadata: { name: 'another' } }),
    patch(types.merge, { metadata: { uid: 'another' } }),
    patch(types.json, [{ op: 'add', path: '/metadata/labels/json', value: 'yes' }]),
    patch(types.json, [{ op: 'test', path: '/metadata/name', value: 'no' }]),
    patch(types.json, [{ op: 'remove', path: '/nowhere/at/all' }]),
    patch(types.json, [{ op: 'fly', path: '/metadata' }]),
    patch(types.json, {}),
    patch(types.strategic, { metadata: { labels: { strategic: 'yes', merged: null } } }),
    patch(types.strategic, { metadata: { $patch: 'sideways' } }),
    patch(types.apply, applied({ applied: 'one' }), '?fieldManager=one'),
    patch(types.apply, applied({ applied: 'one' }), '?fieldManager=one'),
    patch(types.apply, applied({ applied: 'two' }), '?fieldManager=two'),
    patch(types.apply, applied({ applied: 'two' }), '?fieldManager=two&force=true'),
    patch(types.apply, applied({}), '?fieldManager=two'),
    patch(types.apply, applied({ merged: 'again' })),
    patch(types.apply, sample, '?fieldManager=three&force=true'),
    patch(types.apply, { metadata: { name: metadata.name } }, '?fieldManager=one'),
    patch(types.apply, 'null', '?fieldManager=one'),
    patch(types.apply, '[]', '?fieldManager=one'),
    patch('application/json', {}),
    patch('text/plain', {}),
  ];
}
