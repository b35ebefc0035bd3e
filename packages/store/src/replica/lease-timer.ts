import type { Clock } from '@wherry/daemon';
import type { LeaseId } from '../schema/messages.ts';

/** etcd's upper bound of a TTL: 285 years. */
export const LEASE_TTL_SECONDS_MAX = 9_000_000_000;
/** Leases revoked per tick, so that a mass expiry does not flood the log. */
const EXPIRED_BATCH_MAX = 500;
/** Leases scanned per tick. With more leases, one may expire a few ticks late. */
const SCANNED_MAX = 10_000;
/** etcd looks for expired leases this often. */
const ETCD_EXPIRY_PERIOD_MS = 500;

/**
 * Tracks lease expiry on the leader's monotonic clock. A new leader restarts every TTL, so no lease expires early.
 * Upstream's counterpart: etcd, server/lease/lessor.go.
 */
export class LeaseTimer {
  readonly #clock: Clock;
  readonly #extensionMs: number;
  readonly #deadlines = new Map<LeaseId, number>();
  /** For each proposed revocation, the time at which to retry it. */
  readonly #revoking = new Map<LeaseId, number>();
  /** Where the last scan stopped. New leases are appended, so the scan reaches them. */
  #scan: Iterator<[LeaseId, number]> | undefined;

  /** @param electionMs as in etcd, a new leader adds it to each TTL */
  constructor(clock: Clock, electionMs: number) {
    this.#clock = clock;
    this.#extensionMs = electionMs;
  }

  /** Starts or restarts a lease's TTL. */
  renew(id: LeaseId, ttlSeconds: number): void {
    this.#deadlines.set(id, this.#clock.monotonicMs() + ttlSeconds * 1000);
    this.#revoking.delete(id);
  }

  forget(id: LeaseId): void {
    this.#deadlines.delete(id);
    this.#revoking.delete(id);
  }

  /** Restarts all timers after a change of leadership. */
  restart(leases: Iterable<{ readonly id: LeaseId; readonly ttlSeconds: number }>): void {
    this.#deadlines.clear();
    this.#revoking.clear();
    this.#scan = undefined;
    for (const { id, ttlSeconds } of leases) {
      this.renew(id, ttlSeconds + this.#extensionMs / 1000);
    }
  }

  /** Remaining seconds, negative once expired; undefined for an unknown lease. */
  leftSeconds(id: LeaseId): number | undefined {
    const deadline = this.#deadlines.get(id);
    return deadline === undefined ? undefined : (deadline - this.#clock.monotonicMs()) / 1000;
  }

  /** Expired leases whose revocation should be proposed now. */
  takeExpired(retryMs: number): LeaseId[] {
    const now = this.#clock.monotonicMs();
    const checkedMs = now - (now % ETCD_EXPIRY_PERIOD_MS);
    const expired: LeaseId[] = [];
    this.#scan ??= this.#deadlines.entries();
    for (let scanned = 0; scanned < SCANNED_MAX && expired.length < EXPIRED_BATCH_MAX; scanned++) {
      const { done, value } = this.#scan.next();
      if (done === true) {
        this.#scan = undefined;
        break;
      }
      const [id, deadline] = value;
      if (deadline > checkedMs || (this.#revoking.get(id) ?? 0) > now) {
        continue;
      }
      this.#revoking.set(id, now + retryMs);
      expired.push(id);
    }
    return expired;
  }
}
