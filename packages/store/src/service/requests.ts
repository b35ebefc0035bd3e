import type { Random } from '@wherry/daemon';
import type { TimeRange } from '../diagnostics/slow-ranges.ts';
import { range } from '../mvcc/range.ts';
import type { Refusal } from '../mvcc/refusal.ts';
import { txn } from '../mvcc/txn.ts';
import { checkKey, checkPutShape, checkRange, checkTxnShape, isReadOnly } from '../mvcc/validate.ts';
import { NO_MEMBER } from '../raft/types.ts';
import type { Command, CommandResponse } from '../replica/command.ts';
import { LEASE_TTL_SECONDS_MAX } from '../replica/lease-timer.ts';
import type { Replica } from '../replica/replica.ts';
import type { Answer } from '../replica/waiters/waiters.ts';
import { encode } from '../schema/codec.ts';
import { requests } from '../schema/frames.ts';
import {
  leaseIdRequest,
  leaseKeepAliveResponse,
  leaseTimeToLiveRequest,
  leaseTimeToLiveResponse,
} from '../schema/lease-watch-codecs.ts';
import { LEADER_WAIT_MS, REQUEST_BYTES_MAX, TXN_OPS_MAX } from '../schema/limits.ts';
import type {
  LeaseGrantRequest,
  LeaseId,
  LeaseKeepAliveResponse,
  LeaseTimeToLiveResponse,
  RangeRequest,
  RangeResponse,
  StatusResponse,
  TxnRequest,
  TxnResponse,
} from '../schema/messages.ts';
import type { LeaseForwarding } from './lease-forwarding.ts';
import { detached, limitedRange, limitedTxn } from './response-size.ts';

/** This program's version, in `status`. */
export const STORE_VERSION = '0.8.0';

/** --max-request-bytes and --max-txn-ops. As in etcd, they hold for the clients of this member only. */
export interface RequestLimits {
  readonly bytesMax: number;
  readonly txnOpsMax: number;
}

const defaultLimits: RequestLimits = { bytesMax: REQUEST_BYTES_MAX, txnOpsMax: TXN_OPS_MAX };

/**
 * Handles KV, lease and status requests for both protocols: validates them, proposes writes and serves reads.
 * Upstream's counterpart: etcd, server/etcdserver/v3_server.go.
 */
export class Requests {
  readonly limits: RequestLimits;
  readonly #replica: Replica;
  readonly #random: Random;
  readonly #timeRange: TimeRange | undefined;
  #forwarding: LeaseForwarding | undefined;

  constructor(replica: Replica, random: Random, timeRange?: TimeRange, limits = defaultLimits) {
    this.limits = limits;
    this.#timeRange = timeRange;
    this.#replica = replica;
    this.#random = random;
  }

  /**
   * Validates and proposes a command.
   * @param encoded the request as it was received, if available
   */
  command(command: Command, encoded: Buffer | undefined, answer: Answer<CommandResponse>): void {
    const refusal = checkCommand(command, this.limits);
    if (refusal !== undefined) {
      answer(refusal);
    } else if (command.kind === 'txn' && isReadOnly(command.request)) {
      this.#readTxn(command.request, answer);
    } else if (encoded !== undefined && encoded.length > this.limits.bytesMax) {
      answer({ refused: 'requestTooLarge' });
    } else if (command.kind === 'txn') {
      this.#replica.propose(command, encoded, (outcome) => answer(limitedTxn(outcome as TxnResponse | Refusal, false)));
    } else {
      this.#replica.propose(command, encoded, (outcome) => answer(detached(outcome)));
    }
  }

  /** A read-only transaction needs only ReadIndex, not a log entry. */
  #readTxn(request: TxnRequest, answer: Answer<CommandResponse>): void {
    this.#replica.read((refusal) => answer(refusal ?? limitedTxn(txn(this.#replica.mvcc, request), true)));
  }

  range(request: RangeRequest, answer: Answer<RangeResponse>): void {
    const refusal = checkRange(request);
    if (refusal !== undefined) {
      answer(refusal);
      return;
    }
    const ended = this.#timeRange?.(request);
    const serve = (failure: Refusal | undefined): void => {
      const outcome = failure ?? limitedRange(range(this.#replica.mvcc, request));
      ended?.(outcome);
      answer(outcome);
    };
    if (request.serializable === true) {
      serve(undefined);
    } else {
      this.#replica.read(serve);
    }
  }

  leaseGrant(request: LeaseGrantRequest, answer: Answer<CommandResponse>): void {
    const { ttlSeconds } = request;
    if (ttlSeconds > LEASE_TTL_SECONDS_MAX) {
      answer({ refused: 'leaseTtlTooLarge' });
      return;
    }
    const { electionMs } = this.#replica.options;
    // etcd's minimum TTL. A shorter lease could not be renewed during an election.
    const minimum = Math.ceil((electionMs * 1.5) / 1000);
    const id = request.id !== undefined && request.id !== 0 ? request.id : 1 + this.#random.integer(2 ** 52);
    const granted = { id, ttlSeconds: Math.max(minimum, ttlSeconds) };
    this.#replica.propose({ kind: 'leaseGrant', request: granted }, undefined, answer);
  }

  /** Lets a follower forward lease requests to the leader. */
  forwardWith(forwarding: LeaseForwarding): void {
    this.#forwarding = forwarding;
  }

  leaseKeepAlive(id: number | bigint, answer: Answer<LeaseKeepAliveResponse>): void {
    if (this.#replica.isLeader || this.#forwarding === undefined) {
      this.renewAsLeader(id, answer);
    } else {
      const request = encode(leaseIdRequest, { id });
      this.#forwarding.forward(requests.leaseKeepAlive, request, leaseKeepAliveResponse, answer);
    }
  }

  leaseTimeToLive(id: number | bigint, withKeys: boolean, answer: Answer<LeaseTimeToLiveResponse>): void {
    if (this.#replica.isLeader || this.#forwarding === undefined) {
      this.timeToLiveAsLeader(id, withKeys, answer);
    } else {
      const request = encode(leaseTimeToLiveRequest, { id, keys: withKeys });
      this.#forwarding.forward(requests.leaseTimeToLive, request, leaseTimeToLiveResponse, answer);
    }
  }

  /** Only the leader tracks expiry, and it first confirms its leadership with ReadIndex. */
  renewAsLeader(id: number | bigint, answer: Answer<LeaseKeepAliveResponse>): void {
    this.#asLeader(answer, () => {
      const { mvcc, leases } = this.#replica;
      const lease = mvcc.leases.get(id as LeaseId);
      const left = leases.leftSeconds(id as LeaseId);
      if (lease === undefined || left === undefined || left <= 0) {
        return { refused: 'leaseNotFound' };
      }
      leases.renew(lease.id, lease.ttlSeconds);
      return { revision: mvcc.revision, id: lease.id, ttlSeconds: lease.ttlSeconds };
    });
  }

  timeToLiveAsLeader(id: number | bigint, withKeys: boolean, answer: Answer<LeaseTimeToLiveResponse>): void {
    this.#asLeader(answer, () => {
      const { mvcc, leases } = this.#replica;
      const { revision } = mvcc;
      const lease = mvcc.leases.get(id as LeaseId);
      const left = leases.leftSeconds(id as LeaseId);
      if (lease === undefined || left === undefined) {
        return { revision, id: id as LeaseId, ttlSeconds: -1, grantedTtlSeconds: 0, keys: [] };
      }
      const keys = withKeys ? mvcc.leases.keysOf(lease.id).map((name) => Buffer.from(name, 'latin1')) : [];
      const ttlSeconds = Math.max(0, Math.floor(left));
      return { revision, id: lease.id, ttlSeconds, grantedTtlSeconds: lease.ttlSeconds, keys };
    });
  }

  status(): StatusResponse {
    const { mvcc, raft, applied, options, hasSpace } = this.#replica;
    const alarms = this.#replica.cluster.alarms.map(({ alarm }) => alarm);
    const full = hasSpace || alarms.includes('NOSPACE') ? [] : ['NOSPACE'];
    const errors = [...alarms, ...full, ...(raft.leader === NO_MEMBER ? ['etcdserver: no leader'] : [])];
    return {
      revision: mvcc.revision,
      version: STORE_VERSION,
      clusterId: options.clusterId,
      memberId: options.memberId,
      leader: raft.leader,
      raftIndex: raft.lastIndex,
      raftTerm: raft.term,
      raftAppliedIndex: applied,
      dbSizeBytes: this.#replica.database.bytes,
      isLearner: this.#replica.isLearner,
      errors,
    };
  }

  /** Returns the status once a member other than `not` is the leader, or after `LEADER_WAIT_MS`. */
  leaderOtherThan(not: number, answer: Answer<StatusResponse>): void {
    this.#replica.leaderOtherThan(not, LEADER_WAIT_MS, () => answer(this.status()));
  }

  #asLeader<T>(answer: Answer<T>, work: () => T | Refusal): void {
    if (!this.#replica.isLeader) {
      answer({ refused: 'notLeader' });
      return;
    }
    this.#replica.read((refusal) => answer(refusal ?? (this.#replica.isLeader ? work() : { refused: 'notLeader' })));
  }
}

function checkCommand(command: Command, { txnOpsMax }: RequestLimits): Refusal | undefined {
  switch (command.kind) {
    case 'put':
      return checkPutShape(command.request);
    case 'deleteRange':
      return checkKey(command.request);
    case 'txn':
      return checkTxnShape(command.request, txnOpsMax);
    case 'compact':
    case 'leaseGrant':
    case 'leaseRevoke':
    case 'memberAttributes':
    case 'alarm':
      return undefined;
  }
}
