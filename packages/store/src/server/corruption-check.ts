// Finds members whose data has diverged. Hashes can be compared only at the same revision and the same compacted
// revision, so a peer that is down, behind, or compacted differently proves nothing.
// Upstream: etcd, server/etcdserver/corrupt.go.
import { type Clock, type Logger, pause } from '@wherry/daemon';
import type { KvHash } from '../etcd/bolt/kv-hash.ts';
import { FIRST_REVISION } from '../mvcc/mvcc.ts';
import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import { NO_MEMBER, type NodeId } from '../raft/types.ts';
import type { Replica } from '../replica/replica.ts';
import { storeErrors } from '../schema/errors.ts';
import type { CallPeer } from '../service/lease-forwarding.ts';
import type { MemberHashes, PeerAnswer, PeerHash } from './member-hashes.ts';

interface CheckParts {
  readonly replica: Replica;
  readonly hashes: MemberHashes;
  readonly callPeer: CallPeer;
  readonly clock: Clock;
  readonly logger: Logger;
}

const hex = (id: number): string => id.toString(16);

export class CorruptionChecker {
  readonly #parts: CheckParts;
  /** The latest compaction whose hash all members have confirmed. */
  #checkedRevision = 0;

  constructor(parts: CheckParts) {
    this.#parts = parts;
  }

  /**
   * Compares the data with which this member has started.
   * @throws Error if a peer has other data at that revision
   */
  async initialCheck(): Promise<void> {
    const { replica, hashes, logger } = this.#parts;
    // A new member has nothing to compare.
    if (replica.recoveredRevision === FIRST_REVISION) {
      return;
    }
    const local = { 'local-member-id': hex(replica.options.memberId) };
    logger.info(local, 'starting initial corruption check');
    // By then the connections to the peers are open.
    if (replica.cluster.members.length > 1) {
      await replica.leaderKnown();
    }
    const own = await hashes.at(replica.mvcc, replica.recoveredRevision);
    if (isRefusal(own)) {
      logger.warn(local, 'cannot fetch hash from remote peer; local member is behind');
    } else {
      const peers = await this.#askPeers(own);
      if (peers.filter((peer) => this.#differsAtStart(own, peer)).length > 0) {
        const err = new Error(`${hex(replica.options.memberId)} found data inconsistency with peers`);
        logger.error({ err }, 'checkInitialHashKV failed');
        throw err;
      }
    }
    logger.info(local, 'initial corruption checking passed; no corruption');
  }

  #differsAtStart(own: KvHash, { id, hash: remote }: PeerAnswer): boolean {
    const { logger } = this.#parts;
    const fields = {
      'local-member-revision': own.hashRevision,
      'local-member-compact-revision': own.compactRevision,
      'local-member-hash': own.hash,
      'remote-peer-id': hex(id),
    };
    if (isRefusal(remote)) {
      if (remote.refused === 'futureRevision') {
        logger.warn(fields, 'cannot fetch hash from slow remote peer');
      }
      if (remote.refused === 'compacted') {
        logger.warn(fields, 'cannot fetch hash from remote peer; local member is behind');
      }
      return false;
    }
    if (remote.hash === own.hash) {
      return false;
    }
    const isComparable = remote.compactRevision === own.compactRevision;
    logger.warn(
      { ...fields, 'remote-peer-compact-revision': remote.compactRevision, 'remote-peer-hash': remote.hash },
      `found different ${isComparable ? 'hash' : 'compact revision'} values from remote peer`,
    );
    return isComparable;
  }

  /** Runs a check at an interval, whenever this member is the leader. */
  async repeat(check: 'periodicCheck' | 'compactHashCheck', everyMs: number, signal: AbortSignal): Promise<void> {
    const { replica, clock } = this.#parts;
    while (await pause(clock, everyMs, signal)) {
      if (replica.isLeader) {
        await this[check]();
      }
    }
  }

  /** Compares the latest revision. */
  async periodicCheck(): Promise<void> {
    const { replica, hashes, logger } = this.#parts;
    const failed = ({ refused }: Refusal): void =>
      logger.warn({ err: { message: storeErrors[refused].message } }, 'failed to check hash KV');
    const own = await hashes.at(replica.mvcc, 0);
    if (isRefusal(own)) {
      return failed(own);
    }
    const peers = await this.#askPeers(own);
    // After this read, this member has applied whatever a peer had applied when it answered.
    const refusal = await new Promise<Refusal | undefined>((resolve) => replica.read(resolve));
    if (refusal !== undefined) {
      return failed(refusal);
    }
    const answered = peers.flatMap(({ id, hash }) => (isRefusal(hash) ? [] : [{ id, hash }]));
    const differing = answered.filter(({ id, hash }) => this.#differsFromLeader(own, id, hash));
    if (differing.length > 0) {
      this.#raiseAlarm();
    }
    logger.info({ 'number-of-peers-checked': answered.length }, 'finished peer corruption check');
  }

  #differsFromLeader(own: KvHash, id: NodeId, remote: PeerHash): boolean {
    const { replica, logger } = this.#parts;
    const { revision, compactRevision } = replica.mvcc;
    const problems: string[] = [];
    if (remote.revision > revision) {
      problems.push("revision from follower must be less than or equal to leader's");
    }
    if (remote.compactRevision > compactRevision) {
      problems.push("compact revision from follower must be less than or equal to leader's");
    }
    if (remote.compactRevision === own.compactRevision && remote.hash !== own.hash) {
      problems.push('same compact revision then hashes must match');
    }
    const fields = {
      'leader-revision': revision,
      'leader-compact-revision': own.compactRevision,
      'leader-hash': own.hash,
      'follower-revision': remote.revision,
      'follower-compact-revision': remote.compactRevision,
      'follower-hash': remote.hash,
      'follower-peer-id': hex(id),
    };
    for (const problem of problems) {
      logger.warn(fields, problem);
    }
    return problems.length > 0;
  }

  /** Compares the hashes of compactions, from the latest back to the first that gives a result. */
  async compactHashCheck(): Promise<void> {
    const { replica, hashes, logger } = this.#parts;
    logger.info({ 'local-member-id': hex(replica.options.memberId) }, 'starting compact hash check');
    let checked = 0;
    for (const own of hashes.ofCompactions.filter(({ hashRevision }) => hashRevision > this.#checkedRevision)) {
      checked++;
      const peers = await this.#askPeers(own);
      if (peers.length > 0 && this.#judgeCompaction(own, peers)) {
        break;
      }
    }
    logger.info({ 'number-of-hashes-checked': checked }, 'finished compaction hash check');
  }

  /** @returns false if no difference was found, but some peer could not be compared */
  #judgeCompaction(own: KvHash, peers: readonly PeerAnswer[]): boolean {
    const { logger } = this.#parts;
    const compaction = { revision: own.hashRevision, compactRevision: own.compactRevision };
    let compared = 0;
    for (const { id, hash: remote } of peers) {
      if (isRefusal(remote) || remote.compactRevision !== own.compactRevision) {
        continue;
      }
      if (remote.hash !== own.hash) {
        const fields = { 'leader-hash': own.hash, 'follower-hash': remote.hash, 'follower-peer-id': hex(id) };
        logger.error({ ...compaction, ...fields }, 'failed compaction hash check');
        this.#raiseAlarm();
        return true;
      }
      compared++;
    }
    const fields = { ...compaction, 'number-of-peers-checked': compared };
    if (compared < peers.length) {
      logger.warn(fields, 'skipped revision in compaction hash check; was not able to check all peers');
      return false;
    }
    logger.info(fields, 'successfully checked hash on whole cluster');
    this.#checkedRevision = own.hashRevision;
    return true;
  }

  #askPeers({ hashRevision }: KvHash): Promise<readonly PeerAnswer[]> {
    const { replica, hashes, callPeer } = this.#parts;
    return hashes.ofPeers(replica, callPeer, hashRevision);
  }

  /**
   * As in etcd 3.5 the alarm names no member, because the leader itself may be the one that has diverged. If the
   * proposal fails, the next check makes it again.
   */
  #raiseAlarm(): void {
    const { replica, logger } = this.#parts;
    const alarm = { memberId: NO_MEMBER, alarm: 'CORRUPT' } as const;
    if (replica.cluster.isRaised(alarm)) {
      return;
    }
    replica.propose({ kind: 'alarm', request: { ...alarm, on: true } }, undefined, (outcome) => {
      if (isRefusal(outcome)) {
        logger.warn({ reason: outcome.refused }, 'failed to raise the CORRUPT alarm');
      }
    });
  }
}
