// The port of the scheduler and of the controller-manager for health checks and metrics.
// Upstream: k8s.io/apiserver/pkg/server/options: serving.go, authentication.go and authorization.go.

import { type Host, type OpsServerOptions, type Profiles, tlsPolicyOf } from '@wherry/daemon';
import { messageOf, withoutUndefined } from '@wherry/formats';
import { certificatesOf, type Platform } from './platform.ts';
import { checkLookup, delegatedAuthorization, readAuthorities } from './secure-port-access.ts';
import { checkHttp2Suites, type SecurePortFlags } from './secure-port-flags.ts';

/** @param extra given the client CA, returns the handler of further paths */
export async function serveSecurePort(
  flags: SecurePortFlags,
  host: Host,
  platform: Platform,
  health: OpsServerOptions['health'],
  extra?: (clientCa: string | undefined) => OpsServerOptions['extra'],
): Promise<void> {
  const { 'secure-port': port, 'require-https': requiresHttps } = flags;
  if (requiresHttps && port === 0) {
    return;
  }
  checkHttp2Suites(flags);
  const pair = keyPair(flags, host, platform);
  const authorities = pair === undefined ? { clients: undefined } : readAuthorities(flags, host, platform);
  const clientCa = authorities.clients;
  const tls = pair && {
    ...pair,
    ...withoutUndefined({ clientCa }),
    alsoPlain: !requiresHttps,
    requestsCertificates: requiresHttps || authorities.frontProxy !== undefined,
    policy: tlsPolicyOf(flags),
  };
  const options = {
    port,
    health,
    metrics: host.metrics,
    zPages: host.zPages,
    distrustsLoopback: requiresHttps,
    ...withoutUndefined({
      tls,
      refuse: delegatedAuthorization(flags, host, platform, authorities),
      extra: withProfiles(flags.profiling ? platform.profiles : undefined, extra?.(clientCa)),
    }),
  };
  await checkLookup(flags, host, platform, authorities);
  for (const address of flags['bind-address']) {
    await platform.serveOps({ ...options, host: address }).catch((cause: Error) => {
      throw new Error(`failed to create listener: ${cause.message}`, { cause });
    });
  }
}

function withProfiles(profiles: Profiles | undefined, others: OpsServerOptions['extra']): OpsServerOptions['extra'] {
  if (profiles === undefined) {
    return others;
  }
  return (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://daemon');
    profiles(pathname, searchParams).then(
      (answer) => {
        if (answer !== undefined) {
          response.writeHead(answer.status, answer.headers).end(answer.body);
        } else if (others !== undefined) {
          others(request, response);
        } else {
          response.writeHead(404).end('404 page not found\n');
        }
      },
      (error: unknown) => response.writeHead(500).end(messageOf(error)),
    );
  };
}

/** @returns undefined for plain HTTP */
function keyPair(flags: SecurePortFlags, host: Host, platform: Platform): OpsServerOptions['tls'] {
  const { 'tls-cert-file': certPath, 'tls-private-key-file': keyPath } = flags;
  if (certPath === undefined || keyPath === undefined) {
    if (!flags['require-https']) {
      return undefined;
    }
    return platform.selfSign?.(['localhost', '127.0.0.1']);
  }
  const pair = certificatesOf(platform).openKeyPair('serving-cert', certPath, keyPath);
  return { ...pair.initial, follow: (useCertificate) => pair.follow(useCertificate, host) };
}
