// Upstream: etcd-io/raft, raft.go and node.go; etcd, server/etcdserver/raft.go, server.go and v3_server.go.
import { declareWait, type Logger, type Metrics } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import { votersOf } from '../raft/quorum.ts';
import type { Raft } from '../raft/raft.ts';
import { type Message, NO_MEMBER, type NodeId } from '../raft/types.ts';
import { storeErrors } from '../schema/errors.ts';
import { type StartTransfer, snapshotTransfers } from './snapshot-metrics.ts';
import { type DiagnosticsParts, limitedWarnings, type Warn } from './warnings.ts';

const READ_INDEX_RETRY = declareWait({
  id: 'read-index-retry',
  ms: 500,
  upstream: {
    source: 'vendor/go.etcd.io/etcd/server/v3/etcdserver/v3_server.go, readIndexRetryTime',
    length: '500 ms',
  },
  standing: { kind: 'short' },
});

export interface RaftEventsOptions {
  readonly memberId: NodeId;
  readonly heartbeatMs: number;
  readonly electionMs: number;
  readonly requestTimeoutMs: number;
}

/** Logs and counts what a member's Raft does, in etcd's words. The core itself is pure, so this compares its states. */
export class RaftEvents {
  readonly sendingSnapshot: StartTransfer;
  readonly receivingSnapshot: StartTransfer;
  readonly #options: RaftEventsOptions;
  readonly #id: string;
  readonly #nowMs: () => number;
  readonly #logger: Logger;
  readonly #warn: Warn;
  readonly #lateHeartbeats: ReturnType<Metrics['counter']>;
  readonly #slowReads: ReturnType<Metrics['counter']>;
  /** When each follower was last sent a heartbeat, since this member leads. */
  readonly #heartbeatAtMs = new Map<NodeId, number>();
  #known: Pick<Raft, 'role' | 'leader'> & { readonly term: number } = { role: 'follower', leader: NO_MEMBER, term: 0 };
  #electionAtMs = Number.NEGATIVE_INFINITY;
  #slowReadAtMs = Number.NEGATIVE_INFINITY;
  /** Infinite once the member has had a leader. */
  #publishDueMs: number;

  constructor(options: RaftEventsOptions, parts: DiagnosticsParts) {
    const { clock, logger, metrics } = parts;
    this.sendingSnapshot = snapshotTransfers(parts, 'send');
    this.receivingSnapshot = snapshotTransfers(parts, 'receive');
    this.#options = options;
    this.#id = options.memberId.toString(16);
    this.#nowMs = () => clock.monotonicMs();
    this.#logger = logger.child({ logger: 'raft' });
    this.#warn = limitedWarnings(parts);
    this.#publishDueMs = clock.monotonicMs() + options.requestTimeoutMs;
    this.#lateHeartbeats = metrics.counter('etcd_server_heartbeat_send_failures_total', 'Heartbeats sent too late.');
    this.#slowReads = metrics.counter('etcd_server_slow_read_indexes_total', 'ReadIndex requests that timed out.');
  }

  /** Called after each round of the core's outputs. */
  stepped(raft: Raft): void {
    const { role, leader, term } = raft;
    const known = this.#known;
    if (role === known.role && leader === known.leader && term === known.term) {
      return;
    }
    this.#known = { role, leader, term };
    this.#heartbeatAtMs.clear();
    if (leader !== NO_MEMBER) {
      this.#publishDueMs = Number.POSITIVE_INFINITY;
    }
    const isVoter = votersOf(raft.inspect.configuration).includes(this.#options.memberId);
    // Only CheckQuorum makes a voter give up the leadership within its term.
    if (known.role === 'leader' && term === known.term && isVoter) {
      this.#logger.warn({}, `${this.#id} stepped down to follower since quorum is not active`);
    }
    if (role !== known.role || term !== known.term) {
      this.#logger.info({}, `${this.#id} became ${role === 'preCandidate' ? 'pre-candidate' : role} at term ${term}`);
    }
    if (leader !== known.leader) {
      this.#logger.info({}, `raft.node: ${this.#id} ${leaderChange(known.leader, leader)} at term ${term}`);
    }
  }

  sending(message: Message): void {
    if (message.kind === 'heartbeat') {
      this.#heartbeat(message.to);
    } else if (message.kind === 'preVote' || message.kind === 'requestVote') {
      this.#voteRequest();
    }
  }

  /** The leader has confirmed a read for which nobody waits any more. */
  readConfirmedLate(): void {
    this.#slowReads.inc();
    this.#warn(
      {},
      'ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader',
    );
  }

  /** @param readWaitMs how long the oldest linearizable read has waited */
  tick(readWaitMs: number): void {
    const { requestTimeoutMs } = this.#options;
    const nowMs = this.#nowMs();
    if (readWaitMs >= requestTimeoutMs) {
      this.#slowReads.inc();
      const fields = { timeout: formatDuration(requestTimeoutMs) };
      this.#warn(fields, 'timed out waiting for read index response (local node might have slow network)');
    } else if (Math.min(readWaitMs, nowMs - this.#slowReadAtMs) >= READ_INDEX_RETRY.ms) {
      this.#slowReadAtMs = nowMs;
      this.#warn({ waited: formatDuration(readWaitMs) }, 'waiting for ReadIndex response took too long, retrying');
      const { leader, term } = this.#known;
      if (leader === NO_MEMBER) {
        this.#warn({}, `${this.#id} no leader at term ${term}; dropping index reading msg`);
      }
    }
    if (nowMs < this.#publishDueMs) {
      return;
    }
    this.#publishDueMs = nowMs + requestTimeoutMs;
    const err = { message: `${storeErrors.timeout.message}: no leader since the start` };
    this.#warn({ err, 'local-member-id': this.#id }, 'failed to publish local member to cluster through raft');
  }

  /** The requests of one election get one line. */
  #voteRequest(): void {
    const nowMs = this.#nowMs();
    if (nowMs - this.#electionAtMs < this.#options.electionMs) {
      return;
    }
    this.#electionAtMs = nowMs;
    this.#logger.info({}, `${this.#id} is starting a new election at term ${this.#known.term}`);
  }

  #heartbeat(to: NodeId): void {
    const nowMs = this.#nowMs();
    const expectedMs = 2 * this.#options.heartbeatMs;
    const exceededMs = nowMs - (this.#heartbeatAtMs.get(to) ?? nowMs) - expectedMs;
    this.#heartbeatAtMs.set(to, nowMs);
    if (exceededMs <= 0) {
      return;
    }
    this.#lateHeartbeats.inc();
    this.#warn(
      {
        to: to.toString(16),
        'expected-duration': formatDuration(expectedMs),
        'exceeded-duration': formatDuration(exceededMs),
      },
      'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk',
    );
  }
}

function leaderChange(from: NodeId, to: NodeId): string {
  if (from === NO_MEMBER) {
    return `elected leader ${to.toString(16)}`;
  }
  if (to === NO_MEMBER) {
    return `lost leader ${from.toString(16)}`;
  }
  return `changed leader from ${from.toString(16)} to ${to.toString(16)}`;
}
