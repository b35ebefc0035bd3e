import type { Clock, Timer } from '../clock/clock.ts';
import type { Random } from '../random/random.ts';
import type { Direction } from './fault.ts';
import type { FaultRegistry } from './fault-registry.ts';

/** The minimum cost of a lost packet on TCP (Linux's TCP_RTO_MIN). */
const RETRANSMIT_MS = 200;

interface Waiting {
  readonly dueMs: number;
  readonly sizeBytes: number;
  readonly run: () => void;
}

/** One direction of a relayed connection. It keeps the order of events and delays them as the link faults require. */
export class DelayQueue {
  readonly #registry: FaultRegistry;
  readonly #peer: string;
  readonly #direction: Direction;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #stop: () => void;
  #queue: Waiting[] = [];
  #timer: Timer | undefined;
  /** Total size of the queued data. */
  sizeBytes = 0;

  constructor(registry: FaultRegistry, peer: string, direction: Direction, clock: Clock, random: Random) {
    this.#registry = registry;
    this.#peer = peer;
    this.#direction = direction;
    this.#clock = clock;
    this.#random = random;
    this.#stop = registry.onChange(() => this.#pump());
  }

  pass(sizeBytes: number, run: () => void): void {
    const dueMs = this.#clock.monotonicMs() + this.#delayMs();
    this.sizeBytes += sizeBytes;
    this.#queue.push({ dueMs, sizeBytes, run });
    this.#pump();
  }

  close(): void {
    this.#stop();
    this.#timer?.cancel();
    this.#queue = [];
  }

  #delayMs(): number {
    let sumMs = 0;
    for (const fault of this.#registry.on(this.#peer, this.#direction)) {
      const beforeMs = sumMs;
      if (fault.effect === 'delay') sumMs += fault.delayMs + Math.round(this.#random.next() * fault.jitterMs);
      if (fault.effect === 'drop')
        while (this.#random.next() * 100 < fault.percent && sumMs < 60_000) sumMs += RETRANSMIT_MS;
      if (fault.effect === 'cut' || sumMs > beforeMs) this.#registry.countHit(fault);
    }
    return sumMs;
  }

  #pump(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    while (this.#queue[0] !== undefined) {
      const faults = this.#registry.on(this.#peer, this.#direction);
      if (faults.some(({ effect }) => effect === 'cut')) return;
      const waitMs = this.#queue[0].dueMs - this.#clock.monotonicMs();
      // Clearing the faults releases delayed data at once.
      if (waitMs > 0 && faults.length > 0) {
        this.#timer = this.#clock.setTimer(waitMs, () => this.#pump());
        return;
      }
      const next = this.#queue.shift();
      this.sizeBytes -= next?.sizeBytes ?? 0;
      next?.run();
    }
  }
}
