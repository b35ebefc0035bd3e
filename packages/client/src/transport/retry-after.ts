// Upstream: client-go's rest/with_retry.go.
import type { Clock } from '@wherry/daemon';
import { type ApiResponse, readBody, type Transport } from './transport.ts';

const RETRIES_MAX = 10;

/**
 * Sends a request again, up to ten times, when the server has refused it with 429 or 5xx and a `Retry-After` header.
 * That applies to writes too, because the server has asked for it. The wait ends with the request's signal.
 */
export function withRetryAfter(transport: Transport, clock: Clock): Transport {
  const closed = new AbortController();
  return {
    async request(request) {
      for (let retries = 0; ; retries++) {
        const response = await transport.request(retries === 0 ? request : { ...request, isRetry: true });
        const waitMs = retryAfterMs(response);
        if (waitMs === undefined || retries === RETRIES_MAX) return response;
        // A connection can be used again only when the body has been read.
        await readBody(response);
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
