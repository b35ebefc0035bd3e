import type { Warn } from '../diagnostics/warnings.ts';
import type { NodeId } from '../raft/types.ts';
import type { StoreErrorKind } from '../schema/errors.ts';
import { LEASES_MAX } from '../schema/limits.ts';
import type { Wal } from '../wal/wal.ts';
import type { ClusterState } from './cluster-state.ts';
import type { Command } from './command.ts';
import type { DatabaseSize } from './database-size.ts';
import type { FullDisk } from './disk-rules.ts';
import type { State } from './snapshots.ts';

/** Limits on pending proposals and their bytes; beyond them new proposals are refused. */
const PROPOSALS_MAX = 20_000;
const PROPOSED_BYTES_MAX = 256 << 20;

export interface AdmissionParts {
  readonly memberId: NodeId;
  readonly quotaBytes: number;
  readonly database: DatabaseSize;
  readonly fullDisk: FullDisk;
  readonly wal: Wal;
  readonly warn: Warn;
  readonly state: () => State;
  /** Proposes the alarm command. */
  readonly propose: (command: Command, answered: () => void) => void;
}

/** Decides which commands may be proposed: it limits pending proposals, and enforces the quota and alarms. */
export class Admission {
  readonly #parts: AdmissionParts;
  #proposals = 0;
  #bytes = 0;
  #raising = false;

  constructor(parts: AdmissionParts) {
    this.#parts = parts;
  }

  get hasSpace(): boolean {
    const { database, quotaBytes, state } = this.#parts;
    return database.bytes < quotaBytes && !this.#refusesForDisk && !state().cluster.hasAlarm('NOSPACE');
  }

  /** Why the command is refused; undefined if it may be proposed. */
  check(command: Command): StoreErrorKind | undefined {
    const refusal = this.#refusalOf(command);
    if (refusal === 'noSpace') {
      const fields = { err: { message: 'etcdserver: no space' }, 'quota-size-bytes': this.#parts.quotaBytes };
      this.#parts.warn(fields, 'failed to apply request');
    }
    return refusal;
  }

  #refusalOf(command: Command): StoreErrorKind | undefined {
    const { database, state } = this.#parts;
    const { mvcc, cluster } = state();
    if (this.#proposals >= PROPOSALS_MAX || this.#bytes >= PROPOSED_BYTES_MAX) {
      return 'tooManyRequests';
    }
    // Checked here rather than on apply, where members with different limits would diverge.
    if (command.kind === 'leaseGrant' && mvcc.leases.size >= LEASES_MAX) {
      return 'tooManyRequests';
    }
    if (grows(command) && (this.#refusesForDisk || database.checkQuota(command) === 'exceeded')) {
      this.#raiseNoSpace();
      return 'noSpace';
    }
    return refusedByAlarm(cluster, command);
  }

  /** Counts a proposal until the returned function is called. */
  enter(sizeBytes: number): () => void {
    this.#proposals++;
    this.#bytes += sizeBytes;
    return () => {
      this.#proposals--;
      this.#bytes -= sizeBytes;
    };
  }

  diskIsFull(): void {
    this.#parts.fullDisk.noticed(() => this.#raiseNoSpace());
  }

  get #refusesForDisk(): boolean {
    return this.#parts.fullDisk.refusesGrowth(this.#parts.wal);
  }

  /** Raises the NOSPACE alarm. All members then refuse writes that add data until an operator disarms it. */
  #raiseNoSpace(): void {
    const { memberId, state, propose } = this.#parts;
    const alarm = { memberId, alarm: 'NOSPACE' } as const;
    if (this.#raising || state().cluster.isRaised(alarm)) {
      return;
    }
    this.#raising = true;
    propose({ kind: 'alarm', request: { ...alarm, on: true } }, () => {
      this.#raising = false;
    });
  }
}

/** As in etcd, CORRUPT blocks all writes of clients, and NOSPACE those that add data. Neither blocks reads. */
function refusedByAlarm(cluster: ClusterState, command: Command): StoreErrorKind | undefined {
  const isInternal = command.kind === 'alarm' || command.kind === 'memberAttributes';
  if (!isInternal && cluster.hasAlarm('CORRUPT')) {
    return 'corrupt';
  }
  return cluster.hasAlarm('NOSPACE') && grows(command) ? 'noSpace' : undefined;
}

/** Whether a command may make the state larger. */
function grows(command: Command): boolean {
  return command.kind === 'put' || command.kind === 'leaseGrant' || (command.kind === 'txn' && hasPut(command));
}

function hasPut(command: Extract<Command, { kind: 'txn' }>): boolean {
  const { success = [], failure = [] } = command.request;
  return [...success, ...failure].some((op) => op.kind === 'put' || (op.kind === 'txn' && hasPut(op)));
}
