import type { Server, Socket } from 'node:net';
import { createServer, type TLSSocket, type TlsOptions } from 'node:tls';
import { clientCertificate, closerOf, type LogFields, listenOn, serverOptions } from '@wherry/daemon';
import { ByteWriter, formatHostPort } from '@wherry/formats';
import { beginFrame, endFrame, responses } from '../schema/frames.ts';
import { CLIENT_PROTOCOL } from '../schema/limits.ts';
import { followKeyPair, type KeyPair } from './key-pair.ts';
import { alertFor, handshakeProblem, NO_CERTIFICATE } from './tls-failures.ts';

const ALERT_MS_MAX = 1_000;

/** PEM texts for one side of a mutual TLS connection. */
export interface TlsFiles extends KeyPair {
  /** The CA that must have signed the other side's certificate. */
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

export interface Listener {
  readonly host: string;
  readonly port: number;
  close(): Promise<void>;
}

/** Starts listening. `close` also destroys the open connections. */
export async function listen(
  server: Server,
  { host, port }: { readonly host: string; readonly port: number },
): Promise<Listener> {
  const close = closerOf(server);
  const bound = await listenOn(server, { host, port });
  return { host: bound.address, port: bound.port, close };
}

/**
 * A TLS 1.3 server that closes the connections of clients without a certificate from the CA, before it reads from them.
 * @param refused gets the log fields that say why
 */
export function mutualTlsServer(
  tls: TlsFiles,
  options: TlsOptions,
  accept: (socket: TLSSocket, commonName: string) => void,
  refused: (fields: LogFields) => void,
): Server {
  const optionsOf = (pair: TlsFiles): TlsOptions => ({
    ...serverOptions(pair, [tls.ca]),
    minVersion: 'TLSv1.3',
    ...options,
  });
  const report = ({ remoteAddress: remote, remotePort = 0 }: Socket, message: string, more: LogFields = {}): void =>
    refused({ err: new Error(message), ...more, remote, 'remote-addr': remote && formatHostPort(remote, remotePort) });
  const server = createServer(optionsOf(tls), (socket) => {
    const certificate = clientCertificate(socket, tls.ca);
    if (certificate.kind === 'trusted') return accept(socket, certificate.commonName);
    const certificateError = certificate.kind === 'none' ? NO_CERTIFICATE : certificate.reason;
    const prefix = certificate.kind === 'none' ? '' : 'tls: failed to verify certificate: ';
    report(socket, prefix + certificateError, { certificateError });
    if (socket.alpnProtocol === CLIENT_PROTOCOL) endWithAlert(socket, alertFor(certificateError));
    else socket.destroy();
  });
  server.on('tlsClientError', (error, socket) => report(socket, handshakeProblem(error)));
  const refresh = followKeyPair(tls, (pair) => server.setSecureContext(optionsOf(pair)));
  const [handshake] = server.listeners('connection');
  server.removeAllListeners('connection');
  server.on('connection', (socket: Socket) => {
    try {
      refresh();
    } catch (error) {
      refused({ err: error, remote: socket.remoteAddress });
      socket.destroy();
      return;
    }
    handshake?.call(server, socket);
  });
  return server;
}

/** Node.js cannot send a TLS alert after the handshake, so a client of the framed protocol gets a frame in its place. */
function endWithAlert(socket: TLSSocket, alert: string): void {
  const writer = new ByteWriter();
  const start = beginFrame(writer, responses.alert, 0);
  writer.bytes(Buffer.from(alert));
  endFrame(writer, start);
  socket.on('error', () => socket.destroy());
  // Closing at once, with a request unread, would reset the connection before the client has read the frame.
  AbortSignal.timeout(ALERT_MS_MAX).addEventListener('abort', () => socket.destroy());
  socket.end(writer.finish());
}
