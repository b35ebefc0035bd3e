// Upstream: k8s.io/apiserver/pkg/server/config.go, whose hook generic-apiserver-start-informers runs after the server listens.
import { type Clock, declareWait } from '@wherry/daemon';
import type { Authorizer, Decision, EffectiveRules } from './authorizer.ts';

/**
 * kube-apiserver starts the informers of its authorizers when it begins to serve, and they need two polls of 100 ms. So the
 * clients that have waited at its port get 403.
 */
export const ROLE_DELAY = declareWait({
  id: 'apiserver-reads-roles',
  ms: 200,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/server/config.go, generic-apiserver-start-informers',
    length: 'about 0.2 s',
  },
  standing: { kind: 'short' },
});

const NO_OPINION: Decision = { kind: 'noOpinion', reason: '' };
const NO_RULES: EffectiveRules = { rules: [], incomplete: false, error: '' };

/** Takes time only in a simulation whose server has a limit. */
type SpendCpu = (signal: AbortSignal) => Promise<void>;

/**
 * The time in which a starting server listens, but has not read the roles. Upstream's authorizers have informers of
 * their own, which start late. Here they read the watch cache, which may be filled already, so they are told to wait.
 */
export class RoleDelay {
  readonly #clock: Clock;
  readonly #delayMs: number;
  readonly #spendRequestCpu: SpendCpu;
  #isWaiting = false;

  /** @param spendRequestCpu upstream lists the roles from itself, behind the requests of the clients that came first */
  constructor(clock: Clock, delayMs: number, spendRequestCpu: SpendCpu) {
    this.#clock = clock;
    this.#delayMs = delayMs;
    this.#spendRequestCpu = spendRequestCpu;
  }

  get isWaiting(): boolean {
    return this.#isWaiting;
  }

  /** Begins the delay, and resolves at its end. */
  async wait(signal: AbortSignal): Promise<void> {
    if (this.#delayMs === 0) {
      return;
    }
    this.#isWaiting = true;
    await this.#clock.sleep(this.#delayMs, signal);
    await this.#spendRequestCpu(signal);
    this.#isWaiting = false;
  }

  /** The same authorizer, except that it allows nothing during the delay. */
  guard(authorizer: Authorizer): Authorizer {
    return {
      authorize: (attributes) => (this.#isWaiting ? NO_OPINION : authorizer.authorize(attributes)),
      rulesFor: (user, namespace) => {
        if (this.#isWaiting) {
          return NO_RULES;
        }
        return authorizer.rulesFor?.(user, namespace) ?? NO_RULES;
      },
    };
  }
}
