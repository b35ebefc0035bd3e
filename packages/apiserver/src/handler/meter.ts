// In a simulation, computing takes no time by itself. A server that has a budget pays for each request here, inside flow
// control and within the request's deadline, so that queues, 429 and timeouts follow as on a real server.
import { badRequest, timeout } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import type { ApiResponse, DataSize } from '../request/exchange.ts';
import { isStreamedList } from './sent-list.ts';

export interface Meter {
  /** Without a limit nothing is paid for. */
  readonly isLimited: boolean;
  /** Both methods resolve when the work would be done, and reject with the signal's reason. */
  serve(signal: AbortSignal): Promise<void>;
  send(size: DataSize, signal: AbortSignal): Promise<void>;
  /** What a request costs before it reaches the handlers. Only the server's requests to itself need this. */
  accept?(signal: AbortSignal): Promise<void>;
  /** Called once, with a function that tells what the watch cache holds. */
  follow(cached: () => DataSize): void;
}

/** @throws StatusError if the request times out, or its client has gone */
export async function metered(
  meter: Meter,
  clock: Clock,
  { signal, timeoutMs }: { readonly signal: AbortSignal; readonly timeoutMs: number },
  next: () => Promise<ApiResponse>,
): Promise<ApiResponse> {
  const over = new AbortController();
  const onGone = () => over.abort(badRequest('the connection was closed'));
  const onTimeout = () => over.abort(timeout('request did not complete within the allotted timeout'));
  const timer = Number.isFinite(timeoutMs) ? clock.setTimer(timeoutMs, onTimeout) : undefined;
  if (signal.aborted) {
    onGone();
  }
  signal.addEventListener('abort', onGone);
  try {
    await meter.serve(over.signal);
    const response = await next();
    if (isStreamedList(response)) {
      await meter.send(response.listed(), over.signal);
    }
    if (response.kind === 'bytes') {
      await meter.send({ objects: 0, sizeBytes: response.body.length }, over.signal);
    }
    return response;
  } finally {
    timer?.cancel();
    signal.removeEventListener('abort', onGone);
  }
}
