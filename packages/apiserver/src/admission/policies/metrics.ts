import type { Metrics } from '@wherry/daemon';

const BUCKETS = [0.0000005, 0.001, 0.01, 0.1, 1];
const labelNames = ['policy', 'policy_binding', 'error_type'];

/** Upstream's metrics of validating or of mutating admission policies. */
export class PolicyMetrics {
  readonly #checks;
  readonly #durations;

  constructor(metrics: Metrics, kind: 'validating' | 'mutating') {
    const name = `apiserver_${kind}_admission_policy_check`;
    const labels = kind === 'validating' ? [...labelNames, 'enforcement_action'] : labelNames;
    this.#checks = metrics.counter(`${name}_total`, help[kind].total, labels);
    this.#durations = metrics.histogram(`${name}_duration_seconds`, help[kind].duration, BUCKETS, labels);
  }

  /** @param action only for validating policies */
  checked(policy: string, binding: string, seconds: number, isError: boolean, action?: EnforcementAction): void {
    const labels = [policy, binding, isError ? 'invalid_error' : 'no_error', ...(action === undefined ? [] : [action])];
    this.#checks.labels(...labels).inc();
    this.#durations.labels(...labels).observe(seconds);
  }
}

export type EnforcementAction = 'allow' | 'audit' | 'deny' | 'warn';

const BY_ACTION = 'labeled by policy and further identified by binding and enforcement action taken.';
const help = {
  validating: {
    total: `Validation admission policy check total, ${BY_ACTION}`,
    duration: `Validation admission latency for individual validation expressions in seconds, ${BY_ACTION}`,
  },
  mutating: {
    total: 'Mutation admission policy check total, labeled by policy and further identified by binding.',
    duration:
      'Mutation admission latency for individual mutation expressions in seconds, labeled by policy and binding.',
  },
};
