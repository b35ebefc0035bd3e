import { Agent, type ClientRequestArgs } from 'node:http';
import type { Duplex } from 'node:stream';
import { TlsAgent, TlsClient } from '@wherry/daemon';
import { ProxyDialer } from './proxy.ts';
import { addressOf } from './proxy-rules.ts';
import { CONNECT_TIMEOUT_MS } from './transport.ts';
import type { ServerConnection } from './undici-transport.ts';

/** An agent for requests that a `Transport` cannot make, such as upgrades. It connects as a transport would. */
export function httpAgent(connection: ServerConnection): Agent {
  const { server, proxyUrl } = connection;
  if (proxyUrl !== undefined) {
    return new TunnelAgent(connection, proxyUrl);
  }
  return server.startsWith('https:') ? new TlsAgent(new TlsClient(connection)) : new Agent();
}

class TunnelAgent extends Agent {
  readonly #server: URL;
  readonly #tls: TlsClient;
  readonly #proxy: ProxyDialer;

  constructor(connection: ServerConnection, proxyUrl: string) {
    const server = new URL(connection.server);
    super({ protocol: server.protocol, defaultPort: server.protocol === 'https:' ? 443 : 80 });
    this.#server = server;
    this.#tls = new TlsClient(connection);
    this.#proxy = new ProxyDialer(proxyUrl, { tls: this.#tls, timeoutMs: CONNECT_TIMEOUT_MS });
  }

  override createConnection(_: ClientRequestArgs, done: (error: Error | null, socket: Duplex) => void): undefined {
    const target = addressOf(this.#server);
    this.#proxy.tunnel(target).then(
      (socket) => done(null, this.#server.protocol === 'https:' ? this.#tls.connect({ ...target, socket }) : socket),
      // Node.js reads no socket after an error.
      done as (error: Error) => void,
    );
  }
}
