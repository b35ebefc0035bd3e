// Upstream: k8s.io/client-go/tools/record/event.go.
import { type Event, isAlreadyExists, isNotFound, resources } from '@wherry/api';
import type { Clock, Logger, Random, Scope } from '@wherry/daemon';
import { rfc3339, utf8Start, withoutUndefined } from '@wherry/formats';
import type { ApiClient } from '../api/api-client.ts';
import { EventCorrelator } from './event-correlator.ts';
import { EventNames, MESSAGE_BYTES_MAX } from './event-names.ts';
import { EventQueue } from './event-queue.ts';
import { EVENT_RETRY, isRetried, logRetry } from './event-retries.ts';
import { type Regarding, referenceTo } from './reference.ts';

export interface EventRecorderOptions {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
  /** Upstream's component name, for example `deployment-controller`. */
  readonly component: string;
  readonly host?: string;
  /** Spreads the retries of clients that lost the API server together. */
  readonly random?: Random;
}

/** Writes core/v1 Events in the background. A repeated event increments `count`, and floods are rate-limited. */
export class EventRecorder {
  readonly #options: EventRecorderOptions;
  readonly #correlator: EventCorrelator;
  readonly #names: EventNames;
  readonly #queue: EventQueue;

  constructor(options: EventRecorderOptions) {
    this.#options = options;
    this.#queue = new EventQueue(options.scope, options.logger);
    this.#correlator = new EventCorrelator(options.clock);
    this.#names = new EventNames(`${options.component} ${options.host ?? ''}`);
  }

  /** @param host overrides the source host, for processes that act for several nodes */
  event(
    regarding: Regarding,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
    host = this.#options.host,
  ): void {
    const reference = referenceTo(regarding);
    const source = withoutUndefined({ component: this.#options.component, host });
    const nowMs = this.#options.clock.now();
    const now = rfc3339(nowMs);
    const namespace = reference.namespace ?? 'default';
    const event: Event = {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: this.#names.next(reference.name ?? '', nowMs), namespace },
      involvedObject: reference,
      reason,
      message: utf8Start(message, MESSAGE_BYTES_MAX),
      source,
      firstTimestamp: now,
      lastTimestamp: now,
      count: 1,
      type,
      reportingComponent: source.component,
      reportingInstance: source.host ?? '',
    };
    const correlated = this.#correlator.correlate(event);
    if (correlated.kind === 'drop') {
      return;
    }
    const write = (): Promise<void> =>
      correlated.kind === 'create'
        ? this.#create(correlated.event, correlated.key)
        : this.#bump(correlated.event, correlated.key);
    this.#queue.add(() => this.#writeUntilAnswered(write));
  }

  /** Later events wait meanwhile. So what happened during a short outage of the API server shows after it. */
  async #writeUntilAnswered(write: () => Promise<void>): Promise<void> {
    const { clock, logger, random, scope } = this.#options;
    for (let attempt = 1; ; attempt++) {
      try {
        return await write();
      } catch (error) {
        // An earlier attempt has arrived after all.
        if (attempt > 1 && isAlreadyExists(error)) {
          return;
        }
        if (!isRetried(error, attempt) || scope.signal.aborted) {
          throw error;
        }
        const waitMs = attempt === 1 && random !== undefined ? EVENT_RETRY.ms * random.next() : EVENT_RETRY.ms;
        logRetry(logger, EVENT_RETRY, error, waitMs);
        await clock.sleep(waitMs, scope.signal);
      }
    }
  }

  async #create(event: Event, key: string): Promise<void> {
    const { client, scope } = this.#options;
    const stored = await client.create(resources.events, event, { signal: scope.signal, skipsManagedFields: true });
    this.#correlator.stored(key, stored.metadata?.name ?? '');
  }

  async #bump(event: Event, key: string): Promise<void> {
    const { client, scope } = this.#options;
    const { namespace = 'default', name = '' } = event.metadata ?? {};
    const patch = { count: event.count, lastTimestamp: event.lastTimestamp, message: event.message };
    try {
      await client.patch(resources.events, name, patch, { namespace, signal: scope.signal });
    } catch (error) {
      if (!isNotFound(error)) {
        throw error;
      }
      // The stored event has expired, so the series continues in a new one.
      await this.#create(event, key);
    }
  }
}
