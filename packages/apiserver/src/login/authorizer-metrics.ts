// Upstream: k8s.io/apiserver/plugin/pkg/authorizer/webhook/metrics/metrics.go.
import type { Metrics } from '@wherry/daemon';
import type { WebhookSettings } from './authorization-configuration.ts';

/** Counts and times one question to an authorization webhook. */
export type ObserveEvaluation = (webhook: WebhookSettings, hasFailed: boolean, elapsedMs: number) => void;

const BUCKETS = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];

export function authorizerMetrics(metrics: Metrics): ObserveEvaluation {
  const names = ['name', 'result'];
  const all = metrics.counter('apiserver_authorization_webhook_evaluations_total', 'Questions to webhooks', names);
  const open = metrics.counter(
    'apiserver_authorization_webhook_evaluations_fail_open_total',
    'Failed questions to webhooks that counted as no opinion',
    names,
  );
  const durations = metrics.histogram(
    'apiserver_authorization_webhook_duration_seconds',
    'Durations of questions to webhooks',
    BUCKETS,
    names,
  );
  return ({ name, timeoutMs, onFailure }, hasFailed, elapsedMs) => {
    const failure = elapsedMs >= timeoutMs ? 'timeout' : 'error';
    const labels = { name, result: hasFailed ? failure : 'success' };
    all.inc(labels);
    durations.observe(labels, elapsedMs / 1000);
    if (hasFailed && onFailure === 'noOpinion') open.inc(labels);
  };
}
