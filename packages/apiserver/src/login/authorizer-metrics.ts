// Upstream: k8s.io/apiserver/plugin/pkg/authorizer/webhook/metrics/metrics.go.
import { DEFAULT_BUCKETS, type Metrics } from '@wherry/daemon';
import type { WebhookSettings } from './authorization-configuration.ts';

/** Counts and times one question to an authorization webhook. */
export type ObserveEvaluation = (webhook: WebhookSettings, hasFailed: boolean, elapsedMs: number) => void;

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
    DEFAULT_BUCKETS,
    names,
  );
  return ({ name, timeoutMs, onFailure }, hasFailed, elapsedMs) => {
    const failure = elapsedMs >= timeoutMs ? 'timeout' : 'error';
    const labels = { name, result: hasFailed ? failure : 'success' };
    all.inc(labels);
    durations.observe(labels, elapsedMs / 1000);
    if (hasFailed && onFailure === 'noOpinion') {
      open.inc(labels);
    }
  };
}
