import { type Clock, sleepOn, type Timer } from '@wherry/daemon';
import type { Timeline } from './timeline.ts';

/**
 * One lifetime of a process, and its clock. Every event for the process passes through here, so that none reaches it
 * after its death, and those held during a pause arrive when it resumes.
 */
export class Life implements Clock {
  readonly #timeline: Timeline;
  /** How fast its clock runs: 1.02 gains two seconds in a hundred. */
  readonly #rate: number;
  readonly #bornMs: number;
  /** Wall clocks may jump. */
  skewMs = 0;
  #state: 'running' | 'paused' | 'dead' = 'running';
  #timersHeld: (() => void)[] = [];
  #othersHeld: (() => void)[] = [];

  constructor(timeline: Timeline, rate = 1) {
    this.#timeline = timeline;
    this.#rate = rate;
    this.#bornMs = timeline.nowMs;
  }

  get isDead(): boolean {
    return this.#state === 'dead';
  }

  get isRunning(): boolean {
    return this.#state === 'running';
  }

  now(): number {
    return this.#timeline.epochMs + Math.floor(this.#timeline.nowMs + this.skewMs);
  }

  monotonicMs(): number {
    return (this.#timeline.nowMs - this.#bornMs) * this.#rate;
  }

  /** The time that passes on this clock between two simulated instants. */
  passedBetween(fromMs: number, toMs: number): number {
    return (toMs - fromMs) * this.#rate;
  }

  setTimer(ms: number, fn: () => void): Timer {
    let cancelled = false;
    const timer = this.#timeline.after(ms / this.#rate, () => {
      const fire = () => {
        if (!cancelled) {
          fn();
        }
      };
      if (this.#state === 'paused') {
        this.#timersHeld.push(fire);
      } else if (this.#state === 'running') {
        fire();
      }
    });
    return {
      cancel: () => {
        cancelled = true;
        timer.cancel();
      },
    };
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return sleepOn(this, ms, signal);
  }

  /** Delivers an external event: a message or a disk completion. */
  happen(fn: () => void): void {
    if (this.#state === 'running') {
      fn();
    } else if (this.#state === 'paused') {
      this.#othersHeld.push(fn);
    }
  }

  pause(): void {
    if (this.#state === 'running') {
      this.#state = 'paused';
    }
  }

  /** Like an event loop, the process first runs the timers that are due, and then handles what has arrived. */
  resume(): void {
    if (this.#state !== 'paused') {
      return;
    }
    this.#state = 'running';
    const held = [...this.#timersHeld.splice(0), ...this.#othersHeld.splice(0)];
    for (const fn of held) {
      this.#timeline.after(0, () => this.happen(fn));
    }
  }

  end(): void {
    this.#state = 'dead';
    this.#timersHeld = [];
    this.#othersHeld = [];
  }
}
