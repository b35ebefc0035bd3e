import { endOfTurn } from '@wherry/daemon';
import type { Dispatcher } from 'undici';
import { type ApiResponse, BODY_BYTES_MAX, BODY_TOO_LARGE, WholeBody } from './transport.ts';

/**
 * Sends a request and resolves once the whole response has arrived. undici's `request` would make a stream for each
 * body, which is a good part of what a small request costs.
 */
export function requestWhole(
  dispatcher: Dispatcher,
  options: Dispatcher.DispatchOptions,
  signal: AbortSignal | undefined,
): Promise<ApiResponse> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    let running: Dispatcher.DispatchController | undefined;
    let status = 0;
    let headers: ApiResponse['headers'] = {};
    const parts: Buffer[] = [];
    let sizeBytes = 0;
    const abort = (): void => {
      reject(signal?.reason);
      running?.abort(signal?.reason);
    };
    signal?.addEventListener('abort', abort);
    dispatcher.dispatch(options, {
      // A request may wait for a connection, and can be stopped only from here on.
      onRequestStart(controller) {
        running = controller;
        if (signal?.aborted) {
          abort();
        }
      },
      onResponseStart(_, code, received) {
        status = code;
        headers = received;
      },
      onResponseData(controller, part) {
        sizeBytes += part.length;
        if (sizeBytes > BODY_BYTES_MAX) {
          controller.abort(new Error(BODY_TOO_LARGE));
        } else {
          parts.push(part);
        }
      },
      onResponseEnd() {
        signal?.removeEventListener('abort', abort);
        resolve(endOfTurn().then(() => ({ status, headers, body: new WholeBody(Buffer.concat(parts)) })));
      },
      onResponseError(_, error) {
        signal?.removeEventListener('abort', abort);
        reject(error);
      },
    });
  });
}
