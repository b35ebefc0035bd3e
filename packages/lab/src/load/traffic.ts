import { withTimeout } from '@wherry/client';
import { type Clock, pause } from '@wherry/daemon';

const INTERVAL_MS = 50;
/** Together with the interval, this bounds the requests in flight. */
const REQUEST_TIMEOUT_MS = 3_000;
/** How many requests make up the current state: one second's worth. */
const RECENT = 20;

/** Sends one request to an application. Resolves to the start of its answer, or to undefined if it failed or was aborted. */
export type Visit = (signal: AbortSignal) => Promise<string | undefined>;

/** Gives the nodes that have no power or no network now. */
export type LostNodes = () => ReadonlySet<string>;

/** One request to the application. */
export interface TrafficRequest {
  readonly sentMs: number;
  /** The start of the response body; absent if the request failed. */
  readonly answer?: string;
  /** How long the answer took. */
  readonly tookMs?: number;
  readonly failedAfterMs?: number;
}

/** Sends requests to an application, by default twenty a second. */
export class Traffic {
  /** The requests, in the order in which they completed. */
  readonly visits: TrafficRequest[] = [];
  readonly #clock: Clock;
  readonly #stop = new AbortController();
  readonly #done: Promise<void>;

  /** Starts sending immediately. */
  constructor(send: Visit, clock: Clock, intervalMs = INTERVAL_MS) {
    this.#clock = clock;
    this.#done = this.#sendRequests(send, intervalMs);
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#done;
  }

  /** How many of the last twenty requests failed; undefined until twenty have completed. */
  get recentFailures(): number | undefined {
    if (this.visits.length < RECENT) {
      return undefined;
    }
    return this.visits.slice(-RECENT).filter(({ answer }) => answer === undefined).length;
  }

  /** When the first request was sent of those that have all succeeded; undefined if the last one failed. */
  get succeedingSinceMs(): number | undefined {
    const bySending = this.visits.toSorted((a, b) => a.sentMs - b.sentMs);
    const lastFailure = bySending.findLastIndex(({ answer }) => answer === undefined);
    return bySending[lastFailure + 1]?.sentMs;
  }

  /** When the first of the latest failures was sent. Twenty answers in a row separate them from earlier ones. */
  get failingSinceMs(): number | undefined {
    let sinceMs: number | undefined;
    let answersInRow = 0;
    for (const { sentMs, answer } of this.visits.toSorted((a, b) => b.sentMs - a.sentMs)) {
      if (answer === undefined) {
        sinceMs = sentMs;
        answersInRow = 0;
        continue;
      }
      answersInRow++;
      if (sinceMs !== undefined && answersInRow === RECENT) {
        break;
      }
    }
    return sinceMs;
  }

  async #sendRequests(send: Visit, intervalMs: number): Promise<void> {
    const inFlight = new Set<Promise<unknown>>();
    while (await pause(this.#clock, intervalMs, this.#stop.signal)) {
      const sentMs = this.#clock.now();
      const visit: Promise<unknown> = withTimeout(this.#clock, REQUEST_TIMEOUT_MS, send).then((answer) => {
        const tookMs = this.#clock.now() - sentMs;
        this.visits.push(answer === undefined ? { sentMs, failedAfterMs: tookMs } : { sentMs, answer, tookMs });
        inFlight.delete(visit);
      });
      inFlight.add(visit);
    }
    await Promise.all(inFlight);
  }
}
