// What becomes of a member's pending requests while the leader is missing, unreachable or changing.
// Upstream: etcd-io/raft, node.go (run); etcd, server/etcdserver/v3_server.go and server.go (parseProposeCtxErr).
import type { Clock } from '@wherry/daemon';
import type { Refusal } from '../mvcc/refusal.ts';
import { hasQuorum } from '../raft/quorum.ts';
import type { Raft } from '../raft/raft.ts';
import { NO_MEMBER, type NodeId, type RefusalReason } from '../raft/types.ts';
import { timeoutCauses } from '../schema/errors.ts';
import { type Command, type CommandResponse, readProposalId } from './command.ts';
import type { ConsistentReads } from './consistent-reads.ts';
import type { Waiters } from './waiters/waiters.ts';

export interface LeaderLoss {
  /** The Raft core has refused a proposal. */
  proposalRefused(data: Buffer, reason: RefusalReason): void;
  readRefused(context: number, reason: RefusalReason): void;
  /** A proposal could not be forwarded, because there is no connection to the leader. */
  notForwarded(data: Buffer): void;
  /** The leader, the term or this member's role has changed. */
  leaderChanged(previous: NodeId): void;
  connectionChanged(peer: NodeId, up: boolean): void;
  /** The answer to a proposal whose time is over. */
  timedOut(sequence: number, startedMs: number): Refusal;
}

export interface LeaderLossParts {
  readonly raft: Raft;
  readonly proposals: Waiters<CommandResponse, Command | undefined>;
  readonly reads: ConsistentReads;
  readonly clock: Clock;
  readonly electionMs: number;
  readonly counts: { failedProposals: number };
  readonly proposeAgain: (data: Buffer) => void;
}

const refusals: Readonly<Record<RefusalReason, Refusal>> = {
  noLeader: { refused: 'noLeader' },
  transferring: { refused: 'proposalDropped' },
  tooManyUncommitted: { refused: 'tooManyRequests' },
  tooManyReads: { refused: 'tooManyRequests' },
  pendingChange: { refused: 'unhealthy', detail: 'another change of members is under way' },
  impossibleChange: { refused: 'notEnoughStarted' },
};

/**
 * etcd's way. A member without a leader holds proposals until it has one. Nothing tells it that a forwarded proposal
 * was lost, so that one waits for the request timeout, however soon a new leader is elected.
 */
export class WaitForTimeout implements LeaderLoss {
  readonly #parts: LeaderLossParts;
  /** Proposals that wait for a leader, by sequence number. `Admission` limits their number and size. */
  readonly #held = new Map<number, Buffer>();
  readonly #connectedAtMs = new Map<NodeId, number>();
  /** When this member last became the leader. */
  #electedAtMs = Number.NEGATIVE_INFINITY;

  constructor(parts: LeaderLossParts) {
    this.#parts = parts;
  }

  proposalRefused(data: Buffer, reason: RefusalReason): void {
    const { raft, proposals, counts, proposeAgain } = this.#parts;
    const { sequence } = readProposalId(data);
    if (reason === 'noLeader' && proposals.context(sequence) !== undefined) {
      // The refusal may have waited for the disk, while a leader was elected.
      if (raft.leader === NO_MEMBER) {
        this.#held.set(sequence, data);
      } else {
        proposeAgain(data);
      }
      return;
    }
    counts.failedProposals++;
    proposals.answer(sequence, refusals[reason]);
  }

  /** Without a leader a read stays pending, until its timeout or the next leader ends it. */
  readRefused(context: number, reason: RefusalReason): void {
    if (reason !== 'noLeader') {
      this.#parts.reads.refuse(context, refusals[reason]);
    }
  }

  notForwarded(): void {}

  leaderChanged(): void {
    const { raft, reads, clock, proposeAgain } = this.#parts;
    if (raft.leader === NO_MEMBER) {
      return;
    }
    if (raft.role === 'leader') {
      this.#electedAtMs = clock.monotonicMs();
    }
    reads.leaderChanged();
    for (const data of this.#held.values()) {
      proposeAgain(data);
    }
    this.#held.clear();
  }

  connectionChanged(peer: NodeId, up: boolean): void {
    if (!up) {
      this.#connectedAtMs.delete(peer);
    } else if (!this.#connectedAtMs.has(peer)) {
      this.#connectedAtMs.set(peer, this.#parts.clock.monotonicMs());
    }
  }

  timedOut(sequence: number, startedMs: number): Refusal {
    const { counts, electionMs } = this.#parts;
    counts.failedProposals++;
    // It was never proposed, and etcd's client sends it again after this error.
    if (this.#held.delete(sequence)) {
      return { refused: 'deadline' };
    }
    const beforeElectionMs = this.#electedAtMs - startedMs;
    if (beforeElectionMs > 0 && beforeElectionMs < 2 * electionMs) {
      return { refused: 'timeout', detail: timeoutCauses.leaderFailure };
    }
    if (this.#lostConnectionSince(startedMs)) {
      return { refused: 'timeout', detail: timeoutCauses.connectionLost };
    }
    return { refused: 'timeout' };
  }

  /** A follower asks about its connection to the leader, and a leader about those to a quorum. */
  #lostConnectionSince(sinceMs: number): boolean {
    const { leader, role, inspect } = this.#parts.raft;
    if (leader === NO_MEMBER) {
      return false;
    }
    const stayed = (id: NodeId) => id === inspect.config.id || (this.#connectedAtMs.get(id) ?? Infinity) <= sinceMs;
    return role === 'leader' ? !hasQuorum(inspect.configuration, stayed) : !stayed(leader);
  }
}

/** The member's half of the mitigation `leader-only`: requests fail at once, so that the client can find the leader. */
export class RefuseAtOnce implements LeaderLoss {
  readonly #parts: LeaderLossParts;

  constructor(parts: LeaderLossParts) {
    this.#parts = parts;
  }

  proposalRefused(data: Buffer, reason: RefusalReason): void {
    const { proposals, counts } = this.#parts;
    counts.failedProposals++;
    proposals.answer(readProposalId(data).sequence, reason === 'transferring' ? refusals.noLeader : refusals[reason]);
  }

  readRefused(context: number, reason: RefusalReason): void {
    this.#parts.reads.refuse(context, refusals[reason]);
  }

  /** The proposal was certainly not sent, so the client may retry. */
  notForwarded(data: Buffer): void {
    this.#parts.proposals.answer(readProposalId(data).sequence, refusals.noLeader);
  }

  /** The outcome of pending writes is unknown. */
  leaderChanged(previous: NodeId): void {
    if (previous === NO_MEMBER) {
      return;
    }
    const { proposals, reads, counts } = this.#parts;
    counts.failedProposals += proposals.size;
    proposals.refuseAll('leaderChanged');
    reads.refuseAll('leaderChanged');
  }

  connectionChanged(): void {}

  timedOut(): Refusal {
    return { refused: 'timeout' };
  }
}
