import type { Clock, Timer } from '@wherry/daemon';
import type { StreamOutput } from '../request/exchange.ts';

/** Beyond this many held bytes the watch has to wait, as for a client that does not read. */
const HELD_BYTES_MAX = 4 << 20;

interface Held {
  readonly writtenMs: number;
  /** Undefined is the end of the stream. */
  readonly chunk: Uint8Array | undefined;
}

/** The output of a watch, which passes everything on in order, and as late as `delayBy` says. */
export class HeldOutput implements StreamOutput {
  readonly #output: StreamOutput;
  readonly #clock: Clock;
  readonly #onDelayed: (ms: number) => void;
  #held: Held[] = [];
  #heldBytes = 0;
  #delayMs = 0;
  #timer: Timer | undefined;
  #isClosed = false;
  #isWriterWaiting = false;
  #onDrain: () => void = () => undefined;

  /** @param onDelayed is called when something passes whose delay has run out */
  constructor(output: StreamOutput, clock: Clock, onDelayed: (ms: number) => void = () => undefined) {
    this.#onDelayed = onDelayed;
    this.#output = output;
    this.#clock = clock;
  }

  /** @param ms also applies to what is already held; Infinity holds everything */
  delayBy(ms: number): void {
    this.#delayMs = ms;
    this.#release();
  }

  write(chunk: Uint8Array): boolean {
    if (this.#isClosed) {
      return true;
    }
    if (this.#delayMs === 0) {
      return this.#output.write(chunk);
    }
    this.#hold(chunk);
    this.#isWriterWaiting = this.#heldBytes >= HELD_BYTES_MAX;
    return !this.#isWriterWaiting;
  }

  end(): void {
    if (this.#isClosed) {
      return;
    }
    if (this.#delayMs === 0) {
      this.#output.end();
    } else {
      this.#hold(undefined);
    }
  }

  onDrain(listener: () => void): void {
    this.#onDrain = listener;
    this.#output.onDrain(listener);
  }

  /** Drops what is held, and whatever is written later. */
  close(): void {
    this.#isClosed = true;
    this.#held = [];
    this.#timer?.cancel();
  }

  #hold(chunk: Uint8Array | undefined): void {
    this.#held.push({ writtenMs: this.#clock.monotonicMs(), chunk });
    this.#heldBytes += chunk?.length ?? 0;
    if (this.#held.length === 1) {
      this.#setTimer();
    }
  }

  #release(): void {
    const nowMs = this.#clock.monotonicMs();
    const firstKept = this.#held.findIndex(({ writtenMs }) => writtenMs + this.#delayMs > nowMs);
    const due = this.#held.splice(0, firstKept === -1 ? this.#held.length : firstKept);
    if (due.length > 0 && this.#delayMs > 0) {
      this.#onDelayed(this.#delayMs);
    }
    for (const { chunk } of due) {
      this.#heldBytes -= chunk?.length ?? 0;
      if (chunk === undefined) {
        this.#output.end();
      } else {
        this.#output.write(chunk);
      }
    }
    this.#setTimer();
    if (!this.#isWriterWaiting || this.#heldBytes >= HELD_BYTES_MAX) {
      return;
    }
    this.#isWriterWaiting = false;
    this.#onDrain();
  }

  #setTimer(): void {
    this.#timer?.cancel();
    const [oldest] = this.#held;
    if (oldest === undefined || this.#delayMs === Number.POSITIVE_INFINITY) {
      return;
    }
    const waitMs = oldest.writtenMs + this.#delayMs - this.#clock.monotonicMs();
    this.#timer = this.#clock.setTimer(waitMs, () => this.#release());
  }
}
