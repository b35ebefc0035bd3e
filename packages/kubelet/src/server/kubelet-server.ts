// The kubelet's HTTPS server on :10250: logs, exec, attach, port-forward, pods, statistics and metrics.
// Upstream: pkg/kubelet/server/server.go.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { Socket } from 'node:net';
import { type Duplex, Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Pod } from '@wherry/api';
import { callerOf } from '@wherry/client';
import {
  closerOf,
  levelOfFailure,
  listenHost,
  listenOn,
  openExtraListeners,
  readPeerCertificates,
  serverOptions,
  type TlsPolicy,
} from '@wherry/daemon';
import { HEADER_BYTES_MAX, hasCode, messageOf } from '@wherry/formats';
import { createWebSocketStream, type WebSocket, WebSocketServer } from 'ws';
import { readySandbox } from '../runtime/plan/runtime-state.ts';
import type { Session } from '../runtime/runtime.ts';
import { ANONYMOUS, authorize, isPodTunnel, urlOf } from './authorize.ts';
import { ChannelSocket } from './channel-socket.ts';
import { channelClient } from './command-channels.ts';
import { serveCommandSpdy } from './command-spdy.ts';
import { serveHostLogs } from './host-logs.ts';
import { HttpError } from './http-error.ts';
import { negotiate, protocolsOf } from './negotiate.ts';
import { findContainer, findPod, runningContainer } from './pod-lookup.ts';
import { type ForwardTarget, portsOf, servePortForward } from './port-forward.ts';
import { type ForwardOptions, servePortForwardSpdy, tunnelledPortForwardProtocol } from './port-forward-spdy.ts';
import { type CommandClient, serveSession, streamsOf } from './remote-command.ts';
import { answer, PLAIN_TEXT, type ServedNode, type Serving, segmentsOf, servedNode, statusOf } from './routes.ts';

/** A certificate and its key, as PEM. */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

export interface KubeletServerOptions extends Serving {
  readonly address: string;
  readonly port: number;
  readonly tls: KeyPair & {
    /** Asked for each request, so a removed CA also stops counting on open connections and in resumed sessions. */
    clientCa(): string;
    readonly policy?: TlsPolicy;
    /**
     * Seconds for which a client can resume its session, from the first `useCertificate` on.
     * @default 300
     */
    readonly sessionTimeout?: number;
  };
  /** Certificates by local address, when one certificate cannot name all addresses. */
  readonly certificates?: ReadonlyMap<string, KeyPair>;
}

/** Maximum size of a client's WebSocket message; kubectl sends at most 32 KiB. */
const MESSAGE_BYTES_MAX = 1 << 20;

const NOT_AUTHENTICATED = 'Unable to authenticate the request due to an error';

const webSocketProtocols = [...protocolsOf('exec', 'websocket'), ...protocolsOf('portForward', 'websocket')];

const dialledAddress = ({ localAddress = '' }: Socket): string => localAddress.replace(/^::ffff:/, '');

export class KubeletServer {
  readonly #options: KubeletServerOptions;
  readonly #server: Server;
  readonly #sockets = new WebSocketServer({
    noServer: true,
    maxPayload: MESSAGE_BYTES_MAX,
    handleProtocols: (offered) => webSocketProtocols.find((name) => offered.has(name)) ?? false,
  });
  /** The server for tunnelled SPDY. ws rejects a subprotocol with a slash, so the header is added by hand. */
  readonly #tunnels = new WebSocketServer({ noServer: true, maxPayload: MESSAGE_BYTES_MAX });
  readonly #close: () => Promise<void>;
  #closeOthers: (() => Promise<unknown>) | undefined;

  constructor(options: KubeletServerOptions) {
    this.#options = options;
    this.#server = createServer(
      // The request line carries the whole command of an exec.
      {
        ...serverOptions(options.tls, [options.tls.clientCa()]),
        ...options.tls.policy,
        maxHeaderSize: HEADER_BYTES_MAX,
      },
      (request, response) => {
        this.#answer(request, response).catch((error: unknown) => this.#fail(response, error));
      },
    );
    this.#server.prependListener('secureConnection', readPeerCertificates);
    this.#close = closerOf(this.#server);
    if (options.certificates !== undefined) {
      this.#selectCertificateByAddress(options.certificates);
    }
    this.#tunnels.on('headers', (headers) => {
      headers.push(`Sec-WebSocket-Protocol: ${tunnelledPortForwardProtocol}`);
    });
    this.#server.on('upgrade', (request, socket, head) => {
      this.#upgrade(request, socket, head).catch((error: unknown) => this.#refuse(socket, error));
    });
  }

  /**
   * A client that dials an IP address sends no SNI, so the certificate is switched just before TLS takes over the
   * connection.
   */
  #selectCertificateByAddress(certificates: ReadonlyMap<string, KeyPair>): void {
    // The ticket keys must stay the same across switches, or TLS sessions could not be resumed.
    const ticketKeys = this.#server.getTicketKeys();
    let inUse: KeyPair | undefined;
    this.#server.prependListener('connection', (socket) => {
      const pair = certificates.get(dialledAddress(socket as Socket));
      if (pair === undefined || pair === inUse) {
        return;
      }
      inUse = pair;
      this.useCertificate(pair);
      this.#server.setTicketKeys(ticketKeys);
    });
  }

  /** @param others additional addresses to listen on, with the same port */
  async listen(others: readonly string[] = []): Promise<void> {
    const { address, port } = this.#options;
    await listenOn(this.#server, { port, host: listenHost(address) }, `${address}:${port}`);
    this.#closeOthers = await openExtraListeners(
      this.#server,
      others.map((host) => ({ host, port })),
    );
  }

  /** Serves with another certificate from the next connection on. */
  useCertificate(pair: KeyPair): void {
    const { clientCa, policy, sessionTimeout } = this.#options.tls;
    this.#server.setSecureContext({ ...serverOptions(pair, [clientCa()]), ...policy, sessionTimeout });
  }

  async close(): Promise<void> {
    await Promise.all([this.#closeOthers?.(), this.#close()]);
  }

  #fail(response: ServerResponse, error: unknown): void {
    const status = statusOf(error);
    if (status === 500) {
      this.#options.logger[levelOfFailure(error)]({ err: error }, 'a request failed');
    }
    if (response.headersSent) {
      response.destroy();
      return;
    }
    response.writeHead(status, { 'content-type': PLAIN_TEXT });
    response.end(messageOf(error));
  }

  /** Rejects an upgrade with an ordinary HTTP response. */
  #refuse(socket: Duplex, error: unknown): void {
    const status = statusOf(error);
    if (status === 500) {
      this.#options.logger[levelOfFailure(error)]({ err: error }, 'an upgrade failed');
    }
    const body = messageOf(error);
    const length = Buffer.byteLength(body);
    socket.end(
      `HTTP/1.1 ${status} ${status}\r\nContent-Type: text/plain\r\nContent-Length: ${length}\r\nConnection: close\r\n\r\n${body}`,
    );
  }

  /** @throws HttpError 401, 403 or 405 */
  async #authorized(request: IncomingMessage): Promise<ServedNode> {
    const { tls, access, logger } = this.#options;
    const served = servedNode(this.#options, dialledAddress(request.socket));
    // Wrong credentials get 401 even where none are needed.
    let fallback = this.#options.allowsAnonymous ? ANONYMOUS : undefined;
    const onRefused = (error: Error): void => {
      fallback = undefined;
      logger.warn({ err: error }, NOT_AUTHENTICATED);
    };
    const authenticating = callerOf(request, { clients: tls.clientCa() }, access, onRefused);
    const caller = await authenticating.catch((error: unknown): undefined => {
      fallback = undefined;
      logger[levelOfFailure(error)]({ err: error }, NOT_AUTHENTICATED);
    });
    await authorize(request, caller ?? fallback, served.nodeName, access, this.#options.disabled);
    return served;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const served = await this.#authorized(request);
    const url = urlOf(request);
    const [kind, ...names] = segmentsOf(url);
    if (kind === 'logs' && names.length > 0 && served.logFolder !== undefined) {
      // The first segment may be percent-encoded, so its length is unknown.
      const path = url.pathname.slice(url.pathname.indexOf('/', 1));
      await serveHostLogs(request, path, served.logFolder, response);
      return;
    }
    const left = new AbortController();
    if (kind === 'containerLogs') {
      response.on('close', () => left.abort());
    }
    const { status, contentType, body } = await answer(url, served, this.#options, left.signal, request.headers.accept);
    response.statusCode = status;
    response.setHeader('content-type', contentType);
    if (typeof body === 'string') {
      response.end(body);
    } else {
      await stream(body, response, left.signal);
    }
  }

  async #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    socket.on('error', (error) => this.#options.logger.debug({ err: error }, 'a client left'));
    const served = await this.#authorized(request);
    const url = urlOf(request);
    const [kind = '', namespace = '', podName = '', ...rest] = segmentsOf(url);
    if (kind !== 'exec' && kind !== 'attach' && kind !== 'portForward') {
      throw new HttpError(404, '404 page not found');
    }
    const { upgrade, protocol } = negotiate(request, kind);
    if (kind === 'portForward') {
      const options = this.#forwardOptions(served, namespace, podName, isPodTunnel(url));
      const serve = (transport: Duplex) => servePortForwardSpdy(transport, options);
      if (upgrade === 'spdy') {
        this.#acceptSpdy(socket, head, protocol, serve);
      } else if (protocol === tunnelledPortForwardProtocol) {
        delete request.headers['sec-websocket-protocol'];
        this.#accept(this.#tunnels, request, socket, head, (client) =>
          this.#serveSpdy(createWebSocketStream(client), serve),
        );
      } else {
        const ports = portsOf(url.searchParams);
        this.#accept(this.#sockets, request, socket, head, (client) =>
          servePortForward(new ChannelSocket(client, protocol), ports, options.target),
        );
      }
      return;
    }
    const streams = streamsOf(url.searchParams);
    // A UID may come between the pod's name and the container's.
    const session = await openSession(served, kind, namespace, podName, rest.at(-1) ?? '', url.searchParams);
    const serve = (client: CommandClient) =>
      serveSession(client, session, streams, kind === 'attach', (error) =>
        this.#options.logger.debug({ err: error }, 'an interactive session had a problem'),
      );
    if (upgrade === 'spdy') {
      this.#acceptSpdy(socket, head, protocol, (transport) =>
        serveCommandSpdy(transport, streams, this.#options.clock, serve),
      );
    } else {
      this.#accept(this.#sockets, request, socket, head, async (client) =>
        serve(await channelClient(new ChannelSocket(client, protocol), protocol, streams)),
      );
    }
  }

  #forwardOptions(served: ServedNode, namespace: string, podName: string, isTunnel: boolean): ForwardOptions {
    const pod = findPod(served.directory, namespace, podName);
    return {
      target: forwardTarget(served, pod, isTunnel),
      pod: { name: podName, uid: pod.metadata?.uid ?? '' },
      clock: this.#options.clock,
      onProblem: (error) => this.#options.logger.debug({ err: error }, 'a forwarded connection had a problem'),
    };
  }

  #acceptSpdy(socket: Duplex, head: Buffer, protocol: string, serve: (transport: Duplex) => Promise<void>): void {
    socket.unshift(head);
    socket.write(
      `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ${protocol}\r\n\r\n`,
    );
    void this.#serveSpdy(socket, serve);
  }

  /** A SPDY connection fails only through its client: by a reset or a protocol error. */
  #serveSpdy(transport: Duplex, serve: (transport: Duplex) => Promise<void>): Promise<void> {
    return serve(transport).catch((error: unknown) => {
      this.#options.logger.debug({ err: error }, 'a SPDY connection broke');
      transport.destroy();
    });
  }

  #accept(
    server: WebSocketServer,
    request: IncomingMessage,
    socket: Duplex,
    head: Buffer,
    serve: (client: WebSocket) => Promise<void>,
  ): void {
    server.handleUpgrade(request, socket, head, (client) => {
      client.on('error', (error) => this.#options.logger.debug({ err: error }, 'a client broke its connection'));
      serve(client).catch((error: unknown) => {
        this.#options.logger[levelOfFailure(error)]({ err: error }, 'a stream failed');
        client.close(1011);
      });
    });
  }
}

async function stream(body: AsyncIterable<Buffer>, response: ServerResponse, left: AbortSignal): Promise<void> {
  // A client that follows a log must learn at once that the request was accepted.
  response.flushHeaders();
  try {
    await pipeline(body instanceof Readable ? body : Readable.from(body), response);
  } catch (error) {
    // A client that disconnects is not an error.
    if (!response.writableEnded && !response.destroyed) {
      response.end();
    }
    if (!left.aborted && !hasCode(error, 'ERR_STREAM_PREMATURE_CLOSE')) {
      throw error;
    }
  }
}

async function openSession(
  { directory, runtime }: ServedNode,
  kind: 'exec' | 'attach',
  namespace: string,
  podName: string,
  name: string,
  query: URLSearchParams,
): Promise<Session> {
  const found = findContainer(directory, namespace, podName, name);
  const { id } = runningContainer(found);
  const { tty, stdin } = streamsOf(query);
  if (kind === 'attach') {
    return runtime.attach(id, { tty: found.spec.tty === true, stdin });
  }
  const command = query.getAll('command');
  if (command.length === 0) {
    throw new HttpError(400, 'query parameter "command" is required');
  }
  return runtime.openExec(id, { command, tty, stdin });
}

/** @param isTunnel leaves out loopback, which pods/proxy, webhooks and APIServices must not reach */
function forwardTarget({ directory, isHollow }: ServedNode, pod: Pod, isTunnel: boolean): ForwardTarget {
  const found = directory.runtimePod(pod.metadata?.uid ?? '');
  const sandbox = found === undefined ? undefined : readySandbox(found);
  if (sandbox === undefined) {
    throw new HttpError(
      400,
      `unable to forward port because pod is not running. Current status=${pod.status?.phase ?? 'Unknown'}`,
    );
  }
  if (isHollow) {
    throw new HttpError(
      400,
      `unable to forward port because pod "${pod.metadata?.name}" is simulated (its node is hollow)`,
    );
  }
  if (pod.spec?.hostNetwork !== true) {
    return { addresses: sandbox.ips ?? [], pid: isTunnel ? undefined : sandbox.pid };
  }
  const nodeAddresses = (pod.status?.podIPs ?? []).map(({ ip }) => ip);
  return { addresses: isTunnel ? nodeAddresses : ['127.0.0.1', '::1'], pid: undefined };
}
