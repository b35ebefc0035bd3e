import { createMetrics, type Host, type Random, Scope, seededRandom } from '@wherry/daemon';
import type { Timeline, Trace } from '@wherry/simulation';
import { Life } from '@wherry/simulation';

export interface ProcessParts {
  readonly timeline: Timeline;
  readonly random: Random;
  readonly trace: Trace;
}

/** The host of a simulated program, with the process lifetime that its connections are tied to. */
export interface SimulatedHost extends Host {
  readonly life: Life;
}

/** A dead process is restarted within this time, as by an operator, systemd or `wherry daemon start`. */
const DOWN_MS_MAX = 8_000;

/** A daemon as a simulated process. It can be killed between any two steps, and is restarted. */
export class SimulatedProcess {
  readonly name: string;
  readonly #parts: ProcessParts;
  readonly #program: (host: SimulatedHost) => void;
  #host: SimulatedHost | undefined;
  #starts = 0;
  /** Called when the process dies, to break its connections. */
  onDeath: (life: Life) => void = () => undefined;

  constructor(name: string, parts: ProcessParts, program: (host: SimulatedHost) => void) {
    this.name = name;
    this.#parts = parts;
    this.#program = program;
  }

  get life(): Life | undefined {
    return this.#host?.life;
  }

  get isRunning(): boolean {
    return this.#host !== undefined;
  }

  start(): void {
    if (this.#host !== undefined) return;
    const { timeline, random, trace } = this.#parts;
    const life = new Life(timeline, 1);
    const label = `${this.name}#${++this.#starts}`;
    const logger = trace.logger(label);
    const scope = new Scope(label, logger, (work, error) => {
      // Fails the run at once: a dead worker would otherwise be noticed only much later.
      if (!life.isDead) timeline.fail(new Error(`${label}: ${work} failed: ${textOf(error)}`, { cause: error }));
    });
    const end = (what: string, reason: string): void => {
      trace.note([1], () => `${label} ${what}: ${reason}`);
      if (this.life === life) this.kill();
    };
    this.#host = {
      clock: life,
      life,
      random: seededRandom(random.integer(2 ** 32)),
      logger,
      metrics: createMetrics(),
      scope,
      exit: (_code, reason) => end('exits', reason),
      restart: (reason) => end('begins anew', reason),
    };
    trace.note([2], () => `${label} starts`);
    this.#program(this.#host);
  }

  /** Stops the process at once. Requests that it has already sent may still take effect. */
  kill(downMsMax = DOWN_MS_MAX): void {
    const { life } = this;
    if (life === undefined) return;
    const { timeline, random, trace } = this.#parts;
    trace.note([3], () => `${this.name} dies`);
    life.end();
    this.#host = undefined;
    this.onDeath(life);
    timeline.after(random.next() * downMsMax, () => this.start());
  }

  /** Shuts down gracefully, as on SIGTERM: a leader releases its lease. */
  stop(): void {
    const host = this.#host;
    if (host === undefined) return;
    this.#parts.trace.note([4], () => `${this.name} is asked to end`);
    void host.scope.close().then(() => {
      if (this.#host === host) this.kill();
    });
  }
}

function textOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
