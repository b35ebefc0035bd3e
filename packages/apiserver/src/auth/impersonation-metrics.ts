// Upstream: k8s.io/apiserver/pkg/endpoints/filters/impersonation/metrics.
import { type Clock, exponentialBuckets, type Metrics } from '@wherry/daemon';

/** Starts to time an attempt. The function that it returns ends it. A refused impersonation has the mode "". */
export type AttemptTimer = () => (mode: string, isAllowed: boolean) => void;

export interface ImpersonationMetrics {
  readonly startImpersonation: AttemptTimer;
  /** Times one of the checks of which an impersonation consists. */
  readonly startAuthorization: AttemptTimer;
}

export function impersonationMetrics(metrics: Metrics, clock: Clock): ImpersonationMetrics {
  const timerOf = (name: string, what: string): AttemptTimer => {
    const labels = ['mode', 'decision'] as const;
    const buckets = exponentialBuckets(0.001, 2, 15);
    const count = metrics.counter(`${name}_total`, `Number of ${what}`, labels);
    const durations = metrics.histogram(`${name}_duration_seconds`, `Duration of ${what}`, buckets, labels);
    return () => {
      const startMs = clock.monotonicMs();
      return (mode, isAllowed) => {
        const values = { mode, decision: isAllowed ? 'allowed' : 'denied' };
        count.inc(values);
        durations.observe(values, (clock.monotonicMs() - startMs) / 1000);
      };
    };
  };
  return {
    startImpersonation: timerOf('apiserver_impersonation_attempts', 'attempts to impersonate'),
    startAuthorization: timerOf('apiserver_impersonation_authorization_attempts', 'checks for an impersonation'),
  };
}
