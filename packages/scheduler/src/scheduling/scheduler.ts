import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import { rfc3339Micro } from '@wherry/formats';
import type { Cluster } from '../cluster/cluster.ts';
import type { AttemptLog } from '../explanation/attempt-log.ts';
import { recordOf } from '../explanation/attempt-record.ts';
import type { Extender } from '../extenders/extender.ts';
import type { Attempt, CheckAt, Placed, Refused, SchedulingCycle } from '../framework/cycle.ts';
import { fitErrorMessage } from '../framework/fit-error.ts';
import type { Profile } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import type { Preemption } from '../framework/preemption.ts';
import type { QueuedPod, SchedulingQueue } from '../queue/scheduling-queue.ts';
import type { Binder, Reservation } from './binder.ts';
import { attemptWith } from './extender-attempt.ts';
import type { FailureReporter } from './failure-reporter.ts';
import type { Preemptor } from './preemptor.ts';
import type { SchedulerMetrics } from './scheduler-metrics.ts';

/** Bindings under way at once. More pods wait in the queue, where priorities still count. */
const BINDINGS_MAX = 128;
/** After this long the loop lets answers and watch events in: decisions must not rest on an old picture. */
const SLICE_MS_MAX = 8;

export interface SchedulerOptions {
  readonly cluster: Cluster;
  readonly queue: SchedulingQueue;
  /** By scheduler name. */
  readonly cycles: ReadonlyMap<string, SchedulingCycle>;
  readonly extenders: readonly Extender[];
  /** What the pod needs on the node beside room; undefined when nothing. */
  readonly reserve: (pod: PodInfo, nodeName: string, profile: Profile) => Reservation | undefined;
  readonly binder: Binder;
  readonly failures: FailureReporter;
  readonly preemptor: Preemptor;
  readonly attempts: AttemptLog;
  readonly metrics: SchedulerMetrics;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** One attempt under way. */
interface Turn {
  readonly queued: QueuedPod;
  readonly cycle: SchedulingCycle;
  readonly startMs: number;
}

/** Takes pods from the queue one at a time, decides at once, and binds in the background. */
export class Scheduler {
  readonly #options: SchedulerOptions;
  #bindings = 0;
  #wake: () => void = () => undefined;

  constructor(options: SchedulerOptions) {
    this.#options = options;
  }

  /** Something may have become ready. */
  wake(): void {
    this.#wake();
  }

  async run(scope: Scope): Promise<void> {
    const { signal } = scope;
    const { clock, metrics, queue } = this.#options;
    signal.addEventListener('abort', () => this.wake(), { once: true });
    while (!signal.aborted) {
      const sliceEndMs = clock.monotonicMs() + SLICE_MS_MAX;
      let turn: Turn | undefined;
      // One turn at least: a slice that is over before it has begun must not be taken for an empty queue.
      while (this.#bindings < BINDINGS_MAX && (turn === undefined || clock.monotonicMs() < sliceEndMs)) {
        turn = this.#next();
        if (turn === undefined) break;
        const { info } = turn.queued;
        const extenders = this.#options.extenders.filter((extender) => extender.isInterested(info));
        if (extenders.length === 0) this.#schedule(turn, scope);
        else await this.#scheduleWith(turn, extenders, scope);
      }
      metrics.queued(queue.sizes);
      if (turn !== undefined && this.#bindings < BINDINGS_MAX) await pause(clock, 0, signal);
      else if (!signal.aborted) await this.#idle();
    }
  }

  /** The next pod that waits for a node; undefined when none is ready. */
  #next(): Turn | undefined {
    const { queue, cycles, cluster, clock } = this.#options;
    for (;;) {
      const startMs = clock.monotonicMs();
      const queued = queue.pop(startMs);
      if (queued === undefined) return undefined;
      const cycle = cycles.get(queued.info.schedulerName);
      if (cycle !== undefined && !cluster.isPlaced(queued.info)) return { queued, cycle, startMs };
      queue.placed(queued);
    }
  }

  #schedule(turn: Turn, scope: Scope): void {
    const { info } = turn.queued;
    const attempt = turn.cycle.attempt(info, this.#options.cluster, this.#checkAt(turn));
    if (attempt.kind === 'placed') {
      this.#place(turn, attempt, scope);
      return;
    }
    this.#refuse(turn, attempt, () => this.#options.preemptor.preempt(info, attempt, turn.cycle.profile));
  }

  /** Other programs have a say: the loop waits for them, since what is decided next may rest on this. */
  async #scheduleWith(turn: Turn, extenders: readonly Extender[], scope: Scope): Promise<void> {
    const { cluster, preemptor, queue, failures, metrics, clock, logger } = this.#options;
    const { queued, cycle } = turn;
    const { info } = queued;
    const { signal } = scope;
    const { news } = queue;
    try {
      const attempt = await attemptWith({ extenders, cycle, view: cluster, logger }, info, this.#checkAt(turn), signal);
      if (!queue.isWanted(queued)) return;
      if (attempt.kind === 'placed') {
        this.#place(turn, attempt, scope);
        return;
      }
      const preemption = await preemptor.preemptWith(info, attempt, cycle.profile, extenders, signal);
      this.#refuse(turn, attempt, () => preemption);
      // What has happened meanwhile found no refused pod that it could help.
      if (queue.news !== news) queue.retry(info.key, clock.monotonicMs());
    } catch (error) {
      if (signal.aborted) return;
      queue.failed(queued, clock.monotonicMs());
      metrics.attempted(info.schedulerName, 'error', clock.monotonicMs() - turn.startMs);
      failures.report(info, 'SchedulerError', error instanceof Error ? error.message : String(error), []);
    }
  }

  #checkAt({ queued, cycle }: Turn): CheckAt {
    const { cluster } = this.#options;
    return (prepared, row) => cluster.nominations.check(queued.info, row, prepared, cycle.profile.filters, cluster);
  }

  #place(turn: Turn, attempt: Placed, scope: Scope): void {
    const { cluster, binder, metrics, clock } = this.#options;
    const { queued } = turn;
    this.#record(turn, attempt, {});
    metrics.attempted(queued.info.schedulerName, 'scheduled', clock.monotonicMs() - turn.startMs);
    const reservation = this.#options.reserve(queued.info, attempt.nodeName, turn.cycle.profile);
    cluster.assume(queued.info, attempt.nodeName);
    // Volumes may take minutes to make: pods that wait for theirs must not hold up the others.
    const slots = reservation === undefined ? 1 : 0;
    this.#bindings += slots;
    scope.run('bind', async (signal) => {
      await binder.bind(queued, attempt, reservation, signal);
      this.#bindings -= slots;
      this.wake();
    });
  }

  #refuse(turn: Turn, attempt: Refused, preempt: () => Preemption | undefined): void {
    const { queue, failures, metrics, clock } = this.#options;
    const { queued } = turn;
    const { info } = queued;
    metrics.attempted(info.schedulerName, 'unschedulable', clock.monotonicMs() - turn.startMs);
    queue.refused(queued, attempt.plugins, clock.monotonicMs());
    const preemption = preempt();
    const message = fitErrorMessage(attempt, preemption?.kind === 'none' ? preemption.message : undefined);
    this.#record(turn, attempt, {
      message,
      ...(preemption?.kind === 'evict' && {
        preemption: { nodeName: preemption.nodeName, victims: preemption.victims.map(({ key }) => key) },
      }),
    });
    failures.report(info, 'Unschedulable', message, [...attempt.plugins], nominationOf(info, preemption));
  }

  #record(turn: Turn, attempt: Attempt, more: Pick<Parameters<typeof recordOf>[0], 'message' | 'preemption'>): void {
    const { attempts, cluster, clock } = this.#options;
    const { info, attempts: count } = turn.queued;
    const durationMs = clock.monotonicMs() - turn.startMs;
    const time = rfc3339Micro(clock.now());
    attempts.add(recordOf({ info, attempt, count, time, durationMs, ...more }, cluster));
  }

  /** Waits for something to do: an event, a finished binding, or the end of a back-off. */
  async #idle(): Promise<void> {
    const { queue, clock } = this.#options;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#wake = resolve;
    // With all bindings under way, only the end of one helps.
    const nextMs = this.#bindings < BINDINGS_MAX ? queue.nextMoveMs : undefined;
    const timer = nextMs === undefined ? undefined : clock.setTimer(Math.max(0, nextMs - clock.monotonicMs()), resolve);
    await promise;
    timer?.cancel();
  }
}

/** What the pod's nomination becomes: undefined leaves it, '' takes away one that has not helped. */
function nominationOf({ pod }: PodInfo, preemption: Preemption | undefined): string | undefined {
  if (preemption?.kind === 'evict') return preemption.nodeName;
  const hasOne = (pod.status?.nominatedNodeName ?? '') !== '';
  return hasOne && preemption?.isEligible !== false ? '' : undefined;
}
