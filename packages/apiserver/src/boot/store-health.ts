import type { Clock } from '@wherry/daemon';
import type { Storage } from '../storage/storage.ts';

/** How long a success is cached: a balancer probes up to four times a second, and each check is a quorum read. */
const SUCCESS_TTL_MS = 1_000;
/** As upstream, a timeout of 0 stands for this default. */
const TIMEOUT_MS_DEFAULT = 2_000;

/** Whether the store answers consistent reads. */
export class StoreHealth {
  readonly #storage: Pick<Storage, 'currentRevision'>;
  readonly #clock: Clock;
  #succeededAtMs = Number.NEGATIVE_INFINITY;
  #endedAtMs = Number.NEGATIVE_INFINITY;
  #pendingCheck: Promise<void> | undefined;
  #problem: string | undefined;

  constructor(storage: Pick<Storage, 'currentRevision'>, clock: Clock) {
    this.#storage = storage;
    this.#clock = clock;
  }

  /** Checks the store for `/readyz`. A success is cached for a second; a failure is not. */
  async ready(timeoutMs: number): Promise<string | undefined> {
    if (this.#clock.monotonicMs() - this.#succeededAtMs < SUCCESS_TTL_MS) {
      return undefined;
    }
    this.#pendingCheck ??= this.#check(timeoutMs || TIMEOUT_MS_DEFAULT);
    await this.#pendingCheck;
    return this.#problem;
  }

  /**
   * Serves `/livez`. During and just after another check it returns the last result at once, so that a balancer whose
   * `/readyz` hangs can tell a server without a store from a paused one.
   */
  live(timeoutMs: number): Promise<string | undefined> | string | undefined {
    const isRecent = this.#pendingCheck !== undefined || this.#clock.monotonicMs() - this.#endedAtMs < SUCCESS_TTL_MS;
    const result = this.ready(timeoutMs);
    return isRecent ? this.#problem : result;
  }

  async #check(timeoutMs: number): Promise<void> {
    const startedAtMs = this.#clock.monotonicMs();
    const timeout = new AbortController();
    const timer = this.#clock.setTimer(timeoutMs, () => timeout.abort());
    const timedOut = new Promise<never>((_, reject) => {
      const text = `no answer from the store within ${timeoutMs} ms`;
      timeout.signal.addEventListener('abort', () => reject(new Error(text)), { once: true });
    });
    try {
      await Promise.race([this.#storage.currentRevision(), timedOut]);
      this.#succeededAtMs = startedAtMs;
      this.#problem = undefined;
    } catch (error) {
      this.#problem = error instanceof Error ? error.message : String(error);
    } finally {
      timer.cancel();
      this.#endedAtMs = this.#clock.monotonicMs();
      this.#pendingCheck = undefined;
    }
  }
}
