import type { ByteString } from '../schema/keys.ts';
import type { LeaseId } from '../schema/messages.ts';
import { type KeyTable, keyColumns, NO_KEY } from './key-table.ts';
import type { KeyRow } from './rows.ts';

export interface Lease {
  readonly id: LeaseId;
  /** The granted TTL. Only the leader tracks the remaining time (replica/lease-timer.ts). */
  readonly ttlSeconds: number;
}

/** A lease's keys form a list through `leaseNext` and `leasePrevious` of their rows. */
interface LeaseEntry extends Lease {
  first: KeyRow;
}

/** The replicated part of leases: which exist, and which keys are attached to each. */
export class LeaseTable {
  readonly #keys: KeyTable;
  readonly #leases = new Map<LeaseId, LeaseEntry>();

  constructor(keys: KeyTable) {
    this.#keys = keys;
  }

  get size(): number {
    return this.#leases.size;
  }

  get(id: LeaseId): Lease | undefined {
    return this.#leases.get(id);
  }

  all(): IterableIterator<Lease> {
    return this.#leases.values();
  }

  grant(id: LeaseId, ttlSeconds: number): void {
    this.#leases.set(id, { id, ttlSeconds, first: NO_KEY });
  }

  remove(id: LeaseId): void {
    this.#leases.delete(id);
  }

  /** The names of the attached keys, sorted. */
  keysOf(id: LeaseId): ByteString[] {
    const names: ByteString[] = [];
    for (let key = this.#leases.get(id)?.first ?? NO_KEY; key !== NO_KEY; key = this.#next(key)) {
      names.push(this.#keys.name(key));
    }
    return names.sort();
  }

  /** Moves a key from one lease to another; 0 means none. */
  move(key: KeyRow, from: LeaseId, to: LeaseId): void {
    if (from === to) {
      return;
    }
    const left = this.#leases.get(from);
    if (left !== undefined) {
      this.#detach(left, key);
    }
    const joined = this.#leases.get(to);
    if (joined !== undefined) {
      this.#attach(joined, key);
    }
  }

  #attach(lease: LeaseEntry, key: KeyRow): void {
    this.#keys.set(key, keyColumns.leaseNext, lease.first);
    this.#keys.set(key, keyColumns.leasePrevious, NO_KEY);
    if (lease.first !== NO_KEY) {
      this.#keys.set(lease.first, keyColumns.leasePrevious, key);
    }
    lease.first = key;
  }

  #detach(lease: LeaseEntry, key: KeyRow): void {
    const next = this.#next(key);
    const previous = this.#keys.get(key, keyColumns.leasePrevious) as KeyRow;
    // A restored key may name a lease that was missing from the backup and granted later; it is not in that list.
    if (previous === NO_KEY && lease.first !== key) {
      return;
    }
    if (previous === NO_KEY) {
      lease.first = next;
    } else {
      this.#keys.set(previous, keyColumns.leaseNext, next);
    }
    if (next !== NO_KEY) {
      this.#keys.set(next, keyColumns.leasePrevious, previous);
    }
    this.#keys.set(key, keyColumns.leaseNext, NO_KEY);
    this.#keys.set(key, keyColumns.leasePrevious, NO_KEY);
  }

  #next(key: KeyRow): KeyRow {
    return this.#keys.get(key, keyColumns.leaseNext) as KeyRow;
  }
}
