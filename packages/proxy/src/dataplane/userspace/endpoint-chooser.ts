import { type Clock, type Random, shuffled } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';
import { endpointsOf } from '../../plan/difference.ts';
import { type Endpoint, endpointKey } from '../../plan/endpoints.ts';
import type { ServiceRule } from '../../plan/service-rules.ts';

/** Clients with session affinity for each rule. The least recently used is evicted first. */
const AFFINITY_CLIENTS_MAX = 65_535;

/** Load-balances one Service port in the same way as the kernel modes. */
export class EndpointChooser {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #isInside: (clientIp: string) => boolean;
  readonly #affinity = new Map<string, { readonly endpoint: string; readonly atMs: number }>();
  rule: ServiceRule;

  /** @param isInside whether a client is a pod or this node; externalTrafficPolicy Local does not restrict those */
  constructor(rule: ServiceRule, clock: Clock, random: Random, isInside: (clientIp: string) => boolean) {
    this.rule = rule;
    this.#clock = clock;
    this.#random = random;
    this.#isInside = isInside;
  }

  /**
   * The endpoints to try for a new connection: first the one that session affinity binds the client to, then the others
   * in random order. Empty when the client may reach none.
   */
  candidates(traffic: 'internal' | 'external', clientIp: string): readonly Endpoint[] {
    const { rule } = this;
    const inside = traffic === 'external' && rule.keepsClientAddress && this.#isInside(clientIp);
    const endpoints = shuffled(this.#random, endpointsOf(rule[inside ? 'shortcut' : traffic]));
    const bound = this.#boundEndpoint(clientIp);
    return endpoints.sort((a, b) => Number(endpointKey(b) === bound) - Number(endpointKey(a) === bound));
  }

  /** Records for session affinity that the client was connected to this endpoint. */
  chosen(clientIp: string, endpoint: Endpoint): void {
    if (this.rule.affinitySeconds === 0) {
      return;
    }
    const bound = { endpoint: endpointKey(endpoint), atMs: this.#clock.monotonicMs() };
    setNewest(this.#affinity, clientIp, bound, AFFINITY_CLIENTS_MAX);
  }

  #boundEndpoint(clientIp: string): string | undefined {
    if (this.rule.affinitySeconds === 0) {
      return undefined;
    }
    const bound = this.#affinity.get(clientIp);
    const fresh = bound !== undefined && this.#clock.monotonicMs() - bound.atMs < this.rule.affinitySeconds * 1000;
    return fresh ? bound.endpoint : undefined;
  }
}
