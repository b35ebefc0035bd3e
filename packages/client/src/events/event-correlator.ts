// Upstream: k8s.io/client-go/tools/record/events_cache.go, EventCorrelator.
import type { Event } from '@wherry/api';
import { type Clock, declareWait, TokenBucket } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';

/** client-go's defaults: the LRU cache size, and how many similar events within the window trigger aggregation. */
const SERIES_MAX = 4096;
const SIMILAR_MAX = 10;
const SIMILAR_WINDOW_MS = 600_000;
/** The spam filter's token bucket, per source, object and type: a burst of 25, then one event in five minutes. */
const BURST = 25;
const SPAM_FILTER = declareWait({
  id: 'event-spam-filter',
  ms: 300_000,
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/record/events_cache.go, defaultSpamQPS',
    length: 'one event in 5 min for an object, after 25',
  },
  standing: { kind: 'unchecked', why: 'The wait of five minutes is longer than an experiment of the oracle.' },
});

export type Correlated =
  | { readonly kind: 'create'; readonly event: Event; readonly key: string }
  | { readonly kind: 'bump'; readonly event: Event; readonly key: string }
  | { readonly kind: 'drop' };

interface Series {
  readonly name: string;
  readonly firstTimestamp: string | undefined;
  count: number;
}
interface Similar {
  readonly messages: Set<string>;
  lastMs: number;
}

/** Decides whether an event is created, counted on an earlier event, or dropped as spam. */
export class EventCorrelator {
  readonly #clock: Clock;
  readonly #series = new Map<string, Series>();
  readonly #similar = new Map<string, Similar>();
  readonly #buckets = new Map<string, TokenBucket>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  correlate(event: Event): Correlated {
    const { involvedObject, source } = event;
    const sourceKey = [
      source?.component,
      source?.host,
      involvedObject?.kind,
      involvedObject?.namespace,
      involvedObject?.name,
      involvedObject?.uid,
      event.type,
    ].join('\0');
    // A dropped event is counted too, so the next one that is written tells how many there were.
    const counted = this.#count(event, sourceKey);
    return this.#takeToken(sourceKey) ? counted : { kind: 'drop' };
  }

  #count(event: Event, sourceKey: string): Correlated {
    const similarKey = [sourceKey, event.involvedObject?.fieldPath, event.reason].join('\0');
    const combined = this.#shouldAggregate(similarKey, event.message ?? '');
    const message = combined ? `(combined from similar events): ${event.message ?? ''}` : event.message;
    const key = combined ? similarKey : [similarKey, event.message].join('\0');
    const series = this.#series.get(key);
    const aggregated = { ...event, ...(message === undefined ? {} : { message }) };
    if (series === undefined) {
      setNewest(
        this.#series,
        key,
        { name: event.metadata?.name ?? '', firstTimestamp: event.firstTimestamp, count: 1 },
        SERIES_MAX,
      );
      return { kind: 'create', event: aggregated, key };
    }
    series.count++;
    const bumped: Event = {
      ...aggregated,
      metadata: { ...event.metadata, name: series.name },
      count: series.count,
      ...(series.firstTimestamp === undefined ? {} : { firstTimestamp: series.firstTimestamp }),
    };
    return { kind: 'bump', event: bumped, key };
  }

  /** Records the name under which the series' event was stored. */
  stored(key: string, name: string): void {
    const series = this.#series.get(key);
    if (series !== undefined && series.name !== name) {
      this.#series.set(key, { ...series, name });
    }
  }

  #shouldAggregate(key: string, message: string): boolean {
    const nowMs = this.#clock.monotonicMs();
    let similar = this.#similar.get(key);
    if (similar === undefined || nowMs - similar.lastMs > SIMILAR_WINDOW_MS) {
      similar = { messages: new Set(), lastMs: nowMs };
    }
    similar.lastMs = nowMs;
    if (similar.messages.size < SIMILAR_MAX) {
      similar.messages.add(message);
    }
    setNewest(this.#similar, key, similar, SERIES_MAX);
    return similar.messages.size >= SIMILAR_MAX;
  }

  #takeToken(sourceKey: string): boolean {
    const bucket = this.#buckets.get(sourceKey) ?? new TokenBucket({ burst: BURST, refillMs: SPAM_FILTER.ms });
    setNewest(this.#buckets, sourceKey, bucket, SERIES_MAX);
    return bucket.take(this.#clock.monotonicMs());
  }
}
