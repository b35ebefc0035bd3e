import type { AddressInfo } from 'node:net';
import type { Server, TLSSocket } from 'node:tls';

/** PEM texts for one side of a mutual TLS connection. */
export interface TlsFiles {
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
export function listen(
  server: Server,
  address: { readonly host: string; readonly port: number },
  sockets: ReadonlySet<TLSSocket>,
): Promise<Listener> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(address.port, address.host, () => {
      server.off('error', reject);
      const { address: host, port } = server.address() as AddressInfo;
      const close = () =>
        new Promise<void>((closed) => {
          server.close(() => closed());
          for (const socket of sockets) socket.destroy();
        });
      resolve({ host, port, close });
    });
  });
}
