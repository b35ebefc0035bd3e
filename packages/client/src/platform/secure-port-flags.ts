import {
  type FixedFlags,
  type FlagSpec,
  type FlagValues,
  fixedServerFlags,
  standInOption,
  tlsPolicyFlags,
  tlsPolicyOf,
} from '@wherry/daemon';
import { omit } from '@wherry/formats';
import { checkRequestHeaderFlags } from '../access/request-header-flags.ts';

/** The API server has these too. */
export const serverOptions = {
  'withhold-health-reasons': standInOption("show why a health check fails only at that check's own path"),
} as const satisfies FlagSpec;

export const securePortFlags = {
  ...serverOptions,
  'require-https': standInOption(
    'serve only HTTPS, self-signed without a certificate and not at all on port 0, and authorize every client, on loopback too',
  ),
  'authentication-lookup': standInOption('ask the API server for the CAs that no flag names'),
  'tls-cert-file': {
    kind: 'string',
    optional: true,
    help: 'certificate for --secure-port; clients that need no credentials may still use plain HTTP',
  },
  'tls-private-key-file': { kind: 'string', optional: true, help: 'private key for --tls-cert-file' },
  ...tlsPolicyFlags,
  'client-ca-file': { kind: 'string', optional: true, help: 'CA for client certificates on --secure-port' },
  'requestheader-client-ca-file': {
    kind: 'string',
    optional: true,
    help: 'CA of authenticating proxies, which name the user in headers',
  },
  'requestheader-allowed-names': {
    kind: 'list',
    keepsEmptyItems: true,
    default: [],
    help: "common names that such a proxy's certificate may have; any if empty",
  },
  'requestheader-username-headers': {
    kind: 'list',
    keepsEmptyItems: true,
    default: ['x-remote-user'],
    help: "a proxy's headers with the user name",
  },
  'requestheader-uid-headers': {
    kind: 'list',
    keepsEmptyItems: true,
    default: [],
    help: "a proxy's headers with the user UID",
  },
  'requestheader-group-headers': {
    kind: 'list',
    keepsEmptyItems: true,
    default: ['x-remote-group'],
    help: "a proxy's headers with the groups",
  },
  'requestheader-extra-headers-prefix': {
    kind: 'list',
    keepsEmptyItems: true,
    default: ['x-remote-extra-'],
    help: "prefixes of a proxy's headers with extra user attributes",
  },
  'authentication-skip-lookup': {
    kind: 'boolean',
    default: false,
    help: 'overrides --authentication-lookup',
  },
  'authentication-tolerate-lookup-failure': {
    kind: 'boolean',
    default: true,
    help: 'start even if --authentication-lookup fails',
  },
  'authentication-token-webhook-cache-ttl': {
    kind: 'duration',
    default: 10_000,
    help: 'how long a valid token is cached',
  },
  'authorization-webhook-cache-authorized-ttl': {
    kind: 'duration',
    default: 10_000,
    help: 'how long a permission is cached',
  },
  'authorization-webhook-cache-unauthorized-ttl': {
    kind: 'duration',
    default: 0,
    help: 'how long a refusal is cached',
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
  profiling: { kind: 'boolean', default: false, help: 'serve profiles below /debug/pprof/' },
} as const satisfies FlagSpec;

export type SecurePortFlags = FlagValues<typeof securePortFlags> & {
  readonly 'bind-address': readonly string[];
  readonly 'secure-port': number;
};

/**
 * The `check` of the scheduler and of the controller manager.
 * @returns warnings, of which it has none
 * @throws Error with upstream's message
 */
export function checkSecurePortFlags(flags: SecurePortFlags): readonly string[] {
  checkRequestHeaderFlags(flags);
  tlsPolicyOf(flags);
  if ((flags['tls-cert-file'] === undefined) !== (flags['tls-private-key-file'] === undefined)) {
    throw new Error('--tls-cert-file and --tls-private-key-file must be given together');
  }
  const pattern = flags['authorization-always-allow-paths'].find((path) => path.slice(0, -1).includes('*'));
  if (pattern !== undefined) {
    throw new Error(`only trailing * allowed in "${pattern.replace(/^\//, '')}"`);
  }
  return [];
}

/**
 * Upstream's servers do not start without a suite that HTTP/2 requires of TLS 1.2 (RFC 7540, 9.2.2).
 * @throws Error with upstream's message
 */
export function checkHttp2Suites(
  flags: FlagValues<typeof tlsPolicyFlags> & { readonly 'disable-http2-serving'?: boolean },
): void {
  const { 'tls-cipher-suites': suites, 'tls-min-version': version } = flags;
  if (suites.length === 0 || version === 'VersionTLS13' || flags['disable-http2-serving']) {
    return;
  }
  const required = ['TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256', 'TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256'];
  if (required.some((suite) => suites.includes(suite))) {
    return;
  }
  throw new Error(
    `error configuring http2: http2: TLSConfig.CipherSuites is missing an HTTP/2-required AES_128_GCM_SHA256 cipher (need at least one of ${required.join(' or ')})`,
  );
}

/** The fixed flags that the scheduler and the controller manager share. */
export const fixedLeaderFlags: FixedFlags = {
  ignored: {
    ...omit(fixedServerFlags.ignored, 'profiling'),
    'cert-dir': '',
    'disable-http2-serving': true,
    'http2-max-streams-per-connection': 0,
    'kube-api-content-type': 'application/json',
  },
  refused: { ...fixedServerFlags.refused, 'leader-elect-resource-lock': 'leases' },
};
