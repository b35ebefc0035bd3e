// Service account tokens for projected volumes, cached for each pod, account and audience, and renewed after 80 % of
// their lifetime.
// Upstream: pkg/kubelet/token/token_manager.go.
import { type ApiObject, type BoundPod, type Resource, resources, type TokenRequest } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { type Clock, declareWait, type Random } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import { waitAtMost } from '../../concurrency/deadline.ts';

export interface TokenSpec {
  readonly audience: string | undefined;
  readonly expirationSeconds: number;
}

interface CachedToken {
  readonly token: string;
  readonly renewAtMs: number;
  readonly expiresAtMs: number;
}

const LIFE_SHARE = 0.8;
/** However long a token lives, it is renewed daily (upstream). */
const RENEWAL = declareWait({
  id: 'token-renewal',
  ms: 24 * 3_600_000,
  upstream: {
    source: 'pkg/kubelet/token/token_manager.go, requiresRefresh',
    length: "80 % of a token's life or 24 h, less up to 10 s",
  },
  standing: { kind: 'unchecked', why: 'It is too long for an experiment.' },
});
const JITTER_MS_MAX = 10_000;
/** How long a pod that has a valid token waits for a newer one. Without one it waits as long as the request takes. */
const RENEWAL_WAIT_MS_MAX = 5_000;

export class ServiceAccountTokens {
  readonly #client: ApiClient;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #cached = new Map<string, Map<string, CachedToken>>();

  constructor(client: ApiClient, clock: Clock, random: Random) {
    this.#client = client;
    this.#clock = clock;
    this.#random = random;
  }

  /** The pod's token, renewed if due. An unexpired one is reused while the API server is slow or unreachable. */
  async token(pod: BoundPod, spec: TokenSpec): Promise<string> {
    return (await this.#current(pod, spec)).token;
  }

  /** The token with its expiration time, as in a TokenRequest's status. */
  async tokenStatus(
    pod: BoundPod,
    spec: TokenSpec,
  ): Promise<{ readonly token: string; readonly expirationTimestamp: string }> {
    const { token, expiresAtMs } = await this.#current(pod, spec);
    return { token, expirationTimestamp: rfc3339(expiresAtMs) };
  }

  async #current(pod: BoundPod, spec: TokenSpec): Promise<CachedToken> {
    const { uid } = pod.metadata;
    const key = JSON.stringify([pod.spec?.serviceAccountName, spec.audience, spec.expirationSeconds]);
    const ofPod = this.#cached.get(uid) ?? new Map<string, CachedToken>();
    this.#cached.set(uid, ofPod);
    const cached = ofPod.get(key);
    const nowMs = this.#clock.now();
    if (cached !== undefined && nowMs < cached.renewAtMs) {
      return cached;
    }
    const renewal = this.#request(pod, spec, nowMs).then((fresh) => {
      ofPod.set(key, fresh);
      return fresh;
    });
    if (cached === undefined || nowMs >= cached.expiresAtMs) {
      return renewal;
    }
    // A renewal that fails is tried again at the next call, and its error is reported once the token has expired.
    const newest = renewal.catch(() => cached);
    return (await waitAtMost(this.#clock, RENEWAL_WAIT_MS_MAX, newest)) ?? cached;
  }

  forget(podUid: string): void {
    this.#cached.delete(podUid);
  }

  async #request(pod: BoundPod, spec: TokenSpec, nowMs: number): Promise<CachedToken> {
    const account = pod.spec?.serviceAccountName ?? 'default';
    const { name, namespace, uid } = pod.metadata;
    const request: TokenRequest = {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      spec: {
        audiences: spec.audience === undefined ? [] : [spec.audience],
        expirationSeconds: spec.expirationSeconds,
        boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid },
      },
    };
    const accounts = resources.serviceaccounts as Resource<ApiObject>;
    const options = { namespace, name: account, subresource: 'token' };
    const answer = (await this.#client.create(accounts, request, options)) as TokenRequest;
    const token = answer.status?.token;
    if (token === undefined) {
      throw new Error(`the API server answered a token request for "${account}" without a token`);
    }
    const expiresAtMs = Date.parse(answer.status?.expirationTimestamp ?? '');
    const lifeMs = Number.isNaN(expiresAtMs) ? spec.expirationSeconds * 1000 : expiresAtMs - nowMs;
    const jitterMs = this.#random.next() * Math.min(JITTER_MS_MAX, lifeMs / 10);
    const renewInMs = Math.min(lifeMs * LIFE_SHARE, RENEWAL.ms) - jitterMs;
    return { token, renewAtMs: nowMs + renewInMs, expiresAtMs: nowMs + lifeMs };
  }
}
