// The HTTPS server.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { type Authorities, callerOf } from '@wherry/client';
import { closerOf, listenOn, readPeerCertificates, serverOptions } from '@wherry/daemon';
import { HEADER_BYTES_MAX } from '@wherry/formats';
import { respond, type Serving } from './routes.ts';

export interface MetricsServerOptions extends Serving {
  readonly host: string;
  readonly port: number;
  /** The certificate and the key are PEM texts. */
  readonly tls: { readonly cert: string; readonly key: string };
  readonly authorities: Authorities;
}

export class MetricsServer {
  readonly #options: MetricsServerOptions;
  readonly #server: Server;
  readonly close: () => Promise<void>;
  #authorities: Authorities;

  constructor(options: MetricsServerOptions) {
    this.#options = options;
    this.#authorities = options.authorities;
    this.#server = createServer(
      { ...serverOptions(options.tls), requestCert: true, maxHeaderSize: HEADER_BYTES_MAX },
      (request, response) => {
        void this.#answer(request, response);
      },
    );
    this.#server.prependListener('secureConnection', readPeerCertificates);
    this.close = closerOf(this.#server);
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** Replaces the trusted CAs. */
  trust(authorities: Authorities): void {
    this.#authorities = authorities;
  }

  async listen(): Promise<void> {
    await listenOn(this.#server, { host: this.#options.host, port: this.#options.port });
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = 'GET', url = '/', headers } = request;
    const caller = () => callerOf(request, this.#authorities, this.#options.access);
    const { status, contentType, body } = await respond({ method, url, accept: headers.accept, caller }, this.#options);
    response.writeHead(status, { 'content-type': contentType }).end(body);
  }
}
