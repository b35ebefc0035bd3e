// A token bucket for the events of all hollow nodes. Without it, a thousand pod starts a second would make events the
// API server's main load. Excess events are dropped and counted.
import { type Clock, type Metrics, TokenBucket } from '@wherry/daemon';
import type { EventSink } from '../apiclient/pod-events.ts';

export interface EventBudget {
  /** 0 drops all events. */
  readonly perSecond: number;
  readonly burst: number;
}

export class RateLimitedEvents {
  readonly #bucket: TokenBucket | undefined;
  readonly #clock: Clock;
  readonly #dropped: ReturnType<Metrics['counter']>;

  constructor({ perSecond, burst }: EventBudget, clock: Clock, metrics: Metrics) {
    this.#bucket = perSecond === 0 ? undefined : new TokenBucket({ burst, refillMs: 1000 / perSecond });
    this.#clock = clock;
    this.#dropped = metrics.counter('hollow_dropped_events_total', 'Events that were more than the budget allows');
  }

  limit(send: EventSink['event']): EventSink['event'] {
    return (...event) => {
      if (this.#bucket?.take(this.#clock.monotonicMs())) {
        send(...event);
      } else {
        this.#dropped.inc();
      }
    };
  }
}
