import { join } from 'node:path';
import { type FaultInjector, type Logger, TlsClient } from '@wherry/daemon';
import type { PeerNetwork } from '../peer/peer-hub.ts';
import { PEER_PROTOCOL } from '../schema/limits.ts';
import { listen, mutualTlsServer, type TlsFiles } from '../transport/listen.ts';
import { lockDirectory } from '../wal/data-lock.ts';
import { openRealDisk } from '../wal/real-disk.ts';
import { RealSlabFiles } from '../wal/slab-files.ts';
import { listenForClients } from './client-listener.ts';
import type { MemberData, StorePlatform } from './platform.ts';

export interface NodePlatformParts extends Pick<StorePlatform, 'onFatal'> {
  readonly clientTls: TlsFiles;
  readonly peerTls: TlsFiles;
  /** Common name required in peer certificates. It excludes other certificates from the same CA. */
  readonly peerCommonName: string | undefined;
  readonly pid: number;
  readonly logger: Logger;
  readonly faults?: FaultInjector | undefined;
}

/** Real files and TLS sockets. */
export function nodePlatform(parts: NodePlatformParts): StorePlatform {
  const { clientTls, onFatal } = parts;
  return {
    onFatal,
    openData: (dataDir) => openData(dataDir, parts),
    peers: peerNetwork(parts),
    listenForClients: (address, member) => listenForClients(address, clientTls, member),
  };
}

async function openData(dataDir: string, { pid, logger, onFatal }: NodePlatformParts): Promise<MemberData> {
  const unlock = await lockDirectory(dataDir, pid);
  try {
    const disk = await openRealDisk(join(dataDir, 'member'));
    const files = new RealSlabFiles(join(dataDir, 'slabs'), logger, onFatal);
    return { disk, files, mayBlock: true, close: () => files.close().then(unlock) };
  } catch (error) {
    await unlock();
    throw error;
  }
}

function peerNetwork({ peerTls, peerCommonName: allowedCommonName, logger, faults }: NodePlatformParts): PeerNetwork {
  // Created once, because reconnecting is on the critical path of a failover.
  const client = new TlsClient(peerTls, { minVersion: 'TLSv1.3' });
  const protocols = { ALPNProtocols: [PEER_PROTOCOL] };
  return {
    connect: (address) =>
      client.connect({ ...address, socket: faults?.connect(address), ...protocols }).setNoDelay(true),
    listen(address, accept) {
      const server = mutualTlsServer(
        peerTls,
        protocols,
        (socket, commonName) => {
          if (allowedCommonName !== undefined && commonName !== allowedCommonName) {
            logger.warn({ commonName, allowedCommonName }, "peer refused: its certificate is not a member's");
            socket.destroy();
            return;
          }
          accept(socket.setNoDelay(true), `${socket.remoteAddress}:${socket.remotePort}`);
        },
        (fields) => logger.warn(fields, 'peer refused'),
      );
      return listen(server, address);
    },
  };
}
