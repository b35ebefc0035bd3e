// Linux: calc_wheel_index in kernel/time/timer.c, with CONFIG_HZ=250.
import type { Clock, Timer } from '../clock/clock.ts';

const JIFFY_MS = 4;
const SLOTS_PER_LEVEL = 63;
const LEVEL_FACTOR = 8;

/** A timer of the kernel. The further away it is, the coarser is its slot, so it fires up to an eighth late. */
export class KernelTimer {
  readonly #clock: Clock;
  #timer: Timer | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isSet(): boolean {
    return this.#timer !== undefined;
  }

  /** Replaces what it was set to. */
  set(ms: number, fn: () => void): void {
    const waitMs = Math.max(JIFFY_MS, Math.ceil(ms / JIFFY_MS) * JIFFY_MS);
    let slotMs = JIFFY_MS;
    while (waitMs >= SLOTS_PER_LEVEL * slotMs) {
      slotMs *= LEVEL_FACTOR;
    }
    const nowMs = this.#clock.monotonicMs();
    const dueMs = (Math.floor((nowMs + waitMs) / slotMs) + 1) * slotMs;
    this.cancel();
    this.#timer = this.#clock.setTimer(dueMs - nowMs, () => {
      this.#timer = undefined;
      fn();
    });
  }

  cancel(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
