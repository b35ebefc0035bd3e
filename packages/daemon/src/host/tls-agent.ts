import type { ClientRequestArgs } from 'node:http';
import { Agent, type AgentOptions } from 'node:https';
import type { TLSSocket } from 'node:tls';
import type { TlsClient } from './verify-server.ts';

/** An agent for node:https whose connections a `TlsClient` verifies. */
export class TlsAgent extends Agent {
  readonly #tls: TlsClient;

  constructor(tls: TlsClient, options: AgentOptions = {}) {
    super({ ...options, ...tls.options });
    this.#tls = tls;
  }

  override createConnection(options: ClientRequestArgs): TLSSocket {
    return this.#tls.verify(super.createConnection(options) as TLSSocket, options.host ?? '');
  }
}
