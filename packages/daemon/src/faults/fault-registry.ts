import type { Clock, Timer } from '../clock/clock.ts';
import type { Logger } from '../logging/logger.ts';
import { logWait, type Wait } from '../logging/wait.ts';
import type { Random } from '../random/random.ts';
import { type ActiveFault, type Direction, FAULT_MS_MAX, type Fault, type FaultKind } from './fault.ts';
import type { FaultRecords, RecordedFault } from './fault-records.ts';

const FAULTS_MAX = 100;
/** This delay is not one of upstream's waits, and so has no declaration. */
const DELAY = { id: 'fault-delay', kind: 'fault', reason: 'the fault delayed it', setting: 'delay' } as const;

type OfKind<K extends FaultKind> = Extract<Fault, { readonly kind: K }>;

interface Entry {
  readonly fault: Fault;
  readonly owner: string;
  /** When the fault started, on the wall clock. */
  readonly startedAt: number;
  endsAtMs: number;
  timer: Timer;
  hits: number;
  counted: number;
}

/**
 * The faults that this process applies. Those of a cluster come from its record, and so hold in each of a daemon's
 * processes. Each expires unless renewed, so a crashed experiment leaves none behind.
 */
export class FaultRegistry {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #faults = new Map<string, Entry>();
  readonly #listeners = new Set<() => void>();
  #source: { readonly records: FaultRecords; readonly logger: Logger } | undefined;
  /** The IDs that the record had when it was last read. */
  #recorded: ReadonlySet<string> = new Set();

  /** @param clock the real clock, so that a clock fault cannot delay its own expiry */
  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  get isEmpty(): boolean {
    return this.#faults.size === 0;
  }

  /** Takes the faults that are in force. Call it before the daemon opens any connection or file. */
  follow(records: FaultRecords, logger: Logger): void {
    this.#source = { records, logger };
    const nowMs = this.#clock.now();
    const over = records.inForce().filter(({ endsAt }) => endsAt <= nowMs);
    this.#recorded = new Set(over.map(({ id }) => id));
    this.refresh();
  }

  /** Reads the record again. A new fault whose time is over already applies for a moment. */
  refresh(): void {
    const faults = this.#source?.records.inForce() ?? [];
    const before = this.#recorded;
    this.#recorded = new Set(faults.map(({ id }) => id));
    for (const id of before) {
      if (!this.#recorded.has(id)) {
        this.clear(id);
      }
    }
    for (const fault of faults) {
      if (!before.has(fault.id)) {
        this.#take(fault);
      }
    }
  }

  #take({ id, fault, owner, startedAt, endsAt }: RecordedFault): void {
    const { hits = 0, counted = 0 } = this.#source?.records.readTally(id) ?? {};
    const expiry = this.#expiry(id, Math.max(0, endsAt - this.#clock.now()));
    this.#faults.set(id, { fault, owner, startedAt, hits, counted, ...expiry });
    if (fault.kind === 'clock') {
      this.countHit(fault);
    }
    this.#notify();
    this.#source?.logger.warn({ event: { kind: 'fault', id, fault } }, 'fault begins');
  }

  /**
   * Adds a fault that no cluster knows of. It ends with this process.
   * @returns the fault's id
   * @throws Error if there are too many faults
   */
  add(fault: Fault, owner: string, forMs: number): string {
    if (this.#faults.size >= FAULTS_MAX) {
      throw new Error(`There are ${FAULTS_MAX} faults already: clear some first`);
    }
    const id = this.#random.uuid();
    const startedAt = this.#clock.now();
    this.#faults.set(id, { fault, owner, startedAt, hits: 0, counted: 0, ...this.#expiry(id, forMs) });
    this.#notify();
    return id;
  }

  /** @returns false if the fault has already ended */
  renew(id: string, forMs: number): boolean {
    const entry = this.#faults.get(id);
    if (entry === undefined) {
      return false;
    }
    entry.timer.cancel();
    Object.assign(entry, this.#expiry(id, forMs));
    return true;
  }

  /** @returns false if no fault has this id */
  clear(id: string): boolean {
    const entry = this.#faults.get(id);
    if (entry === undefined) {
      return false;
    }
    entry.timer.cancel();
    this.#faults.delete(id);
    this.#notify();
    return true;
  }

  clearAll(): void {
    for (const id of [...this.#faults.keys()]) {
      this.clear(id);
    }
  }

  list(): readonly ActiveFault[] {
    const nowMs = this.#clock.monotonicMs();
    return [...this.#faults].map(([id, { fault, owner, endsAtMs, hits }]) => ({
      id,
      fault,
      owner,
      endsInMs: Math.max(0, Math.round(endsAtMs - nowMs)),
      ...(fault.kind !== 'clock' && { hits }),
    }));
  }

  /** Counts one hit for each of these faults that is still active. */
  countHit(...faults: readonly Fault[]): void {
    for (const [id, entry] of this.#faults) {
      if (!faults.includes(entry.fault)) {
        continue;
      }
      entry.hits++;
      this.#save(id, entry);
    }
  }

  /** Changes how many requests count towards the `times` or `writes` of an active fault. */
  countRequests(fault: Fault, change: number): void {
    for (const [id, entry] of this.#faults) {
      if (entry.fault !== fault) {
        continue;
      }
      entry.counted += change;
      this.#save(id, entry);
    }
  }

  /** @returns undefined if the fault has ended */
  stateOf(fault: Fault): Readonly<Pick<Entry, 'startedAt' | 'hits' | 'counted'>> | undefined {
    return [...this.#faults.values()].find((entry) => entry.fault === fault);
  }

  #save(id: string, { hits, counted }: Entry): void {
    if (this.#recorded.has(id)) {
      this.#source?.records.writeTally(id, { hits, counted });
    }
  }

  /** Logs that a fault has delayed something until now. Without that record, the lab cannot explain the time. */
  logDelay(delay: Pick<Wait, 'ms' | 'leftMs' | 'watches' | 'client'>): void {
    if (this.#source !== undefined) {
      logWait(this.#source.logger, { ...DELAY, ...delay });
    }
  }

  /** The oldest active fault of a kind. */
  of<K extends FaultKind>(kind: K): OfKind<K> | undefined {
    return this.all(kind)[0];
  }

  all<K extends FaultKind>(kind: K): readonly OfKind<K>[] {
    return [...this.#faults.values()]
      .map(({ fault }) => fault)
      .filter((fault): fault is OfKind<K> => fault.kind === kind);
  }

  /** Whether a partition keeps packets from getting to the peer or back. */
  isCut(peer: string): boolean {
    return [...this.on(peer, 'in'), ...this.on(peer, 'out')].some(({ effect }) => effect === 'cut');
  }

  /** Whether packets to or from the peer can be lost. */
  isLossy(peer: string): boolean {
    return !this.isEmpty && this.all('link').some(({ peers, effect }) => effect !== 'delay' && peers.includes(peer));
  }

  /** Decides whether one packet is lost, and counts that as a hit. */
  loses(peer: string, direction: Direction): boolean {
    const fault = this.on(peer, direction).find(
      (each) => each.effect === 'cut' || (each.effect === 'drop' && this.#random.next() * 100 < each.percent),
    );
    if (fault !== undefined) {
      this.countHit(fault);
    }
    return fault !== undefined;
  }

  /** The link faults for one peer and direction. */
  on(peer: string, direction: Direction): readonly OfKind<'link'>[] {
    return this.all('link').filter(({ peers, directions }) => peers.includes(peer) && directions.includes(direction));
  }

  /**
   * Calls `listener` after each change.
   * @returns a function that unsubscribes
   */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  #expiry(id: string, forMs: number): Pick<Entry, 'endsAtMs' | 'timer'> {
    const ms = Math.min(forMs, FAULT_MS_MAX);
    return { endsAtMs: this.#clock.monotonicMs() + ms, timer: this.#clock.setTimer(ms, () => this.clear(id)) };
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) {
      listener();
    }
  }
}
