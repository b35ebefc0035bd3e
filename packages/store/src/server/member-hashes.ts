// The hashes that the corruption checks compare: this member's, and its peers'.
// Upstream: etcd, server/storage/mvcc/hash.go, and getPeerHashKVs in server/etcdserver/corrupt.go.
import type { Clock, Logger } from '@wherry/daemon';
import { hashKv, type KvHash } from '../etcd/bolt/kv-hash.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import type { NodeId } from '../raft/types.ts';
import type { Replica } from '../replica/replica.ts';
import { storeErrors } from '../schema/errors.ts';
import type { CallPeer } from '../service/lease-forwarding.ts';

/** First byte of a peer's request for the hash at a revision. See also `member-operations.ts`. */
const HASH_REQUEST = 201;
/** Hashes of compactions that are kept, as in etcd, and also those that may be computed at once. */
const HASHES_MAX = 10;

export interface PeerHash extends KvHash {
  /** The peer's current revision. */
  readonly revision: number;
}

export interface PeerAnswer {
  readonly id: NodeId;
  /** A peer that does not answer counts as a `timeout`. */
  readonly hash: PeerHash | Refusal;
}

export class MemberHashes {
  readonly #clock: Clock;
  readonly #logger: Logger;
  #ofCompactions: readonly KvHash[] = [];
  #computing = 0;

  constructor({ clock, logger }: { readonly clock: Clock; readonly logger: Logger }) {
    this.#clock = clock;
    this.#logger = logger;
  }

  /** The latest first. As in etcd, a restart forgets them. */
  get ofCompactions(): readonly KvHash[] {
    return this.#ofCompactions;
  }

  /** @param revision 0 for the current one */
  at(mvcc: Mvcc, revision: number): Promise<KvHash | Refusal> {
    return hashKv(mvcc, revision, () => this.#clock.sleep(0));
  }

  /** Call it just before the compaction. The hash covers the history that it removes, and pruning waits for the hash. */
  async recordCompaction(mvcc: Mvcc, revision: number): Promise<void> {
    if (revision <= mvcc.compactRevision || this.#computing >= HASHES_MAX) {
      return;
    }
    this.#computing++;
    const result = await this.at(mvcc, revision);
    this.#computing--;
    if (isRefusal(result)) {
      return;
    }
    this.#logger.info({ hash: result.hash, revision, 'compact-revision': result.compactRevision }, 'storing new hash');
    const all = [...this.#ofCompactions, result].sort((a, b) => b.hashRevision - a.hashRevision);
    this.#ofCompactions = all.slice(0, HASHES_MAX);
  }

  /** @returns undefined for a request of another kind */
  answer(payload: Buffer, replica: Replica): Promise<Buffer> | undefined {
    if (payload[0] !== HASH_REQUEST) {
      return undefined;
    }
    return this.#forPeer(replica.mvcc, Number(payload.toString('utf8', 1)));
  }

  async #forPeer(mvcc: Mvcc, revision: number): Promise<Buffer> {
    const stored = this.#ofCompactions.find(({ hashRevision }) => hashRevision === revision);
    const result = stored ?? (await this.at(mvcc, revision));
    return Buffer.from(JSON.stringify({ ...result, revision: mvcc.revision }));
  }

  /** Asks every other member for its hash at a revision. */
  ofPeers({ cluster, options }: Replica, callPeer: CallPeer, revision: number): Promise<readonly PeerAnswer[]> {
    const request = Buffer.concat([Buffer.from([HASH_REQUEST]), Buffer.from(String(revision))]);
    const peers = cluster.members.filter(({ id }) => id !== options.memberId);
    const answers = peers.map(async ({ id, peerUrls }): Promise<PeerAnswer> => {
      const response = await callPeer(id, request);
      const hash: PeerHash | Refusal = response === undefined ? { refused: 'timeout' } : JSON.parse(String(response));
      if (isRefusal(hash)) {
        const err = { message: storeErrors[hash.refused].message };
        const fields = { err, 'requested-revision': revision, 'remote-peer-endpoint': peerUrls[0] };
        this.#logger.warn(fields, 'failed hash kv request');
      }
      return { id, hash };
    });
    return Promise.all(answers);
  }
}
