// Upstream: k8s.io/apiserver/plugin/pkg/audit, the backends webhook, buffered and truncate.

import type { Clock, Logger, Timer } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { AuditSink } from '../audit/auditor.ts';
import { logLostEvents } from '../audit/lost-events.ts';
import { truncateEvent } from '../audit/truncate.ts';
import type { Endpoint } from '../webhook-client/endpoint.ts';

/** The buffer is limited in size as well as in events, since one event may hold megabytes of objects. */
const BUFFER_CHARACTERS_MAX = 64 << 20;
/** How long a shutdown waits for the last batches. */
const FLUSH_MS_MAX = 3_000;

export interface AuditWebhookOptions {
  readonly endpoint: Endpoint;
  /** `batch`, `blocking` or `blocking-strict`. */
  readonly mode: string;
  readonly bufferEventsMax: number;
  readonly batchEventsMax: number;
  readonly waitMsMax: number;
  readonly throttle: { readonly perSecond: number; readonly burst: number } | undefined;
  readonly truncate: { readonly eventBytesMax: number; readonly batchBytesMax: number } | undefined;
  readonly backoffMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly onLost: (count: number, plugin: string) => void;
}

/** The webhook backend. In batch mode one batch is under way at a time, and new events are dropped if the buffer is full. */
export class AuditWebhook implements AuditSink {
  readonly #options: AuditWebhookOptions;
  readonly #closing = new AbortController();
  readonly #buffer: string[] = [];
  #characters = 0;
  #timer: Timer | undefined;
  /** The oldest buffered event has waited long enough. */
  #isDue = false;
  #sending: Promise<void> | undefined;
  /** When the throttle will have its whole burst again. */
  #restedAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: AuditWebhookOptions) {
    this.#options = options;
  }

  write(event: object): Promise<boolean> | undefined {
    const { mode, bufferEventsMax } = this.#options;
    const text = this.#encode(event);
    if (text === undefined) {
      return this.#lose('truncate', [event], 'event is too large even after truncating');
    }
    if (mode !== 'batch') {
      return this.#post([text]).then((isSent) => isSent || mode !== 'blocking-strict');
    }
    if (this.#buffer.length >= bufferEventsMax || this.#characters + text.length > BUFFER_CHARACTERS_MAX) {
      return this.#lose('buffered', [event], 'audit buffer queue blocked');
    }
    this.#buffer.push(text);
    this.#characters += text.length;
    this.#schedule();
    return undefined;
  }

  /** Sends what is buffered, without throttling or retries. */
  async close(): Promise<void> {
    this.#closing.abort();
    this.#schedule();
    const late = Promise.withResolvers<void>();
    const timer = this.#options.clock.setTimer(FLUSH_MS_MAX, late.resolve);
    await Promise.race([this.#sending, late.promise]);
    timer.cancel();
  }

  get #hasBatch(): boolean {
    const { batchEventsMax, bufferEventsMax } = this.#options;
    const isUrgent = this.#isDue || this.#closing.signal.aborted || this.#characters > BUFFER_CHARACTERS_MAX / 4;
    return this.#buffer.length >= (isUrgent ? 1 : Math.min(batchEventsMax, bufferEventsMax));
  }

  #schedule(): void {
    if (this.#hasBatch) {
      this.#sending ??= this.#sendBatches();
    } else {
      this.#timer ??= this.#options.clock.setTimer(this.#options.waitMsMax, () => {
        this.#isDue = true;
        this.#schedule();
      });
    }
  }

  async #sendBatches(): Promise<void> {
    while (this.#hasBatch) {
      await this.#throttle();
      await this.#post(this.#takeBatch());
    }
    this.#sending = undefined;
    if (this.#buffer.length > 0) {
      this.#schedule();
    }
  }

  async #throttle(): Promise<void> {
    const { throttle, clock } = this.#options;
    if (throttle === undefined || this.#closing.signal.aborted) {
      return;
    }
    const nowMs = clock.monotonicMs();
    const intervalMs = 1000 / throttle.perSecond;
    this.#restedAtMs = Math.max(this.#restedAtMs, nowMs) + intervalMs;
    const waitMs = this.#restedAtMs - throttle.burst * intervalMs - nowMs;
    if (waitMs > 0) {
      await clock.sleep(waitMs);
    }
  }

  #takeBatch(): readonly string[] {
    const { batchEventsMax, truncate } = this.#options;
    let bytes = 0;
    const end = this.#buffer.findIndex((text, index) => {
      bytes += Buffer.byteLength(text);
      return index >= batchEventsMax || (index > 0 && bytes > (truncate?.batchBytesMax ?? bytes));
    });
    const batch = this.#buffer.splice(0, end === -1 ? this.#buffer.length : end);
    for (const text of batch) {
      this.#characters -= text.length;
    }
    if (this.#buffer.length === 0) {
      this.#timer?.cancel();
      this.#timer = undefined;
      this.#isDue = false;
    }
    return batch;
  }

  async #post(events: readonly string[]): Promise<boolean> {
    const { endpoint, backoffMs } = this.#options;
    const body = `{"kind":"EventList","apiVersion":"audit.k8s.io/v1","metadata":{},"items":[${events.join(',')}]}`;
    try {
      await endpoint.post(body, { backoffMs, isDelivery: true, signal: this.#closing.signal });
      return true;
    } catch (error) {
      const lost = events.map((text) => JSON.parse(text));
      this.#lose('webhook', lost, messageOf(error));
      return false;
    }
  }

  /** @returns undefined if it is too large even without its objects */
  #encode(event: object): string | undefined {
    const { kind: _kind, apiVersion: _version, ...item } = event as Record<string, object | undefined>;
    const kept = truncateEvent(item, this.#options.truncate?.eventBytesMax);
    return kept && JSON.stringify(kept);
  }

  /** @param plugin the one of upstream's backends that would lose them */
  #lose(plugin: string, events: readonly object[], reason: string): undefined {
    this.#options.onLost(events.length, plugin);
    logLostEvents(this.#options.logger, plugin, reason, events);
    return undefined;
  }
}
