import type { Life } from '@wherry/simulation';
import type { Entry, NodeId } from '../../../../packages/store/src/raft/types.ts';

interface Lease {
  readonly ttlMs: number;
  /** The start of the last acknowledged grant or renewal. The TTL counts from then. */
  promisedMs: number;
  /** Whether a client has requested its revocation. */
  given: boolean;
  ended: boolean;
}

/** Tolerance for the delay in noticing a leader without followers. */
const NOTICE_MS = 60;

/**
 * Checks that no lease expires before its TTL has passed on the clock of the leader that revokes it, counted from the
 * last acknowledged renewal and from the start of that leadership.
 */
export class LeaseChecker {
  readonly #now: () => number;
  readonly #leases = new Map<number, Lease>();
  readonly #leadsSince = new Map<NodeId, { readonly term: number; readonly ms: number }>();
  /** By term and index of the log. */
  readonly #decisions = new Map<string, Decision>();

  constructor(now: () => number) {
    this.#now = now;
  }

  /** The leases that clients believe to exist. */
  get alive(): number[] {
    return [...this.#leases].filter(([, { given, ended }]) => !given && !ended).map(([id]) => id);
  }

  leads(id: NodeId, term: number): void {
    if ((this.#leadsSince.get(id)?.term ?? 0) < term) {
      this.#leadsSince.set(id, { term, ms: this.#now() });
    }
  }

  granted(id: number, ttlSeconds: number, startedMs: number): void {
    this.#leases.set(id, { ttlMs: ttlSeconds * 1000, promisedMs: startedMs, given: false, ended: false });
  }

  renewed(id: number, startedMs: number): void {
    const lease = this.#leases.get(id);
    if (lease === undefined) {
      return;
    }
    lease.promisedMs = Math.max(lease.promisedMs, startedMs);
  }

  givenUp(id: number): void {
    const lease = this.#leases.get(id);
    if (lease !== undefined) {
      lease.given = true;
    }
  }

  /** Records that a client got "lease not found". */
  missed(id: number): void {
    const lease = this.#leases.get(id);
    if (lease === undefined || lease.given || lease.ended) {
      return;
    }
    const leftMs = lease.promisedMs + lease.ttlMs / CLOCK_RATE_MAX - this.#now();
    if (leftMs > 0) {
      throw new Error(`Lease ${id} was not found ${leftMs} ms before its time`);
    }
  }

  /** Records that a leader has appended an entry that revokes a lease. */
  decided(entry: Entry, leader: NodeId, life: Life): void {
    const key = `${entry.term}/${entry.index}`;
    if (this.#decisions.has(key)) {
      return;
    }
    this.#decisions.set(key, { leader, leadsSinceMs: this.#leadsSince.get(leader)?.ms ?? 0, life, ms: this.#now() });
  }

  /** Checks a committed revocation, against the time at which its leader appended it. */
  ended(id: number, entry: Entry): void {
    const decided = this.#decisions.get(`${entry.term}/${entry.index}`);
    const lease = this.#leases.get(id);
    if (lease === undefined || lease.ended) {
      return;
    }
    lease.ended = true;
    if (lease.given || decided === undefined) {
      return;
    }
    const { leader, leadsSinceMs, life, ms } = decided;
    const passedMs = life.passedBetween(Math.max(lease.promisedMs, leadsSinceMs), ms);
    if (passedMs >= lease.ttlMs - NOTICE_MS) {
      return;
    }
    throw new Error(`Member ${leader} ended lease ${id} after ${passedMs} of its ${lease.ttlMs} ms`);
  }
}

/** When a leader appended the revocation of a lease. */
interface Decision {
  readonly leader: NodeId;
  readonly leadsSinceMs: number;
  readonly life: Life;
  readonly ms: number;
}

/** No clock of a member runs faster than this. */
export const CLOCK_RATE_MAX = 1.1;
