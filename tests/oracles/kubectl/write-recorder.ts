// A server that passes reads on to an API server, and only notes the writes, so that two programs see the same objects.
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { ApiAnswer, ApiClient, ApiRequest } from '../apiserver/api-client.ts';

export class WriteRecorder {
  /** By the name of the object. The paths have no query. */
  #writes = new Map<string, ApiRequest>();
  readonly #target: ApiClient;
  readonly #server = createServer((request, response) => {
    this.#serve(request, response).catch((error: Error) => response.destroy(error));
  });

  constructor(target: ApiClient) {
    this.#target = target;
  }

  async listen(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  /** The writes since the last call. */
  take(): ReadonlyMap<string, ApiRequest> {
    const writes = this.#writes;
    this.#writes = new Map();
    return writes;
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { status, headers, body } = await this.#answer(request);
    response.writeHead(status, { 'content-type': headers['content-type'] }).end(body);
  }

  /** A creation is answered with an object that has only its name, and a patch with the stored one. */
  async #answer(request: IncomingMessage): Promise<ApiAnswer> {
    const { method = '', url = '', headers } = request;
    if (method === 'GET') {
      return this.#target.send({ method, path: url, headers: { accept: headers.accept ?? '*/*' } });
    }
    const [path = ''] = url.split('?');
    const body = JSON.parse(await text(request));
    const name = method === 'POST' ? body.metadata.name : path.split('/').at(-1);
    this.#writes.set(name, { method, path, body, headers: { 'content-type': headers['content-type'] ?? '' } });
    if (method !== 'POST') {
      return this.#target.send({ method: 'GET', path });
    }
    const created = { apiVersion: body.apiVersion, kind: body.kind, metadata: { name } };
    return { status: 201, headers, body: Buffer.from(JSON.stringify(created)) };
  }
}
