import { parseJson } from '@wherry/formats';
import { bodyType } from '../codecs/body.ts';
import { decodeProtobuf } from '../codecs/protobuf/decode.ts';
import type { ApiRequest, Peer } from '../request/exchange.ts';

/** Wraps a request and keeps its body for the audit event. */
export class RecordedRequest implements ApiRequest {
  readonly #request: ApiRequest;
  #body: Buffer | undefined;

  constructor(request: ApiRequest) {
    this.#request = request;
  }

  get method(): string {
    return this.#request.method;
  }
  get path(): string {
    return this.#request.path;
  }
  get query(): string {
    return this.#request.query;
  }
  get peer(): Peer {
    return this.#request.peer;
  }
  header(name: string): string | undefined {
    return this.#request.header(name);
  }
  headers(name: string): readonly string[] {
    return this.#request.headers(name);
  }
  headerNames(): Iterable<string> {
    return this.#request.headerNames();
  }
  async readBody(bytesMax: number): Promise<Buffer> {
    this.#body = await this.#request.readBody(bytesMax);
    return this.#body;
  }
  /** Proxied bodies are not recorded, since they may be unbounded. */
  bodyStream(): AsyncIterable<Uint8Array> {
    return this.#request.bodyStream();
  }

  /** The decoded body; patches and undecodable bodies are returned as text. */
  object(): unknown {
    if (this.#body === undefined || this.#body.length === 0) return undefined;
    try {
      return bodyType(this.header('content-type')) === 'protobuf'
        ? decodeProtobuf(this.#body)
        : parseJson(this.#body.toString('utf8'));
    } catch {
      return this.#body.toString('utf8');
    }
  }
}
