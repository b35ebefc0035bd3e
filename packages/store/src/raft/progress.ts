import { next } from './log.ts';
import type { LogIndex, RaftConfig } from './types.ts';

/** The leader's view of one follower. Upstream: etcd-io/raft, tracker/progress.go. */
export class Progress {
  readonly #config: RaftConfig;
  /**
   * `probe`: one AppendEntries at a time, until the place is found where the logs match. `replicate`: AppendEntries
   * follow each other without waiting for replies. `installSnapshot`: none are sent until the snapshot has arrived.
   */
  state: 'probe' | 'replicate' | 'installSnapshot' = 'probe';
  /** The follower's disk is known to hold the leader's log up to here. It never falls, and commits are counted on it. */
  match = 0 as LogIndex;
  /** The first entry to send next. It is a guess, which a rejection lowers. Invariant: `match < next`. */
  next: LogIndex;
  /** Whether the follower has answered since the last CheckQuorum. */
  active = false;
  /** Highest heartbeat round acknowledged; it confirms ReadIndex requests. */
  round = 0;
  #probeSent = false;
  #pendingSnapshot = 0;
  #inflight: { readonly lastIndex: LogIndex; readonly sizeBytes: number }[] = [];
  #inflightBytes = 0;

  constructor(config: RaftConfig, lastIndex: LogIndex) {
    this.#config = config;
    this.next = next(lastIndex);
  }

  get paused(): boolean {
    return this.state === 'installSnapshot' || (this.state === 'probe' ? this.#probeSent : this.full);
  }

  get full(): boolean {
    return (
      this.#inflight.length >= this.#config.inflightMessagesMax || this.#inflightBytes >= this.#config.inflightBytesMax
    );
  }

  /** Records an AppendEntries with `count` entries that ends at `lastIndex`. */
  sent(lastIndex: LogIndex, count: number, sizeBytes: number): void {
    if (this.state === 'probe') {
      this.#probeSent = true;
      return;
    }
    if (count === 0) {
      return;
    }
    this.next = next(lastIndex);
    this.#inflight.push({ lastIndex, sizeBytes });
    this.#inflightBytes += sizeBytes;
  }

  /**
   * The follower's log matches up to `match`.
   * @returns whether `match` advanced
   */
  acknowledge(match: LogIndex): boolean {
    const advanced = match > this.match;
    if (advanced) {
      this.match = match;
    }
    if (this.next <= match) {
      this.next = next(match);
    }
    this.#probeSent = false;
    if (this.state === 'replicate') {
      this.#free(match);
    } else if (this.state === 'probe' || match >= this.#pendingSnapshot) {
      this.becomeReplicate();
    }
    return advanced;
  }

  /**
   * The follower rejected the AppendEntries after `prevIndex`.
   * @returns false if the rejection is stale
   */
  reject(prevIndex: LogIndex, agreeAt: LogIndex): boolean {
    if (this.state === 'installSnapshot') {
      return false;
    }
    // Up to `match` no probe can go further back. If the logs differ there after all, repeating it at once would never end.
    const stale = prevIndex <= this.match || (this.state === 'probe' && prevIndex !== this.next - 1);
    if (stale) {
      return false;
    }
    const retry = this.state === 'replicate' ? this.match + 1 : Math.min(prevIndex, agreeAt + 1);
    this.becomeProbe();
    this.next = Math.max(retry, this.match + 1) as LogIndex;
    return true;
  }

  becomeProbe(): void {
    this.next = Math.max(this.match + 1, this.#pendingSnapshot + 1) as LogIndex;
    this.#reset('probe');
  }

  becomeReplicate(): void {
    this.next = next(this.match);
    this.#reset('replicate');
  }

  becomeSnapshot(index: LogIndex): void {
    this.#reset('installSnapshot');
    this.#pendingSnapshot = index;
  }

  /** The snapshot stream ended. If it failed, probing resumes from the follower's old match index. */
  snapshotDone(delivered: boolean): void {
    if (this.state !== 'installSnapshot') {
      return;
    }
    if (!delivered) {
      this.#pendingSnapshot = 0;
    }
    this.becomeProbe();
    // Stay paused until the follower replies to the snapshot or to the next heartbeat.
    this.#probeSent = true;
  }

  /** A heartbeat was acknowledged. Allow one more AppendEntries, in case all those in flight were lost. */
  resume(): void {
    this.active = true;
    this.#probeSent = false;
    const first = this.#inflight[0];
    if (this.state === 'replicate' && this.full && first !== undefined) {
      this.#free(first.lastIndex);
    }
  }

  #reset(state: Progress['state']): void {
    this.state = state;
    this.#probeSent = false;
    this.#pendingSnapshot = 0;
    this.#inflight = [];
    this.#inflightBytes = 0;
  }

  #free(upTo: LogIndex): void {
    let count = 0;
    for (const { lastIndex, sizeBytes } of this.#inflight) {
      if (lastIndex > upTo) {
        break;
      }
      count++;
      this.#inflightBytes -= sizeBytes;
    }
    if (count > 0) {
      this.#inflight.splice(0, count);
    }
  }
}
