import type { Clock } from '@wherry/daemon';
import type { Storage } from '../storage/storage.ts';

/** A balancer asks four times a second, and each question to the store is a round of all its members. */
const GOOD_NEWS_MS_MAX = 1_000;

/** Whether the store answers consistent reads. */
export class StoreHealth {
  readonly #storage: Pick<Storage, 'currentRevision'>;
  readonly #clock: Clock;
  #answeredAtMs = Number.NEGATIVE_INFINITY;
  #asking: Promise<void> | undefined;
  #problem: string | undefined;

  constructor(storage: Pick<Storage, 'currentRevision'>, clock: Clock) {
    this.#storage = storage;
    this.#clock = clock;
  }

  /** For `/readyz`. That it answered is believed for a second, that it did not is asked again. */
  async ready(timeoutMs: number): Promise<string | undefined> {
    if (this.#clock.monotonicMs() - this.#answeredAtMs < GOOD_NEWS_MS_MAX) return undefined;
    this.#asking ??= this.#ask(timeoutMs);
    await this.#asking;
    return this.#problem;
  }

  /**
   * For `/livez`: what is known, at once, while the question is on its way. Balancers tell by this answer a server
   * without a store from one that is paused.
   */
  live(timeoutMs: number): string | undefined {
    void this.ready(timeoutMs);
    return this.#problem;
  }

  async #ask(timeoutMs: number): Promise<void> {
    const askedAtMs = this.#clock.monotonicMs();
    const timeout = new AbortController();
    const timer = this.#clock.setTimer(timeoutMs, () => timeout.abort());
    const late = new Promise<never>((_, reject) => {
      const text = `no answer from the store within ${timeoutMs} ms`;
      timeout.signal.addEventListener('abort', () => reject(new Error(text)), { once: true });
    });
    try {
      await Promise.race([this.#storage.currentRevision(), late]);
      this.#answeredAtMs = askedAtMs;
      this.#problem = undefined;
    } catch (error) {
      this.#problem = error instanceof Error ? error.message : String(error);
    } finally {
      timer.cancel();
      this.#asking = undefined;
    }
  }
}
