import { timeout } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import type { ApiResponse, ChunksResponse } from '../request/exchange.ts';

/** A list that is encoded while it is sent. Other chunks are proxied. */
export type StreamedList = ChunksResponse &
  Required<Pick<ChunksResponse, 'listed'>> & { readonly chunks: Iterable<Uint8Array> };

export const isStreamedList = (response: ApiResponse): response is StreamedList =>
  response.kind === 'chunks' && response.listed !== undefined;

export interface Sending {
  readonly clock: Clock;
  /** At this time of the monotonic clock the response is aborted, as upstream's timeout filter does. */
  readonly endsAtMs: number;
  /** Aborts when the client has gone. */
  readonly signal: AbortSignal;
  /** Called once, however the response ends. */
  readonly onEnd: () => void;
}

/** Sending a list is most of its work, so its request lasts until the last chunk is taken. */
export function untilSent(list: StreamedList, { clock, endsAtMs, signal, onEnd }: Sending): ChunksResponse {
  let hasEnded = false;
  const end = (): void => {
    if (hasEnded) {
      return;
    }
    hasEnded = true;
    signal.removeEventListener('abort', end);
    onEnd();
  };
  function* chunks(): Generator<Uint8Array> {
    try {
      for (const chunk of list.chunks) {
        if (clock.monotonicMs() > endsAtMs) {
          throw timeout('the list was not sent within the allotted timeout');
        }
        yield chunk;
      }
    } finally {
      end();
    }
  }
  if (signal.aborted) {
    end();
  } else {
    signal.addEventListener('abort', end);
  }
  return { ...list, chunks: chunks() };
}
