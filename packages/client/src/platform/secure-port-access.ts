// Who may read the port of the scheduler and of the controller-manager.
// Upstream: authentication.go and authorization.go in k8s.io/apiserver/pkg/server/options.
import { ignoreErrors, isNotFound, resources } from '@wherry/api';
import type { Host, OpsServerOptions } from '@wherry/daemon';
import { explaining } from '@wherry/formats';
import type { Authorities } from '../access/caller-of.ts';
import { type Access, DelegatedAccess, refuseCaller } from '../access/delegated-access.ts';
import { authoritiesIn } from '../access/published-authorities.ts';
import type { ApiClient } from '../api/api-client.ts';
import { withTimeout } from '../transport/timeout.ts';
import { certificatesOf, type Platform } from './platform.ts';
import type { SecurePortFlags } from './secure-port-flags.ts';

const LOOKUP_MS_MAX = 5_000;
const LOOKUP_EVERY_MS = 10_000;
const LOOKUP_FAILED = 'Error looking up in-cluster authentication configuration';

const anonymous = { name: 'system:anonymous', groups: ['system:unauthenticated'] };

/** These rules apply with --require-https if there is no kubeconfig for reviews. */
const onlyMasters: Access = {
  authenticate: async () => undefined,
  permit: async ({ groups }) =>
    groups.includes('system:masters') ? { allowed: true } : { allowed: false, reason: '' },
};

const mayLookUp = (flags: SecurePortFlags): boolean =>
  flags['authentication-lookup'] && !flags['authentication-skip-lookup'];

/** The CAs that the flags name. They change with their files. */
export function readAuthorities(flags: SecurePortFlags, host: Host, platform: Platform): Authorities {
  const authorities: { -readonly [K in keyof Authorities]: Authorities[K] } = { clients: undefined };
  const follow = (purpose: string, path: string | undefined, failure: string, use: (text: string) => void): void => {
    if (path === undefined) {
      return;
    }
    const bundle = explaining(failure, () => certificatesOf(platform).openBundle(purpose, path));
    use(bundle.initial);
    bundle.follow(use, host);
  };
  follow('client-ca-bundle', flags['client-ca-file'], 'unable to load client CA provider', (text) => {
    authorities.clients = text;
  });
  const proxyFailure = 'unable to create request header authentication config';
  follow('request-header', flags['requestheader-client-ca-file'], proxyFailure, (authority) => {
    authorities.frontProxy = {
      authority,
      allowedNames: flags['requestheader-allowed-names'],
      userHeaders: flags['requestheader-username-headers'],
      uidHeaders: flags['requestheader-uid-headers'],
      groupHeaders: flags['requestheader-group-headers'],
      extraPrefixes: flags['requestheader-extra-headers-prefix'],
    };
  });
  return authorities;
}

/**
 * Asks once for the CAs that no flag names, as upstream's programs do at their start.
 * @throws Error if that fails, and the flags do not tolerate it
 */
export async function checkLookup(
  flags: SecurePortFlags,
  host: Host,
  platform: Platform,
  given: Authorities,
): Promise<void> {
  const kubeconfig = flags['authentication-kubeconfig'];
  if (kubeconfig === undefined || !mayLookUp(flags) || given.frontProxy) {
    return;
  }
  const client = platform.connect(kubeconfig, { userAgent: 'delegated-auth' });
  const lookup = withTimeout(host.clock, LOOKUP_MS_MAX, (signal) => readPublished(client, signal));
  await lookup.catch(ignoreErrors(isNotFound)).catch((cause: unknown) => {
    if (!flags['authentication-tolerate-lookup-failure']) {
      throw new Error('unable to load configmap based request-header-client-ca-file', { cause });
    }
    host.logger.warn({ err: cause }, LOOKUP_FAILED);
  });
}

async function readPublished(client: ApiClient, signal: AbortSignal): Promise<Authorities | undefined> {
  const options = { namespace: 'kube-system', signal };
  const { data = {} } = await client.get(resources.configmaps, 'extension-apiserver-authentication', options);
  return authoritiesIn(data);
}

/** @returns undefined if anyone may read everything */
export function delegatedAuthorization(
  flags: SecurePortFlags,
  host: Host,
  platform: Platform,
  given: Authorities,
): OpsServerOptions['refuse'] {
  const kubeconfig = flags['authorization-kubeconfig'];
  if (kubeconfig === undefined && !flags['require-https']) {
    return undefined;
  }
  const connect = (purpose: string, path: string | undefined): ApiClient | undefined => {
    if (path === undefined) {
      return undefined;
    }
    return explaining(`failed to get delegated ${purpose} kubeconfig`, () =>
      platform.connect(path, { userAgent: 'delegated-auth' }),
    );
  };
  const ttls = {
    tokenMs: flags['authentication-token-webhook-cache-ttl'],
    allowedMs: flags['authorization-webhook-cache-authorized-ttl'],
    deniedMs: flags['authorization-webhook-cache-unauthorized-ttl'],
  };
  const accessBy = (client: ApiClient | undefined): Access =>
    client ? new DelegatedAccess(client, host.clock, ttls) : onlyMasters;
  const client = connect('authentication', flags['authentication-kubeconfig'] ?? kubeconfig);
  const authenticator = accessBy(client);
  const authorizer = accessBy(connect('authorization', kubeconfig));
  const looksUp = mayLookUp(flags) && !(given.clients && given.frontProxy);
  const lookUp = client && looksUp ? publishedAuthorities(client, host) : undefined;
  return async (request, path) => {
    if (flags['authorization-always-allow-paths'].some((pattern) => matchesPath(pattern, path))) {
      return undefined;
    }
    const published = await lookUp?.();
    const authorities = {
      clients: given.clients ?? published?.clients,
      frontProxy: given.frontProxy ?? published?.frontProxy,
    };
    // Invalid credentials get 401. A request without any is anonymous, which RBAC may allow.
    let otherwise = request.headers.authorization === undefined ? anonymous : undefined;
    const caller = await platform.callerOf?.(request, authorities, authenticator, (error) => {
      host.logger.warn({ err: error }, 'Unable to authenticate the request');
      otherwise = undefined;
    });
    return refuseCaller(authorizer, caller ?? otherwise, (request.method ?? '').toLowerCase(), path);
  };
}

/** Reads the CAs that the API server publishes, when a request needs them. While that fails, the last ones stay. */
function publishedAuthorities(client: ApiClient, { clock, logger }: Host): () => Promise<Authorities | undefined> {
  let known: Authorities | undefined;
  let reading: Promise<void> | undefined;
  let startedMs = Number.NEGATIVE_INFINITY;
  const read = async (signal: AbortSignal): Promise<void> => {
    known = await readPublished(client, signal);
  };
  return async () => {
    if (clock.monotonicMs() - startedMs >= LOOKUP_EVERY_MS) {
      startedMs = clock.monotonicMs();
      reading = withTimeout(clock, LOOKUP_MS_MAX, read).catch((error: unknown) =>
        logger.warn({ err: error }, LOOKUP_FAILED),
      );
    }
    await reading;
    return known;
  };
}

function matchesPath(pattern: string, path: string): boolean {
  return pattern.endsWith('*') ? path.startsWith(pattern.slice(0, -1)) : path === pattern;
}
