// Makes idle time cheap. Most of what an idle cluster computes is routine: heartbeats, renewals of Leases and watches,
// and polls that find nothing. All of that runs on the daemons' routine clocks, and so do the timeouts that wait for it.
// While nothing else happens, these clocks run slowly and in step, so no daemon misses a heartbeat. Schedules, back-offs
// and the wall clock are not affected.
import { type Clock, sleepOn, type Timer } from '@wherry/daemon';
import type { Life } from './life.ts';
import type { Timeline } from './timeline.ts';

const SLOWDOWN = 200;
/**
 * Routine keeps its pace for this long after any activity, and before the end of a wait. That is longer than the periods
 * of Leases and metrics, so they are current when the caller looks again.
 */
const AWAKE_MS = 20_000;

/** Where nobody looks at Leases and metrics, a kubelet's next look at its containers is all that an activity needs. */
const BRIEFLY_AWAKE_MS = 3_000;

interface RoutineTimer {
  readonly life: Life;
  readonly dueMs: number;
  readonly fire: () => void;
  armed: Timer;
}

export class IdleTime {
  /** Whether the cluster is in a state in which its routine finds nothing. */
  isHealthy: () => boolean = () => false;
  readonly #timeline: Timeline;
  readonly #timers = new Set<RoutineTimer>();
  #slowdown = 1;
  /** The routine time and the true time at the last change of pace. */
  #from = { routineMs: 0, trueMs: 0 };
  #activeMs = 0;
  /** The end of the wait that is going on. */
  #untilMs = 0;
  #awakeMs = AWAKE_MS;
  #review: Timer | undefined;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
  }

  /** Somebody waits until this time, and does not look at the cluster meanwhile. */
  allowUntil(untilMs: number): void {
    this.#untilMs = untilMs;
    this.wake();
  }

  /** From now on nobody looks at anything that the routine keeps current. */
  allowAlways(): void {
    this.#awakeMs = BRIEFLY_AWAKE_MS;
    this.allowUntil(Number.POSITIVE_INFINITY);
  }

  /** Something has happened that is no routine. */
  wake(): void {
    this.#activeMs = this.#timeline.nowMs;
    this.#setSlowdown(1);
    this.#review?.cancel();
    if (this.#untilMs - this.#activeMs > 2 * AWAKE_MS) {
      this.#review = this.#timeline.after(this.#awakeMs, () => this.#slowDown());
    }
  }

  /** The routine clock of a process. */
  clockOf(life: Life): Clock {
    const bornMs = this.#routineMs;
    const clock: Clock = {
      now: () => life.now(),
      monotonicMs: () => this.#routineMs - bornMs,
      setTimer: (ms, fn) => this.#setTimer(life, ms, fn),
      sleep: (ms, signal) => sleepOn(clock, ms, signal),
    };
    return clock;
  }

  get #routineMs(): number {
    return this.#from.routineMs + (this.#timeline.nowMs - this.#from.trueMs) / this.#slowdown;
  }

  #slowDown(): void {
    if (!this.isHealthy()) {
      this.wake();
      return;
    }
    this.#setSlowdown(SLOWDOWN);
    if (this.#untilMs !== Number.POSITIVE_INFINITY) {
      this.#review = this.#timeline.after(this.#untilMs - AWAKE_MS - this.#timeline.nowMs, () => this.wake());
    }
  }

  #setTimer(life: Life, ms: number, fn: () => void): Timer {
    const fire = (): void => {
      this.#timers.delete(timer);
      fn();
    };
    const timer = { life, dueMs: this.#routineMs + ms, fire, armed: life.setTimer(ms * this.#slowdown, fire) };
    this.#timers.add(timer);
    return {
      cancel: () => {
        this.#timers.delete(timer);
        timer.armed.cancel();
      },
    };
  }

  #setSlowdown(slowdown: number): void {
    if (slowdown === this.#slowdown) {
      return;
    }
    this.#from = { routineMs: this.#routineMs, trueMs: this.#timeline.nowMs };
    this.#slowdown = slowdown;
    for (const timer of this.#timers) {
      timer.armed.cancel();
      if (timer.life.isDead) {
        this.#timers.delete(timer);
      } else {
        timer.armed = timer.life.setTimer((timer.dueMs - this.#routineMs) * slowdown, timer.fire);
      }
    }
  }
}
