// Authenticates and authorizes requests to the kubelet's port. The API server and administrators pass by their
// certificates. Other callers, with a client certificate or a token, need a SubjectAccessReview for this node.
// Upstream: pkg/kubelet/server/auth.go.

import type { Access, Caller } from '@wherry/client';
import { HttpError } from './http-error.ts';

const adminGroups: readonly string[] = ['system:masters', 'kubeadm:cluster-admins'];
const API_SERVER_USER = 'kube-apiserver-kubelet-client';

/** Cache lifetimes of review results: upstream's defaults. */
export const accessAges = { tokenMs: 120_000, allowedMs: 300_000, deniedMs: 30_000 };

/**
 * The node subresources for the first segment of a path; permission for any one is enough. All other paths need
 * `proxy`, which also covers the fine-grained subresources of KEP-2862.
 */
const subresources = new Map<string, readonly string[]>([
  ['stats', ['stats']],
  ['metrics', ['metrics']],
  ['logs', ['log']],
  ['spec', ['spec']],
  ['checkpoint', ['checkpoint']],
  ['pods', ['pods', 'proxy']],
  ['runningpods', ['pods', 'proxy']],
  ['healthz', ['healthz', 'proxy']],
  ['configz', ['configz', 'proxy']],
]);
const verbs: Readonly<Record<string, string>> = { POST: 'create', PUT: 'update', PATCH: 'patch', DELETE: 'delete' };

/**
 * The normalized URL. Authorization and routing must both use it, or `/metrics/../exec` would pass as a metrics
 * request.
 */
export function urlOf({ url = '/' }: { readonly url?: string | undefined }): URL {
  return new URL(url, 'https://kubelet');
}

/** @throws HttpError 401 or 403 */
export async function authorize(
  request: { readonly method?: string | undefined; readonly url?: string | undefined },
  caller: Caller | undefined,
  nodeName: string,
  access: Access,
): Promise<void> {
  if (caller === undefined) throw new HttpError(401, 'Unauthorized');
  const { name: user, groups } = caller;
  if (user === API_SERVER_USER || groups.some((group) => adminGroups.includes(group))) return;
  const verb = verbs[request.method ?? ''] ?? 'get';
  const wanted = subresources.get(urlOf(request).pathname.split('/')[1] ?? '') ?? ['proxy'];
  for (const subresource of wanted) {
    const resourceAttributes = { verb, resource: 'nodes', subresource, name: nodeName, version: 'v1' };
    if ((await access.permit(caller, { resourceAttributes })).allowed) return;
  }
  const message = `Forbidden (user=${user}, verb=${verb}, resource=nodes, subresource(s)=[${wanted.join(' ')}])`;
  throw new HttpError(403, message);
}
