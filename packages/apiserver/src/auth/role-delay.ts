// Upstream: k8s.io/apiserver/pkg/server/config.go, whose hook generic-apiserver-start-informers runs after the server listens.
import type { Clock } from '@wherry/daemon';
import type { Authorizer, Decision, EffectiveRules } from './authorizer.ts';

const NO_OPINION: Decision = { kind: 'noOpinion', reason: '' };
const NO_RULES: EffectiveRules = { rules: [], incomplete: false, error: '' };

/**
 * The time in which a starting server listens, but has not read the roles. Upstream's authorizers have informers of
 * their own, which start late. Here they read the watch cache, which may be filled already, so they are told to wait.
 */
export class RoleDelay {
  readonly #clock: Clock;
  readonly #delayMs: number;
  #isWaiting = false;

  constructor(clock: Clock, delayMs: number) {
    this.#clock = clock;
    this.#delayMs = delayMs;
  }

  /** Begins the delay, and resolves at its end. */
  async wait(signal: AbortSignal): Promise<void> {
    if (this.#delayMs === 0) return;
    this.#isWaiting = true;
    await this.#clock.sleep(this.#delayMs, signal);
    this.#isWaiting = false;
  }

  /** The same authorizer, except that it allows nothing during the delay. */
  guard(authorizer: Authorizer): Authorizer {
    return {
      authorize: (attributes) => (this.#isWaiting ? NO_OPINION : authorizer.authorize(attributes)),
      rulesFor: (user, namespace) => {
        if (this.#isWaiting) return NO_RULES;
        return authorizer.rulesFor?.(user, namespace) ?? NO_RULES;
      },
    };
  }
}
