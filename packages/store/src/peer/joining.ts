import type { Clock, Logger } from '@wherry/daemon';
import { ByteReader, type ByteWriter } from '@wherry/formats';
import { ClusterState } from '../replica/cluster-state.ts';
import { type Address, addressOf, type ClusterFlags } from '../replica/identity.ts';
import type { Bootstrap } from '../replica/recovery.ts';
import type { ByteStream } from '../transport/byte-stream.ts';
import { feedFrames } from '../transport/feed.ts';
import { PEER_FRAME_BYTES_MAX, peerFrame, peerFrames } from './peer-frames.ts';

const RESPONSE_MS_MAX = 2_000;
const RETRY_MS = 500;
const ATTEMPTS_MAX = 120;

/** Encodes the cluster's description for a joining member. */
export function writeClusterDescription(writer: ByteWriter, clusterId: number, cluster: ClusterState): void {
  writer.varint(clusterId);
  writer.sizedBytes(cluster.encode());
}

export interface JoiningParts {
  readonly connect: (address: Address) => ByteStream;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly ownPeerUrls: readonly string[];
}

/**
 * Bootstraps a member that joins a running cluster, by asking its peers for the ID that `member add` gave its peer
 * URLs. It starts from the initial members, because the log replays all later changes.
 * @throws Error if no peer answers for a minute, or this member was not added
 */
export async function bootstrapFromPeers(flags: ClusterFlags, parts: JoiningParts): Promise<Bootstrap> {
  const { ownPeerUrls, clock, logger } = parts;
  const others = flags.initialCluster.filter(({ name }) => name !== flags.name);
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    /** A follower may not have applied the addition yet, so the others are asked too. */
    let unaware: string | undefined;
    for (const { name, peerUrl } of others) {
      const response = await fetchCluster(peerUrl, RESPONSE_MS_MAX, parts);
      if (response === undefined) {
        continue;
      }
      const bootstrap = asAddedMember(response, ownPeerUrls);
      if (bootstrap !== undefined) {
        return bootstrap;
      }
      unaware = name;
    }
    if (unaware !== undefined) {
      throw new Error(
        `Cannot join: member "${unaware}" knows no member at ${ownPeerUrls.join(', ')}; add it first ("member add")`,
      );
    }
    logger.info({ members: others.map(({ peerUrl }) => peerUrl) }, 'waiting for a member of the cluster to answer');
    await clock.sleep(RETRY_MS);
  }
  throw new Error(
    `Cannot join: no member of the cluster answers at ${others.map(({ peerUrl }) => peerUrl).join(', ')}`,
  );
}

interface ClusterResponse {
  readonly clusterId: number;
  readonly cluster: ClusterState;
}

/** @returns undefined if no member has one of these URLs */
export function asAddedMember(
  { clusterId, cluster }: ClusterResponse,
  ownPeerUrls: readonly string[],
): Bootstrap | undefined {
  const own = cluster.members.find(({ peerUrls }) => peerUrls.some((url) => ownPeerUrls.includes(url)));
  if (own === undefined) {
    return undefined;
  }
  return {
    identity: { clusterId, memberId: own.id },
    cluster: new ClusterState(cluster.token, cluster.initialMembers),
  };
}

/** Resolves to undefined if the peer does not answer. */
export function fetchCluster(
  peerUrl: string,
  timeoutMs: number,
  parts: JoiningParts,
): Promise<ClusterResponse | undefined> {
  return new Promise((resolve) => {
    const socket = parts.connect(addressOf(peerUrl));
    const timer = parts.clock.setTimer(timeoutMs, () => socket.destroy());
    socket.on('secureConnect', () => {
      socket.write(peerFrame(peerFrames.describeCluster));
    });
    feedFrames(socket, PEER_FRAME_BYTES_MAX, parts.logger, (kind, _id, payload) => {
      if (kind !== peerFrames.cluster) {
        return;
      }
      const reader = new ByteReader(payload);
      const clusterId = reader.varint();
      resolve({ clusterId, cluster: ClusterState.decode(Buffer.from(reader.sizedBytes())) });
      socket.destroy();
    });
    socket.on('error', (error) =>
      parts.logger.warn({ err: error, address: peerUrl }, 'failed to get cluster response'),
    );
    socket.on('close', () => {
      timer.cancel();
      resolve(undefined);
    });
  });
}
