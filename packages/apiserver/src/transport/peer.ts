import type { Socket } from 'node:net';
import { clientCertificate } from '@wherry/daemon';
import type { Peer } from '../request/exchange.ts';

/** CA bundles, as PEM. */
export interface ClientAuthorities {
  readonly clients?: string | undefined;
  readonly frontProxy?: string | undefined;
}

/** The client's address and certificate. */
export function peerOf(socket: Socket, { clients, frontProxy }: ClientAuthorities): Peer {
  return {
    // A dual-stack listener sees IPv4 clients as IPv4-mapped IPv6 addresses.
    address: (socket.remoteAddress ?? '').replace(/^::ffff:/, ''),
    certificate: clientCertificate(socket, clients),
    proxyCertificate: clientCertificate(socket, frontProxy),
  };
}
