// The clients of a scenario, and what is measured of them. The kernel and the model run the same code.
import type { Clock } from '../../../packages/daemon/src/clock/clock.ts';
import { RUN_MS, type Scenario, WARM_UP_MS } from './scenarios.ts';

/** A connection that carries functions, which run when their message has arrived. */
export interface Wire {
  toServer(receive: () => void): void;
  toClient(receive: () => void): void;
  close(): void;
}

export type Dial = (onConnected: (wire: Wire) => void, onFailure: () => void) => void;

/** What became of a scenario. Times are in whole milliseconds. */
export interface Outcome {
  /** The median over the clients of the longest time in which no message was completed. */
  readonly silenceMs: number;
  /** The share of the fault's time that the clients spent in silences of over a second, in percent. */
  readonly silentPercent: number;
  /** The 50th, 90th and 99th percentile of the time that a message took, of those that began during the fault. */
  readonly latencyMs: readonly number[];
  /** When a connection failed, since the start of the fault, if one of most clients did. Such a client stops. */
  readonly failedMs?: number;
}

const PAUSE_MS = { heartbeats: 100, events: 100, requests: 200, connections: 500 };
const LONG_SILENCE_MS = 1_000;

export function startClients(scenario: Scenario, clock: Clock, dial: Dial): Client[] {
  const count = scenario.clients;
  return Array.from({ length: count }, (_, index) => new Client(scenario, clock, dial, index / count));
}

/** One client. Its times count from the start of the faults. */
class Client {
  readonly completed: { readonly beganMs: number; readonly endedMs: number }[] = [];
  failedMs: number | undefined;
  readonly #clock: Clock;
  readonly #dial: Dial;
  readonly #faultAtMs: number;

  /** @param phase from 0 to 1; it spreads the clients over half a second */
  constructor({ traffic }: Scenario, clock: Clock, dial: Dial, phase: number) {
    this.#clock = clock;
    this.#dial = dial;
    this.#faultAtMs = clock.monotonicMs() + WARM_UP_MS;
    const starts = {
      heartbeats: () => this.#connect((wire) => this.#heartbeat(wire.toServer)),
      events: () => this.#connect((wire) => wire.toServer(() => this.#heartbeat(wire.toClient))),
      requests: () => this.#connect((wire) => this.#request(wire)),
      connections: () => this.#requestOnNewConnection(),
      idle: () => this.#connect(() => undefined),
    };
    this.#after(phase * PAUSE_MS.connections, starts[traffic]);
  }

  get #nowMs(): number {
    return this.#clock.monotonicMs() - this.#faultAtMs;
  }

  #connect(onConnected: (wire: Wire) => void): void {
    this.#dial(onConnected, () => {
      this.failedMs ??= this.#nowMs;
    });
  }

  #heartbeat(send: Wire['toServer']): void {
    const beganMs = this.#nowMs;
    send(() => this.completed.push({ beganMs, endedMs: this.#nowMs }));
    this.#after(PAUSE_MS.heartbeats, () => this.#heartbeat(send));
  }

  #request(wire: Wire): void {
    this.#exchange(wire, this.#nowMs, () => this.#after(PAUSE_MS.requests, () => this.#request(wire)));
  }

  #requestOnNewConnection(): void {
    const beganMs = this.#nowMs;
    this.#connect((wire) =>
      this.#exchange(wire, beganMs, () => {
        wire.close();
        this.#after(PAUSE_MS.connections, () => this.#requestOnNewConnection());
      }),
    );
  }

  #exchange(wire: Wire, beganMs: number, then: () => void): void {
    wire.toServer(() =>
      wire.toClient(() => {
        this.completed.push({ beganMs, endedMs: this.#nowMs });
        then();
      }),
    );
  }

  #after(ms: number, fn: () => void): void {
    if (this.#nowMs + ms < RUN_MS) {
      this.#clock.setTimer(ms, fn);
    }
  }
}

export function outcomeOf({ faultMs }: Scenario, clients: readonly Client[]): Outcome {
  const silences = clients.map(silencesOf);
  const longest = silences.map((each) => Math.max(...each.map(({ fromMs, toMs }) => toMs - fromMs)));
  const silentMs = silences
    .flat()
    .filter(({ fromMs, toMs }) => toMs - fromMs > LONG_SILENCE_MS)
    .reduce((sum, { fromMs, toMs }) => sum + Math.max(0, Math.min(toMs, faultMs) - Math.max(fromMs, 0)), 0);
  const latencies = clients
    .flatMap(({ completed }) => completed)
    .filter(({ beganMs }) => beganMs >= 0 && beganMs < faultMs)
    .map(({ beganMs, endedMs }) => endedMs - beganMs);
  const failures = clients.flatMap(({ failedMs }) => failedMs ?? []);
  return {
    silenceMs: percentile(longest, 50),
    silentPercent: Math.round((100 * silentMs) / (faultMs * clients.length)),
    latencyMs: [50, 90, 99].map((rank) => percentile(latencies, rank)),
    ...(2 * failures.length > clients.length && { failedMs: percentile(failures, 50) }),
  };
}

/** The times between completed messages, from the last one before the fault to the end of the run. */
function silencesOf({ completed }: Client): { readonly fromMs: number; readonly toMs: number }[] {
  const ends = [...completed.map(({ endedMs }) => endedMs).filter((ms) => ms < RUN_MS), RUN_MS];
  return ends.map((toMs, index) => ({ fromMs: ends[index - 1] ?? 0, toMs })).filter(({ toMs }) => toMs > 0);
}

/** 0 if there are no values. */
function percentile(values: readonly number[], rank: number): number {
  const sorted = values.toSorted((one, other) => one - other);
  return Math.round(sorted[Math.ceil((rank * sorted.length) / 100) - 1] ?? 0);
}
