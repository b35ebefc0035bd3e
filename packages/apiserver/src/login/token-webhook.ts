// Upstream: k8s.io/apiserver/plugin/pkg/authenticator/token/webhook/webhook.go.

import { authenticated } from '@wherry/client';
import type { Clock, Logger } from '@wherry/daemon';
import { decodeStruct, messageOf } from '@wherry/formats';
import type { ExternalTokens } from '../auth/bearer-tokens.ts';
import { invalidToken, type TokenResult } from '../auth/service-account-tokens.ts';
import { AnswerCache } from '../webhook-client/answer-cache.ts';
import type { Endpoint } from '../webhook-client/endpoint.ts';
import { reviewOf } from '../webhook-client/review-type.ts';
import type { ObserveLookup } from './token-cache-metrics.ts';

const userShape = { username: 'string', uid: 'string', groups: ['string'], extra: { '*': ['string'] } } as const;
const reviewShape = {
  status: { authenticated: 'boolean', user: userShape, audiences: ['string'], error: 'string' },
} as const;

export interface TokenWebhookOptions {
  readonly endpoint: Endpoint;
  readonly version: string;
  /** How long accepted and rejected tokens are cached. Errors are not cached. */
  readonly ttlMs: number;
  readonly apiAudiences: readonly string[];
  readonly clock: Clock;
  readonly logger?: Logger;
  readonly observe?: ObserveLookup;
}

/** Authenticates tokens by posting TokenReviews. */
export function tokenWebhook({
  endpoint,
  version,
  ttlMs,
  apiAudiences,
  clock,
  logger,
  observe,
}: TokenWebhookOptions): ExternalTokens {
  const cache = new AnswerCache<TokenResult>(clock);

  async function ask(body: string, wanted: readonly string[]): Promise<TokenResult> {
    const type = { group: 'authentication.k8s.io', version, kind: 'TokenReview' };
    const { status = {} } = decodeStruct(reviewOf(await endpoint.post(body), type), reviewShape);
    const validFor = status.audiences?.length ? status.audiences : apiAudiences;
    const audiences = wanted.filter((audience) => validFor.includes(audience));
    if (audiences.length === 0) {
      return { kind: 'foreign' };
    }
    if (!status.authenticated) {
      return status.error ? invalidToken(status.error) : { kind: 'foreign' };
    }
    const { username: name = '', uid = '', groups = [], extra = {} } = status.user ?? {};
    return { kind: 'user', user: authenticated({ name, uid, groups, extra }), audiences };
  }

  return async (token, audiences) => {
    const apiVersion = `authentication.k8s.io/${version}`;
    const spec = { token, audiences };
    const body = JSON.stringify({ kind: 'TokenReview', apiVersion, metadata: {}, spec, status: { user: {} } });
    const startedMs = clock.monotonicMs();
    let fetched: 'ok' | 'error' | undefined;
    const fetchAnswer = async (): Promise<TokenResult> => {
      const answer = await ask(body, audiences).catch((error: unknown) => {
        logger?.warn({ err: error }, 'Failed to make webhook authenticator request');
        return invalidToken(messageOf(error));
      });
      fetched = answer.kind === 'invalid' ? 'error' : 'ok';
      return answer;
    };
    const result = await cache.get(body, fetchAnswer, ({ kind }) => (kind === 'invalid' ? 0 : ttlMs));
    observe?.(fetched, clock.monotonicMs() - startedMs);
    // The reason is logged, and a webhook may quote the token in it.
    return result.kind === 'invalid' ? invalidToken(result.reason.replaceAll(token, '[token]')) : result;
  };
}
