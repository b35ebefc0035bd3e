import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Logger } from '@wherry/daemon';
import { headersByName, withLengthLast } from '@wherry/formats';
import type { ApiRequest, ApiResponse, Handle, Peer } from '../request/exchange.ts';
import { type ClientAuthorities, peerOf } from './peer.ts';
import { bodyTooLarge, connectionClosed, type ResponseSender, readWhole } from './streams.ts';

export class Http1Request implements ApiRequest {
  readonly method: string;
  readonly path: string;
  readonly query: string;
  readonly peer: Peer;
  readonly #message: IncomingMessage;
  #byName: ReadonlyMap<string, readonly string[]> | undefined;

  constructor(message: IncomingMessage, authorities: ClientAuthorities = {}) {
    const target = message.url ?? '/';
    const mark = target.indexOf('?');
    this.method = message.method ?? 'GET';
    this.path = mark === -1 ? target : target.slice(0, mark);
    this.query = mark === -1 ? '' : target.slice(mark + 1);
    this.peer = peerOf(message.socket, authorities);
    this.#message = message;
  }

  header(name: string): string | undefined {
    const value = this.#message.headers[name];
    return Array.isArray(value) ? value.join(', ') : value;
  }

  headers(name: string): readonly string[] {
    this.#byName ??= headersByName(this.#message.rawHeaders);
    return this.#byName.get(name) ?? [];
  }

  headerNames(): Iterable<string> {
    return Object.keys(this.#message.headers);
  }

  async readBody(bytesMax: number): Promise<Buffer> {
    const message = this.#message;
    const { 'content-length': declared, 'transfer-encoding': encoding } = message.headers;
    if (declared === undefined && encoding === undefined) {
      return Buffer.alloc(0);
    }
    if (Number(declared ?? 0) > bytesMax) {
      message.resume();
      throw bodyTooLarge(bytesMax);
    }
    return readWhole(message, bytesMax);
  }

  bodyStream(): AsyncIterable<Uint8Array> {
    return this.#message;
  }
}

export function serveHttp1(
  handle: Handle,
  request: Http1Request,
  output: ServerResponse,
  sender: ResponseSender,
  logger: Logger,
): void {
  const closed = closeSignal(output, logger);
  handle(request, closed)
    .then((response) => respond(output, request, response, closed, sender))
    .catch((error: unknown) => {
      logger.error({ err: error }, 'cannot send response');
      output.destroy();
    });
}

/** Aborts when the response has been sent or its connection has closed. */
export function closeSignal(output: ServerResponse, logger: Logger): AbortSignal {
  const closed = new AbortController();
  output.on('close', () => closed.abort(connectionClosed));
  output.on('error', (error) => logger.debug({ err: error }, 'HTTP/1.1 connection failed'));
  return closed.signal;
}

export function respond(
  output: ServerResponse,
  request: ApiRequest,
  response: ApiResponse,
  closed: AbortSignal,
  sender: ResponseSender,
): void {
  const headers = withLengthLast(response.headers) as Record<string, string | string[]>;
  switch (response.kind) {
    case 'bytes':
      output.writeHead(response.status, { ...headers, 'content-length': String(response.body.length) });
      if (request.method === 'HEAD') {
        output.end();
      } else {
        sender.sendBytes(response.body, output);
      }
      return;
    case 'chunks':
      output.writeHead(response.status, headers);
      sender.sendChunks(response, output);
      return;
    case 'stream':
      output.writeHead(response.status, headers);
      // A watch may have no events for a long time, and the client must learn at once that it is established.
      // `flushHeaders` would encode the bytes of the headers as UTF-8.
      output.write('', 'latin1');
      sender.sendStream(response, output, closed);
      return;
    case 'upgrade':
      output.writeHead(400);
      output.end();
  }
}
