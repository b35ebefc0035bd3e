import type { IncomingMessage, ServerResponse } from 'node:http';
import type { TLSSocket } from 'node:tls';
import type { Logger } from '@wherry/daemon';
import type { ApiRequest, ApiResponse, Handle, Peer } from '../request/exchange.ts';
import { peerOf } from './peer.ts';
import { bodyTooLarge, connectionClosed, type LongAnswers, readWhole } from './streams.ts';

/** A request of HTTP/1.1. */
export class Http1Request implements ApiRequest {
  readonly method: string;
  readonly path: string;
  readonly query: string;
  readonly peer: Peer;
  readonly #message: IncomingMessage;

  constructor(message: IncomingMessage) {
    const target = message.url ?? '/';
    const mark = target.indexOf('?');
    this.method = message.method ?? 'GET';
    this.path = mark === -1 ? target : target.slice(0, mark);
    this.query = mark === -1 ? '' : target.slice(mark + 1);
    this.peer = peerOf(message.socket as TLSSocket);
    this.#message = message;
  }

  header(name: string): string | undefined {
    const value = this.#message.headers[name];
    return Array.isArray(value) ? value.join(', ') : value;
  }

  headers(name: string): readonly string[] {
    return this.#message.headersDistinct[name] ?? [];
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
  message: IncomingMessage,
  output: ServerResponse,
  long: LongAnswers,
  logger: Logger,
): void {
  const gone = new AbortController();
  output.on('close', () => gone.abort(connectionClosed));
  output.on('error', (error) => logger.debug({ err: error }, 'HTTP/1.1 connection failed'));
  const request = new Http1Request(message);
  handle(request, gone.signal)
    .then((response) => respond(output, request, response, gone.signal, long))
    .catch((error: unknown) => {
      logger.error({ err: error }, 'request could not be answered');
      output.destroy();
    });
}

function respond(
  output: ServerResponse,
  request: ApiRequest,
  response: ApiResponse,
  gone: AbortSignal,
  long: LongAnswers,
): void {
  const headers = response.headers as Record<string, string | string[]>;
  switch (response.kind) {
    case 'bytes':
      output.writeHead(response.status, { ...headers, 'content-length': String(response.body.length) });
      if (request.method === 'HEAD') output.end();
      else long.sendBytes(response.body, output);
      return;
    case 'chunks':
      output.writeHead(response.status, headers);
      long.sendChunks(response, output);
      return;
    case 'stream':
      output.writeHead(response.status, headers);
      // A watch may have nothing to say for long; the client must know at once that it stands.
      output.flushHeaders();
      long.sendStream(response, output, gone);
      return;
    case 'upgrade':
      output.writeHead(400);
      output.end();
  }
}
