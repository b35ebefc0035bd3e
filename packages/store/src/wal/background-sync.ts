import type { Clock, Timer } from '@wherry/daemon';

/** Linux by itself keeps a changed page in memory for 30 s. */
const DELAY_MS = 1_000;

/** Syncs a file a second after it was changed. No write waits for that. */
export class BackgroundSync {
  readonly #clock: Clock;
  readonly #sync: () => Promise<void>;
  #isChanged = false;
  #timer: Timer | undefined;
  #running: Promise<void> | undefined;
  #failure: { readonly error: unknown } | undefined;

  constructor(clock: Clock, sync: () => Promise<void>) {
    this.#clock = clock;
    this.#sync = sync;
  }

  /** @throws the error of an earlier sync */
  changed(): void {
    if (this.#failure !== undefined) {
      throw this.#failure.error;
    }
    this.#isChanged = true;
    if (this.#running === undefined) {
      this.#schedule();
    }
  }

  /** Syncs what is left at once. */
  async close(): Promise<void> {
    await this.#running;
    this.#timer?.cancel();
    if (this.#failure !== undefined) {
      throw this.#failure.error;
    }
    if (this.#isChanged) {
      await this.#sync();
    }
  }

  #schedule(): void {
    this.#timer ??= this.#clock.setTimer(DELAY_MS, () => {
      this.#timer = undefined;
      this.#running = this.#run();
    });
  }

  async #run(): Promise<void> {
    this.#isChanged = false;
    try {
      await this.#sync();
    } catch (error) {
      this.#failure = { error };
    }
    this.#running = undefined;
    if (this.#isChanged) {
      this.#schedule();
    }
  }
}
