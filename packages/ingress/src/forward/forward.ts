import type { IncomingMessage, ServerResponse } from 'node:http';
import { headerOfText } from '@wherry/formats';
import type { Dispatcher } from 'undici';
import type { HeaderChanges } from '../routing/target.ts';
import { responseHeaders } from './headers.ts';

/** Safe methods (RFC 9110, section 9.2.1), which may be retried. */
const SAFE_METHODS = new Set(['GET', 'HEAD', 'OPTIONS']);

export type Outcome =
  | { readonly kind: 'answered'; readonly status: number; readonly origin: string }
  /** The response broke off after it had started, or the client disconnected. */
  | { readonly kind: 'broken'; readonly status: number; readonly origin: string; readonly error: Error }
  /** Nothing was sent to the client yet. */
  | { readonly kind: 'failed'; readonly origin: string; readonly error: Error; readonly maySendAgain: boolean };

/** The request as it is sent to the endpoint. */
export interface Message {
  readonly url: string;
  /** Alternating names and values. */
  readonly headers: string[];
  /** The route's changes to the response headers. */
  readonly responseChanges: HeaderChanges | undefined;
  /** Aborts the request on the route's timeout, which replaces the default timeout for response headers. */
  readonly limit: AbortSignal | undefined;
}

/** Proxies a request to one endpoint, and its response to the client. Never rejects. */
export function forward(
  connections: Dispatcher,
  origin: string,
  request: IncomingMessage,
  message: Message,
  response: ServerResponse,
): Promise<Outcome> {
  return new Promise((resolve) => {
    const body = hasBody(request) ? request : null;
    const method = request.method ?? 'GET';
    const relay = new Relay(origin, message, response, body === null && SAFE_METHODS.has(method), resolve);
    const { url, headers, limit } = message;
    const limits = limit === undefined ? {} : { headersTimeout: 0 };
    try {
      connections.dispatch({ origin, path: url, method, headers, body, ...limits }, relay);
    } catch (error) {
      // undici rejects some methods and targets that Node's server accepts.
      resolve({ kind: 'failed', origin, error: error as Error, maySendAgain: false });
    }
  });
}

function hasBody({ headers }: IncomingMessage): boolean {
  return headers['transfer-encoding'] !== undefined || Number(headers['content-length'] ?? 0) > 0;
}

/** undici has decoded the phrase as UTF-8. Where that lost bytes, or Node would refuse it, the usual one is sent. */
function reasonPhrase(text = ''): string | undefined {
  return /[\p{Cc}\ufffd]/u.test(text) ? undefined : headerOfText(text);
}

class Relay implements Dispatcher.DispatchHandler {
  readonly #origin: string;
  readonly #message: Message;
  readonly #response: ServerResponse;
  readonly #isRepeatable: boolean;
  readonly #settle: (outcome: Outcome) => void;
  readonly #onClientClose: () => void;
  readonly #onTimeout: () => void;
  #controller: Dispatcher.DispatchController | undefined;
  #status = 0;

  constructor(
    origin: string,
    message: Message,
    response: ServerResponse,
    isRepeatable: boolean,
    settle: (outcome: Outcome) => void,
  ) {
    this.#origin = origin;
    this.#message = message;
    this.#response = response;
    this.#isRepeatable = isRepeatable;
    this.#settle = settle;
    this.#onClientClose = () => this.#controller?.abort(new Error('the client has left'));
    response.once('close', this.#onClientClose);
    this.#onTimeout = () => {
      const error = message.limit?.reason as Error;
      this.#controller?.abort(error);
      // Before a connection exists there is no controller, so undici would not report the timeout.
      if (this.#controller === undefined) {
        this.onResponseError(undefined, error);
      }
    };
    message.limit?.addEventListener('abort', this.#onTimeout, { once: true });
  }

  onRequestStart(controller: Dispatcher.DispatchController): void {
    this.#controller = controller;
    if (this.#response.destroyed) {
      this.#onClientClose();
    }
    if (this.#message.limit?.aborted) {
      this.#onTimeout();
    }
  }

  onResponseStart(
    controller: Dispatcher.DispatchController,
    status: number,
    headers: Record<string, string | string[] | undefined>,
    statusText?: string,
  ): void {
    if (status < 200) {
      return;
    }
    this.#status = status;
    this.#response.on('drain', () => controller.resume());
    this.#response.writeHead(status, reasonPhrase(statusText), responseHeaders(headers, this.#message.responseChanges));
    // The body of a streaming response may start long after its headers. `flushHeaders` would encode them as UTF-8.
    this.#response.write('', 'latin1');
  }

  onResponseData(controller: Dispatcher.DispatchController, chunk: Buffer): void {
    if (!this.#response.write(chunk)) {
      controller.pause();
    }
  }

  onResponseEnd(): void {
    this.#removeListeners();
    this.#response.end();
    this.#settle({ kind: 'answered', status: this.#status, origin: this.#origin });
  }

  onResponseError(_: Dispatcher.DispatchController | undefined, error: Error): void {
    this.#removeListeners();
    const origin = this.#origin;
    if (this.#status !== 0 || this.#response.destroyed) {
      // Only closing the connection shows the client that the response is incomplete.
      this.#response.destroy();
      this.#settle({ kind: 'broken', status: this.#status, origin, error });
      return;
    }
    // Without a connection nothing was sent, so a retry is safe.
    const maySendAgain = this.#controller === undefined || this.#isRepeatable;
    this.#settle({ kind: 'failed', origin, error, maySendAgain });
  }

  #removeListeners(): void {
    this.#response.off('close', this.#onClientClose);
    this.#message.limit?.removeEventListener('abort', this.#onTimeout);
  }
}
