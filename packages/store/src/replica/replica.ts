import { logWait, routineClock } from '@wherry/daemon';
import { limitedWarnings } from '../diagnostics/warnings.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import { Raft } from '../raft/raft.ts';
import {
  type LogIndex,
  type Message,
  NO_MEMBER,
  type NodeId,
  type Output,
  type SnapshotMeta,
  type Term,
} from '../raft/types.ts';
import type { StoreErrorKind } from '../schema/errors.ts';
import type { LeaseId } from '../schema/messages.ts';
import type { Wal } from '../wal/wal.ts';
import { Admission } from './admission.ts';
import { Applier } from './applier.ts';
import { BlockingWrites } from './blocking-writes.ts';
import type { ClusterState } from './cluster-state.ts';
import { type Command, type CommandResponse, encodeCommand } from './command.ts';
import { ConsistentReads } from './consistent-reads.ts';
import { type DatabaseSize, type DatabaseSizeParts, FileSize } from './database-size.ts';
import { whileWriting, writeUntilFailure } from './disk-rules.ts';
import { ElectionLog } from './election-log.ts';
import { firstEntryToKeep } from './kept-entries.ts';
import { type LeaderLoss, WaitForTimeout } from './leader-loss.ts';
import { LeaseTimer } from './lease-timer.ts';
import { LogWriter } from './log-writer.ts';
import { RaftLoop } from './loop/raft-loop.ts';
import { TaskQueue } from './loop/task-queue.ts';
import { Ticker } from './loop/ticker.ts';
import { Maintenance } from './maintenance.ts';
import { type ReplicaOptions, type ReplicaParts, raftConfigOf, requestTimeoutMs } from './options.ts';
import { encodeReconfiguration, type Reconfiguration } from './reconfiguration.ts';
import type { RecoveredMember } from './recovery.ts';
import { exitAfterRemoval } from './removal.ts';
import { SnapshotTransfers } from './snapshot-transfers.ts';
import { Snapshots } from './snapshots.ts';
import { LeaderWaiters } from './waiters/leader-waiters.ts';
import { type Answer, Waiters } from './waiters/waiters.ts';
import { LEASE_EXPIRY, REQUEST_TIMEOUT } from './waits.ts';

/** The leases of Events are longer, and run out all day. */
const LOGGED_TTL_MS_MAX = 60_000;

/**
 * One member: connects the Raft core to the WAL, the state and the peers. `RaftLoop` decides when the core runs, and
 * `#handleOutput` does what the core asks for. Upstream: etcd, server/etcdserver/raft.go and server.go.
 */
export class Replica {
  readonly options: ReplicaOptions;
  readonly leases: LeaseTimer;
  readonly database: DatabaseSize;
  /** Queue for work that may be deferred. */
  readonly tasks: TaskQueue;
  /** Counters for metrics. */
  readonly counts = { leaderChanges: 0, failedProposals: 0 };
  readonly #parts: ReplicaParts;
  readonly #raft: Raft;
  readonly #writer: LogWriter;
  readonly #snapshots: Snapshots;
  readonly #wal: Wal;
  readonly #stop = new AbortController();
  /** Local proposals, completed when applied. The context is the command, which saves decoding it. */
  readonly #proposals: Waiters<CommandResponse, Command | undefined>;
  readonly #reads: ConsistentReads;
  readonly #leaderLoss: LeaderLoss;
  readonly #applier: Applier;
  readonly #snapshotTransfers: SnapshotTransfers;
  readonly #admission: Admission;
  readonly #maintenance: Maintenance;
  readonly #loop: RaftLoop;
  readonly #electionLog: ElectionLog;
  readonly #ticker: Ticker;
  #known: { leader: NodeId; term: Term; leading: boolean };
  readonly #leaderWaiters: LeaderWaiters;

  /** Starts a member from its recovered state. */
  static resume(options: ReplicaOptions, parts: ReplicaParts, recovered: RecoveredMember): Replica {
    const replica = new Replica(options, parts, recovered);
    parts.peers.setMembers(recovered.cluster);
    parts.peers.start({
      message: (message) => replica.#step({ kind: 'message', message }),
      connection: (peer, up) => {
        replica.#leaderLoss.connectionChanged(peer, up);
        replica.#step({ kind: 'connection', peer, up });
      },
      snapshot: (message, chunks) => replica.#snapshotTransfers.receive(message, chunks),
      isEmpty: () => replica.#raft.lastIndex === 0,
      rejected: (reason) => replica.#fatal(new Error(reason)),
    });
    replica.#guard(() => replica.#loop.takeOutputs());
    replica.#ticker.start();
    return replica;
  }

  private constructor(options: ReplicaOptions, parts: ReplicaParts, recovered: RecoveredMember) {
    const { clusterId, memberId, heartbeatMs, electionMs } = options;
    const { clock, random, disk, files, logger, holdsOutput = whileWriting, fullDisk = writeUntilFailure } = parts;
    const { snapshot } = recovered.persisted;
    this.options = options;
    this.#parts = parts;
    this.#wal = recovered.wal;
    this.leases = new LeaseTimer(clock, electionMs);
    this.tasks = new TaskQueue(clock);
    this.#electionLog = new ElectionLog(parts.logger, routineClock(clock), options);
    this.#leaderWaiters = new LeaderWaiters(clock);
    this.#ticker = new Ticker(routineClock(clock), heartbeatMs, () => this.#guard(() => this.#tick()));
    const timeoutMs = requestTimeoutMs(electionMs);
    // Sequence numbers start at random, so that an entry proposed before a restart does not complete a new request.
    this.#proposals = new Waiters(clock, timeoutMs, random.integer(2 ** 48));
    this.#reads = new ConsistentReads(clock, timeoutMs, random.integer(2 ** 48));
    const RaftClass = parts.Raft ?? Raft;
    this.#raft = new RaftClass(raftConfigOf(options, parts), recovered.persisted);
    this.#loop = new RaftLoop({
      raft: this.#raft,
      clock,
      stop: this.#stop.signal,
      guard: (work) => this.#guard(work),
      startReadBatch: () => this.#reads.startBatch(),
      // The output that follows a received snapshot never waits.
      isHeldUp: () => holdsOutput(this.#writer) && !this.#snapshotTransfers.hasReceived,
      handleOutput: (output) => this.#handleOutput(output),
      afterOutputs: () => this.#afterOutputs(),
    });
    this.#known = { leader: NO_MEMBER, term: this.#raft.term, leading: false };
    const LeaderLossClass = parts.LeaderLoss ?? WaitForTimeout;
    this.#leaderLoss = new LeaderLossClass({
      raft: this.#raft,
      proposals: this.#proposals,
      reads: this.#reads,
      clock,
      electionMs,
      counts: this.counts,
      proposeAgain: (data) => this.#loop.propose(data),
    });
    this.#applier = new Applier(
      {
        options,
        raft: this.#raft,
        proposals: this.#proposals,
        leases: this.leases,
        peers: parts.peers,
        logger,
        beforeCompaction: parts.beforeCompaction,
        removed: (reason) => exitAfterRemoval(clock, this.#raft, () => this.#fatal(new Error(reason))),
      },
      recovered,
    );
    const isSoleMember = () => this.isLeader && this.#raft.inspect.progress.size === 0;
    const blocking = parts.mayBlock === true ? new BlockingWrites(clock, isSoleMember) : undefined;
    this.#writer = new LogWriter(
      recovered.wal,
      {
        durable: (sequence) => this.#step({ kind: 'persisted', sequence }),
        send: (message) => this.#send(message),
        failed: (error) => this.#fatal(error),
      },
      blocking,
    );
    const identity = { clusterId, memberId };
    this.#snapshots = new Snapshots(
      { disk, files, wal: recovered.wal, identity, clock, logger },
      options,
      snapshot.index,
    );
    this.#snapshotTransfers = new SnapshotTransfers({
      snapshots: this.#snapshots,
      peers: parts.peers,
      events: parts.events,
      logger,
      stop: this.#stop.signal,
      step: (input) => this.#step(input),
      fatal: (error) => this.#fatal(error),
      full: () => this.#admission.diskIsFull(),
    });
    const { wal } = recovered;
    const sizeParts: DatabaseSizeParts = {
      quotaBytes: options.quotaBytes,
      mvcc: () => this.mvcc,
      disk,
      clock,
      pauseApplying: () => this.#loop.pauseApplying(),
      saveFailed: (error) => logger.warn({ err: error }, 'cannot save the size of the database'),
    };
    this.database = parts.databaseSize?.(sizeParts) ?? new FileSize(sizeParts, 0);
    this.#admission = new Admission({
      memberId,
      fullDisk,
      database: this.database,
      quotaBytes: options.quotaBytes,
      wal,
      warn: limitedWarnings({ clock, logger }),
      state: () => this.#applier.state,
      propose: (command, answered) => this.propose(command, undefined, answered),
    });
    this.#maintenance = new Maintenance({
      wal,
      snapshots: this.#snapshots,
      tasks: this.tasks,
      database: this.database,
      recoveredIndex: this.#raft.lastIndex,
      state: () => this.#applier.state,
      applied: () => this.applied,
      joinedAt: () => this.#applier.joinedAt,
      takeSnapshot: () => this.#takeSnapshot(),
      diskIsFull: () => this.#admission.diskIsFull(),
      guard: (work) => this.#guard(work),
    });
  }

  /** The key-value state. Do not keep the reference: installing a snapshot replaces it. */
  get mvcc(): Mvcc {
    return this.#applier.state.mvcc;
  }

  /** The cluster metadata. Installing a snapshot replaces it too. */
  get cluster(): ClusterState {
    return this.#applier.state.cluster;
  }

  get raft(): Raft {
    return this.#raft;
  }

  get applied(): LogIndex {
    return this.#applier.index;
  }

  get recoveredRevision(): number {
    return this.#applier.recoveredRevision;
  }

  get isLeader(): boolean {
    return this.#raft.role === 'leader';
  }

  get isLearner(): boolean {
    const { learners, learnersNext } = this.#raft.inspect.configuration;
    return [...learners, ...learnersNext].includes(this.options.memberId);
  }

  get pendingProposals(): number {
    return this.#proposals.size;
  }

  get hasSpace(): boolean {
    return this.#admission.hasSpace;
  }

  /** Resolves when a leader is known. */
  async leaderKnown(): Promise<void> {
    while (this.#raft.leader === NO_MEMBER && !this.#stop.signal.aborted) {
      await new Promise<void>((resolve) => this.leaderOtherThan(NO_MEMBER, this.options.electionMs, resolve));
    }
  }

  /** Calls back once a member other than `not` is the leader, or after `waitMs`. */
  leaderOtherThan(not: number, waitMs: number, callback: () => void): void {
    const { leader } = this.#raft;
    if (leader !== NO_MEMBER && leader !== not) {
      callback();
    } else {
      this.#leaderWaiters.add(not, waitMs, callback);
    }
  }

  /**
   * Proposes a validated command. `answer` is called once it is applied here, or with a refusal.
   * @param encoded the request as it was received, if available
   */
  propose(command: Command, encoded: Buffer | undefined, answer: Answer<CommandResponse>): void {
    const refused = this.#stop.signal.aborted ? 'stopped' : this.#admission.check(command);
    if (refused !== undefined) {
      answer({ refused });
      return;
    }
    let release = () => {};
    const answered: Answer<CommandResponse> = (outcome) => {
      release();
      answer(outcome);
    };
    const sequence = this.#proposals.add(answered, command);
    const data = encodeCommand({ memberId: this.options.memberId, sequence }, command, encoded);
    release = this.#admission.enter(data.length);
    this.#loop.propose(data);
  }

  /** Leader: proposes a validated membership change. `answer` is called as for `propose`. */
  reconfigure(reconfiguration: Reconfiguration, answer: Answer<CommandResponse>): void {
    if (this.#stop.signal.aborted) {
      answer({ refused: 'stopped' });
      return;
    }
    if (!this.isLeader) {
      answer({ refused: 'notLeader' });
      return;
    }
    const proposalId = { memberId: this.options.memberId, sequence: this.#proposals.add(answer, undefined) };
    const data = encodeReconfiguration(proposalId, reconfiguration);
    this.#step({ kind: 'proposeConfiguration', change: reconfiguration.change, data });
  }

  /** Linearizable read: calls `answer` once this member has applied everything committed before the call. */
  read(answer: Answer<undefined>): void {
    if (this.#stop.signal.aborted) {
      answer({ refused: 'stopped' });
    } else if (this.#reads.add(answer)) {
      this.#loop.scheduleFlush();
    }
  }

  /**
   * Sends a snapshot of the present state to a member that has asked for one.
   * @returns false if this member is not the leader
   */
  sendState(to: NodeId): boolean {
    if (!this.isLeader || this.#stop.signal.aborted) {
      return false;
    }
    if (!this.#snapshots.taking && this.applied > this.#snapshots.last) {
      this.#guard(() => this.#takeSnapshot());
    }
    const envelope = { from: this.options.memberId, to, term: this.#raft.term };
    const { snapshot } = this.#raft.inspect.log;
    void this.#snapshotTransfers.sendOnceTaken({ ...envelope, kind: 'installSnapshot', snapshot });
    return true;
  }

  /** Transfers leadership to another member. */
  transfer(to: NodeId): void {
    this.#step({ kind: 'transfer', to });
  }

  async close(): Promise<void> {
    if (this.#stop.signal.aborted) {
      return;
    }
    this.#stop.abort();
    this.#ticker.stop();
    this.#refuseAll('stopped');
    await this.#writer.stop();
    await this.#snapshotTransfers.close();
    await this.database.close();
    await this.#wal.close();
  }

  #step(input: Parameters<Raft['step']>[0]): void {
    this.#guard(() => this.#loop.step(input));
  }

  #handleOutput(output: Output): void {
    for (const message of output.sendNow) {
      this.#send(message);
    }
    if (output.install !== undefined) {
      this.#install(output.install);
    }
    this.#writer.add(output);
    for (const entry of output.apply) {
      this.#applier.apply(entry);
      if (entry.data.length === 0 && entry.kind === undefined) {
        this.#resendReads();
      }
    }
    this.#reads.confirm(output.reads);
    if (output.reads.some(({ context }) => !this.#reads.isAwaited(context))) {
      this.#parts.events?.readConfirmedLate();
    }
    for (const { data, reason } of output.refused) {
      this.#leaderLoss.proposalRefused(data, reason);
    }
    for (const { context, reason } of output.refusedReads) {
      this.#leaderLoss.readRefused(context, reason);
    }
  }

  /** As in etcd, the first commit of a term repeats the open ReadIndex request. Its second answer is then out of date. */
  #resendReads(): void {
    const [context] = this.#reads.unconfirmed();
    if (context !== undefined) {
      this.#parts.logger.info({}, 'first commit in current term: resending ReadIndex request');
      this.#loop.step({ kind: 'read', context });
    }
  }

  #afterOutputs(): void {
    this.#parts.events?.stepped(this.#raft);
    this.#electionLog.afterStep(this.#raft.inspect);
    this.#checkLeaderChange();
    this.#reads.applied(this.applied);
  }

  #checkLeaderChange(): void {
    const { leader, term } = this.#raft;
    const leading = this.isLeader;
    const known = this.#known;
    if (leader === known.leader && term === known.term && leading === known.leading) {
      return;
    }
    this.#known = { leader, term, leading };
    if (leader !== NO_MEMBER && leader !== known.leader) {
      this.counts.leaderChanges++;
    }
    const cluster = this.options.clusterId.toString(16);
    this.#parts.logger.info({ cluster, leader, term, role: this.#raft.role }, 'leader changed');
    this.#leaderLoss.leaderChanged(known.leader);
    // Reads may have been queued again.
    this.#loop.scheduleFlush();
    this.leases.restart(leading ? this.mvcc.leases.all() : []);
    if (leader === NO_MEMBER) {
      return;
    }
    this.#leaderWaiters.notify(leader);
  }

  #refuseAll(kind: StoreErrorKind): void {
    this.#proposals.refuseAll(kind);
    this.#reads.refuseAll(kind);
  }

  #tick(): void {
    const { logger, events } = this.#parts;
    this.#electionLog.beforeTick(this.#raft.inspect);
    this.#loop.step({ kind: 'tick' });
    let refused = this.#proposals.refuseOverdue((sequence, startedMs) =>
      this.#leaderLoss.timedOut(sequence, startedMs),
    );
    events?.tick(this.#reads.longestWaitMs);
    refused += this.#reads.refuseOverdue();
    if (refused > 0) {
      logWait(logger, { ...REQUEST_TIMEOUT, ms: requestTimeoutMs(this.options.electionMs) });
    }
    if (this.isLeader) {
      for (const id of this.leases.takeExpired(this.options.electionMs)) {
        this.#logExpiry(id);
        this.propose({ kind: 'leaseRevoke', request: { id } }, undefined, () => undefined);
      }
      // Flush while still the leader. Later, the revocations would be forwarded to a new leader that may have renewed
      // the leases.
      this.#loop.flush();
    }
    this.#maintenance.tick();
  }

  #logExpiry(id: LeaseId): void {
    const { leases } = this.mvcc;
    const ms = (leases.get(id)?.ttlSeconds ?? 0) * 1000;
    // An API server renews its key by giving it a new lease, and leaves the old one empty.
    const [key] = ms <= LOGGED_TTL_MS_MAX ? leases.keysOf(id) : [];
    if (key === undefined) {
      return;
    }
    logWait(this.#parts.logger, { ...LEASE_EXPIRY, ms, key });
  }

  #takeSnapshot(): void {
    const { configuration, log } = this.#raft.inspect;
    const meta = { index: this.applied, term: this.#applier.term, configuration };
    const keepFrom = firstEntryToKeep(log, this.applied, this.options.keptEntries);
    this.#snapshotTransfers.take(this.#applier.state, meta, keepFrom);
  }

  #send(message: Message): void {
    this.#parts.events?.sending(message);
    if (message.kind === 'installSnapshot') {
      void this.#snapshotTransfers.send(message);
    } else if (!this.#parts.peers.send(message) && message.kind === 'propose') {
      for (const data of message.data) {
        this.#leaderLoss.notForwarded(data);
      }
    }
  }

  #install(meta: SnapshotMeta): void {
    this.#applier.install(meta, this.#snapshotTransfers.claim(meta));
    const { mvcc } = this;
    this.#parts.logger.info({ index: meta.index, revision: mvcc.revision }, 'snapshot installed');
  }

  #guard(work: () => void): void {
    if (this.#stop.signal.aborted) {
      return;
    }
    try {
      work();
    } catch (error) {
      this.#fatal(error);
    }
  }

  #fatal(error: unknown): void {
    if (this.#stop.signal.aborted) {
      return;
    }
    this.#stop.abort(error);
    this.#ticker.stop();
    this.#refuseAll('stopped');
    this.#parts.onFatal(error);
  }
}
