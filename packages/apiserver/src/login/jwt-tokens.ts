// Upstream: k8s.io/apiserver/plugin/pkg/authenticator/token/oidc/oidc.go, and github.com/coreos/go-oidc, verify.go.

import { quote } from '@wherry/api';
import { authenticated } from '@wherry/client';
import { type Host, pause } from '@wherry/daemon';
import { isObject, messageOf } from '@wherry/formats';
import { decodeJwt, decodeProtectedHeader } from 'jose';
import { claimTypeProblem, idTokenClaimTypes } from '../auth/claim-types.ts';
import { invalidToken, type TokenResult } from '../auth/service-account-tokens.ts';
import type { JwtIssuer } from './authentication-configuration.ts';
import { type Claims, userOfClaims } from './claims.ts';
import { IssuerKeys } from './issuer-keys.ts';
import { hashLabel, registerKeySetMetrics } from './key-set-metrics.ts';

export const SIGNING_ALGORITHMS = ['ES256', 'ES384', 'ES512', 'PS256', 'PS384', 'PS512', 'RS256', 'RS384', 'RS512'];
const NOT_BEFORE_LEEWAY_MS = 60_000;
const INITIALIZE_EVERY_MS = 10_000;
const LATENCY_BUCKETS = [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];
/** Google's tokens may name their issuer without the scheme. */
const GOOGLE = 'accounts.google.com';

type JwtHost = Pick<Host, 'clock' | 'logger' | 'metrics' | 'scope'>;

interface KnownIssuer {
  readonly issuer: JwtIssuer;
  readonly keys: IssuerKeys;
}

/** Authenticates the JWTs of external issuers. Nothing is cached but the keys, so a token ends exactly at `exp`. */
export class JwtTokens {
  readonly #algorithms: readonly string[];
  readonly #apiAudiences: readonly string[];
  readonly #host: JwtHost;
  readonly #latency: ReturnType<JwtHost['metrics']['histogram']>;
  #issuers: ReadonlyMap<unknown, KnownIssuer> = new Map();

  constructor(algorithms: readonly string[], apiAudiences: readonly string[], host: JwtHost) {
    this.#algorithms = algorithms;
    this.#apiAudiences = apiAudiences;
    this.#host = host;
    this.#latency = host.metrics.histogram(
      'apiserver_authentication_jwt_authenticator_latency_seconds',
      'Time to check a token of a known issuer',
      LATENCY_BUCKETS,
      ['result', 'jwt_issuer_hash'],
    );
    registerKeySetMetrics(host.metrics, () =>
      [...this.#issuers.values()].map(({ issuer, keys }) => [issuer.url, keys.fetches]),
    );
    host.scope.run('initialize issuers', (signal) => this.#keepInitializing(signal));
  }

  /** Asks an issuer until it answers, so the end of the log always tells why its tokens are refused. */
  async #keepInitializing(signal: AbortSignal): Promise<void> {
    while (await pause(this.#host.clock, INITIALIZE_EVERY_MS, signal)) {
      for (const { keys } of this.#issuers.values()) {
        if (!keys.isInitialized) {
          void keys.refresh();
        }
      }
    }
  }

  /** Replaces the issuers. One whose address and CA are unchanged keeps its keys, since it may be down. */
  configure(issuers: readonly JwtIssuer[]): void {
    const entries = issuers.map((issuer) => {
      const old = this.#issuers.get(issuer.url);
      const isSame = old?.issuer.discoveryUrl === issuer.discoveryUrl && old.issuer.authority === issuer.authority;
      const keys = isSame ? old.keys : new IssuerKeys(issuer, this.#host);
      // Not in the scope, whose closing would wait for an issuer that hangs. It never rejects.
      void keys.refresh();
      return [issuer.url, { issuer, keys }] as const;
    });
    this.#issuers = new Map(entries);
  }

  async authenticate(token: string, wanted: readonly string[]): Promise<TokenResult> {
    const claims = unverifiedClaims(token);
    const issuerUrl = claims['iss'] === GOOGLE ? `https://${GOOGLE}` : claims['iss'];
    const found = this.#issuers.get(issuerUrl);
    // The user is valid for this API server only, whatever the token's own audience.
    const audiences = wanted.filter((audience) => this.#apiAudiences.includes(audience));
    if (found === undefined || audiences.length === 0) {
      return { kind: 'foreign' };
    }
    const { clock } = this.#host;
    const startMs = clock.monotonicMs();
    const checked = await this.#check(found, token, claims, audiences);
    const hash = hashLabel(found.issuer.url);
    const labels = { result: checked.kind === 'user' ? 'success' : 'failure', jwt_issuer_hash: hash };
    this.#latency.observe(labels, (clock.monotonicMs() - startMs) / 1000);
    return checked;
  }

  async #check(found: KnownIssuer, token: string, claims: Claims, audiences: readonly string[]): Promise<TokenResult> {
    try {
      const { alg = '', kid } = decodeProtectedHeader(token);
      const problem = formProblem(claims) ?? this.#problem(found.issuer, claims, String(alg));
      if (problem !== undefined) {
        return invalidToken(`oidc: verify token: oidc: ${problem}`);
      }
      await found.keys.verify(token, kid, alg);
      return { kind: 'user', user: authenticated(userOfClaims(found.issuer, claims)), audiences };
    } catch (error) {
      return invalidToken(messageOf(error));
    }
  }

  /** The checks that need no key come first, so that such tokens cause no fetch. */
  #problem({ audiences }: JwtIssuer, { exp = 0, nbf = 0, aud = [] }: Claims, algorithm: string): string | undefined {
    const nowMs = this.#host.clock.now();
    if (typeof exp !== 'number' || typeof nbf !== 'number') {
      return 'failed to unmarshal claims: exp or nbf is no number';
    }
    if (Math.trunc(exp) * 1000 < nowMs) {
      return `token is expired (Token Expiry: ${goTime(exp * 1000)})`;
    }
    if (nbf * 1000 > nowMs + NOT_BEFORE_LEEWAY_MS) {
      return `current time ${goTime(nowMs)} before the nbf (not before) time: ${goTime(nbf * 1000)}`;
    }
    if (!this.#algorithms.includes(algorithm)) {
      return `id token signed with unsupported algorithm, expected ${goList(this.#algorithms)} got ${quote(algorithm)}`;
    }
    const claimed: readonly unknown[] = [aud].flat();
    if (audiences.some((audience) => claimed.includes(audience))) {
      return undefined;
    }
    const expected = audiences.length === 1 ? quote(audiences[0] ?? '') : `in ${goList(audiences.toSorted())}`;
    return `expected audience ${expected} got ${goList(claimed)}`;
  }
}

/** Unlike the time of a service account token, that of `iat` is not compared with the present. */
function formProblem(claims: Claims): string | undefined {
  const mistyped = claimTypeProblem(claims, idTokenClaimTypes);
  if (mistyped !== undefined) {
    return `failed to unmarshal claims: ${mistyped}`;
  }
  const { _claim_names: names, _claim_sources: sources } = claims;
  for (const source of isObject(names) ? Object.values(names) : []) {
    if (!source) {
      return 'failed to obtain source from claim name';
    }
    if (!isObject(sources) || !Object.hasOwn(sources, String(source))) {
      return 'source does not exist';
    }
  }
  return undefined;
}

function unverifiedClaims(token: string): Claims {
  try {
    return decodeJwt(token);
  } catch {
    // The token is not a JWT; the webhook may accept it.
    return {};
  }
}

const goList = (items: readonly unknown[]): string => `[${items.map((item) => quote(String(item))).join(' ')}]`;
const goTime = (ms: number): string => `${new Date(ms).toJSON()?.slice(0, 19).replace('T', ' ')} +0000 UTC`;
