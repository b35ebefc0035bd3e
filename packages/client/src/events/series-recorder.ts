// Upstream: k8s.io/client-go/tools/events/event_broadcaster.go.
import { type Event, isAlreadyExists, isNotFound, resources } from '@wherry/api';
import { declareWait, jitter, pause, type Timer } from '@wherry/daemon';
import { rfc3339Micro, utf8Start } from '@wherry/formats';
import { EventNames, MESSAGE_BYTES_MAX } from './event-names.ts';
import { type EventLimits, EventQueue } from './event-queue.ts';
import type { EventRecorderOptions } from './event-recorder.ts';
import { isRetried, logRetry, SERIES_RETRY } from './event-retries.ts';
import { type Regarding, referenceTo } from './reference.ts';

/** client-go's defaults: a series is finished after 6 idle minutes, and an active one is written every 30 minutes. */
const SERIES_FLUSH = declareWait({
  id: 'event-series-flush',
  ms: 6 * 60_000,
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/events/event_broadcaster.go, finishTime and refreshTime',
    length: '6 min and 30 min',
  },
  standing: { kind: 'unchecked', why: 'These waits are longer than an experiment of the oracle.' },
});
const REFRESH_MS = 30 * 60_000;
/** Beyond this many series, the oldest is finished early. */
const SERIES_MAX = 4096;
/** client-go starts a goroutine for each event, without a limit. */
const LIMITS = { pendingMax: 150_000, writersMax: 32 };
const RETRY_JITTER = 0.25;

export interface EventDetails {
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  /** The operation that was attempted. */
  readonly action: string;
  readonly message: string;
  /** A second object that the event concerns. */
  readonly related?: Regarding;
}

interface Series {
  readonly event: Event;
  count: number;
  lastMs: number;
  writtenCount: number;
  writtenMs: number;
  /** The latest write that has begun. */
  writing: Promise<void> | undefined;
}

/**
 * Writes events with the series semantics of events.k8s.io, as upstream's scheduler does. The first repetition is
 * written at once, the final count when the series finishes. A pod that is pending for hours costs only a few requests.
 */
export class SeriesRecorder {
  readonly #options: EventRecorderOptions;
  readonly #names: EventNames;
  readonly #queue: EventQueue;
  readonly #series = new Map<string, Series>();
  /** Writes that wait for their next attempt. They hold no writer, so later events pass them. */
  readonly #retries = new Set<Timer>();

  constructor(options: EventRecorderOptions & Pick<EventLimits, 'isBusy'>) {
    this.#options = options;
    this.#names = new EventNames(this.#instance);
    this.#queue = new EventQueue(options.scope, options.logger, { ...LIMITS, isBusy: options.isBusy });
    options.scope.run('finish event series', async (signal) => {
      while (await pause(options.clock, SERIES_FLUSH.ms, signal)) {
        this.#flush();
      }
      for (const timer of this.#retries) {
        timer.cancel();
      }
    });
  }

  get #instance(): string {
    return `${this.#options.component}-${this.#options.host ?? ''}`;
  }

  event(regarding: Regarding, { type, reason, action, message, related }: EventDetails): void {
    const involvedObject = referenceTo(regarding);
    const { uid, name = '', namespace = 'default', kind } = involvedObject;
    const key = JSON.stringify([kind, namespace, name, uid, type, reason, action, message]);
    const nowMs = this.#options.clock.now();
    const known = this.#series.get(key);
    if (known !== undefined) {
      known.count++;
      known.lastMs = nowMs;
      if (known.count === 2) {
        this.#write(known);
      }
      return;
    }
    const event: Event = {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: this.#names.next(name, nowMs), namespace },
      involvedObject,
      ...(related !== undefined && { related: referenceTo(related) }),
      eventTime: rfc3339Micro(nowMs),
      type,
      reason,
      action,
      message: utf8Start(message, MESSAGE_BYTES_MAX),
      reportingComponent: this.#options.component,
      reportingInstance: this.#instance,
    };
    if (this.#series.size >= SERIES_MAX) {
      this.#finishOldest();
    }
    const series = { event, count: 1, lastMs: nowMs, writtenCount: 1, writtenMs: nowMs, writing: undefined };
    this.#series.set(key, series);
    this.#enqueue(series, () => this.#create(event));
  }

  /** The writes of one series stay in order, whichever writers take them. */
  #enqueue(series: Series, write: () => Promise<void>, attempt = 1): void {
    this.#queue.add(() => {
      series.writing = series.writing?.then(write, write) ?? write();
      return series.writing.catch((error: unknown) => this.#retry(series, write, attempt, error));
    });
  }

  /** @throws the error, if it is final */
  #retry(series: Series, write: () => Promise<void>, attempt: number, error: unknown): void {
    const { clock, logger, random, scope } = this.#options;
    // An earlier attempt has arrived after all, or a repetition has created the event.
    if (attempt > 1 && isAlreadyExists(error)) {
      return;
    }
    if (!isRetried(error, attempt) || scope.signal.aborted || this.#retries.size >= LIMITS.pendingMax) {
      throw error;
    }
    const waitMs = random === undefined ? SERIES_RETRY.ms : jitter(random, SERIES_RETRY.ms, RETRY_JITTER);
    logRetry(logger, SERIES_RETRY, error, waitMs);
    const timer = clock.setTimer(waitMs, () => {
      this.#retries.delete(timer);
      this.#enqueue(series, write, attempt + 1);
    });
    this.#retries.add(timer);
  }

  #finishOldest(): void {
    for (const [key, series] of this.#series) {
      if (series.count > series.writtenCount) {
        this.#write(series);
      }
      this.#series.delete(key);
      return;
    }
  }

  #flush(): void {
    const nowMs = this.#options.clock.now();
    for (const [key, series] of this.#series) {
      const isFinished = nowMs - series.lastMs >= SERIES_FLUSH.ms;
      const isDue = isFinished || nowMs - series.writtenMs >= REFRESH_MS;
      if (isDue && series.count > series.writtenCount) {
        this.#write(series);
      }
      if (isFinished) {
        this.#series.delete(key);
      }
    }
  }

  #write(series: Series): void {
    series.writtenCount = series.count;
    series.writtenMs = this.#options.clock.now();
    const patch = { series: { count: series.count, lastObservedTime: rfc3339Micro(series.lastMs) } };
    this.#enqueue(series, async () => {
      const { client, scope } = this.#options;
      const { name = '', namespace = '' } = series.event.metadata ?? {};
      try {
        await client.patch(resources.events, name, patch, { namespace, signal: scope.signal });
      } catch (error) {
        if (!isNotFound(error)) {
          throw error;
        }
        // The stored event has expired.
        await this.#create({ ...series.event, ...patch });
      }
    });
  }

  async #create(event: Event): Promise<void> {
    const { client, scope } = this.#options;
    await client.create(resources.events, event, { signal: scope.signal, skipsManagedFields: true });
  }
}
