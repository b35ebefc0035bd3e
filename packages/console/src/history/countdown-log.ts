import { WAIT_MESSAGE } from '@wherry/daemon';
import { type TimelineEvent, waitOf } from '@wherry/lab';
import type { CountdownView, DaemonView } from '../view/view.ts';

/** Beyond this, the oldest are dropped. */
const COUNTDOWNS_MAX = 5_000;

interface Countdown {
  readonly view: CountdownView;
  readonly lane: string;
  /** The map shows it between these times. */
  readonly shownMs: number;
  hiddenMs: number;
  /** A daemon's back-off runs while the daemon does not. */
  readonly outlivesProcess: boolean;
}

/** The timers that daemons have logged as running out. */
export class CountdownLog {
  #countdowns: Countdown[] = [];

  add(event: TimelineEvent): void {
    const { lane, atMs, kind, text } = event;
    // The timers of a process end with it.
    if (kind === 'life' || text === 'leaderelection lost') {
      this.#hide(atMs, (each) => each.lane === lane);
    }
    const wait = waitOf(event);
    if (wait?.countdown === undefined) {
      return;
    }
    const { beside, outcome } = wait.countdown;
    const { key, reason, setting, fromMs, toMs, cancelledMs } = wait;
    const target = { daemon: lane, node: `nodes//${key}`, pod: `pods/${key}` }[beside];
    this.#hide(atMs, ({ view }) => view.target === target && view.outcome === outcome);
    if (cancelledMs !== undefined) {
      return;
    }
    const view = { target, outcome, reason, ...(setting && { setting }), fromMs, toMs };
    this.#countdowns.push({ view, lane, shownMs: atMs, hiddenMs: toMs, outlivesProcess: text !== WAIT_MESSAGE });
    if (this.#countdowns.length > COUNTDOWNS_MAX) {
      this.#countdowns = this.#countdowns.slice(-COUNTDOWNS_MAX / 2);
    }
  }

  /** @param daemons as they were at that time */
  at(atMs: number, daemons: readonly DaemonView[]): readonly CountdownView[] {
    const stopped = daemons.filter(({ state }) => state === 'gone' || state === 'paused').map(({ name }) => name);
    return this.#countdowns
      .filter(({ shownMs, hiddenMs }) => shownMs <= atMs && atMs < hiddenMs)
      .filter(({ lane, outlivesProcess }) => outlivesProcess || !stopped.includes(lane))
      .map(({ view }) => view);
  }

  #hide(atMs: number, isOver: (countdown: Countdown) => boolean): void {
    for (const countdown of this.#countdowns) {
      if (countdown.shownMs <= atMs && countdown.hiddenMs > atMs && isOver(countdown)) {
        countdown.hiddenMs = atMs;
      }
    }
  }
}
