import { silentLogger } from '@wherry/daemon';
import { stallFreeClock, testAuthority } from '@wherry/daemon/testing';
import { HttpServer, type ServerOptions } from '../transport/server.ts';

export interface TlsServer {
  readonly server: HttpServer;
  /** For `tls.connect`. */
  readonly tls: { readonly host: string; readonly port: number; readonly ca: string };
}

/** Serves `handle` on a free port of loopback, with a new certificate. */
export async function startTlsServer(
  options: Pick<ServerOptions, 'handle'> & Partial<Pick<ServerOptions, 'clock' | 'logger'>>,
): Promise<TlsServer> {
  const host = '127.0.0.1';
  const authority = await testAuthority();
  const { cert, key } = await authority.issue('apiserver');
  const server = await HttpServer.listen({
    host,
    port: 0,
    certificate: cert,
    key,
    authorities: {},
    clock: stallFreeClock,
    logger: silentLogger,
    onHandshakeError: () => undefined,
    ...options,
  });
  return { server, tls: { host, port: server.address.port, ca: authority.cert } };
}
