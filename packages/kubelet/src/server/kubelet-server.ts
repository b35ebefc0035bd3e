// The kubelet's HTTPS server on :10250: logs, exec, attach, port-forward, pods, statistics and metrics.
// Upstream: pkg/kubelet/server/server.go.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Pod } from '@wherry/api';
import type { Access } from '@wherry/client';
import {
  type Clock,
  closerOf,
  type Health,
  type Logger,
  levelOfFailure,
  listenHost,
  listenOn,
  type Metrics,
  openExtraListeners,
  serverOptions,
} from '@wherry/daemon';
import { HEADER_BYTES_MAX, messageOf } from '@wherry/formats';
import { createWebSocketStream, type WebSocket, WebSocketServer } from 'ws';
import type { PodDirectory } from '../pods/pod-directory.ts';
import { readySandbox } from '../runtime/plan/runtime-state.ts';
import { type Runtime, RuntimeError, type Session } from '../runtime/runtime.ts';
import type { NodeStats } from '../stats/node-stats.ts';
import { authorize, urlOf } from './authorize.ts';
import { ChannelSocket } from './channel-socket.ts';
import { channelClient } from './command-channels.ts';
import { serveCommandSpdy } from './command-spdy.ts';
import { serveLogs } from './container-logs.ts';
import { serveHostLogs } from './host-logs.ts';
import { HttpError } from './http-error.ts';
import { negotiate, protocolsOf } from './negotiate.ts';
import { findContainer, findPod, runningContainer, runningPods } from './pod-lookup.ts';
import { type ForwardTarget, portsOf, servePortForward } from './port-forward.ts';
import { type ForwardOptions, servePortForwardSpdy, tunnelledPortForwardProtocol } from './port-forward-spdy.ts';
import { type CommandClient, serveSession, streamsOf } from './remote-command.ts';

/** A node that this server serves. A hollow-nodes process has many. */
export interface ServedNode {
  readonly nodeName: string;
  readonly directory: PodDirectory;
  readonly runtime: Runtime;
  readonly stats: NodeStats;
  /** Upstream's KubeletConfiguration. */
  readonly configuration: object;
  /** The host's log directory; undefined on hollow nodes. */
  readonly logFolder: string | undefined;
  /** Its pods are simulated, so nothing listens on their addresses. */
  readonly isHollow: boolean;
}

/** PEM. */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

export interface KubeletServerOptions {
  readonly address: string;
  readonly port: number;
  readonly tls: KeyPair & {
    readonly clientCa: string;
    /** Seconds for which a client can resume its session, from the first `useCertificate` on. @default 300 */
    readonly sessionTimeout?: number;
  };
  /** Certificates by local address, when one certificate cannot name all addresses. */
  readonly certificates?: ReadonlyMap<string, KeyPair>;
  /** The node that has this address; undefined if none does. */
  readonly servedAt: (localAddress: string) => ServedNode | undefined;
  /** Reviews callers other than the API server and administrators. */
  readonly access: Access;
  readonly health: Health;
  readonly metrics: Metrics;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Maximum size of a client's WebSocket message; kubectl sends at most 32 KiB. */
const messageBytesMax = 1 << 20;

const webSocketProtocols = [...protocolsOf('exec', 'websocket'), ...protocolsOf('portForward', 'websocket')];

const dialledAddress = ({ localAddress = '' }: Socket): string => localAddress.replace(/^::ffff:/, '');

export class KubeletServer {
  readonly #options: KubeletServerOptions;
  readonly #server: Server;
  readonly #sockets = new WebSocketServer({
    noServer: true,
    maxPayload: messageBytesMax,
    handleProtocols: (offered) => webSocketProtocols.find((name) => offered.has(name)) ?? false,
  });
  /** For tunnelled SPDY. ws rejects a subprotocol with a slash in its name, so the header is added by hand. */
  readonly #tunnels = new WebSocketServer({ noServer: true, maxPayload: messageBytesMax });
  readonly #close: () => Promise<void>;
  #closeOthers: (() => Promise<unknown>) | undefined;

  constructor(options: KubeletServerOptions) {
    this.#options = options;
    this.#server = createServer(
      // The request line carries the whole command of an exec.
      { ...serverOptions(options.tls, [options.tls.clientCa]), maxHeaderSize: HEADER_BYTES_MAX },
      (request, response) => {
        this.#answer(request, response).catch((error: unknown) => this.#fail(response, error));
      },
    );
    this.#close = closerOf(this.#server);
    if (options.certificates !== undefined) this.#selectCertificateByAddress(options.certificates);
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
      if (pair === undefined || pair === inUse) return;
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
    const { clientCa, sessionTimeout } = this.#options.tls;
    this.#server.setSecureContext({ ...serverOptions(pair, [clientCa]), sessionTimeout });
  }

  async close(): Promise<void> {
    await Promise.all([this.#closeOthers?.(), this.#close()]);
  }

  #fail(response: ServerResponse, error: unknown): void {
    const status = statusOf(error);
    if (status === 500) this.#options.logger[levelOfFailure(error)]({ err: error }, 'a request failed');
    if (response.headersSent) {
      response.destroy();
      return;
    }
    response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' });
    response.end(messageOf(error));
  }

  /** Rejects an upgrade with an ordinary HTTP response. */
  #refuse(socket: Duplex, error: unknown): void {
    const status = statusOf(error);
    if (status === 500) this.#options.logger[levelOfFailure(error)]({ err: error }, 'an upgrade failed');
    const body = messageOf(error);
    const length = Buffer.byteLength(body);
    socket.end(
      `HTTP/1.1 ${status} ${status}\r\nContent-Type: text/plain\r\nContent-Length: ${length}\r\nConnection: close\r\n\r\n${body}`,
    );
  }

  #servedBy(request: IncomingMessage): ServedNode {
    const address = dialledAddress(request.socket);
    const node = this.#options.servedAt(address);
    if (node === undefined) throw new HttpError(404, `no node has the address ${address}`);
    return node;
  }

  /** @throws HttpError 401 or 403 */
  async #authorized(request: IncomingMessage): Promise<ServedNode> {
    const served = this.#servedBy(request);
    const authorization = await authorize(request, served.nodeName, this.#options.tls.clientCa, this.#options.access);
    if (authorization.kind === 'refused') throw new HttpError(authorization.status, authorization.message);
    return served;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { health, metrics, clock } = this.#options;
    const { directory, runtime, stats, configuration, logFolder } = await this.#authorized(request);
    const url = urlOf(request);
    const [kind = '', ...names] = url.pathname.split('/').slice(1).map(decodeURIComponent);
    if (kind === 'containerLogs') {
      const [namespace = '', pod = '', container = ''] = names;
      await serveLogs(
        { namespace, pod, container, query: url.searchParams, nowMs: clock.now() },
        directory,
        runtime,
        response,
      );
      return;
    }
    if (kind === 'logs' && names.length > 0 && logFolder !== undefined) {
      await serveHostLogs(request, url.pathname.slice('/logs'.length), logFolder, response);
      return;
    }
    if (url.pathname === '/metrics/slis') {
      response.setHeader('content-type', metrics.registry.contentType);
      response.end(health.slis());
      return;
    }
    if (kind === 'metrics' && names.length === 0) {
      response.setHeader('content-type', metrics.registry.contentType);
      response.end((await metrics.registry.metrics()) + (await stats.volumes()));
      return;
    }
    if (kind === 'pods' || kind === 'runningpods') {
      const items = kind === 'pods' ? directory.list() : runningPods(await runtime.list());
      json(response, { kind: 'PodList', apiVersion: 'v1', metadata: {}, items });
      return;
    }
    if (kind === 'configz') {
      json(response, { kubeletconfig: configuration });
      return;
    }
    const statsResponse = await stats.answer(url);
    if (statsResponse !== undefined) {
      response.writeHead(200, { 'content-type': statsResponse.contentType });
      response.end(statsResponse.body);
      return;
    }
    if (kind === 'exec' || kind === 'attach' || kind === 'portForward') {
      throw new HttpError(400, `you must specify at least one supported protocol: ${kind} needs a WebSocket upgrade`);
    }
    const answer = await health.answer(url.pathname, url.searchParams.has('verbose'));
    if (answer === undefined) throw new HttpError(404, '404 page not found');
    response.writeHead(answer.status, { 'content-type': 'text/plain; charset=utf-8' });
    response.end(answer.body);
  }

  async #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    socket.on('error', (error) => this.#options.logger.debug({ err: error }, 'a client left'));
    const served = await this.#authorized(request);
    const url = urlOf(request);
    const [kind = '', namespace = '', podName = '', ...rest] = url.pathname.split('/').slice(1).map(decodeURIComponent);
    if (kind !== 'exec' && kind !== 'attach' && kind !== 'portForward') throw new HttpError(404, '404 page not found');
    const { upgrade, protocol } = negotiate(request, kind);
    if (kind === 'portForward') {
      const options = this.#forwardOptions(served, namespace, podName);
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

  #forwardOptions(served: ServedNode, namespace: string, podName: string): ForwardOptions {
    const pod = findPod(served.directory, namespace, podName);
    return {
      target: forwardTarget(served, pod),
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

function json(response: ServerResponse, value: unknown): void {
  response.writeHead(200, { 'content-type': 'application/json' });
  response.end(JSON.stringify(value));
}

function statusOf(error: unknown): number {
  if (error instanceof HttpError) return error.status;
  if (error instanceof URIError) return 400;
  if (!(error instanceof RuntimeError)) return 500;
  return error.failure === 'not-found' ? 404 : error.failure === 'refused' ? 400 : 500;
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
  if (kind === 'attach') return runtime.attach(id, { tty: found.spec.tty === true, stdin });
  const command = query.getAll('command');
  if (command.length === 0) throw new HttpError(400, 'query parameter "command" is required');
  return runtime.openExec(id, { command, tty, stdin });
}

function forwardTarget({ directory, isHollow }: ServedNode, pod: Pod): ForwardTarget {
  const found = directory.runtimePod(pod.metadata?.uid ?? '');
  const sandbox = found === undefined ? undefined : readySandbox(found);
  if (sandbox === undefined)
    throw new HttpError(
      400,
      `unable to forward port because pod is not running. Current status=${pod.status?.phase ?? 'Unknown'}`,
    );
  if (isHollow)
    throw new HttpError(
      400,
      `unable to forward port because pod "${pod.metadata?.name}" is simulated (its node is hollow)`,
    );
  if (pod.spec?.hostNetwork === true) return { addresses: ['127.0.0.1', '::1'], pid: undefined };
  return { addresses: sandbox.ips ?? [], pid: sandbox.pid };
}
