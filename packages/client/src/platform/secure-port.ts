// The port of the scheduler and of the controller-manager for health checks and metrics.
// Upstream: k8s.io/apiserver/pkg/server/options: serving.go, authentication.go and authorization.go.
import type { FlagSpec, FlagValues, Host, OpsServerOptions } from '@wherry/daemon';
import { withoutUndefined } from '@wherry/formats';
import { DelegatedAccess } from '../access/delegated-access.ts';
import type { Platform } from './platform.ts';

export const securePortFlags = {
  'tls-cert-file': {
    kind: 'string',
    optional: true,
    help: 'certificate for --secure-port; clients that need no credentials may still use plain HTTP',
  },
  'tls-private-key-file': { kind: 'string', optional: true, help: 'private key for --tls-cert-file' },
  'client-ca-file': { kind: 'string', optional: true, help: 'CA for client certificates on --secure-port' },
  'requestheader-client-ca-file': {
    kind: 'string',
    optional: true,
    help: 'CA of authenticating proxies, which name the user in headers',
  },
  'authentication-kubeconfig': {
    kind: 'string',
    optional: true,
    help: 'kubeconfig for TokenReviews of bearer tokens; by default --authorization-kubeconfig',
  },
  'authorization-kubeconfig': {
    kind: 'string',
    optional: true,
    help: 'kubeconfig for SubjectAccessReviews of clients that are not on loopback; if not set, anyone may read metrics',
  },
  'authorization-always-allow-paths': {
    kind: 'list',
    default: ['/healthz', '/readyz', '/livez'],
    help: 'paths that need no authorization; a trailing * matches any rest',
  },
} as const satisfies FlagSpec;

type Flags = FlagValues<typeof securePortFlags> & {
  readonly 'bind-address': readonly string[];
  readonly 'secure-port': number;
};

const proxyHeaders = {
  allowedNames: [],
  userHeaders: ['x-remote-user'],
  uidHeaders: [],
  groupHeaders: ['x-remote-group'],
  extraPrefixes: ['x-remote-extra-'],
};
const anonymous = { name: 'system:anonymous', groups: ['system:unauthenticated'] };

/** @param extra given the client CA, returns the handler of further paths */
export async function serveSecurePort(
  flags: Flags,
  host: Host,
  platform: Platform,
  health: OpsServerOptions['health'],
  extra?: (clientCa: string | undefined) => OpsServerOptions['extra'],
): Promise<void> {
  const readText = (path: string | undefined) => (path === undefined ? undefined : String(platform.readFile(path)));
  const signsItself = host.standsIn === true && flags['tls-cert-file'] === undefined;
  const selfSigned = signsItself ? platform.selfSign?.(['localhost', '127.0.0.1']) : undefined;
  const cert = selfSigned?.cert ?? readText(flags['tls-cert-file']);
  const key = selfSigned?.key ?? readText(flags['tls-private-key-file']);
  const clientCa = cert === undefined ? undefined : readText(flags['client-ca-file']);
  const hasKeyPair = cert !== undefined && key !== undefined;
  const tls = hasKeyPair ? { cert, key, alsoPlain: !host.standsIn, ...withoutUndefined({ clientCa }) } : undefined;
  const options = {
    port: flags['secure-port'],
    health,
    metrics: host.metrics,
    ...withoutUndefined({
      tls,
      refuse: delegatedAuthorization(flags, host, platform, clientCa),
      extra: extra?.(clientCa),
    }),
  };
  for (const address of flags['bind-address']) await platform.serveOps({ ...options, host: address });
}

function delegatedAuthorization(
  flags: Flags,
  { clock }: Host,
  platform: Platform,
  clients?: string,
): OpsServerOptions['refuse'] {
  const kubeconfig = flags['authorization-kubeconfig'];
  if (kubeconfig === undefined) return undefined;
  const accessBy = (path: string) =>
    new DelegatedAccess(platform.connect(path, { userAgent: 'delegated-auth' }), clock);
  const authenticator = accessBy(flags['authentication-kubeconfig'] ?? kubeconfig);
  const authorizer = accessBy(kubeconfig);
  const proxyCaFile = flags['requestheader-client-ca-file'];
  const frontProxy = proxyCaFile ? { ...proxyHeaders, authority: String(platform.readFile(proxyCaFile)) } : undefined;
  return async (request, path) => {
    if (flags['authorization-always-allow-paths'].some((pattern) => matchesPath(pattern, path))) return undefined;
    const caller = await platform.callerOf?.(request, { clients, frontProxy }, authenticator);
    // An invalid token gets 401. A request without one is anonymous, which RBAC may allow.
    const otherwise = request.headers.authorization === undefined ? anonymous : undefined;
    return authorizer.refuseCaller(caller ?? otherwise, (request.method ?? '').toLowerCase(), path);
  };
}

function matchesPath(pattern: string, path: string): boolean {
  return pattern.endsWith('*') ? path.startsWith(pattern.slice(0, -1)) : path === pattern;
}
