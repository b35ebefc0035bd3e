import { type ClientHttp2Session, connect } from 'node:http2';
import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { closeOnReset, type FaultInjector, type TlsClient } from '@wherry/daemon';
import type { ProxyDialer } from './proxy.ts';
import { addressOf } from './proxy-rules.ts';
import type { Link, LinkEvents } from './session.ts';
import { connectionError } from './transport.ts';

/** Streams per connection. The API server allows 250. */
export const STREAMS_MAX = 100;
/**
 * Flow-control window of a stream (Go's is twice this). The connection's window is the sum of all stream windows, so an
 * unread stream cannot stall another. It also bounds what a watch receives per event-loop turn of a busy server.
 */
const STREAM_WINDOW_BYTES = 2 << 20;
const CONNECTION_WINDOW_BYTES = STREAMS_MAX * STREAM_WINDOW_BYTES;
/** Node's default of 10 is less than unread streams may buffer, and Node rejects new streams above the limit. */
const SESSION_MEGABYTES_MAX = 2 * (CONNECTION_WINDOW_BYTES >> 20);

export interface SocketLinkOptions {
  /** The server's URL, for example `https://127.0.0.1:6443`. */
  readonly server: string;
  readonly tls: TlsClient;
  readonly proxy?: ProxyDialer | undefined;
  readonly faults?: FaultInjector | undefined;
}

export class Http2Unsupported extends Error {}

/** One HTTP/2 connection of Node.js. */
export class SocketLink implements Link {
  readonly #options: SocketLinkOptions;
  readonly #events: LinkEvents;
  #socket: TLSSocket | undefined;
  #http2: ClientHttp2Session | undefined;
  #isDestroyed = false;

  constructor(options: SocketLinkOptions, events: LinkEvents) {
    this.#options = options;
    this.#events = events;
    this.#dial().catch((error: Error) => events.closed(error));
  }

  get http2(): ClientHttp2Session {
    if (this.#http2 === undefined) {
      throw new Error('The connection is not open yet');
    }
    return this.#http2;
  }

  ping(onAnswer: () => void): void {
    if (this.http2.destroyed) {
      return;
    }
    const answered = (error: Error | null): void => {
      if (error === null) {
        onAnswer();
      }
    };
    // After a GOAWAY, Node sends no PING, although watches stay open. A server acknowledges SETTINGS as well.
    if (this.http2.closed) {
      this.http2.settings({}, answered);
    } else {
      this.http2.ping(answered);
    }
  }

  /** Destroys the socket, because a session waits forever for writes that a broken socket cannot flush. */
  destroy(error: Error): void {
    this.#isDestroyed = true;
    this.#socket?.destroy(error);
  }

  async #dial(): Promise<void> {
    const { server, tls, proxy, faults } = this.#options;
    const target = addressOf(new URL(server));
    const below: Socket | undefined = proxy === undefined ? faults?.connect(target) : await proxy.tunnel(target);
    if (this.#isDestroyed) {
      below?.destroy();
      return;
    }
    const socket = tls.connect({ ...target, socket: below, ALPNProtocols: ['h2', 'http/1.1'] });
    this.#socket = socket;
    socket.setNoDelay(true);
    socket.on('error', (error: Error) => this.#events.closed(error));
    socket.once('connect', () => this.#events.connected());
    socket.once('secureConnect', () => this.#startHttp2(socket));
    if (proxy !== undefined) {
      this.#events.connected();
    }
  }

  #startHttp2(socket: TLSSocket): void {
    const events = this.#events;
    if (socket.alpnProtocol !== 'h2') {
      socket.destroy(new Http2Unsupported('The server does not support HTTP/2'));
      return;
    }
    const http2 = connect(this.#options.server, {
      createConnection: () => socket,
      settings: { enablePush: false, initialWindowSize: STREAM_WINDOW_BYTES },
      maxSessionMemory: SESSION_MEGABYTES_MAX,
    });
    this.#http2 = http2;
    closeOnReset(http2);
    // Each stream receives the error itself; here the session is only taken out of use.
    http2.on('error', (error: Error) => events.closed(error));
    http2.on('goaway', () => events.retired());
    http2.on('close', () =>
      events.closed(connectionError('ECONNRESET', 'The connection was closed during the HTTP/2 handshake')),
    );
    http2.once('remoteSettings', () => {
      http2.setLocalWindowSize(CONNECTION_WINDOW_BYTES);
      events.opened();
    });
  }
}
