import { connect as connectPlain } from 'node:net';
import type { Duplex } from 'node:stream';
import { type FaultInjector, goSockets, TlsClient } from '@wherry/daemon';
import { hasCode, hostWithoutBrackets } from '@wherry/formats';
import { EtcdConnection } from '../etcd/client/etcd-connection.ts';
import { CLIENT_PROTOCOL, GRPC_PROTOCOL } from '../schema/limits.ts';
import type { ByteStream } from '../transport/byte-stream.ts';
import { followKeyPair, type KeyPair } from '../transport/key-pair.ts';

/** A connection and its negotiated protocol. The connector brings the gRPC client, which needs Node's HTTP/2. */
export type Dialed =
  | { readonly protocol: 'frames'; readonly stream: ByteStream }
  | { readonly protocol: 'grpc'; readonly stream: Duplex; readonly Connection: typeof EtcdConnection };

/** Opens connections to members. Tests and the simulation pass their own. */
export interface StoreConnector {
  /** Opens a connection to an endpoint; rejects on failure or abort. */
  (endpoint: string, signal: AbortSignal): Promise<Dialed>;
  /** Whether the endpoint's kernel answers before the signal aborts. It does even if the member is paused or dead. */
  probeHost?: (endpoint: string, signal: AbortSignal) => Promise<boolean>;
}

/** The certificates and the key are PEM texts. */
export interface StoreTls extends KeyPair {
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
  const client = followKeyPair(tls, (pair) => new TlsClient(pair));
  const connect: StoreConnector = (endpoint, signal) =>
    new Promise((resolve, reject) => {
      const isSecure = new URL(endpoint).protocol === 'https:';
      const address = addressOf(endpoint);
      const socket = isSecure
        ? client().connect({
            ...address,
            socket: faults?.connect(address, goSockets.storeClient) ?? connectPlain(address),
            ALPNProtocols: [CLIENT_PROTOCOL, GRPC_PROTOCOL],
          })
        : connectPlain(address);
      const abort = () => socket.destroy(signal.reason instanceof Error ? signal.reason : undefined);
      const failed = (error: Error) =>
        reject(new Error(`Cannot connect to ${endpoint}: ${error.message}`, { cause: error }));
      signal.addEventListener('abort', abort, { once: true });
      // A TLS socket reports the error of the socket below it, and then that of an abort too.
      socket.on('error', failed);
      socket.once('close', () => reject(new Error(`Cannot connect to ${endpoint}: connection closed`)));
      socket.once(isSecure ? 'secureConnect' : 'connect', () => {
        signal.removeEventListener('abort', abort);
        socket.off('error', failed);
        socket.setNoDelay(true);
        socket.setKeepAlive(true, 30_000);
        const isFramed = 'alpnProtocol' in socket && socket.alpnProtocol === CLIENT_PROTOCOL;
        resolve(
          isFramed
            ? { protocol: 'frames', stream: socket }
            : { protocol: 'grpc', stream: socket, Connection: EtcdConnection },
        );
      });
    });
  connect.probeHost = (endpoint, signal) => probeHost(addressOf(endpoint), faults, signal);
  return connect;
}

interface Address {
  readonly host: string;
  readonly port: number;
}

function addressOf(endpoint: string): Address {
  const { hostname, port } = new URL(endpoint);
  return { host: hostWithoutBrackets(hostname), port: port === '' ? DEFAULT_PORT : Number(port) };
}

/** Opens a TCP connection and closes it again. A refusal is an answer too. */
async function probeHost(address: Address, faults: FaultInjector | undefined, signal: AbortSignal): Promise<boolean> {
  if (faults?.registry.isCut(`${address.host}:${address.port}`) === true) {
    return false;
  }
  return new Promise((resolve) => {
    const socket = connectPlain({ ...address, signal });
    socket.once('error', (error) => resolve(hasCode(error, 'ECONNREFUSED')));
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
  });
}
