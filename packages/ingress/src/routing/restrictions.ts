// The annotations by which other controllers restrict who reaches an Ingress. This controller enforces none of them, so
// it refuses the requests for such an Ingress while it serves it in their place.
import type { Ingress } from '@wherry/api';

export interface Restriction {
  readonly annotation: string;
  /** Whether it also covers the paths that other Ingresses have on its hosts. */
  readonly coversHost: boolean;
}

/** Matched against an annotation's name without its prefix, which differs between controllers and their versions. */
const hostRestrictions = [/^auth-tls-(secret|verify-client)$/, /^router\.tls\.options$/];
const pathRestrictions = [
  /^auth-(type|secret|url)$/,
  /^(whitelist|allowlist|denylist|blacklist)-source-range$/,
  /^(allow-list|deny-list|whitelist|blacklist|inbound-cidrs)$/,
  /^(basic-auth-secret|jwt-key|oauth)$/,
  /^enable-(modsecurity|owasp-core-rules)$/,
];

/** The prefixes of ingress-nginx, Traefik, HAProxy, NGINX's own controller and the load balancer of AWS. */
const CONTROLLER_PREFIX = /(^|\.)(ingress\.kubernetes\.io|haproxy\.org|haproxy-ingress\.github\.io|nginx\.(org|com))$/;
const SWITCHED_OFF = /^(|false|off|none)$/i;
/** The directives of nginx that keep a client out. */
const RESTRICTING_DIRECTIVE = /\b(deny|auth_\w+|internal|limit_except|ssl_verify_client|return\s+4\d\d)\b/;
/** A middleware of Traefik is another object, so only its name tells what it does. */
const RESTRICTING_MIDDLEWARE = /auth|sso|allow|whitelist/i;

/** If the Ingress has several restrictions, one that covers the host is returned. */
export function restrictionOf({ metadata }: Ingress): Restriction | undefined {
  const found = Object.entries(metadata?.annotations ?? {}).flatMap(([annotation, value]) => {
    const extent = extentOf(annotation, value);
    return extent === undefined ? [] : [{ annotation, coversHost: extent === 'host' }];
  });
  return found.find(({ coversHost }) => coversHost) ?? found[0];
}

function extentOf(annotation: string, value: string): 'host' | 'paths' | undefined {
  const [prefix = '', name = ''] = annotation.split('/');
  if (!CONTROLLER_PREFIX.test(prefix) || SWITCHED_OFF.test(value.trim())) {
    return undefined;
  }
  if (/-snippets?$/.test(name) && RESTRICTING_DIRECTIVE.test(value)) {
    return name.startsWith('server-') ? 'host' : 'paths';
  }
  if (name === 'router.middlewares' && RESTRICTING_MIDDLEWARE.test(value)) {
    return 'paths';
  }
  if (hostRestrictions.some((pattern) => pattern.test(name))) {
    return 'host';
  }
  return pathRestrictions.some((pattern) => pattern.test(name)) ? 'paths' : undefined;
}

/** Describes a restriction for the response to a client, and for the Ingress's event. */
export function describeRestriction({ annotation }: Restriction): string {
  return `the Ingress is not served, since this controller cannot enforce its annotation ${annotation}`;
}
