import { meaningOf, type TimelineEvent, waitOf } from '@wherry/lab';
import type { CountdownView, DaemonView } from '../view/view.ts';

/** When the log has more countdowns than this, the oldest are dropped. */
const COUNTDOWNS_MAX = 5_000;
/** The ID of the wait at whose end a leader exits. */
const RENEW_DEADLINE = 'lease-renew-deadline';

interface Countdown {
  readonly view: CountdownView;
  readonly lane: string;
  /** The map shows it between these times. */
  readonly shownMs: number;
  hiddenMs: number;
  /** A daemon's back-off runs while the daemon does not. */
  readonly outlivesProcess: boolean;
  readonly endsLeadership: boolean;
}

/** The timers that daemons have logged as running out. */
export class CountdownLog {
  #countdowns: Countdown[] = [];

  add(event: TimelineEvent): void {
    const { lane, atMs, kind } = event;
    const meaning = meaningOf(event)?.kind;
    // The timers of a process end with it.
    if (kind === 'life' || meaning === 'lease-lost') {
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
    this.#countdowns.push({
      view,
      lane,
      shownMs: atMs,
      hiddenMs: toMs,
      outlivesProcess: meaning === 'exited',
      endsLeadership: wait.id === RENEW_DEADLINE,
    });
    if (this.#countdowns.length > COUNTDOWNS_MAX) {
      this.#countdowns = this.#countdowns.slice(-COUNTDOWNS_MAX / 2);
    }
  }

  /**
   * The timers that can end in their outcome, as things stand at that time.
   * @param daemons as they were then
   * @param reachesApi whether a daemon's requests were served then
   */
  at(atMs: number, daemons: readonly DaemonView[], reachesApi: (daemon: string) => boolean): readonly CountdownView[] {
    const running = this.#countdowns.filter(({ shownMs, hiddenMs }) => shownMs <= atMs && atMs < hiddenMs);
    const canEnd = ({ view, lane, outlivesProcess, endsLeadership }: Countdown): boolean => {
      const daemon = daemons.find(({ name }) => name === lane);
      if (daemon === undefined || daemon.state === 'unknown') {
        return false;
      }
      if (outlivesProcess) {
        return true;
      }
      if (daemon.state !== 'running') {
        return false;
      }
      if (endsLeadership || daemon.kind === 'kubelet') {
        return true;
      }

      // The other outcomes are writes, and only a leader writes to nodes and pods.
      if (!reachesApi(lane)) {
        return false;
      }
      if (view.target === lane) {
        return true;
      }
      const isLosingLease = running.some((other) => other.lane === lane && other.endsLeadership);
      return (daemon.leader || daemon.isUnanswered === true) && !isLosingLease;
    };
    return running.filter(canEnd).map(({ view }) => view);
  }

  #hide(atMs: number, isOver: (countdown: Countdown) => boolean): void {
    for (const countdown of this.#countdowns) {
      if (countdown.shownMs <= atMs && countdown.hiddenMs > atMs && isOver(countdown)) {
        countdown.hiddenMs = atMs;
      }
    }
  }
}
