import type { Context } from '@wherry/clusters/home';
import { pause } from '@wherry/daemon';
import type { Host } from './installation.ts';
import { glance, type MachineStatus } from './observe.ts';

/** A sample is reused for this long. */
const FRESH_MS = 300;
/** A machine that is slower keeps its last sample, so that it does not hold up those of the others. */
const PATIENCE_MS = 1500;

interface Sample {
  readonly begunMs: number;
  readonly status: Promise<MachineStatus>;
  isDone: boolean;
}

/**
 * Tracks which programs run on a machine, without asking any of them. A machine that has never answered has no
 * programs.
 */
export class Sampler {
  readonly host: Host;
  readonly #clock: Context['clock'];
  #latest: Sample | undefined;
  /** The status in the last sample that the machine has answered. */
  #known: MachineStatus | undefined;

  constructor(host: Host, clock: Context['clock']) {
    this.host = host;
    this.#clock = clock;
  }

  async status(): Promise<MachineStatus> {
    const nowMs = this.#clock.monotonicMs();
    if (this.#latest === undefined || (this.#latest.isDone && nowMs - this.#latest.begunMs > FRESH_MS)) {
      this.#latest = this.#begin(nowMs);
    }
    const { status, isDone, begunMs } = this.#latest;
    const known = this.#known;
    if (isDone || known === undefined) {
      return status;
    }
    const answered = new AbortController();
    const late = pause(this.#clock, Math.max(0, begunMs + PATIENCE_MS - nowMs), answered.signal).then(() => known);
    return Promise.race([status, late]).finally(() => answered.abort());
  }

  /** Call this after a change of the machine, which makes all earlier samples invalid. */
  forget(): void {
    this.#latest = undefined;
    this.#known = undefined;
  }

  #begin(begunMs: number): Sample {
    const sample: Sample = {
      begunMs,
      isDone: false,
      status: glance(this.host)
        .then((status) => {
          if (this.#latest === sample && status.problem === undefined) {
            this.#known = status;
          }
          // Silence is no sign that a program has ended.
          const { problem } = status;
          return problem === undefined ? status : { ...status, programs: this.#known?.programs ?? [], problem };
        })
        .finally(() => {
          sample.isDone = true;
        }),
    };
    return sample;
  }
}
