import type { Clock, Timer } from '@wherry/daemon';

interface Job {
  /** The value of `#servedMs` at which it is done. */
  readonly doneAtMs: number;
  readonly finish: () => void;
}

/** Less than this is lost in rounding. */
const EPSILON_MS = 1e-6;

/**
 * A share of a processor, which all jobs in progress get equal parts of, as goroutines roughly do. So a hundred lists that
 * begin together all take a hundred times as long, and none is done early.
 */
export class SharedCpu {
  readonly #clock: Clock;
  /** The jobs are in the order in which they will finish. */
  #jobs: Job[] = [];
  #cores = 0;
  /** The processor time that a job would have got if it had always been in progress. */
  #servedMs = 0;
  #usedMs = 0;
  #updatedMs: number;
  #timer: Timer | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#updatedMs = clock.monotonicMs();
  }

  /** The processor time that all jobs have had. Reading it changes nothing. */
  get usedMs(): number {
    return this.#usedMs + this.#usedSinceUpdateMs;
  }

  get #usedSinceUpdateMs(): number {
    const isBusy = this.#jobs.length > 0 && Number.isFinite(this.#cores);
    return isBusy ? (this.#clock.monotonicMs() - this.#updatedMs) * this.#cores : 0;
  }

  /** @param cores 0 stops all jobs, and Infinity finishes them */
  setCores(cores: number): void {
    this.#catchUp();
    this.#cores = cores;
    this.#setTimer();
  }

  /** Resolves when the job has had `ms` of the processor. An aborted one rejects, and takes no more. */
  run(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) {
        return reject(signal.reason);
      }
      const onAbort = (): void => {
        this.#catchUp();
        this.#jobs = this.#jobs.filter((other) => other !== job);
        this.#setTimer();
        reject(signal?.reason);
      };
      const finish = (): void => {
        signal?.removeEventListener('abort', onAbort);
        resolve();
      };
      this.#catchUp();
      const job = { doneAtMs: this.#servedMs + ms, finish };
      const lastDoneBefore = this.#jobs.findLastIndex(({ doneAtMs }) => doneAtMs <= job.doneAtMs);
      this.#jobs.splice(lastDoneBefore + 1, 0, job);
      signal?.addEventListener('abort', onAbort, { once: true });
      this.#setTimer();
    });
  }

  #catchUp(): void {
    const usedMs = this.#usedSinceUpdateMs;
    if (usedMs > 0) {
      this.#servedMs += usedMs / this.#jobs.length;
    }
    this.#usedMs += usedMs;
    this.#updatedMs = this.#clock.monotonicMs();
  }

  #setTimer(): void {
    this.#timer?.cancel();
    const [next] = this.#jobs;
    if (next === undefined || this.#cores === 0) {
      return;
    }
    const waitMs = ((next.doneAtMs - this.#servedMs) * this.#jobs.length) / this.#cores;
    this.#timer = this.#clock.setTimer(Math.max(0, waitMs), () => this.#finishDue(next));
  }

  #finishDue(due: Job): void {
    this.#catchUp();
    this.#servedMs = Math.max(this.#servedMs, due.doneAtMs);
    const firstLeft = this.#jobs.findIndex(({ doneAtMs }) => doneAtMs > this.#servedMs + EPSILON_MS);
    const done = this.#jobs.splice(0, firstLeft === -1 ? this.#jobs.length : firstLeft);
    this.#setTimer();
    for (const { finish } of done) {
      finish();
    }
  }
}
