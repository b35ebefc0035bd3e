import type { Clock } from '@wherry/daemon';
import type { RecordedWait } from '../record/waits.ts';

const OUTCOMES_MAX = 1_000_000;
const WAITS_MAX = 10_000;
const QUIET_MS = 1_000;

export interface RequestOutcome {
  readonly atMs: number;
  /** Absent if the request failed. */
  readonly tookMs?: number | undefined;
  readonly failedAfterMs?: number;
}

/** What the clients of one step have met since it began. */
export interface Totals {
  readonly served: number;
  /** The sum of the times that the served and the failed requests took. */
  readonly waitedMs: number;
  /** Responses with 429, also those that a client repeated by itself. */
  readonly rejected: number;
  /** Requests that timed out, or ended with any other error. */
  readonly failed: number;
}

/** `succeeding`: the latest attempt of every client succeeded. `failing`: that of more than half of them failed. */
export interface ClientsState {
  readonly are: 'succeeding' | 'failing' | 'mixed';
  readonly sinceMs: number;
}

const TOO_MANY_REQUESTS = 429;

/** The requests of a `clients` step. Watches count only by their status. */
export class Tally {
  /**
   * The outcomes of the first million requests, dated by when they were sent. A request that `stop` interrupts has
   * none.
   */
  readonly outcomes: RequestOutcome[] = [];
  /** The latest waits of each client that has changed `state`, or was the first in a while to time out. */
  readonly decidingWaits = new Set<RecordedWait>();
  /** The requests that wait for their answer. */
  waiting = 0;
  /** Number of responses, by status code. */
  readonly #answers = new Map<number, number>();
  /** When each status code came first. */
  readonly #firstAnswerMs = new Map<number, number>();
  /** Whether the latest attempt of each client succeeded; absent before its first has ended. */
  readonly #latest = new Map<number, boolean>();
  readonly #clients: number;
  readonly #clock: Pick<Clock, 'now'>;
  #succeeding = 0;
  #state: ClientsState;
  #served = 0;
  #waitedMs = 0;
  #failed = 0;
  #timedOutMs = Number.NEGATIVE_INFINITY;

  constructor(clients: number, clock: Pick<Clock, 'now'>) {
    this.#clients = clients;
    this.#clock = clock;
    this.#state = { are: 'mixed', sinceMs: clock.now() };
  }

  get state(): ClientsState {
    return this.#state;
  }

  get totals(): Totals {
    const rejected = this.answered(TOO_MANY_REQUESTS);
    return { served: this.#served, waitedMs: this.#waitedMs, rejected, failed: this.#failed };
  }

  /** For example `200: 1204, 429: 17`. */
  get summary(): string {
    const answers = [...this.#answers].sort(([a], [b]) => a - b);
    return answers.length === 0 ? 'no answer yet' : answers.map(([status, count]) => `${status}: ${count}`).join(', ');
  }

  answered(status: number): number {
    return this.#answers.get(status) ?? 0;
  }

  firstAnsweredMs(status: number): number | undefined {
    return this.#firstAnswerMs.get(status);
  }

  /** How many clients' latest attempt succeeded, or failed. */
  clientsThat(succeeded: boolean): number {
    return succeeded ? this.#succeeding : this.#latest.size - this.#succeeding;
  }

  noteAnswer(status: number): void {
    this.#answers.set(status, this.answered(status) + 1);
    if (!this.#firstAnswerMs.has(status)) {
      this.#firstAnswerMs.set(status, this.#clock.now());
    }
  }

  /** @param waits the client's latest */
  noteClient(index: number, succeeded: boolean, waits: readonly RecordedWait[] = []): void {
    this.#succeeding += Number(succeeded) - Number(this.#latest.get(index) ?? false);
    this.#latest.set(index, succeeded);
    const are = this.#clientsAre();
    if (are !== this.#state.are) {
      this.#state = { are, sinceMs: this.#clock.now() };
      if (are !== 'mixed') {
        this.#keep(waits);
      }
    }
  }

  noteTimeout(waits: readonly RecordedWait[]): void {
    const nowMs = this.#clock.now();
    if (nowMs - this.#timedOutMs > QUIET_MS) {
      this.#keep(waits);
    }
    this.#timedOutMs = nowMs;
  }

  #keep(waits: readonly RecordedWait[]): void {
    for (const wait of waits.slice(0, WAITS_MAX - this.decidingWaits.size)) {
      this.decidingWaits.add(wait);
    }
  }

  #clientsAre(): ClientsState['are'] {
    if (this.#succeeding === this.#clients) {
      return 'succeeding';
    }
    return this.clientsThat(false) > this.#clients / 2 ? 'failing' : 'mixed';
  }

  /** @param status of a request that failed, if it had one */
  noteRequest(outcome: RequestOutcome, status?: number): void {
    if (this.outcomes.length < OUTCOMES_MAX) {
      this.outcomes.push(outcome);
    }
    if (outcome.tookMs !== undefined) {
      this.#served++;
      this.#waitedMs += outcome.tookMs;
    } else if (status !== TOO_MANY_REQUESTS) {
      this.#failed++;
      this.#waitedMs += outcome.failedAfterMs ?? 0;
    }
  }
}
