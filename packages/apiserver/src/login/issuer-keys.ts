// Upstream: github.com/coreos/go-oidc, oidc.go (discovery) and jwks.go.
import { createPublicKey } from 'node:crypto';
import { quote } from '@wherry/api';
import type { Host } from '@wherry/daemon';
import { isObject, messageOf } from '@wherry/formats';
import { compactVerify, type JWK } from 'jose';
import { checkTokenKey } from '../auth/token-key.ts';
import { Endpoint } from '../webhook-client/endpoint.ts';
import type { JwtIssuer } from './authentication-configuration.ts';
import { type Fetches, hashLabel } from './key-set-metrics.ts';

/** The least time between two fetches, so that tokens with invented key IDs cannot flood the issuer. */
const FETCH_EVERY_MS = 1_000;
const FETCH_TIMEOUT_MS = 10_000;

/** The signing keys of one issuer. They are fetched again when none of them verifies a token. */
export class IssuerKeys {
  readonly fetches: Fetches = { lastAtMs: new Map() };
  readonly #issuer: JwtIssuer;
  readonly #host: Pick<Host, 'clock' | 'logger'>;
  readonly #discovery: Endpoint;
  #keySet: Endpoint | undefined;
  #keys: readonly JWK[] = [];
  /** Why the last fetch failed. */
  #problem: string | undefined;
  #fetching: Promise<void> | undefined;
  #fetchedAtMs = Number.NEGATIVE_INFINITY;

  constructor(issuer: JwtIssuer, host: Pick<Host, 'clock' | 'logger'>) {
    this.#issuer = issuer;
    this.#host = host;
    this.#discovery = this.#endpoint(issuer.discoveryUrl);
  }

  /** Whether the issuer's discovery document has been read. */
  get isInitialized(): boolean {
    return this.#keySet !== undefined;
  }

  /** @throws Error with the reason, unless one of the keys signed the token */
  async verify(token: string, keyId: string | undefined, algorithm: string): Promise<void> {
    if (await this.#isSigned(token, keyId, algorithm)) {
      return;
    }
    await this.refresh();
    if (await this.#isSigned(token, keyId, algorithm)) {
      return;
    }
    if (this.#keySet === undefined) {
      throw new Error('oidc: authenticator not initialized');
    }
    const problem = this.#problem ? `fetching keys ${this.#problem}` : 'failed to verify id token signature';
    throw new Error(`oidc: verify token: failed to verify signature: ${problem}`);
  }

  /** Callers share one fetch, and wait until it is due. A failure is logged, and the known keys stay. */
  refresh(): Promise<void> {
    this.#fetching ??= this.#fetchWhenDue().finally(() => {
      this.#fetching = undefined;
    });
    return this.#fetching;
  }

  async #fetchWhenDue(): Promise<void> {
    const { clock, logger } = this.#host;
    const waitMs = this.#fetchedAtMs + FETCH_EVERY_MS - clock.monotonicMs();
    if (waitMs > 0) {
      await clock.sleep(waitMs);
    }
    this.#fetchedAtMs = clock.monotonicMs();
    try {
      this.#keySet ??= await this.#discover();
      const { keys } = await this.#keySet.get(FETCH_TIMEOUT_MS, (text) => {
        this.fetches.hash = hashLabel(text);
      });
      if (!Array.isArray(keys)) {
        throw new Error('the key set has no list "keys"');
      }
      this.#keys = keys.filter(isObject) as JWK[];
      this.#problem = undefined;
      this.fetches.lastAtMs.set('success', clock.now());
    } catch (error) {
      const reason = messageOf(error);
      const step = this.#keySet === undefined ? 'initializing plugin' : "cannot fetch an issuer's keys";
      logger.warn({ issuer: this.#issuer.url, err: reason }, `oidc authenticator: ${step}`);
      this.#problem = reason;
      if (this.#keySet !== undefined) {
        this.fetches.lastAtMs.set('failure', clock.now());
      }
    }
  }

  async #discover(): Promise<Endpoint> {
    const { issuer, jwks_uri: uri } = await this.#discovery.get(FETCH_TIMEOUT_MS);
    if (issuer !== this.#issuer.url) {
      const names = `expected ${quote(this.#issuer.url)} got ${quote(String(issuer))}`;
      throw new Error(`oidc: issuer did not match the issuer returned by provider, ${names}`);
    }
    if (typeof uri !== 'string' || !uri.startsWith('https://')) {
      throw new Error('jwks_uri is not an https URL');
    }
    return this.#endpoint(uri);
  }

  #endpoint(server: string): Endpoint {
    return new Endpoint({ server, ...(this.#issuer.authority && { ca: this.#issuer.authority }) }, this.#host.clock);
  }

  async #isSigned(token: string, keyId: string | undefined, algorithm: string): Promise<boolean> {
    const candidates = this.#keys.filter(({ kid }) => !keyId || kid === keyId);
    const results = await Promise.allSettled(
      candidates.map(async (key) => {
        await compactVerify(token, key, { algorithms: [algorithm] });
        if (key.kty === 'RSA') {
          checkTokenKey(createPublicKey({ key: { ...key }, format: 'jwk' }));
        }
      }),
    );
    return results.some(({ status }) => status === 'fulfilled');
  }
}
