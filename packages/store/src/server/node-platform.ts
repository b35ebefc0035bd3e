import { connect, createServer, Socket } from 'node:net';
import { type FaultInjector, goSockets, nodeProfiles, TlsClient } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import type { PeerNetwork } from '../peer/peer-hub.ts';
import { PEER_PROTOCOL } from '../schema/limits.ts';
import { followKeyPair } from '../transport/key-pair.ts';
import { listen, mutualTlsServer, requireTls, type TlsFiles } from '../transport/listen.ts';
import { listenForClients, listenWithoutTls } from './client-listener.ts';
import { type DataParts, openData } from './open-data.ts';
import type { StorePlatform } from './platform.ts';

export interface NodePlatformParts extends DataParts {
  /** Undefined for a side that has only http:// URLs. */
  readonly clientTls: TlsFiles | undefined;
  readonly peerTls: TlsFiles | undefined;
  /** --allow-unsafe-tls: as in etcd, an http:// URL means no TLS and no authentication. Otherwise it has TLS like any other. */
  readonly allowsPlain?: boolean | undefined;
  /** Common name required in peer certificates. It excludes other certificates from the same CA. */
  readonly peerCommonName: string | undefined;
  readonly faults?: FaultInjector | undefined;
}

const soleMember = { name: 'default', initialCluster: [], initialClusterToken: undefined };

/** Real files and sockets. */
export function nodePlatform(parts: NodePlatformParts): StorePlatform {
  const { clientTls, allowsPlain, onFatal } = parts;
  return {
    onFatal,
    openData: (dataDir, flags = soleMember) => openData({ ...flags, dataDir }, parts),
    profiles: nodeProfiles,
    peers: peerNetwork(parts),
    listenForClients: (address, member) =>
      allowsPlain && address.isPlain
        ? listenWithoutTls(address, member)
        : listenForClients(address, requireTls(clientTls, formatHostPort(address.host, address.port)), member),
  };
}

/** The platform of --unsafe-no-tls has real files, plain client sockets, and no peers, which it cannot authenticate. */
export function platformWithoutTls(parts: DataParts): StorePlatform {
  return {
    onFatal: parts.onFatal,
    openData: (dataDir, flags = soleMember) => openData({ ...flags, dataDir }, parts),
    profiles: nodeProfiles,
    peers: {
      connect: () => new Socket().destroy(new Error('a member with --unsafe-no-tls has no peers')),
      listen: async (address) => ({ ...address, close: () => Promise.resolve() }),
    },
    listenForClients: listenWithoutTls,
  };
}

function peerNetwork(parts: NodePlatformParts): PeerNetwork {
  const { peerTls, peerCommonName: allowedCommonName, allowsPlain, logger, faults } = parts;
  const insecureSkipTlsVerify = peerTls?.isSelfSigned;
  const minVersion = peerTls?.policy?.minVersion ?? 'TLSv1.3';
  // It is kept, because reconnecting is on the critical path of a failover.
  const client = followKeyPair(
    peerTls ?? {},
    (pair) => new TlsClient({ ...pair, insecureSkipTlsVerify }, { minVersion }),
  );
  const protocols = { ALPNProtocols: [PEER_PROTOCOL] };
  return {
    connect(address) {
      if (allowsPlain && address.isPlain) {
        const socket = connect({ ...address, noDelay: true });
        // There is no handshake to wait for.
        return socket.once('connect', () => socket.emit('secureConnect'));
      }
      try {
        return client()
          .connect({
            ...address,
            socket: faults?.connect(address, goSockets.storePeer) ?? connect(address),
            ...protocols,
          })
          .setNoDelay(true);
      } catch (error) {
        logger.warn({ err: error }, 'failed to create client certificate');
        return new Socket().destroy(error as Error);
      }
    },
    listen(address, accept) {
      const serve = (socket: Socket): void =>
        accept(socket.setNoDelay(true), `${socket.remoteAddress}:${socket.remotePort}`);
      if (allowsPlain && address.isPlain) {
        return listen(createServer(serve), address);
      }
      const server = mutualTlsServer(
        requireTls(peerTls, formatHostPort(address.host, address.port)),
        protocols,
        (socket, commonName) => {
          if (allowedCommonName !== undefined && commonName !== allowedCommonName) {
            const err = { message: "client certificate authentication failed: it is not a member's" };
            logger.warn({ err, commonName, allowedCommonName }, 'rejected connection on peer endpoint');
            socket.destroy();
            return;
          }
          serve(socket);
        },
        (fields) => logger.warn(fields, 'rejected connection on peer endpoint'),
      );
      return listen(server, address);
    },
  };
}
