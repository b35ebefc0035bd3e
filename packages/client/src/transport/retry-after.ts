// Upstream: client-go's rest/with_retry.go.
import type { Clock } from '@wherry/daemon';
import { type ApiRequest, type ApiResponse, readBody, type Transport } from './transport.ts';

const RETRIES_MAX = 10;

/**
 * Sends a request again, up to ten times, when the server has refused it with 429 or 5xx and a `Retry-After` header.
 * That applies to writes too, because the server has asked for it. The wait ends with the request's signal.
 */
export function withRetryAfter(transport: Transport, clock: Clock): Transport {
  return withRetries(transport, clock, () => undefined);
}

/**
 * As `withRetryAfter`, and the ten retries also serve requests that got no response.
 * @param waitAfterMs undefined if that error is final
 */
export function withRetries(
  transport: Transport,
  clock: Clock,
  waitAfterMs: (request: ApiRequest, error: unknown) => number | undefined,
): Transport {
  const closed = new AbortController();
  return {
    async request(request) {
      for (let retries = 0; ; retries++) {
        let waitMs: number | undefined;
        try {
          const response = await transport.request(retries === 0 ? request : { ...request, isRetry: true });
          waitMs = retryAfterMs(response);
          if (waitMs === undefined || retries === RETRIES_MAX) return response;
          // A connection can be used again only when the body has been read.
          await readBody(response);
        } catch (error) {
          waitMs = retries === RETRIES_MAX ? undefined : waitAfterMs(request, error);
          if (waitMs === undefined) {
            throw error;
          }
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

/** As in client-go, a date in the header does not count. */
function retryAfterMs({ status, headers }: ApiResponse): number | undefined {
  if (status !== 429 && status < 500) return undefined;
  const seconds = headers['retry-after'];
  return typeof seconds === 'string' && /^\d+$/.test(seconds) ? Number(seconds) * 1000 : undefined;
}
