import { exponentialBuckets, type Metrics, QuickCounter, QuickHistogram } from '@wherry/daemon';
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

const DURATION_BUCKETS = exponentialBuckets(0.001, 2, 15);

/** Returns, for a result, the function that counts and times an attempt with it. */
function attempts({ registry }: Metrics, step: string, counterName: string) {
  const counter = new QuickCounter(registry, counterName, `Attempts of ${step}, by result.`);
  const histogram = new QuickHistogram(
    registry,
    `${step}_duration_seconds`,
    `Duration of ${step}, by result.`,
    DURATION_BUCKETS,
  );
  return (result: string): ((elapsedMs: number) => void) => {
    const count = counter.labels({ result });
    const durations = histogram.labels({ result });
    return (elapsedMs) => {
      count.inc();
      durations.observe(elapsedMs / 1000);
    };
  };
}

/** Upstream's authentication and authorization metrics. */
export class AuthMetrics {
  readonly #expiration;
  readonly #logins;
  readonly #decisions;

  constructor(metrics: Metrics) {
    this.#expiration = new QuickHistogram(
      metrics.registry,
      'apiserver_client_certificate_expiration_seconds',
      'Distribution of the remaining lifetime on the certificate used to authenticate a request.',
      EXPIRATION_BUCKETS,
    ).labels({});
    const login = attempts(metrics, 'authentication', 'authentication_attempts');
    this.#logins = { success: login('success'), failure: login('failure'), error: login('error') };
    const decision = attempts(metrics, 'authorization', 'authorization_attempts_total');
    this.#decisions = {
      allow: decision('allowed'),
      deny: decision('denied'),
      noOpinion: decision('no-opinion'),
      error: decision('error'),
    };
  }

  authenticated({ certificate }: Peer, nowMs: number, elapsedMs: number): void {
    this.#logins.success(elapsedMs);
    if (certificate.kind === 'trusted') {
      this.#expiration.observe((certificate.expiresAtMs - nowMs) / 1000);
    }
  }

  authenticationFailed(hadCredentials: boolean, elapsedMs: number): void {
    this.#logins[hadCredentials ? 'error' : 'failure'](elapsedMs);
  }

  decided({ kind, error }: Decision, elapsedMs: number): void {
    this.#decisions[error === undefined ? kind : 'error'](elapsedMs);
  }
}
