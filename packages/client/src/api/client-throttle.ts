// Upstream: tryThrottleWithInfo in k8s.io/client-go/rest/request.go.
import {
  type Clock,
  declareWait,
  type Logger,
  logWait,
  type Metrics,
  QuickHistogram,
  TokenBucket,
  type WaitName,
} from '@wherry/daemon';
import { formatDuration, messageOf } from '@wherry/formats';
import { DURATION_BUCKETS, isWatch } from '../transport/counted-transport.ts';
import { timeLeftMs } from '../transport/timeout.ts';
import type { ApiRequest } from '../transport/transport.ts';
import type { ApiClient } from './api-client.ts';

export interface RequestLimit {
  /** Requests a second, on average. It may be a fraction. */
  readonly qps: number;
  /** Requests that an idle client may send at once. */
  readonly burst: number;
}

const RATE_LIMIT = declareWait({
  id: 'client-rate-limit',
  kind: 'queue',
  reason: "requests waited for the client's rate limit",
  setting: '--kube-api-qps',
  upstream: {
    source: 'staging/src/k8s.io/client-go/rest/request.go, tryThrottleWithInfo',
    length:
      '20 requests a second after 30 for a controller, 50 after 100 for the scheduler and a kubelet (--kube-api-qps, --kube-api-burst)',
  },
  standing: { kind: 'checked', experiment: 'client-rate-limit' },
});

/** A request that waited longer than this is logged, but only one in each interval. */
const LOGGED_WAIT_MS_MIN = 1_000;
const LOG_INTERVAL_MS = 10_000;

/** Limits the rate of a process's clients. Make one for each process, since its clients share the log and the metric. */
export class ClientThrottle {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #waits: QuickHistogram | undefined;
  #loggedMs = -Infinity;

  constructor(host: { readonly clock: Clock; readonly logger: Logger; readonly metrics?: Metrics }) {
    this.#clock = host.clock;
    this.#logger = host.logger;
    if (host.metrics !== undefined) {
      this.#waits = new QuickHistogram(
        host.metrics.registry,
        'rest_client_rate_limiter_duration_seconds',
        'Client side rate limiter latency in seconds. Broken down by verb.',
        DURATION_BUCKETS,
      );
    }
  }

  /**
   * A client with a token bucket of its own, on the connections of `client`. Requests wait for a token in the order of
   * their arrival, and so does each retry after `Retry-After`. The first attempt of a watch needs none, and nor does
   * an informer's list, which upstream is a watch. A request fails at once if its wait would exceed the deadline of
   * `withTimeout`.
   * @param limit undefined for none
   * @param controller whose client it is, if not the whole daemon's
   * @param name the declaration under which a wait for a token is logged
   */
  limited(
    client: ApiClient,
    limit: RequestLimit | undefined,
    controller?: string,
    name: WaitName = RATE_LIMIT,
  ): ApiClient {
    if (limit === undefined) {
      return client;
    }
    const bucket = new TokenBucket({ burst: limit.burst, refillMs: 1000 / limit.qps });
    const log = queueLog(this.#logger, controller, name);
    return client.intercepted(async (request, send) => {
      const wait = () => this.#wait(bucket, request, log);
      if (!isWatch(request) && request.isInformerList !== true) {
        await wait();
      }
      return send({ ...request, beforeRetry: wait });
    });
  }

  async #wait(bucket: TokenBucket, { method, path, signal }: ApiRequest, log: QueueLog): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    const waitMs = bucket.reserve(nowMs, timeLeftMs(signal));
    if (waitMs === undefined) {
      throw waitError(new Error('rate: Wait(n=1) would exceed context deadline'));
    }
    this.#waits?.labels({ verb: method }).observe(waitMs / 1000);
    if (waitMs === 0) {
      return;
    }
    log(nowMs, waitMs);
    await this.#clock.sleep(waitMs, signal).catch((error: unknown) => {
      throw waitError(error);
    });
    const sentMs = nowMs + waitMs;
    if (waitMs <= LOGGED_WAIT_MS_MIN || sentMs - this.#loggedMs < LOG_INTERVAL_MS) {
      return;
    }
    this.#loggedMs = sentMs;
    const reason = 'client-side throttling, not priority and fairness';
    const delay = formatDuration(Math.round(waitMs));
    this.#logger.info({ delay, reason, verb: method, URL: path }, 'Waited before sending request');
  }
}

type QueueLog = (nowMs: number, waitMs: number) => void;

/** A queue is logged again when its end has moved by this much, and requests this far apart belong to one queue. */
const QUEUE_STEP_MS = 400;

/** Logs the time in which a client's requests wait one after the other as one wait. */
function queueLog(logger: Logger, controller: string | undefined, name: WaitName): QueueLog {
  let sinceMs = 0;
  let untilMs = Number.NEGATIVE_INFINITY;
  let loggedUntilMs = 0;
  return (nowMs, waitMs) => {
    if (nowMs > untilMs + QUEUE_STEP_MS) {
      sinceMs = nowMs;
      loggedUntilMs = nowMs;
    }
    untilMs = nowMs + waitMs;
    if (untilMs - loggedUntilMs < QUEUE_STEP_MS) {
      return;
    }
    loggedUntilMs = untilMs;
    logWait(logger, { ...name, ms: untilMs - sinceMs, leftMs: waitMs, controller });
  };
}

function waitError(cause: unknown): Error {
  return new Error(`client rate limiter Wait returned an error: ${messageOf(cause)}`, { cause });
}
