// Who may use the kubelet's port. The API server and administrators by their certificates alone; everybody else, known by a
// certificate of the cluster's CA or a token, if the API server says that he may do this to this node.
import type { IncomingMessage } from 'node:http';
import { TLSSocket } from 'node:tls';
import type { Access, Caller } from '@wherry/client';

export type Verdict =
  | { readonly kind: 'allowed'; readonly user: string }
  | { readonly kind: 'refused'; readonly status: 401 | 403; readonly message: string };

const adminGroups: readonly string[] = ['system:masters', 'kubeadm:cluster-admins'];
const apiServerUser = 'kube-apiserver-kubelet-client';

/** How long answers of the API server count: upstream's defaults. */
export const accessAges = { tokenMs: 120_000, allowedMs: 300_000, deniedMs: 30_000 };

/**
 * Upstream's subresources of a node, by the first part of a path; the right to one of them is enough. Everything else is
 * `proxy`, which also opens what is finer since KEP-2862.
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

/** What a request is for. Whoever allows and whoever answers must read the same: `/metrics/../exec` is no metric. */
export function urlOf({ url = '/' }: IncomingMessage): URL {
  return new URL(url, 'https://kubelet');
}

function asList(value: string | readonly string[] | undefined): readonly string[] {
  if (value === undefined) return [];
  return typeof value === 'string' ? [value] : value;
}

async function callerOf({ socket, headers }: IncomingMessage, access: Access): Promise<Caller | undefined> {
  if (socket instanceof TLSSocket && socket.authorized) {
    const { CN, O } = socket.getPeerCertificate().subject;
    return { name: asList(CN)[0] ?? '', groups: [...asList(O), 'system:authenticated'] };
  }
  const token = /^Bearer (\S+)$/i.exec(headers.authorization ?? '')?.[1];
  return token === undefined ? undefined : await access.authenticate(token);
}

export async function authorize(request: IncomingMessage, nodeName: string, access: Access): Promise<Verdict> {
  const caller = await callerOf(request, access);
  if (caller === undefined) return { kind: 'refused', status: 401, message: 'Unauthorized' };
  const { name: user, groups } = caller;
  if (user === apiServerUser || groups.some((group) => adminGroups.includes(group))) return { kind: 'allowed', user };
  const verb = verbs[request.method ?? ''] ?? 'get';
  const wanted = subresources.get(urlOf(request).pathname.split('/')[1] ?? '') ?? ['proxy'];
  for (const subresource of wanted) {
    const resourceAttributes = { verb, resource: 'nodes', subresource, name: nodeName, version: 'v1' };
    if ((await access.permit(caller, { resourceAttributes })).allowed) return { kind: 'allowed', user };
  }
  const message = `Forbidden (user=${user}, verb=${verb}, resource=nodes, subresource(s)=[${wanted.join(' ')}])`;
  return { kind: 'refused', status: 403, message };
}
