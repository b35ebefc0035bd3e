// Which upstreams a query goes to, and which of their responses count.
// Upstream: CoreDNS 1.13, plugin/forward.
import { type Random, shuffled } from '@wherry/daemon';
import { RCODE } from '../wire/query.ts';
import type { Upstream } from './upstreams.ts';

export interface ForwardPolicy {
  /**
   * The attempts of one query, as far as its time lasts.
   * @param unhealthy those that have lately not answered
   */
  attempts(healthy: readonly Upstream[], unhealthy: readonly Upstream[], random: Random): readonly Upstream[];
  /** After a response with one of these codes the next upstream is asked. */
  readonly passedOver: readonly number[];
}

/** Any upstream that answers will do, and its answer is final, SERVFAIL too. */
export const coreDnsPolicy: ForwardPolicy = {
  attempts(healthy, unhealthy, random) {
    if (healthy.length === 0) {
      return shuffled(random, unhealthy).slice(0, 1);
    }
    // CoreDNS repeats its list for five seconds, in which three attempts can time out.
    const order = shuffled(random, healthy);
    return [...order, ...order, ...order];
  },
  passedOver: [],
};

/** The mitigation `dns-failover`: the upstreams are asked in their order, until one has an answer. */
export const failoverPolicy: ForwardPolicy = {
  attempts: (healthy, unhealthy) => [...healthy, ...unhealthy],
  passedOver: [RCODE.SERVFAIL, RCODE.REFUSED],
};
