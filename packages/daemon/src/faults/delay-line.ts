import type { Clock, Timer } from '../clock/clock.ts';
import type { Random } from '../random/random.ts';
import type { Direction } from './fault.ts';
import type { FaultRegistry } from './fault-registry.ts';

export interface DelayLineParts {
  readonly registry: FaultRegistry;
  readonly peer: string;
  readonly direction: Direction;
  readonly clock: Clock;
  readonly random: Random;
  /** Whether it also holds everything back during a cut. */
  readonly obeysCuts?: true;
}

/** Applies the faults that delay one direction of a link. It keeps the order of events. */
export class DelayLine {
  readonly #parts: DelayLineParts;
  readonly #stop: () => void;
  #queue: { readonly dueMs: number; readonly delayMs: number; readonly run: () => void }[] = [];
  #timer: Timer | undefined;

  constructor(parts: DelayLineParts) {
    this.#parts = parts;
    this.#stop = parts.registry.onChange(() => this.#pump());
  }

  pass(run: () => void): void {
    const delayMs = this.#delayMs();
    this.#queue.push({ dueMs: this.#parts.clock.monotonicMs() + delayMs, delayMs, run });
    this.#pump();
  }

  /** Drops what it holds. */
  close(): void {
    this.#stop();
    this.#timer?.cancel();
    this.#queue = [];
  }

  #delayMs(): number {
    const { registry, peer, direction, random, obeysCuts } = this.#parts;
    let sumMs = 0;
    for (const fault of registry.on(peer, direction)) {
      const ms = fault.effect === 'delay' ? fault.delayMs + Math.round(random.next() * fault.jitterMs) : 0;
      if (ms > 0 || (obeysCuts && fault.effect === 'cut')) {
        registry.countHit(fault);
      }
      sumMs += ms;
    }
    return sumMs;
  }

  #pump(): void {
    const { registry, peer, direction, clock, obeysCuts } = this.#parts;
    this.#timer?.cancel();
    this.#timer = undefined;
    while (this.#queue[0] !== undefined) {
      const effects = registry.on(peer, direction).map(({ effect }) => effect);
      if (obeysCuts && effects.includes('cut')) {
        return;
      }
      const waitMs = this.#queue[0].dueMs - clock.monotonicMs();
      // Clearing the faults releases delayed data at once.
      if (waitMs > 0 && effects.includes('delay')) {
        this.#timer = clock.setTimer(waitMs, () => this.#pump());
        return;
      }
      const { delayMs } = this.#queue[0];
      if (delayMs > 0 && waitMs <= 0) {
        registry.logDelay({ ms: delayMs, leftMs: waitMs });
      }
      this.#queue.shift()?.run();
    }
  }
}
