// When a request is sent again.
//
// Upstream: client-go's rest/with_retry.go, and isErrRetryableFunc of `request` and of `Watch` in rest/request.go.
import { type Clock, declareWait, type Logger, logWait, logWaitFromNow, silentLogger } from '@wherry/daemon';
import { isWatch } from './counted-transport.ts';
import { isConnectionLost } from './session.ts';
import { DIAL_TIMEOUT } from './session-pool.ts';
import {
  type ApiRequest,
  type ApiResponse,
  isBroken,
  isTimeout,
  readBody,
  type Transport,
  WholeBody,
} from './transport.ts';

const RETRIES_MAX = 10;

const READ_RETRY = declareWait({
  id: 'broken-read-retry',
  kind: 'retry',
  awaits: 'api',
  reason: 'a read waited to be sent again after its connection broke',
  ms: 1_000,
  upstream: { source: 'staging/src/k8s.io/client-go/rest/request.go, request', length: '1 s, ten times' },
  standing: {
    kind: 'differs',
    why: 'After an outage of its API server, the official kubelet renewed its Lease about 2 s later than a simulated one. The cause is not known.',
  },
});

const WATCH_RETRY = declareWait({
  id: 'broken-watch-retry',
  kind: 'retry',
  awaits: 'api',
  reason: 'a watch backed off before it tried again',
  ms: READ_RETRY.ms,
  upstream: { source: 'staging/src/k8s.io/client-go/rest/request.go, Watch', length: '1 s, ten times' },
  standing: {
    kind: 'unchecked',
    why: "The retries of a watch whose connection breaks have not been measured apart from the informer's back-off.",
  },
});

/**
 * Repeats requests as client-go does: up to ten times in all, until the request's signal aborts.
 *
 * - Any request that the server refuses with 429 or 5xx and `Retry-After` is sent again after that time.
 * - A GET is sent again after a second if its connection was reset or closed, or did not answer a ping.
 * - A watch is sent again after a second if its connection was reset or closed, or its dial timed out. If that is
 *   still so after the last attempt, it ends without an event.
 * - A write or a stream that got no response is not sent again. Neither is a request whose connection was refused.
 *
 * @param logger gets the waits
 */
export function withRetries(transport: Transport, clock: Clock, logger: Logger = silentLogger): Transport {
  return retrying(transport, clock, isRetriedAfter, logger);
}

/** Follows only `Retry-After`, for a caller that polls by itself or must see each broken connection. */
export function withRetryAfter(transport: Transport, clock: Clock): Transport {
  return retrying(transport, clock, () => false, silentLogger);
}

function isRetriedAfter(request: ApiRequest, error: unknown): boolean {
  if (request.method !== 'GET' || request.failsWhenBroken === true || request.signal?.aborted === true) {
    return false;
  }
  if (isConnectionLost(error)) {
    return !isWatch(request);
  }
  return isBroken(error) || (isWatch(request) && isTimeout(error));
}

function retrying(transport: Transport, clock: Clock, isRetried: typeof isRetriedAfter, logger: Logger): Transport {
  const closed = new AbortController();
  return {
    async request(request) {
      for (let retries = 0; ; retries++) {
        const sentMs = clock.monotonicMs();
        let waitMs: number;
        try {
          const response = await transport.request(retries === 0 ? request : { ...request, isRetry: true });
          const askedMs = retryAfterMs(response);
          if (askedMs === undefined || retries === RETRIES_MAX) {
            return response;
          }
          // A connection can be used again only when the body has been read.
          await readBody(response);
          waitMs = askedMs;
        } catch (error) {
          if (!isRetried(request, error)) {
            throw error;
          }
          if (retries === RETRIES_MAX) {
            if (isWatch(request)) {
              return { status: 200, headers: {}, body: new WholeBody(Buffer.alloc(0)) };
            }
            throw error;
          }
          waitMs = READ_RETRY.ms;
          logBroken(logger, request, clock.monotonicMs() - sentMs);
        }
        const signals = request.signal === undefined ? [closed.signal] : [closed.signal, request.signal];
        await clock.sleep(waitMs, AbortSignal.any(signals));
        await request.beforeRetry?.();
      }
    },
    close() {
      closed.abort(new Error('The client is closed'));
      return transport.close();
    },
  };
}

/** @param failedAfterMs how long the attempt took */
function logBroken(logger: Logger, request: ApiRequest, failedAfterMs: number): void {
  if (!isWatch(request)) {
    logWaitFromNow(logger, READ_RETRY);
    return;
  }
  const watches = request.path.slice(0, request.path.indexOf('?')).split('/').at(-1) ?? '';
  logWait(logger, { ...DIAL_TIMEOUT, ms: failedAfterMs, watches });
  logWaitFromNow(logger, { ...WATCH_RETRY, watches });
}

/** As in client-go, a date in the header does not count. */
function retryAfterMs({ status, headers }: ApiResponse): number | undefined {
  if (status !== 429 && status < 500) {
    return undefined;
  }
  const seconds = headers['retry-after'];
  return typeof seconds === 'string' && /^\d+$/.test(seconds) ? Number(seconds) * 1000 : undefined;
}
