import type { Clock, Timer } from '../clock/clock.ts';
import type { Random } from '../random/random.ts';
import { type ActiveFault, type Direction, FAULT_MS_MAX, type Fault, type FaultKind } from './fault.ts';

const FAULTS_MAX = 100;

type OfKind<K extends FaultKind> = Extract<Fault, { readonly kind: K }>;

interface Held {
  readonly fault: Fault;
  readonly owner: string;
  endsAtMs: number;
  timer: Timer;
}

/** The faults in force in this process. Each ends by itself unless it is renewed, so none outlives who made it for long. */
export class FaultRegistry {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #faults = new Map<string, Held>();
  readonly #listeners = new Set<() => void>();

  /** @param clock the real one: faults must not disturb their own end */
  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  /** @returns its id @throws Error when there are too many */
  add(fault: Fault, owner: string, forMs: number): string {
    if (this.#faults.size >= FAULTS_MAX) throw new Error(`There are ${FAULTS_MAX} faults already: clear some first`);
    const id = this.#random.uuid();
    this.#faults.set(id, { fault, owner, ...this.#lasting(id, forMs) });
    this.#tell();
    return id;
  }

  /** @returns false when it has ended already */
  renew(id: string, forMs: number): boolean {
    const held = this.#faults.get(id);
    if (held === undefined) return false;
    held.timer.cancel();
    Object.assign(held, this.#lasting(id, forMs));
    return true;
  }

  /** @returns false when there is none by that id */
  clear(id: string): boolean {
    const held = this.#faults.get(id);
    if (held === undefined) return false;
    held.timer.cancel();
    this.#faults.delete(id);
    this.#tell();
    return true;
  }

  clearAll(): void {
    for (const id of [...this.#faults.keys()]) this.clear(id);
  }

  list(): readonly ActiveFault[] {
    const nowMs = this.#clock.monotonicMs();
    return [...this.#faults].map(([id, { fault, owner, endsAtMs }]) => ({
      id,
      fault,
      owner,
      endsInMs: Math.max(0, Math.round(endsAtMs - nowMs)),
    }));
  }

  /** Of several faults of a kind the oldest counts. */
  of<K extends FaultKind>(kind: K): OfKind<K> | undefined {
    return this.all(kind)[0];
  }

  all<K extends FaultKind>(kind: K): readonly OfKind<K>[] {
    return [...this.#faults.values()]
      .map(({ fault }) => fault)
      .filter((fault): fault is OfKind<K> => fault.kind === kind);
  }

  /** What is wrong with the way to or from a peer. */
  on(peer: string, direction: Direction): readonly OfKind<'link'>[] {
    return this.all('link').filter(({ peers, directions }) => peers.includes(peer) && directions.includes(direction));
  }

  /** Calls back after each change. @returns how to stop that */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  #lasting(id: string, forMs: number): Pick<Held, 'endsAtMs' | 'timer'> {
    const ms = Math.min(forMs, FAULT_MS_MAX);
    return { endsAtMs: this.#clock.monotonicMs() + ms, timer: this.#clock.setTimer(ms, () => this.clear(id)) };
  }

  #tell(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}
