// Authorizes requests to the kubelet's port, each by a SubjectAccessReview for this node.
// Upstream: pkg/kubelet/server/auth.go, and cmd/kubelet/app/auth.go.

import { type Access, type ApiClient, type Caller, DelegatedAccess } from '@wherry/client';
import type { Clock, FlagValues } from '@wherry/daemon';
import { accessAges, type accessFlags } from './access-flags.ts';
import { HttpError } from './http-error.ts';

type AccessFlags = FlagValues<typeof accessFlags>;

export const ANONYMOUS: Caller = { name: 'system:anonymous', groups: ['system:unauthenticated'] };

/** Unlike the other components, a kubelet exempts no group from reviews. */
export function kubeletAccess(client: ApiClient, clock: Clock, flags?: AccessFlags): Access {
  const ages = flags && {
    tokenMs: flags['authentication-token-webhook-cache-ttl'],
    allowedMs: flags['authorization-webhook-cache-authorized-ttl'],
    deniedMs: flags['authorization-webhook-cache-unauthorized-ttl'],
  };
  const access = new DelegatedAccess(client, clock, ages ?? accessAges, []);
  if (flags === undefined) {
    return access;
  }
  // Without the webhook a token is ignored, so it does not count as a wrong one either.
  const withToken = flags['anonymous-auth'] ? ANONYMOUS : undefined;
  return {
    authenticate: async (token) => (flags['authentication-token-webhook'] ? access.authenticate(token) : withToken),
    permit: async (caller, action) =>
      flags['authorization-mode'] === 'AlwaysAllow' ? { allowed: true } : access.permit(caller, action),
  };
}

/** The settings that open the kubelet to callers without credentials. */
export function accessWarnings(flags: AccessFlags): readonly string[] {
  const isOpen = flags['anonymous-auth'] && flags['authorization-mode'] === 'AlwaysAllow';
  const port = flags['read-only-port'];
  return [
    ...(isOpen ? ['with anonymous requests and AlwaysAllow, anyone who reaches the kubelet controls its pods'] : []),
    ...(port > 0 ? [`anyone who reaches the read-only port ${port} can read the pods of this node`] : []),
  ];
}

const debuggingSegments = ['run', 'exec', 'attach', 'portForward', 'containerLogs', 'runningpods', 'logs'];

/** The answers of the endpoints that are switched off, by the first segment of their paths. */
export function disabledEndpoints(flags: AccessFlags): ReadonlyMap<string, HttpError> {
  const disabled = new Map<string, HttpError>();
  if (!flags['enable-system-log-handler']) {
    disabled.set('logs', new HttpError(405, 'logs endpoint is disabled.'));
  }
  if (flags['enable-debugging-handlers']) {
    return disabled;
  }
  for (const segment of debuggingSegments) {
    disabled.set(segment, new HttpError(405, 'Debug endpoints are disabled.'));
  }
  for (const segment of ['checkpoint', 'configz', 'flagz']) {
    disabled.set(segment, new HttpError(404, '404 page not found'));
  }
  return disabled;
}

/**
 * The node subresources for the first segment of a path, in the order of their reviews; permission for any one is
 * enough. All other paths need `proxy`, which also covers the fine-grained subresources of KEP-2862.
 */
const subresources = new Map<string, readonly string[]>([
  ['stats', ['stats']],
  ['metrics', ['metrics']],
  ['logs', ['log']],
  ['checkpoint', ['checkpoint']],
  ['statusz', ['statusz']],
  ['flagz', ['configz']],
  ['pods', ['pods', 'proxy']],
  ['runningpods', ['pods', 'proxy']],
  ['healthz', ['healthz', 'proxy']],
  ['configz', ['configz', 'proxy']],
]);

/** Any other method has the empty verb, which only a rule for all verbs allows. */
const verbs = new Map<string, string>([
  ['GET', 'get'],
  ['POST', 'create'],
  ['PUT', 'update'],
  ['PATCH', 'patch'],
  ['DELETE', 'delete'],
]);

/**
 * The methods for the first segment of a path, so that a right to delete is no right to read. Health, metrics and
 * configz take any method, as upstream.
 */
const methods = new Map<string, readonly string[]>([
  ['pods', ['GET']],
  ['runningpods', ['GET']],
  ['logs', ['GET']],
  ['containerLogs', ['GET']],
  ['checkpoint', ['POST']],
  ['stats', ['GET', 'POST']],
  ['exec', ['GET', 'POST']],
  ['attach', ['GET', 'POST']],
  ['portForward', ['GET', 'POST']],
]);

/**
 * The normalized URL. Authorization and routing must both use it, or `/metrics/../exec` would pass as a metrics
 * request.
 */
export function urlOf({ url = '/' }: { readonly url?: string | undefined }): URL {
  return new URL(url, 'https://kubelet');
}

/** Decoded, as routing reads it. Otherwise `/%6Cogs/` would need `proxy` instead of `log`. */
function firstSegment({ pathname }: URL): string {
  return decodeURIComponent(pathname.split('/')[1] ?? '');
}

/** Whether an API server with --pods-by-kubelet asks for the connection that the pod network would give it. */
export function isPodTunnel(url: URL): boolean {
  return firstSegment(url) === 'portForward' && url.searchParams.get('podAddressOnly') === 'true';
}

/**
 * @throws HttpError 401, 403 or 405
 * @throws Error when the review fails
 */
export async function authorize(
  request: { readonly method?: string | undefined; readonly url?: string | undefined },
  caller: Caller | undefined,
  nodeName: string,
  access: Access,
  disabled?: ReadonlyMap<string, HttpError>,
): Promise<void> {
  if (caller === undefined) {
    throw new HttpError(401, 'Unauthorized');
  }
  const { method = 'GET' } = request;
  const url = urlOf(request);
  const segment = firstSegment(url);
  // A review passes admission, which may call a webhook through such a tunnel, which would need another review.
  // Skipping it grants nothing, because an API server allows this group everything.
  const isExempt = isPodTunnel(url) && caller.groups.includes('system:masters');
  if (!isExempt) {
    await review(caller, verbs.get(method) ?? '', segment, nodeName, access);
  }
  const refusal = disabled?.get(segment);
  if (refusal !== undefined) {
    throw refusal;
  }
  checkMethod(segment, method);
}

/** @throws HttpError 405 */
export function checkMethod(segment: string, method: string): void {
  if (methods.get(segment)?.includes(method) === false) {
    throw new HttpError(405, '405: Method Not Allowed');
  }
}

async function review(caller: Caller, verb: string, segment: string, nodeName: string, access: Access): Promise<void> {
  const wanted = subresources.get(segment) ?? ['proxy'];
  for (const subresource of wanted) {
    const resourceAttributes = { verb, resource: 'nodes', subresource, name: nodeName, version: 'v1' };
    const { allowed } = await access.permit(caller, { resourceAttributes });
    if (allowed) {
      return;
    }
  }
  const attributes = `user=${caller.name}, verb=${verb}, resource=nodes, subresource(s)=[${wanted.join(' ')}]`;
  throw new HttpError(403, `Forbidden (${attributes})`);
}
