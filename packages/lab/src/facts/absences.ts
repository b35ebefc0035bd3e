import { type Clock, pause } from '@wherry/daemon';
import type { DaemonState } from '../members/member.ts';

/** Far below the 10 s after which a daemon that has exited is restarted. */
const POLL_MS = 500;
const ABSENCES_MAX = 10_000;

/** A period in which a daemon had no process. */
export interface Absence {
  readonly daemon: string;
  readonly kind: string;
  /** When the daemon's process was last seen. */
  readonly fromMs: number;
  /** When the daemon was first seen to be gone. */
  readonly goneMs: number;
  /** When the daemon had a process again. */
  backMs?: number;
  /** See `Member.restarter`. */
  readonly restarter?: string;
}

/** Polls which daemons have a process, because that is all that Wherry's and upstream's programs show alike. */
export class AbsenceObserver {
  /** Only the first `ABSENCES_MAX` absences are kept. */
  readonly absences: Absence[] = [];
  readonly #daemons: () => Promise<readonly DaemonState[]>;
  readonly #clock: Clock;
  readonly #aliveMs = new Map<string, number>();
  /** Gone at the last poll only. A command that restarts a daemon leaves it so for a moment. */
  readonly #suspected = new Map<string, Absence>();
  readonly #pids = new Map<string, number>();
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
    for (const daemon of daemons) {
      if (daemon.state === 'gone') {
        this.#onGone(daemon, nowMs);
      } else {
        this.#noticeRestart(daemon, nowMs);
        this.#onAlive(daemon.name, nowMs);
      }
    }
  }

  /** A kubelet restarts a static pod at once the first time, so only its pid may show that. */
  #noticeRestart(daemon: DaemonState, nowMs: number): void {
    const { name, pid, restarter } = daemon;
    if (pid === undefined || restarter === undefined) {
      return;
    }
    const isOther = (this.#pids.get(name) ?? pid) !== pid;
    this.#pids.set(name, pid);
    if (isOther) {
      // Twice, since the first time only makes it suspected.
      this.#onGone(daemon, nowMs);
      this.#onGone(daemon, nowMs);
    }
  }

  #onAlive(daemon: string, nowMs: number): void {
    const absence = this.#absent.get(daemon);
    if (absence !== undefined) {
      absence.backMs = nowMs;
    }
    this.#absent.delete(daemon);
    this.#suspected.delete(daemon);
    this.#aliveMs.set(daemon, nowMs);
  }

  #onGone({ name: daemon, kind, restarter }: DaemonState, nowMs: number): void {
    const fromMs = this.#aliveMs.get(daemon);
    if (fromMs === undefined || this.#absent.has(daemon)) {
      return;
    }
    const suspected = this.#suspected.get(daemon);
    if (suspected === undefined) {
      this.#suspected.set(daemon, { daemon, kind, fromMs, goneMs: nowMs, ...(restarter && { restarter }) });
      return;
    }
    this.#absent.set(daemon, suspected);
    if (this.absences.length < ABSENCES_MAX) {
      this.absences.push(suspected);
    }
  }
}
