// Loaded only with --oidc-* or --authentication-*. Upstream: pkg/kubeapiserver/options/authentication.go.

import { quote } from '@wherry/api';
import type { Source } from '@wherry/client';
import { readText } from '@wherry/daemon';
import { explaining, parseCertificates } from '@wherry/formats';
import { aggregated } from '../auth/authorizer.ts';
import type { ExternalTokens } from '../auth/bearer-tokens.ts';
import { invalidToken } from '../auth/service-account-tokens.ts';
import {
  compileIssuers,
  type JwtEntry,
  readAuthenticationConfiguration,
} from '../login/authentication-configuration.ts';
import { JwtTokens, SIGNING_ALGORITHMS } from '../login/jwt-tokens.ts';
import { tokenCacheMetrics } from '../login/token-cache-metrics.ts';
import { tokenWebhook } from '../login/token-webhook.ts';
import { Endpoint } from '../webhook-client/endpoint.ts';
import { openConfiguration } from './configuration-file.ts';
import type { ApiserverFlags } from './flags.ts';
import type { Login, LoginHost } from './login-flags.ts';

/** @throws Error for an invalid flag or file */
export async function startAuthentication(
  flags: ApiserverFlags,
  host: LoginHost,
): Promise<Pick<Login, 'anonymous' | 'externalTokens'>> {
  const { clock } = host;
  const { 'authentication-config': path, 'service-account-issuer': ownIssuers } = flags;
  const apiAudiences = flags['api-audiences'] ?? ownIssuers;
  const algorithms = path ? SIGNING_ALGORITHMS : flags['oidc-signing-algs'];
  const unknown = algorithms.find((algorithm) => !SIGNING_ALGORITHMS.includes(algorithm));
  if (unknown !== undefined) {
    throw new Error(`oidc: unsupported signing alg: ${quote(unknown)}`);
  }
  const read = (source: Source) => readAuthenticationConfiguration(source, ownIssuers);
  const file = path ? openConfiguration('authentication', path, read, host) : undefined;
  const anonymous = file?.initial.anonymous;
  if (anonymous !== undefined && flags['anonymous-auth'] !== undefined) {
    throw new Error(
      `--anonymous-auth flag cannot be set when anonymous field is configured in authentication configuration file ${path}`,
    );
  }
  const jwt = new JwtTokens(algorithms, apiAudiences, host);
  const sources: ExternalTokens[] = [(token, audiences) => jwt.authenticate(token, audiences)];
  const kubeconfig = flags['authentication-token-webhook-config-file'];
  if (kubeconfig) {
    const { 'authentication-token-webhook-version': version, 'authentication-token-webhook-cache-ttl': ttlMs } = flags;
    sources.push(
      tokenWebhook({
        observe: tokenCacheMetrics(host.metrics),
        endpoint: Endpoint.ofKubeconfig(kubeconfig, host, '--authentication-token-webhook-config-file'),
        version,
        ttlMs,
        apiAudiences,
        clock,
        logger: host.logger,
      }),
    );
  }
  jwt.configure(file?.initial.issuers ?? compileIssuers(await entriesOfFlags(flags), ownIssuers));
  file?.follow((next) => {
    if (JSON.stringify(next.anonymous) !== JSON.stringify(anonymous)) {
      throw new Error('anonymous: Forbidden: changed from initial configuration file');
    }
    jwt.configure(next.issuers);
  });
  const externalTokens: ExternalTokens = async (token, audiences) => {
    const reasons: string[] = [];
    for (const authenticate of sources) {
      const result = await authenticate(token, audiences);
      if (result.kind === 'user') {
        return result;
      }
      if (result.kind === 'invalid') {
        reasons.push(result.reason);
      }
    }
    if (reasons.length === 0) {
      return { kind: 'foreign' };
    }
    return invalidToken(aggregated(reasons));
  };
  return { externalTokens, ...(anonymous && { anonymous }) };
}

/** The --oidc-* flags as an entry of the file's `jwt`. */
async function entriesOfFlags(flags: ApiserverFlags): Promise<readonly JwtEntry[]> {
  const { 'oidc-issuer-url': url, 'oidc-username-claim': claim, 'oidc-ca-file': authority } = flags;
  if (!url) {
    return [];
  }
  const prefix = flags['oidc-username-prefix'] || (claim === 'email' ? '' : `${url}#`);
  const claimValidationRules = (flags['oidc-required-claim'] ?? []).map((pair) => {
    const [name = '', ...value] = pair.split('=');
    if (value.length === 0) {
      throw new Error(`--oidc-required-claim is ${quote(pair)}, must be claim=value`);
    }
    return { claim: name.trim(), requiredValue: value.join('=').trim() };
  });
  const certificateAuthority = authority ? readText(authority) : '';
  if (certificateAuthority !== '') {
    explaining(`--oidc-ca-file ${authority}`, () => parseCertificates(certificateAuthority));
  }
  const claimMappings = {
    username: { claim, prefix: prefix === '-' ? '' : prefix },
    groups: { claim: flags['oidc-groups-claim'] ?? '', prefix: flags['oidc-groups-prefix'] ?? '' },
  };
  const issuer = { url, audiences: [flags['oidc-client-id'] ?? ''], certificateAuthority };
  return [{ issuer, claimValidationRules, claimMappings }];
}
