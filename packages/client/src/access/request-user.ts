// The user that a request's certificate and headers name. The API server and every daemon that serves HTTP read them here.
// Upstream: k8s.io/apiserver/pkg/authentication/request: x509, headerrequest and bearertoken.
import type { ClientCertificate } from '@wherry/daemon';
import { textOfHeader } from '@wherry/formats';

export interface Caller {
  readonly name: string;
  readonly uid?: string;
  readonly groups: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

/** Names are in lower case, and values are bytes. */
export interface RequestHeaders {
  headers(name: string): readonly string[];
  headerNames(): Iterable<string>;
}

/** How an authenticating proxy or the aggregator is recognized, and the headers in which it passes the user. */
export interface FrontProxy {
  /** The CA as PEM. The certificates that it signs are proxies, never users. */
  readonly authority: string;
  /** An empty list allows any common name. */
  readonly allowedNames: readonly string[];
  readonly userHeaders: readonly string[];
  readonly uidHeaders: readonly string[];
  readonly groupHeaders: readonly string[];
  readonly extraPrefixes: readonly string[];
}

/** The key in a user's `extra` that identifies the certificate or token used. */
export const CREDENTIAL_ID = 'authentication.kubernetes.io/credential-id';
/** The attribute of a subject that holds the user's UID. */
const UID_ATTRIBUTE = '1.3.6.1.4.1.57683.2';

const lower = (name: string): string => name.toLowerCase();

/** @returns the user, why the certificate is invalid, or undefined if it names nobody */
export function certificateUser(certificate: ClientCertificate): Required<Caller> | string | undefined {
  if (certificate.kind === 'untrusted') {
    return certificate.reason;
  }
  if (certificate.kind === 'none' || certificate.commonName === '') {
    return undefined;
  }
  const uids = certificate.others?.get(UID_ATTRIBUTE) ?? [];
  if (uids.length > 1) {
    return `expected 1 UID, but found multiple: [${uids.join(' ')}]`;
  }
  if (uids[0] === '') {
    return 'UID cannot be an empty string';
  }
  const extra = { [CREDENTIAL_ID]: [`X509SHA256=${certificate.fingerprint}`] };
  return authenticated({ name: certificate.commonName, uid: uids[0] ?? '', groups: certificate.organizations, extra });
}

/**
 * The user that the headers name, if the client is the proxy.
 * @param certificate as verified by `proxy.authority`
 */
export function proxiedUser(
  request: RequestHeaders,
  certificate: ClientCertificate,
  proxy: FrontProxy,
): Required<Caller> | undefined {
  const { allowedNames } = proxy;
  if (certificate.kind !== 'trusted') {
    return undefined;
  }
  if (allowedNames.length > 0 && !allowedNames.includes(certificate.commonName)) {
    return undefined;
  }
  const firstOf = (names: readonly string[]) => names.map((name) => headerTexts(request, name)[0]).find(Boolean);
  const name = firstOf(proxy.userHeaders);
  if (name === undefined) {
    return undefined;
  }
  const groups = proxy.groupHeaders.flatMap((header) => headerTexts(request, header)).filter(Boolean);
  return authenticated({
    name,
    uid: firstOf(proxy.uidHeaders) ?? '',
    groups,
    extra: extraOf(request, proxy.extraPrefixes),
  });
}

/** Whether extension API servers would take this header, in lower case, as part of the user. */
export function isIdentityHeader(name: string, proxy: FrontProxy): boolean {
  const { userHeaders, uidHeaders, groupHeaders, extraPrefixes } = proxy;
  return (
    [...userHeaders, ...uidHeaders, ...groupHeaders].some((header) => lower(header) === name) ||
    extraPrefixes.some((prefix) => name.startsWith(lower(prefix)))
  );
}

/** As upstream, another scheme or a second space counts as no token, and what follows the token is ignored. */
export function bearerToken(request: RequestHeaders): string | undefined {
  const [authorization = ''] = headerTexts(request, 'authorization');
  return /^bearer ([^ ]+)/i.exec(authorization)?.[1];
}

export function headerTexts(request: RequestHeaders, name: string): readonly string[] {
  return request.headers(lower(name)).map(textOfHeader);
}

/** A user's extra attributes, from the headers that begin with one of these prefixes. */
export function extraOf(request: RequestHeaders, prefixes: readonly string[]): Required<Caller>['extra'] {
  const extra = new Map<string, readonly string[]>();
  for (const prefix of prefixes.map(lower)) {
    for (const name of request.headerNames()) {
      if (!name.startsWith(prefix)) {
        continue;
      }
      const key = unescaped(name.slice(prefix.length));
      extra.set(key, [...(extra.get(key) ?? []), ...headerTexts(request, name)]);
    }
  }
  return Object.fromEntries(extra);
}

/** A key with invalid percent-encoding is used as it is. */
function unescaped(key: string): string {
  try {
    return decodeURIComponent(key);
  } catch {
    return key;
  }
}

/** Adds system:authenticated, unless the caller is anonymous or its groups say which it is. Upstream: AuthenticatedGroupAdder. */
export function authenticated<T extends Caller>(caller: T): T {
  const isStated = caller.groups.some(
    (group) => group === 'system:authenticated' || group === 'system:unauthenticated',
  );
  if (isStated || caller.name === 'system:anonymous') {
    return caller;
  }
  return { ...caller, groups: [...caller.groups, 'system:authenticated'] };
}
