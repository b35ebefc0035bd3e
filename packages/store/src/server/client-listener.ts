import { createServer as createHttpServer, type Server as HttpServer } from 'node:http';
import { createServer, type Socket } from 'node:net';
import { closerOf, type LogFields, listenHost, listenOn } from '@wherry/daemon';
import { serveGrpc } from '../etcd/server/grpc-server.ts';
import { type Address, addressOf } from '../replica/identity.ts';
import { CLIENT_PROTOCOL, GRPC_PROTOCOL } from '../schema/limits.ts';
import type { Page, Pages } from '../service/page.ts';
import { type ClientListener, listen, mutualTlsServer, requireTls, type TlsFiles } from '../transport/listen.ts';
import type { RunningMember } from './platform.ts';
import type { StoreServer } from './store-server.ts';

/** Connections served at once. */
const CONNECTIONS_MAX = 4096;
const HANDSHAKE_MS_MAX = 10_000;

const REJECTED = 'rejected connection on client endpoint';
const HTTP1_PROTOCOL = 'http/1.1';
/** How the connection preface of HTTP/2 begins. */
const HTTP2_START = 'PRI ';
const NEEDS_HTTP2: Page = {
  status: 405,
  type: 'text/plain; charset=utf-8',
  body: "This port speaks etcd's gRPC API, which needs HTTP/2\n",
};

/**
 * Opens the client port. ALPN selects the framed protocol, gRPC or HTTP/1.1. All of them require TLS and, unless `tls.isOpen`,
 * a client certificate from the store's CA.
 */
export function listenForClients(address: Address, tls: TlsFiles, parts: RunningMember): Promise<ClientListener> {
  const pages = pagesServer(parts.grpc.pages);
  const server = mutualTlsServer(
    tls,
    {
      ALPNProtocols: [CLIENT_PROTOCOL, GRPC_PROTOCOL, HTTP1_PROTOCOL],
      handshakeTimeout: HANDSHAKE_MS_MAX,
    },
    (socket) => {
      socket.setNoDelay(true);
      socket.setKeepAlive(true, 30_000);
      if (socket.alpnProtocol === GRPC_PROTOCOL) {
        parts.admit(socket, () => serveGrpc(socket, parts.grpc));
      } else if (socket.alpnProtocol === CLIENT_PROTOCOL) {
        parts.serveFrames(socket);
      } else {
        pages.emit('connection', socket);
      }
    },
    (fields) => parts.grpc.logger.warn(fields, REJECTED),
  );
  server.maxConnections = CONNECTIONS_MAX;
  return listen(server, address);
}

/** Opens a client port without TLS, as etcd does for an http:// URL: the first bytes select gRPC or HTTP/1.1. */
export function listenWithoutTls(address: Address, parts: RunningMember): Promise<ClientListener> {
  const pages = pagesServer(parts.grpc.pages);
  const server = createServer({ noDelay: true }, (socket) => {
    socket.on('error', (error) => parts.grpc.logger.debug({ err: error }, 'client connection failed'));
    peek(socket, HTTP2_START.length, (start) => {
      if (start === HTTP2_START) {
        parts.admit(socket, () => serveGrpc(socket, parts.grpc));
      } else {
        pages.emit('connection', socket);
      }
    });
  });
  server.maxConnections = CONNECTIONS_MAX;
  return listen(server, address);
}

/** Opens one of --listen-metrics-urls. An https:// URL needs a client certificate, as the client port does. */
export async function listenForMetrics(
  url: string,
  tls: TlsFiles | undefined,
  { grpc, metricsPages }: StoreServer,
): Promise<() => Promise<void>> {
  const pages = pagesServer(metricsPages);
  const { host, port, isPlain } = addressOf(url);
  const refused = (fields: LogFields): void => grpc.logger.warn(fields, REJECTED);
  const accept = (socket: Socket): boolean => pages.emit('connection', socket);
  const server = isPlain ? pages : mutualTlsServer(requireTls(tls, url), {}, accept, refused);
  server.maxConnections = CONNECTIONS_MAX;
  const close = closerOf(server);
  await listenOn(server, { host: listenHost(host), port }, url);
  return close;
}

/** Shows `then` the first bytes of a connection, and leaves them unread. A client that sends none is dropped. */
function peek(socket: Socket, sizeBytes: number, then: (start: string) => void): void {
  const drop = (): Socket => socket.destroy();
  const read = (): void => {
    const start: Buffer | null = socket.read(sizeBytes);
    if (start === null) {
      return;
    }
    socket.off('readable', read);
    socket.off('timeout', drop);
    socket.setTimeout(0);
    socket.unshift(start);
    then(start.toString('latin1'));
  };
  socket.on('readable', read);
  socket.setTimeout(HANDSHAKE_MS_MAX, drop);
}

/** Serves clients that negotiate HTTP/1.1 or nothing. */
function pagesServer(pages: Pages): HttpServer {
  return createHttpServer((request, response) => {
    const isGet = request.method === 'GET' || request.method === 'HEAD';
    const page = isGet ? pages(request.url ?? '/') : Promise.resolve(NEEDS_HTTP2);
    page.then(
      ({ status, type, headers, body }) => {
        // Close the connection instead of reading an unwanted request body.
        response.writeHead(status, { ...headers, 'content-type': type, ...(isGet ? {} : { connection: 'close' }) });
        response.end(body);
      },
      (error: Error) => response.destroy(error),
    );
  });
}
