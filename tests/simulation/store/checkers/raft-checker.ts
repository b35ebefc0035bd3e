import type { Entry, Message, NodeId } from '../../../../packages/store/src/raft/types.ts';
import type { Replica } from '../../../../packages/store/src/replica/replica.ts';

/** Terms and indexes of a run are small: both fit into one number. */
const INDEXES = 2 ** 24;

interface Life {
  readonly replica: Replica;
  checked: number;
}

/** Continuously checks Raft's safety properties: Election Safety, Log Matching and State Machine Safety. */
export class RaftChecker {
  readonly #leaders = new Map<number, NodeId>();
  /** Every entry ever sent, by term and index. */
  readonly #entries = new Map<number, Buffer>();
  /** The entry that was first applied at each index, on any member. */
  readonly #applied: (Entry | undefined)[] = [];
  readonly #lives = new Map<NodeId, Life>();
  /** Sees each entry when it is applied for the first time anywhere. */
  readonly #onCommitted: (entry: Entry) => void;

  constructor(onCommitted: (entry: Entry) => void) {
    this.#onCommitted = onCommitted;
  }

  /** The terms that had a leader. */
  get terms(): readonly number[] {
    return [...this.#leaders.keys()];
  }

  sent(message: Message): void {
    if (message.kind !== 'appendEntries' && message.kind !== 'heartbeat') {
      return;
    }
    const { from, term } = message;
    const known = this.#leaders.get(term);
    if (known === undefined) {
      this.#leaders.set(term, from);
    } else if (known !== from) {
      throw new Error(`Members ${known} and ${from} both lead term ${term}`);
    }
    if (message.kind === 'appendEntries') {
      for (const entry of message.entries) {
        this.#match(from, entry);
      }
    }
  }

  /** Checks that the log which a starting member read from its disk is valid. */
  started(id: NodeId, replica: Replica): void {
    this.#lives.set(id, { replica, checked: 0 });
    const { log } = replica.raft.inspect;
    let { term } = log.snapshot;
    for (const entry of log.slice(log.firstIndex, log.lastIndex, Number.POSITIVE_INFINITY)) {
      if (entry.term < term && entry.index > log.snapshot.index) {
        throw new Error(`Member ${id} read a log in which term ${entry.term} follows term ${term} at ${entry.index}`);
      }
      if (entry.index > log.snapshot.index) {
        term = entry.term;
      }
      this.#match(id, entry);
    }
  }

  ended(id: NodeId): void {
    this.#lives.delete(id);
  }

  /** Checks the entries applied since the last call. */
  check(): void {
    for (const [id, life] of this.#lives) {
      const { raft, applied } = life.replica;
      if (applied === life.checked) {
        continue;
      }
      const { log } = raft.inspect;
      if (log.applied > Math.min(log.committed, log.persisted)) {
        throw new Error(`Member ${id} applied ${log.applied}, which is not committed and durable here`);
      }
      const from = Math.max(life.checked + 1, log.firstIndex) as typeof applied;
      for (const entry of log.slice(from, applied, Number.POSITIVE_INFINITY)) {
        this.#apply(id, entry);
      }
      life.checked = applied;
    }
  }

  #apply(id: NodeId, entry: Entry): void {
    const known = this.#applied[entry.index];
    if (known === undefined) {
      this.#applied[entry.index] = entry;
      this.#onCommitted(entry);
    } else if (known !== entry && (known.term !== entry.term || !known.data.equals(entry.data))) {
      throw new Error(`Member ${id} applied another entry at ${entry.index}: of term ${entry.term}, not ${known.term}`);
    }
  }

  #match(id: NodeId, { term, index, data }: Entry): void {
    const key = term * INDEXES + index;
    const known = this.#entries.get(key);
    if (known === undefined) {
      this.#entries.set(key, data);
    } else if (known !== data && !known.equals(data)) {
      throw new Error(`Member ${id} has another entry ${index} of term ${term} than the others`);
    }
  }
}
