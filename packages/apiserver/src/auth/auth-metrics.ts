import { type Metrics, QuickCounter, QuickHistogram } from '@wherry/daemon';
import type { Peer } from '../request/exchange.ts';
import type { Decision } from './authorizer.ts';

const HOUR = 3600;
const DAY = 24 * HOUR;
const EXPIRATION_BUCKETS = [
  0,
  HOUR / 2,
  HOUR,
  2 * HOUR,
  6 * HOUR,
  12 * HOUR,
  DAY,
  2 * DAY,
  4 * DAY,
  7 * DAY,
  30 * DAY,
  90 * DAY,
  180 * DAY,
  360 * DAY,
] as const;

/** Upstream's authentication and authorization metrics. */
export class AuthMetrics {
  readonly #expiration;
  readonly #successes;
  readonly #failures;
  readonly #errors;
  readonly #decisions;

  constructor(metrics: Metrics) {
    this.#expiration = new QuickHistogram(
      metrics.registry,
      'apiserver_client_certificate_expiration_seconds',
      'Distribution of the remaining lifetime on the certificate used to authenticate a request.',
      EXPIRATION_BUCKETS,
    ).labels({});
    const attempts = new QuickCounter(
      metrics.registry,
      'authentication_attempts',
      'Counter of authenticated attempts.',
    );
    this.#successes = attempts.labels({ result: 'success' });
    this.#failures = attempts.labels({ result: 'failure' });
    this.#errors = attempts.labels({ result: 'error' });
    const decisions = new QuickCounter(
      metrics.registry,
      'authorization_attempts_total',
      "Counter of authorization attempts broken down by result. It can be either 'allowed', 'denied', 'no-opinion' or 'error'.",
    );
    this.#decisions = {
      allow: decisions.labels({ result: 'allowed' }),
      deny: decisions.labels({ result: 'denied' }),
      noOpinion: decisions.labels({ result: 'no-opinion' }),
      error: decisions.labels({ result: 'error' }),
    };
  }

  authenticated({ certificate }: Peer, nowMs: number): void {
    this.#successes.inc();
    if (certificate.kind === 'trusted') this.#expiration.observe((certificate.expiresAtMs - nowMs) / 1000);
  }

  authenticationFailed(hadCredentials: boolean): void {
    if (hadCredentials) this.#errors.inc();
    else this.#failures.inc();
  }

  decided({ kind, error }: Decision): void {
    this.#decisions[error === undefined ? kind : 'error'].inc();
  }
}
