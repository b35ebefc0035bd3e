import { type Condition, type Match, matchAll, type Variables } from '@wherry/cel';
import type { Clock, Metrics } from '@wherry/daemon';
import type { Operation } from '../operation.ts';

/** The webhook or policy that the conditions belong to, as metric labels. */
export interface ConditionOwner {
  readonly name: string;
  readonly kind: 'policy' | 'webhook';
  /** Upstream says `validate` of policies, and `validating` of webhooks. */
  readonly type: 'admit' | 'validate' | 'validating';
  readonly operation: Operation;
}

const BUCKETS = [0.001, 0.005, 0.01, 0.025, 0.1, 0.2, 0.25];
const alwaysMatches: Match = { matches: true };

/** Evaluates match conditions and records upstream's metrics for them. */
export class MatchConditions {
  readonly #clock: Clock;
  readonly #errors;
  readonly #exclusions;
  readonly #durations;

  constructor(metrics: Metrics, clock: Clock) {
    this.#clock = clock;
    const labels = ['name', 'kind', 'type', 'operation'];
    const kinds = 'broken out for each kind containing matchConditions (webhook or policy)';
    const helpSuffix = `count, identified by name of resource containing the match condition and ${kinds}, operation and admission type (validate or admit).`;
    this.#errors = metrics.counter(
      'apiserver_admission_match_condition_evaluation_errors_total',
      `Admission match condition evaluation errors ${helpSuffix}`,
      labels,
    );
    this.#exclusions = metrics.counter(
      'apiserver_admission_match_condition_exclusions_total',
      `Admission match condition evaluation exclusions ${helpSuffix}`,
      labels,
    );
    this.#durations = metrics.histogram(
      'apiserver_admission_match_condition_evaluation_seconds',
      `Admission match condition evaluation time in seconds, identified by name and ${kinds}, operation and type (validate or admit).`,
      BUCKETS,
      labels,
    );
  }

  evaluate(owner: ConditionOwner, conditions: readonly Condition[], variables: Variables): Match {
    if (conditions.length === 0) {
      return alwaysMatches;
    }
    const startedMs = this.#clock.monotonicMs();
    const match = matchAll(conditions, variables);
    const labels = [owner.name, owner.kind, owner.type, owner.operation];
    this.#durations.labels(...labels).observe((this.#clock.monotonicMs() - startedMs) / 1000);
    if ('failure' in match) {
      this.#errors.labels(...labels).inc();
    } else if (!match.matches) {
      this.#exclusions.labels(...labels).inc();
    }
    return match;
  }
}
