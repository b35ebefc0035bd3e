// Before a member starts, replaces its snapshot with a new one of the leader. Its log and its vote stay, so Raft loses
// nothing: the member then recovers as one that had taken this snapshot itself.
import { type Clock, type Logger, silentLogger } from '@wherry/daemon';
import type { MessageOf, NodeId } from '../raft/types.ts';
import type { ClusterState } from '../replica/cluster-state.ts';
import type { RecoveredMember } from '../replica/recovery.ts';
import type { Replica } from '../replica/replica.ts';
import { Snapshots } from '../replica/snapshots.ts';
import type { Disk } from '../wal/disk.ts';
import { fetchCluster, type JoiningParts } from './joining.ts';
import type { PeerHub } from './peer-hub.ts';

/** First byte of a peer's request for a snapshot. See also `member-operations.ts`. */
const SNAPSHOT_REQUEST = 202;
const RESPONSE_MS_MAX = 2_000;
const RETRY_MS = 500;
/** How long to wait for the transfer to begin. The other members may have no leader without this member. */
const WAIT_MS_MAX = 30_000;

export interface FetchParts extends Pick<JoiningParts, 'connect'> {
  readonly disk: Disk;
  /** The hub has not been started, and the caller closes it. */
  readonly hub: PeerHub;
  /** Where other members may be. */
  readonly peerUrls: readonly string[];
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * The leader's side. Its response has one byte, which tells whether a snapshot will follow.
 * @returns undefined for a request of another kind
 */
export function answerSnapshotRequest(payload: Buffer, replica: Replica): Promise<Buffer> | undefined {
  if (payload[0] !== SNAPSHOT_REQUEST) {
    return undefined;
  }
  const isAccepted = replica.sendState(Number(payload.toString('utf8', 1)) as NodeId);
  return Promise.resolve(Buffer.of(Number(isAccepted)));
}

/** @returns false, with nothing changed, if no leader has sent a snapshot */
export async function fetchState({ identity, wal, persisted }: RecoveredMember, parts: FetchParts): Promise<boolean> {
  const { disk, hub, clock, logger } = parts;
  const cluster = await currentCluster(identity.clusterId, parts);
  if (cluster === undefined) {
    return false;
  }
  const ownIndex = persisted.snapshot.index;
  const snapshots = new Snapshots({ disk, wal, identity, clock, logger }, { snapshotCount: Infinity }, ownIndex);
  const receive = async ({ snapshot }: MessageOf<'installSnapshot'>, chunks: AsyncIterable<Buffer>): Promise<void> => {
    if (snapshot.index < ownIndex) {
      throw new Error(`Snapshot ${snapshot.index} is older than this member's ${ownIndex}`);
    }
    const { mvcc } = await snapshots.receive(snapshot, chunks);
    mvcc.discard();
  };
  const transfers: Promise<void>[] = [];
  hub.setMembers(cluster);
  hub.start({
    message: () => undefined,
    connection: () => undefined,
    isEmpty: () => false,
    rejected: (reason) => logger.warn({ reason }, 'peer refused us'),
    snapshot(message, chunks) {
      const transfer = receive(message, chunks);
      transfers.push(transfer);
      return transfer;
    },
  });

  const request = Buffer.concat([Buffer.of(SNAPSHOT_REQUEST), Buffer.from(String(identity.memberId))]);
  const untilMs = clock.monotonicMs() + WAIT_MS_MAX;
  let isPromised = false;
  while (clock.monotonicMs() < untilMs || transfers.length > 0) {
    if (transfers.length > 0) {
      // The inbox logs why a transfer has failed.
      const outcomes = await Promise.allSettled(transfers.splice(0));
      if (outcomes.some(({ status }) => status === 'fulfilled')) {
        return true;
      }
      isPromised = false;
    } else if (!isPromised) {
      const responses = await Promise.all(cluster.members.map(({ id }) => hub.request(id, request)));
      isPromised = responses.some((response) => response?.[0] === 1);
    }
    await clock.sleep(RETRY_MS);
  }
  return false;
}

/** The member's own snapshot may be older than the last change of members. */
async function currentCluster(clusterId: number, parts: FetchParts): Promise<ClusterState | undefined> {
  for (const url of parts.peerUrls) {
    const response = await fetchCluster(url, RESPONSE_MS_MAX, { ...parts, logger: silentLogger, ownPeerUrls: [] });
    if (response?.clusterId === clusterId) {
      return response.cluster;
    }
  }
  return undefined;
}
