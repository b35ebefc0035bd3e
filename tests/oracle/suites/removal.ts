import type { ApiRequest } from '../api-client.ts';

/** The requests that delete an object regardless of its finalizers. */
export function removal(path: string): readonly ApiRequest[] {
  const headers = { 'content-type': 'application/merge-patch+json' };
  return [
    { method: 'PATCH', path, headers, body: { metadata: { finalizers: null } } },
    { method: 'DELETE', path, body: { gracePeriodSeconds: 0 } },
  ];
}
