import type { Server, Socket } from 'node:net';
import { createServer, type TLSSocket, type TlsOptions } from 'node:tls';
import {
  clientCertificate,
  closerOf,
  handshakeProblem,
  type LogFields,
  listenOn,
  serverOptions,
  type TlsAlert,
  TlsAlerts,
} from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import { followKeyPair, type KeyPair } from './key-pair.ts';

const NO_CERTIFICATE = "tls: client didn't provide a certificate";

/** PEM texts for one side of a mutual TLS connection. */
export interface TlsFiles extends KeyPair {
  /** The CA that must have signed the other side's certificate. */
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  /** The server asks for no certificate. */
  readonly isOpen?: boolean;
  /** The own certificate was generated, so the client does not verify the server's. */
  readonly isSelfSigned?: boolean;
  /** By default only TLS 1.3 is served. */
  readonly policy?: Pick<TlsOptions, 'minVersion' | 'maxVersion' | 'ciphers'>;
}

/** @throws Error with etcd's message if there are none */
export function requireTls(tls: TlsFiles | undefined, address: string): TlsFiles {
  if (tls === undefined) {
    throw new Error(`cannot listen on TLS for ${address}: KeyFile and CertFile are not presented`);
  }
  return tls;
}

export interface Listener {
  readonly host: string;
  readonly port: number;
  close(): Promise<void>;
}

export interface ClientListener extends Listener {
  /** Refuses new connections, and leaves the open ones. */
  stopAccepting(): void;
}

/** Starts listening. `close` also destroys the open connections. */
export async function listen(
  server: Server,
  { host, port }: { readonly host: string; readonly port: number },
): Promise<ClientListener> {
  const close = closerOf(server);
  const bound = await listenOn(server, { host, port });
  return { host: bound.address, port: bound.port, stopAccepting: () => server.close(), close };
}

/**
 * A TLS server that closes the connections of clients without a certificate from the CA, before it reads from them.
 * @param refused gets the log fields that say why
 */
export function mutualTlsServer(
  tls: TlsFiles,
  options: TlsOptions,
  accept: (socket: TLSSocket, commonName: string) => void,
  refused: (fields: LogFields) => void,
): Server {
  const optionsOf = (pair: TlsFiles): TlsOptions => ({
    ...serverOptions(pair),
    requestCert: !tls.isOpen,
    minVersion: 'TLSv1.3',
    ...tls.policy,
    ...options,
  });
  const report = ({ remoteAddress: remote, remotePort = 0 }: Socket, message: string, more: LogFields = {}): void =>
    refused({ err: new Error(message), ...more, remote, 'remote-addr': remote && formatHostPort(remote, remotePort) });
  const alerts = new TlsAlerts('server');
  const server = createServer(optionsOf(tls), (socket) => {
    if (tls.isOpen) {
      return accept(socket, '');
    }
    const certificate = clientCertificate(socket, tls.ca);
    if (certificate.kind === 'trusted') {
      return accept(socket, certificate.commonName);
    }
    const certificateError = certificate.kind === 'none' ? NO_CERTIFICATE : certificate.reason;
    const prefix = certificate.kind === 'none' ? '' : 'tls: failed to verify certificate: ';
    report(socket, prefix + certificateError, { certificateError });
    alerts.send(alertFor(certificateError), socket);
    socket.destroy();
  });
  server.on('keylog', (line, socket) => alerts.noteKey(line, socket));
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

/** What the client of a Go server is told when its certificate has this problem. */
function alertFor(problem: string): TlsAlert {
  if (problem === NO_CERTIFICATE) {
    return 'certificateRequired';
  }
  if (problem.includes('unknown authority')) {
    return 'unknownCa';
  }
  return problem.includes('has expired') ? 'certificateExpired' : 'badCertificate';
}
