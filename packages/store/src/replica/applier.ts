// Turns committed log entries into changes of the store's state, and answers the requests that wait for them.
//
// The problem. Raft agrees only on a sequence of bytes. Members must also agree on what those did: whether a
// transaction's comparison held, and which revision it got.
//
// The idea. A request's comparisons are not evaluated when it arrives. It goes into the log as it is, and every member
// evaluates it when its turn comes, against the same state. The member that proposed it recognizes its own ID, and
// answers the client.
//
// The invariant. Each entry is applied once and in order, and its effect depends on nothing but the state and the
// entry. A clock is not among those, so only the leader times the leases that let keys expire, and it ends one by
// proposing an entry like any other.
//
// If two updates of one object were compared on arrival, both could pass, and the second would undo the first. Members
// that differ for any reason fail the check `same-history`, which ends every experiment: `wherry store hashkv`.
//
// Upstream: etcd, server/etcdserver/server.go, apply.

import type { Logger } from '@wherry/daemon';
import { isRefusal } from '../mvcc/refusal.ts';
import type { Raft } from '../raft/raft.ts';
import type { Entry, LogIndex, SnapshotMeta, Term } from '../raft/types.ts';
import type { LeaseId } from '../schema/messages.ts';
import { applyCommand, type Command, type CommandResponse, decodeCommand, readProposalId } from './command.ts';
import type { LeaseTimer } from './lease-timer.ts';
import type { ReplicaOptions, ReplicaParts } from './options.ts';
import type { Peers } from './peers.ts';
import {
  applyReconfiguration,
  checkReconfiguration,
  decodeReconfiguration,
  logReconfiguration,
} from './reconfiguration.ts';
import type { RecoveredMember } from './recovery.ts';
import type { ReceivedState, State } from './snapshots.ts';
import type { Waiters } from './waiters/waiters.ts';

export interface ApplierParts extends Pick<ReplicaParts, 'beforeCompaction'> {
  readonly options: ReplicaOptions;
  readonly raft: Raft;
  /** Local proposals, completed when applied. The context is the command, which saves decoding it. */
  readonly proposals: Waiters<CommandResponse, Command | undefined>;
  readonly leases: LeaseTimer;
  readonly peers: Peers;
  readonly logger: Logger;
  /** Called when this member is removed. It should exit after a delay, so that outgoing messages are still sent. */
  readonly removed: (reason: string) => void;
}

export class Applier {
  /** The entry by which the last member has joined the running cluster; 0 if none has. */
  joinedAt = 0 as LogIndex;
  readonly #parts: ApplierParts;
  /** Replaced when a snapshot is installed. */
  #state: State;
  /** Invariant: `#state` is the result of exactly the entries up to this one. */
  #index: LogIndex;
  #term: Term;
  /** Entries up to this one were applied before the start too. */
  readonly #replayedIndex: LogIndex;
  #recoveredRevision: number;

  constructor(parts: ApplierParts, { mvcc, cluster, persisted }: RecoveredMember) {
    this.#parts = parts;
    this.#state = { mvcc, cluster };
    this.#index = persisted.snapshot.index;
    this.#term = persisted.snapshot.term;
    this.#replayedIndex = persisted.hardState.commit;
    this.#recoveredRevision = mvcc.revision;
  }

  /** The revision that this member had reached before its start, as far as it has replayed its log. */
  get recoveredRevision(): number {
    return this.#recoveredRevision;
  }

  get state(): State {
    return this.#state;
  }

  /** Index of the last applied entry. */
  get index(): LogIndex {
    return this.#index;
  }

  get term(): Term {
    return this.#term;
  }

  apply(entry: Entry): void {
    this.#index = entry.index;
    this.#term = entry.term;
    if (entry.kind === 'configuration') {
      this.#reconfigure(entry);
    } else if (entry.data.length > 0) {
      this.#applyCommand(entry.data);
    }
    if (entry.index <= this.#replayedIndex) {
      this.#recoveredRevision = this.#state.mvcc.revision;
    }
  }

  /** Replaces the state with a leader's snapshot. */
  install(meta: SnapshotMeta, { mvcc, cluster }: ReceivedState): void {
    this.#state.mvcc.watches.moveTo(mvcc.watches);
    this.#state.mvcc.discard();
    this.#state = { mvcc, cluster: cluster ?? this.#state.cluster };
    this.#index = meta.index;
    this.#term = meta.term;
    this.#parts.peers.setMembers(this.#state.cluster);
  }

  #applyCommand(data: Buffer): void {
    const { proposals, options } = this.#parts;
    const proposalId = readProposalId(data);
    const own = proposalId.memberId === options.memberId;
    const command = (own ? proposals.context(proposalId.sequence) : undefined) ?? decodeCommand(data);
    if (command.kind === 'compact' && this.#index > this.#replayedIndex) {
      this.#parts.beforeCompaction?.(this.#state.mvcc, command.request.revision);
    }
    const outcome = applyCommand(this.#state, command);
    if (!isRefusal(outcome)) {
      this.#afterApply(command);
    }
    if (own) {
      proposals.answer(proposalId.sequence, outcome);
    }
  }

  #afterApply(command: Command): void {
    const { peers, leases, raft, logger } = this.#parts;
    if (command.kind === 'alarm' && this.#index > this.#replayedIndex) {
      const { alarm, memberId, on } = command.request;
      logger.warn({ alarm, from: memberId.toString(16) }, on ? 'alarm raised' : 'alarm disarmed');
    }
    if (command.kind === 'compact' && this.#index > this.#replayedIndex) {
      logger.info({ 'compact-revision': command.request.revision }, 'finished scheduled compaction');
    }
    if (command.kind === 'memberAttributes') {
      peers.setMembers(this.#state.cluster);
    }
    if (command.kind === 'leaseRevoke') {
      leases.forget(command.request.id as LeaseId);
    }
    if (command.kind === 'leaseGrant' && raft.role === 'leader') {
      leases.renew(command.request.id as LeaseId, command.request.ttlSeconds);
    }
  }

  #reconfigure(entry: Entry): void {
    const { raft, logger, peers, options, proposals } = this.#parts;
    const { cluster, mvcc } = this.#state;
    const reconfiguration = decodeReconfiguration(entry.data);
    const countBefore = cluster.members.length;
    const refusal = checkReconfiguration(cluster, reconfiguration);
    if (refusal === undefined) {
      applyReconfiguration(cluster, reconfiguration);
    }
    const change = refusal === undefined ? reconfiguration.change : undefined;
    raft.step({ kind: 'configure', index: entry.index, change });
    logger.info({ index: entry.index, ...raft.inspect.configuration, refusal }, 'members changed');
    if (refusal === undefined) {
      logReconfiguration(logger, reconfiguration);
    }
    peers.setMembers(cluster);
    const proposalId = entry.data.length > 0 ? readProposalId(entry.data) : undefined;
    if (proposalId !== undefined && cluster.members.length > countBefore) {
      this.joinedAt = entry.index;
    }
    if (proposalId?.memberId === options.memberId) {
      proposals.answer(proposalId.sequence, refusal ?? { revision: mvcc.revision });
    }
    if (!cluster.isRemoved(options.memberId)) {
      return;
    }
    logger.warn({ index: entry.index }, 'removed from the cluster');
    this.#parts.removed(`Member ${options.memberId.toString(16)} has been permanently removed from the cluster`);
  }
}
