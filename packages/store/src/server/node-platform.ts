import { connect, Socket } from 'node:net';
import { type FaultInjector, TlsClient } from '@wherry/daemon';
import type { PeerNetwork } from '../peer/peer-hub.ts';
import { PEER_PROTOCOL } from '../schema/limits.ts';
import { followKeyPair } from '../transport/key-pair.ts';
import { listen, mutualTlsServer, type TlsFiles } from '../transport/listen.ts';
import { listenForClients, listenWithoutTls } from './client-listener.ts';
import { type DataParts, openData } from './open-data.ts';
import type { StorePlatform } from './platform.ts';

export interface NodePlatformParts extends DataParts {
  readonly clientTls: TlsFiles;
  readonly peerTls: TlsFiles;
  /** Common name required in peer certificates. It excludes other certificates from the same CA. */
  readonly peerCommonName: string | undefined;
  readonly faults?: FaultInjector | undefined;
}

const soleMember = { name: 'default', initialCluster: [], initialClusterToken: undefined };

/** Real files and TLS sockets. */
export function nodePlatform(parts: NodePlatformParts): StorePlatform {
  const { clientTls, onFatal } = parts;
  return {
    onFatal,
    openData: (dataDir, flags = soleMember) => openData({ ...flags, dataDir }, parts),
    peers: peerNetwork(parts),
    listenForClients: (address, member) => listenForClients(address, clientTls, member),
  };
}

/** For --unsafe-no-tls: real files, plain sockets for clients, and no peers, which could not be authenticated. */
export function platformWithoutTls(parts: DataParts): StorePlatform {
  return {
    onFatal: parts.onFatal,
    openData: (dataDir, flags = soleMember) => openData({ ...flags, dataDir }, parts),
    peers: {
      connect: () => new Socket().destroy(new Error('a member with --unsafe-no-tls has no peers')),
      listen: async (address) => ({ ...address, close: () => Promise.resolve() }),
    },
    clientScheme: 'http',
    listenForClients: listenWithoutTls,
  };
}

function peerNetwork({ peerTls, peerCommonName: allowedCommonName, logger, faults }: NodePlatformParts): PeerNetwork {
  // It is kept, because reconnecting is on the critical path of a failover.
  const client = followKeyPair(peerTls, (pair) => new TlsClient(pair, { minVersion: 'TLSv1.3' }));
  const protocols = { ALPNProtocols: [PEER_PROTOCOL] };
  return {
    connect(address) {
      try {
        return client()
          .connect({ ...address, socket: faults?.connect(address) ?? connect(address), ...protocols })
          .setNoDelay(true);
      } catch (error) {
        logger.warn({ err: error }, 'failed to create client certificate');
        return new Socket().destroy(error as Error);
      }
    },
    listen(address, accept) {
      const server = mutualTlsServer(
        peerTls,
        protocols,
        (socket, commonName) => {
          if (allowedCommonName !== undefined && commonName !== allowedCommonName) {
            const err = { message: "client certificate authentication failed: it is not a member's" };
            logger.warn({ err, commonName, allowedCommonName }, 'rejected connection on peer endpoint');
            socket.destroy();
            return;
          }
          socket.setNoDelay(true);
          accept(socket, `${socket.remoteAddress}:${socket.remotePort}`);
        },
        (fields) => logger.warn(fields, 'rejected connection on peer endpoint'),
      );
      return listen(server, address);
    },
  };
}
