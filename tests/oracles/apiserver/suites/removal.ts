import type { ApiRequest } from '../api-client.ts';

/** The requests that delete an object regardless of its finalizers. */
export function removal(path: string): readonly ApiRequest[] {
  const headers = { 'content-type': 'application/merge-patch+json' };
  return [
    { method: 'PATCH', path, headers, body: { metadata: { finalizers: null } } },
    { method: 'DELETE', path, body: { gracePeriodSeconds: 0 } },
  ];
}

/** No controller finalizes a namespace here. The first DELETE only marks it. */
export function namespaceRemoval(name: string): readonly ApiRequest[] {
  const path = `/api/v1/namespaces/${name}`;
  const finalize = { method: 'PUT', path: `${path}/finalize`, body: { metadata: { name } } };
  return [...removal(path), finalize, { method: 'DELETE', path }];
}
