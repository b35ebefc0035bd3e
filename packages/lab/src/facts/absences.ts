import { type Clock, pause } from '@wherry/daemon';
import type { DaemonState } from '../members/member.ts';

/** Far below the 10 s after which a daemon that has exited is restarted. */
const POLL_MS = 500;
const ABSENCES_MAX = 10_000;

/** A period in which a daemon had no process. */
export interface Absence {
  readonly daemon: string;
  readonly kind: string;
  /** When its process was last seen. */
  readonly fromMs: number;
  /** When it was first seen to be gone. */
  readonly goneMs: number;
  /** When it had a process again. */
  backMs?: number;
}

/** Polls which daemons have a process, because that is all that Wherry's and upstream's programs show alike. */
export class AbsenceObserver {
  /** The first `ABSENCES_MAX`. */
  readonly absences: Absence[] = [];
  readonly #daemons: () => Promise<readonly DaemonState[]>;
  readonly #clock: Clock;
  readonly #aliveMs = new Map<string, number>();
  /** Gone at the last poll only. A command that restarts a daemon leaves it so for a moment. */
  readonly #suspected = new Map<string, Absence>();
  readonly #absent = new Map<string, Absence>();

  constructor(daemons: () => Promise<readonly DaemonState[]>, clock: Clock) {
    this.#daemons = daemons;
    this.#clock = clock;
  }

  async run(signal: AbortSignal): Promise<void> {
    do {
      await this.poll();
    } while (await pause(this.#clock, POLL_MS, signal));
  }

  async poll(): Promise<void> {
    const daemons = await this.#daemons();
    const nowMs = this.#clock.now();
    for (const { name, kind, state } of daemons) {
      if (state === 'gone') this.#onGone(name, kind, nowMs);
      else this.#onAlive(name, nowMs);
    }
  }

  #onAlive(daemon: string, nowMs: number): void {
    const absence = this.#absent.get(daemon);
    if (absence !== undefined) absence.backMs = nowMs;
    this.#absent.delete(daemon);
    this.#suspected.delete(daemon);
    this.#aliveMs.set(daemon, nowMs);
  }

  #onGone(daemon: string, kind: string, nowMs: number): void {
    const fromMs = this.#aliveMs.get(daemon);
    if (fromMs === undefined || this.#absent.has(daemon)) return;
    const suspected = this.#suspected.get(daemon);
    if (suspected === undefined) {
      this.#suspected.set(daemon, { daemon, kind, fromMs, goneMs: nowMs });
      return;
    }
    this.#absent.set(daemon, suspected);
    if (this.absences.length < ABSENCES_MAX) this.absences.push(suspected);
  }
}
