import { connect as connectPlain } from 'node:net';
import type { Duplex } from 'node:stream';
import { type FaultInjector, TlsClient } from '@wherry/daemon';
import { CLIENT_PROTOCOL, GRPC_PROTOCOL } from '../schema/limits.ts';

export interface Dialed {
  readonly stream: Duplex;
  /** The negotiated protocol. */
  readonly protocol: 'frames' | 'grpc';
}

/** Opens a connection to an endpoint; rejects on failure or abort. Tests inject their own. */
export type StoreConnector = (endpoint: string, signal: AbortSignal) => Promise<Dialed>;

/** PEM texts. */
export interface StoreTls {
  /** The CA of server certificates; Node's default CAs if absent. */
  readonly ca?: string;
  /** A client certificate signed by the store's CA, and its key. */
  readonly cert?: string;
  readonly key?: string;
}

const DEFAULT_PORT = 2379;

/**
 * Connects to `https://host:port`, or `http://` for an etcd without TLS. ALPN offers both protocols: this store picks
 * the cheaper framed one, and etcd picks gRPC.
 */
export function networkConnector(tls: StoreTls, faults?: FaultInjector): StoreConnector {
  const client = new TlsClient(tls);
  return (endpoint, signal) =>
    new Promise((resolve, reject) => {
      const { hostname, port, protocol } = new URL(endpoint);
      const isSecure = protocol === 'https:';
      const host = hostname.replace(/^\[|\]$/g, '');
      const address = { host, port: port === '' ? DEFAULT_PORT : Number(port) };
      const socket = isSecure
        ? client.connect({
            ...address,
            socket: faults?.connect(address),
            ALPNProtocols: [CLIENT_PROTOCOL, GRPC_PROTOCOL],
          })
        : connectPlain(address);
      const abort = () => socket.destroy(signal.reason instanceof Error ? signal.reason : undefined);
      const failed = (error: Error) =>
        reject(new Error(`Cannot connect to ${endpoint}: ${error.message}`, { cause: error }));
      signal.addEventListener('abort', abort, { once: true });
      socket.once('error', failed);
      socket.once('close', () => reject(new Error(`Cannot connect to ${endpoint}: connection closed`)));
      socket.once(isSecure ? 'secureConnect' : 'connect', () => {
        signal.removeEventListener('abort', abort);
        socket.off('error', failed);
        socket.setNoDelay(true);
        socket.setKeepAlive(true, 30_000);
        const isFramed = 'alpnProtocol' in socket && socket.alpnProtocol === CLIENT_PROTOCOL;
        resolve({ stream: socket, protocol: isFramed ? 'frames' : 'grpc' });
      });
    });
}
