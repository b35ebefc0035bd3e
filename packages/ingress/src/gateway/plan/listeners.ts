import { objectKey } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { coversHost } from '../../routing/hosts.ts';
import { type DesiredCondition, no, yes } from './conditions.ts';
import { mayRefer } from './references.ts';
import { GATEWAY_GROUP, type Gateway, type Listener, type ReferenceGrant, type RouteKind } from './types.ts';

export type Scheme = 'http' | 'https';

/** The ports and addresses that this controller listens on. */
export interface Frontend {
  readonly ports: Readonly<Record<Scheme, number>>;
  readonly addresses: readonly string[];
}

export interface ListenerPlan {
  readonly gateway: Gateway;
  readonly listener: Listener;
  /** '' for any host. */
  readonly host: string;
  readonly scheme: Scheme | undefined;
  readonly kinds: readonly RouteKind[];
  /** Whether the listener is programmed and receives requests. */
  readonly isServed: boolean;
  /** `namespace/name` of the Secret. */
  readonly certificate: string | undefined;
  readonly conditions: readonly DesiredCondition[];
}

export interface ListenerFacts {
  readonly frontend: Frontend;
  readonly grants: readonly ReferenceGrant[];
  /** Whether the Secret `namespace/name` holds a valid certificate. */
  readonly hasCertificate: (key: string) => boolean;
  /** Set when the Gateway as a whole is rejected. */
  readonly refusal: string | undefined;
  /** The Gateway that already serves a scheme and hostname, by `claimOf`. */
  readonly taken: ReadonlyMap<string, string>;
}

const SCHEMES: Readonly<Record<string, Scheme>> = { HTTP: 'http', HTTPS: 'https' };
const HTTP_ROUTE: RouteKind = { group: GATEWAY_GROUP, kind: 'HTTPRoute' };

/** The key on which two listeners conflict. */
export const claimOf = ({ scheme, host }: Pick<ListenerPlan, 'scheme' | 'host'>): string => `${scheme} ${host}`;

export function planListener(gateway: Gateway, listener: Listener, facts: ListenerFacts): ListenerPlan {
  const scheme = ownValue(SCHEMES, listener.protocol);
  const host = (listener.hostname ?? '').toLowerCase();
  const conflict = conflictOf(gateway, listener, facts);
  const problem = conflict ?? unsupportedSetting(gateway, listener, facts.frontend);
  const { kinds, wrong } = kindsOf(listener, scheme);
  const certificate = scheme === 'https' ? certificateOf(gateway, listener, facts) : undefined;
  const unresolved = certificate?.problem ?? wrong;
  const isServed = problem === undefined && certificate?.problem === undefined && facts.refusal === undefined;
  const why = problem?.message ?? certificate?.problem?.message ?? facts.refusal ?? '';
  const overlaps = scheme === 'https' && gateway.spec.listeners.some((other) => overlap(listener, other));
  return {
    gateway,
    listener,
    host,
    scheme,
    kinds,
    isServed,
    certificate: certificate?.secret,
    conditions: [
      problem === undefined ? yes('Accepted') : no('Accepted', problem.reason, problem.message),
      isServed ? yes('Programmed') : no('Programmed', 'Invalid', why),
      unresolved === undefined ? yes('ResolvedRefs') : no('ResolvedRefs', unresolved.reason, unresolved.message),
      conflict === undefined
        ? no('Conflicted', 'NoConflicts', '')
        : yes('Conflicted', conflict.reason, conflict.message),
      ...(overlaps
        ? [yes('OverlappingTLSConfig', 'OverlappingHostnames', 'another listener has some of its hosts')]
        : []),
    ],
  };
}

interface Problem {
  readonly reason: string;
  readonly message: string;
}

/** The conflict with another listener, if any. Within one Gateway all conflicting listeners are rejected. */
function conflictOf(gateway: Gateway, listener: Listener, { taken, frontend }: ListenerFacts): Problem | undefined {
  const scheme = ownValue(SCHEMES, listener.protocol);
  if (scheme === undefined) {
    return undefined;
  }
  const samePort = gateway.spec.listeners.filter(
    (other) => other !== listener && other.port === listener.port && ownValue(SCHEMES, other.protocol) !== undefined,
  );
  const protocol = samePort.find((other) => other.protocol !== listener.protocol);
  if (protocol !== undefined) {
    return { reason: 'ProtocolConflict', message: `listener ${protocol.name} has port ${listener.port}, too` };
  }
  const host = listener.hostname ?? '';
  const same = samePort.find((other) => (other.hostname ?? '') === host);
  const older =
    listener.port === frontend.ports[scheme] ? taken.get(claimOf({ scheme, host: host.toLowerCase() })) : undefined;
  const owner = same === undefined ? older : `listener ${same.name}`;
  if (owner === undefined) {
    return undefined;
  }
  const what = host === '' ? 'no hostname' : host;
  return { reason: 'HostnameConflict', message: `${owner} has ${what} on port ${listener.port}` };
}

/** Why this controller does not support the listener, if so. */
function unsupportedSetting(
  { spec }: Gateway,
  { protocol, port, tls }: Listener,
  { ports }: Frontend,
): Problem | undefined {
  const scheme = ownValue(SCHEMES, protocol);
  if (scheme === undefined) {
    return { reason: 'UnsupportedProtocol', message: `protocol ${protocol} is not supported, only HTTP and HTTPS` };
  }
  if (port !== ports[scheme]) {
    return { reason: 'PortUnavailable', message: `${protocol} is served on port ${ports[scheme]} alone` };
  }
  const unsupported = (what: string): Problem => ({ reason: 'UnsupportedValue', message: `${what} is not supported` });
  if (scheme === 'http') {
    return undefined;
  }
  if ((tls?.mode ?? 'Terminate') !== 'Terminate') {
    return unsupported(`tls.mode ${tls?.mode}`);
  }
  if ((tls?.certificateRefs?.length ?? 0) > 1) {
    return unsupported('more than one of tls.certificateRefs');
  }
  if (Object.keys(tls?.options ?? {}).length > 0) {
    return unsupported('tls.options');
  }
  if (tls?.frontendValidation !== undefined) {
    return unsupported('tls.frontendValidation');
  }
  return spec.tls === undefined ? undefined : unsupported('tls of the whole Gateway');
}

function kindsOf({ allowedRoutes }: Listener, scheme: Scheme | undefined) {
  const supported = scheme === undefined ? [] : [HTTP_ROUTE];
  const asked = allowedRoutes?.kinds ?? [];
  if (asked.length === 0) {
    return { kinds: supported, wrong: undefined };
  }
  const isSupported = ({ group = GATEWAY_GROUP, kind }: RouteKind) =>
    supported.some((route) => route.group === group && route.kind === kind);
  const wrong = asked.filter((route) => !isSupported(route)).map(({ kind }) => kind);
  const message = `routes of kind ${wrong.join(', ')} are not supported`;
  return {
    kinds: asked.some(isSupported) ? supported : [],
    wrong: wrong.length === 0 ? undefined : { reason: 'InvalidRouteKinds', message },
  };
}

function certificateOf(gateway: Gateway, { tls }: Listener, { grants, hasCertificate }: ListenerFacts) {
  const [reference] = tls?.certificateRefs ?? [];
  const invalid = (message: string) => ({ secret: undefined, problem: { reason: 'InvalidCertificateRef', message } });
  if (reference === undefined) {
    return invalid('tls.certificateRefs names no Secret');
  }
  const own = gateway.metadata?.namespace ?? '';
  const { group = '', kind = 'Secret', namespace = own, name } = reference;
  if (group !== '' || kind !== 'Secret') {
    return invalid(`${kind} is not supported, only Secret`);
  }
  const secret = `${namespace}/${name}`;
  const from = { group: GATEWAY_GROUP, kind: 'Gateway', namespace: own };
  if (!mayRefer(grants, from, { group, kind, namespace, name })) {
    const message = `no ReferenceGrant lets Gateway ${objectKey(gateway)} use Secret ${secret}`;
    return { secret: undefined, problem: { reason: 'RefNotPermitted', message } };
  }
  if (hasCertificate(secret)) {
    return { secret, problem: undefined };
  }
  return invalid(`Secret ${secret} of type kubernetes.io/tls with a certificate and its key does not exist`);
}

function overlap(listener: Listener, other: Listener): boolean {
  if (other === listener || other.protocol !== 'HTTPS' || other.port !== listener.port) {
    return false;
  }
  const left = listener.hostname ?? '';
  const right = other.hostname ?? '';
  return coversHost(left, right) || coversHost(right, left);
}
