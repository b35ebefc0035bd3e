import type { Metrics } from '@wherry/daemon';
import type { Operation } from '../operation.ts';

export type WebhookType = 'admit' | 'validating';

export interface WebhookOutcome {
  readonly name: string;
  readonly operation: Operation;
  readonly seconds: number;
  /** 200 when the webhook allowed the request. */
  readonly code: number;
  /** Undefined when the request continues. */
  readonly rejection: 'calling_webhook_error' | 'apiserver_internal_error' | 'no_error' | undefined;
}

const BUCKETS = [0.005, 0.025, 0.1, 0.5, 1, 2.5, 10, 25];
/** Webhooks can return any code; clamping it bounds the number of series. */
const CODE_MAX = 600;

/** Upstream's metrics of webhooks. */
export class WebhookMetrics {
  readonly #durations;
  readonly #rejections;
  readonly #failOpens;
  readonly #requests;

  constructor(metrics: Metrics) {
    const helpInfix = 'identified by name and broken out for each';
    this.#durations = metrics.histogram(
      'apiserver_admission_webhook_admission_duration_seconds',
      `Admission webhook latency histogram in seconds, ${helpInfix} operation and API resource and type (validate or admit).`,
      BUCKETS,
      ['name', 'type', 'operation', 'rejected'],
    );
    this.#rejections = metrics.counter(
      'apiserver_admission_webhook_rejection_count',
      `Admission webhook rejection count, ${helpInfix} admission type (validating or admit) and operation.`,
      ['name', 'type', 'operation', 'error_type', 'rejection_code'],
    );
    this.#failOpens = metrics.counter(
      'apiserver_admission_webhook_fail_open_count',
      `Admission webhook fail open count, ${helpInfix} admission type (validating or mutating).`,
      ['name', 'type'],
    );
    this.#requests = metrics.counter(
      'apiserver_admission_webhook_request_total',
      `Admission webhook request total, ${helpInfix} admission type (validating or mutating) and operation.`,
      ['name', 'type', 'operation', 'code', 'rejected'],
    );
  }

  observe(type: WebhookType, { name, operation, seconds, code, rejection }: WebhookOutcome): void {
    const rejected = String(rejection !== undefined);
    const codeText = String(Math.min(code, CODE_MAX));
    if (rejection !== undefined) {
      this.#rejections.labels(name, type, operation, rejection, codeText).inc();
    }
    this.#requests.labels(name, type, operation, codeText, rejected).inc();
    this.#durations.labels(name, type, operation, rejected).observe(seconds);
  }

  failedOpen(type: WebhookType, name: string): void {
    this.#failOpens.labels(name, type).inc();
  }
}
