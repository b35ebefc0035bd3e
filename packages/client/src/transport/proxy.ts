// Connections through a proxy: by HTTP's CONNECT (RFC 9110, section 9.3.6), or by SOCKS5.
// Upstream: dialConn in Go's net/http/transport.go.
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { connect, type Socket } from 'node:net';
import { unescape as percentDecoded } from 'node:querystring';
import type { FaultInjector, TlsClient } from '@wherry/daemon';
import { formatHostPort, messageOf } from '@wherry/formats';
import { type Address, addressOf } from './proxy-rules.ts';
import type { Credentials } from './socks.ts';
import { connectionError } from './transport.ts';

interface ProxyOptions {
  /** As in Go, a proxy with TLS is verified by the same settings as the server. */
  readonly tls: TlsClient;
  readonly faults?: FaultInjector | undefined;
  /** The timeout covers connecting to the proxy and its answer. */
  readonly timeoutMs: number;
}

export class ProxyDialer {
  readonly #url: URL;
  readonly #options: ProxyOptions;
  readonly #credentials: Credentials | undefined;
  /** An HTTP proxy takes the requests to a server without TLS as they are, with the whole URL as their target. */
  readonly isHttp: boolean;

  constructor(url: string, options: ProxyOptions) {
    this.#url = new URL(url);
    this.#options = options;
    const { protocol, username, password } = this.#url;
    this.isHttp = !protocol.startsWith('socks5');
    const hasCredentials = username !== '' || password !== '';
    this.#credentials = hasCredentials
      ? { user: percentDecoded(username), password: percentDecoded(password) }
      : undefined;
  }

  /** The headers for each request that the proxy itself reads. */
  get headers(): Readonly<Record<string, string>> {
    if (this.#credentials === undefined) {
      return {};
    }
    const { user, password } = this.#credentials;
    return { 'proxy-authorization': `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}` };
  }

  /** A connection to the proxy itself. */
  open(): Promise<Socket> {
    return this.#dial(() => Promise.resolve());
  }

  /** A connection whose bytes the proxy passes to the target. The proxy resolves the target's name. */
  async tunnel(target: Address): Promise<Socket> {
    if (this.isHttp) {
      return this.#dial((socket) => this.#httpConnect(socket, target));
    }
    // Loaded on demand, since few clients have such a proxy.
    const { socksConnect } = await import('./socks.ts');
    const route = { proxy: addressOf(this.#url), target, timeoutMs: this.#options.timeoutMs };
    return this.#dial((socket) => socksConnect(socket, route, this.#credentials));
  }

  async #dial(negotiate: (socket: Socket) => Promise<void>): Promise<Socket> {
    const { tls, faults, timeoutMs } = this.#options;
    const address = addressOf(this.#url);
    const plain = faults?.connect(address) ?? connect({ ...address, noDelay: true, keepAlive: true });
    const isTls = this.#url.protocol === 'https:';
    const socket = isTls ? tls.connect({ ...address, socket: plain }) : plain;
    const failed = Promise.withResolvers<never>();
    const timeOut = (): void => failed.reject(connectionError('ETIMEDOUT', `No answer in ${timeoutMs} ms`));
    socket.on('error', failed.reject).setTimeout(timeoutMs, timeOut);
    try {
      const connected = once(socket, isTls ? 'secureConnect' : 'connect');
      await Promise.race([failed.promise, connected.then(() => negotiate(socket))]);
      return socket.setTimeout(0).off('timeout', timeOut);
    } catch (cause) {
      socket.destroy();
      const error = new Error(`proxyconnect tcp ${formatHostPort(address.host, address.port)}: ${messageOf(cause)}`);
      // Callers tell by the code whether the failure may pass.
      throw Object.assign(error, { code: (cause as NodeJS.ErrnoException).code });
    }
  }

  async #httpConnect(socket: Socket, { host, port }: Address): Promise<void> {
    const path = formatHostPort(host, port);
    const headers = { host: path, connection: 'keep-alive', ...this.headers };
    const sent = request({ method: 'CONNECT', path, headers, createConnection: () => socket }).end();
    const [response, , head] = (await once(sent, 'connect')) as [IncomingMessage, Socket, Buffer];
    if (response.statusCode !== 200) {
      throw new Error(`${response.statusCode} ${response.statusMessage}`);
    }
    if (head.length > 0) {
      socket.unshift(head);
    }
  }
}
