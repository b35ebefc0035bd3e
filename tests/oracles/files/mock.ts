import { readFileSync } from 'node:fs';
import { createSecureServer, type Http2ServerRequest } from 'node:http2';
import type { AddressInfo, Socket } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';

export interface Call {
  readonly path: string;
  /** Who the caller said it is: its certificate's name, its Authorization header, and whom it impersonates. */
  readonly credentials: string;
  readonly body: string;
}

/** A JSON body, or a status code. Undefined stands for 404. */
export type Answer = (call: Call) => object | number | undefined;

export interface Mock extends Disposable {
  readonly url: string;
  readonly calls: Call[];
  /** Whether a client has left without a request, as one does that does not trust the certificate. */
  readonly wasLeft: () => boolean;
  /** Forgets the calls so far, and the clients that have left. */
  forget(): void;
  /** Closes the open connections. */
  disconnect(): void;
}

/** An HTTPS server on loopback, in the role of a webhook, an issuer, an extender or an API server. */
export function startMock(pkiFolder: string, answer: Answer): Promise<Mock> {
  const read = (name: string) => readFileSync(join(pkiFolder, name), 'utf8');
  return startMockWith({ cert: read('apiserver.crt'), key: read('apiserver.key') }, answer);
}

export async function startMockWith(pair: { cert: string; key: string }, answer: Answer): Promise<Mock> {
  const tls = { ...pair, requestCert: true, rejectUnauthorized: false };
  const calls: Call[] = [];
  /** The open connections, and those of them that have had no request, by the client's port. */
  const sockets = new Map<number | undefined, Socket>();
  const unused = new Set<number | undefined>();
  let wasLeft = false;
  const server = createSecureServer({ ...tls, allowHTTP1: true }, async (request, response) => {
    const port = request.socket.remotePort;
    unused.delete(port);
    const socket = sockets.get(port);
    if (socket === undefined) {
      return;
    }
    const credentials = credentialsOf(request);
    // A daemon may be killed while it sends.
    const body = await text(request).catch(() => undefined);
    if (body === undefined || socket.destroyed) {
      return;
    }
    const call = { path: request.url?.split('?')[0] ?? '', credentials, body };
    calls.push(call);
    const result = answer(call) ?? 404;
    response.writeHead(typeof result === 'number' ? result : 200, { 'content-type': 'application/json' });
    response.end(typeof result === 'number' ? '' : JSON.stringify(result));
  });
  // Without an idle timeout, which could close a connection just as it is reused after a stall.
  Object.assign(server, { keepAliveTimeout: 0 });
  server.on('connection', (socket: Socket) => {
    const port = socket.remotePort;
    sockets.set(port, socket);
    unused.add(port);
    socket.on('close', () => {
      sockets.delete(port);
      if (unused.delete(port) && calls.length === 0) {
        wasLeft = true;
      }
    });
  });
  const disconnect = (): void => {
    for (const socket of sockets.values()) {
      socket.destroy();
    }
    sockets.clear();
    unused.clear();
  };
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
    calls,
    wasLeft: () => wasLeft,
    forget() {
      calls.length = 0;
      wasLeft = false;
    },
    disconnect,
    [Symbol.dispose]() {
      server.close();
      disconnect();
    },
  };
}

function credentialsOf({ socket, headers }: Http2ServerRequest): string {
  const name = (socket as TLSSocket).getPeerCertificate()?.subject?.CN;
  const impersonated = [headers['impersonate-user'], headers['impersonate-group']].filter(Boolean).join(' in ');
  return [name, headers.authorization, impersonated && `as ${impersonated}`].filter(Boolean).join(', ') || 'none';
}
