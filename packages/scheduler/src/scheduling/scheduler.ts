// The scheduling loop: it takes one pod at a time from the queue, chooses a node, and binds in the background.
//
// The problem. Each decision changes the room that is left for the next, so they must be made one after another. But a
// decision takes microseconds, and the write that records it takes milliseconds, and longer to come back in a watch.
//
// The idea. Assume that the write will succeed. `#place` adds the pod to its node in the scheduler's own cache, starts
// the binding, and goes on. If the binding fails, the pod is taken off that node and queued again. A pod that fits
// nowhere waits for an event that could help it, after preemption has tried to make room.
//
// The invariant. Each decision sees all earlier ones, confirmed or not. Otherwise a burst of pods would all get the
// same free space, and the kubelet would reject those that do not fit.
//
// That holds within one scheduler. When two believe that they lead (`wherry lab run leader-frozen`), it is the API
// server that binds each pod only once: `wherry lab run second-binding --simulate --bug rebind-pods`.
//
// Upstream: pkg/scheduler/schedule_one.go, ScheduleOne.

import { type Clock, declareWait, type Logger, logWait, pause, type Scope } from '@wherry/daemon';
import { getOrInsert, messageOf, rethrowBrokenInvariant, rfc3339Micro } from '@wherry/formats';
import type { Cluster } from '../cluster/cluster.ts';
import type { AttemptLog } from '../explanation/attempt-log.ts';
import { buildRecord } from '../explanation/attempt-record.ts';
import type { Extender } from '../extenders/extender.ts';
import { Batch, signatureOf } from '../framework/batch.ts';
import type { Attempt, CheckAt, Placed, Refused, SchedulingCycle } from '../framework/cycle.ts';
import { fitErrorMessage } from '../framework/fit-error.ts';
import type { Profile } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import type { Preemption } from '../framework/preemption.ts';
import type { QueuedPod, SchedulingQueue } from '../queue/scheduling-queue.ts';
import type { Binder, Reservation } from './binder.ts';
import type { ClaimReserver } from './claim-reserver.ts';
import { attemptWithExtenders } from './extender-attempt.ts';
import type { FailureReporter } from './failure-reporter.ts';
import type { Preemptor } from './preemptor.ts';
import type { SchedulerMetrics } from './scheduler-metrics.ts';
import { logBackoff, logTimeout } from './waits.ts';

/** Most concurrent bindings. Further pods stay in the queue, where priority still orders them. */
const BINDINGS_MAX = 128;
/** After this long the loop yields to responses and watch events, so that it does not decide on stale state. */
const SLICE_MS_MAX = 8;

const CONDITION_WRITE = declareWait({
  id: 'unschedulable-condition',
  kind: 'queue',
  reason: 'the scheduler wrote why another pod does not fit',
  upstream: {
    source: 'pkg/scheduler/schedule_one.go, handleSchedulingFailure',
    length: 'one request for each pod that does not fit, before the next pod is tried (--kube-api-qps)',
  },
  standing: { kind: 'checked', experiment: 'scheduler-requests' },
});

export interface SchedulerOptions {
  readonly cluster: Cluster;
  readonly queue: SchedulingQueue;
  /** The keys are scheduler names. */
  readonly cycles: ReadonlyMap<string, SchedulingCycle>;
  readonly extenders: readonly Extender[];
  /** Reserves the pod's volumes on the node; undefined if it needs none. */
  readonly reserve: (pod: PodInfo, nodeName: string, profile: Profile) => Reservation | undefined;
  readonly claims?: ClaimReserver;
  readonly binder: Binder;
  readonly failures: FailureReporter;
  readonly preemptor: Preemptor;
  readonly attempts: AttemptLog;
  readonly metrics: SchedulerMetrics;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The state of one scheduling attempt. */
interface CycleState {
  readonly queued: QueuedPod;
  readonly cycle: SchedulingCycle;
  readonly startMs: number;
}

export class Scheduler {
  readonly #options: SchedulerOptions;
  /** Bindings in flight. Invariant: at most `BINDINGS_MAX`. */
  #bindings = 0;
  readonly #batches = new Map<string, Batch>();
  #attemptCount = 0;
  #wake: () => void = () => undefined;

  constructor(options: SchedulerOptions) {
    this.#options = options;
  }

  get isBinding(): boolean {
    return this.#bindings > 0;
  }

  /** Wakes the loop, because a pod may have become ready. */
  wake(): void {
    this.#wake();
  }

  async run(scope: Scope): Promise<void> {
    const { signal } = scope;
    const { clock } = this.#options;
    signal.addEventListener('abort', () => this.wake(), { once: true });

    while (!signal.aborted) {
      const sliceEndMs = clock.monotonicMs() + SLICE_MS_MAX;
      let state: CycleState | undefined;
      // Pop at least once, so that an already expired time slice is not mistaken for an empty queue.
      while (this.#bindings < BINDINGS_MAX && (state === undefined || clock.monotonicMs() < sliceEndMs)) {
        state = this.#next();
        if (state === undefined) {
          break;
        }
        if (this.#holdBack(state)) {
          continue;
        }
        const { info } = state.queued;
        const extenders = this.#options.extenders.filter((extender) => extender.isInterested(info));
        if (extenders.length === 0) {
          this.#schedule(state, scope);
        } else {
          await this.#scheduleWithExtenders(state, extenders, scope);
        }
        // As upstream, the reason why a pod does not fit is written before the next pod is tried.
        const reporting = this.#options.failures.writeOf(info.key);
        if (reporting !== undefined) {
          await this.#awaitReport(reporting);
        }
      }

      if (state !== undefined && this.#bindings < BINDINGS_MAX) {
        await pause(clock, 0, signal);
      } else if (!signal.aborted) {
        await this.#idle();
      }
    }
  }

  async #awaitReport(reporting: Promise<unknown>): Promise<void> {
    const { clock, logger } = this.#options;
    const startMs = clock.monotonicMs();
    await reporting;
    logWait(logger, { ...CONDITION_WRITE, ms: clock.monotonicMs() - startMs, controller: 'scheduler' });
  }

  /** The next pod to schedule; undefined if none is ready. */
  #next(): CycleState | undefined {
    const { queue, cycles, cluster, clock } = this.#options;
    for (;;) {
      const startMs = clock.monotonicMs();
      const queued = queue.pop(startMs);
      if (queued === undefined) {
        return undefined;
      }
      const cycle = cycles.get(queued.info.schedulerName);
      if (cycle !== undefined && !cluster.isPlaced(queued.info)) {
        return { queued, cycle, startMs };
      }
      queue.placed(queued);
    }
  }

  /** @returns whether the pod must wait before any node is tried */
  #holdBack(state: CycleState): boolean {
    const { cluster, queue, clock } = this.#options;
    const attempt = state.cycle.heldBack(state.queued.info, cluster);
    if (attempt === undefined) {
      return false;
    }
    queue.heldBack(state.queued, attempt.plugins, clock.monotonicMs());
    this.#record(state, attempt, { waitsFor: attempt.preFilterMessage });
    return true;
  }

  #schedule(state: CycleState, scope: Scope): void {
    const { info } = state.queued;
    const { cluster, extenders, metrics } = this.#options;
    const { cycle, startMs } = state;
    const onPoint = metrics.timePoints(info.schedulerName);
    // With extenders the cache has whole pods, and an extender may treat equal ones differently.
    const signature = extenders.length === 0 ? signatureOf(info, cycle.profile) : undefined;
    onPoint('Sign', 'Success');
    const isNominated = (info.pod.status?.nominatedNodeName ?? '') !== '';
    const turn = { signature, isNominated, number: ++this.#attemptCount, nowMs: startMs };
    const batch = getOrInsert(this.#batches, info.schedulerName, () => new Batch(metrics.ofBatch(info.schedulerName)));
    const attempt = cycle.attemptInBatch(info, cluster, { batch, turn, checkAt: this.#checkAt(state), onPoint });
    if (attempt.kind === 'placed') {
      this.#place(state, attempt, scope);
      return;
    }
    this.#refuse(state, attempt, () => this.#options.preemptor.preempt(info, attempt, state.cycle.profile));
  }

  /** Schedules with extenders. The loop waits for them, because the next decision depends on this one. */
  async #scheduleWithExtenders(state: CycleState, extenders: readonly Extender[], scope: Scope): Promise<void> {
    const { cluster, preemptor, queue, metrics, clock, logger } = this.#options;
    const { queued, cycle } = state;
    const { info } = queued;
    const { signal } = scope;
    const { eventCount } = queue;

    try {
      const attempt = await attemptWithExtenders(
        { extenders, cycle, view: cluster, logger, onPoint: metrics.timePoints(info.schedulerName) },
        info,
        this.#checkAt(state),
        signal,
      );
      if (!queue.isQueued(queued)) {
        return;
      }
      if (attempt.kind === 'placed') {
        this.#place(state, attempt, scope);
        return;
      }

      const preemption = await preemptor
        .preemptWithExtenders(info, attempt, cycle.profile, extenders, signal)
        .catch((error: unknown) => {
          rethrowBrokenInvariant(error);
          signal.throwIfAborted();
          // As upstream, the pod stays unschedulable, and is not tried again before the cluster changes.
          const message = `preemption: ${messageOf(error)}`;
          logger.warn({ pod: info.key, status: message }, 'Status after running PostFilter plugins for pod');
          return { kind: 'failed', message } as const;
        });
      this.#refuse(state, attempt, () => preemption);
      // Events that arrived while the pod was in flight could not requeue it.
      if (queue.eventCount !== eventCount) {
        queue.retry(info.key, clock.monotonicMs());
      }
    } catch (error) {
      rethrowBrokenInvariant(error);
      if (!signal.aborted) {
        this.#fail(state, messageOf(error));
      }
    }
  }

  #fail({ queued, startMs }: CycleState, message: string): void {
    const { queue, failures, metrics, clock, logger } = this.#options;
    logger.warn({ err: message, pod: queued.info.key }, 'Error scheduling pod; retrying');
    queue.failed(queued, clock.monotonicMs());
    if (queue.isQueued(queued)) {
      logBackoff(logger, queued);
    }
    metrics.attempted(queued.info.schedulerName, 'error', clock.monotonicMs() - startMs);
    failures.report(queued.info, 'SchedulerError', message, []);
  }

  #checkAt({ queued, cycle }: CycleState): CheckAt {
    const { cluster } = this.#options;
    return (prepared, row) => cluster.nominations.check(queued.info, row, prepared, cycle.profile.filters, cluster);
  }

  #place(state: CycleState, attempt: Placed, scope: Scope): void {
    const { cluster, binder, claims, metrics, clock, logger } = this.#options;
    const { queued, startMs } = state;
    logTimeout(logger, queued);
    this.#record(state, attempt, {});
    metrics.evaluated(clock.monotonicMs() - startMs);

    const { profile } = state.cycle;
    const onPoint = metrics.timePoints(profile.schedulerName);
    const reservations = [
      this.#options.reserve(queued.info, attempt.nodeName, profile),
      profile.devices && claims?.reserve(queued.info, cluster.table.nodes[attempt.row], profile.devices),
    ].filter((reservation) => reservation !== undefined);
    cluster.assume(queued.info, attempt.nodeName);
    onPoint('Reserve', 'Success');

    // Provisioning can take minutes, so pods that wait for volumes do not use a binding slot.
    const slots = reservations.every(({ isQuick }) => isQuick) ? 1 : 0;
    this.#bindings += slots;
    // The binding gets only these fields, so that the results for each node can be freed while the request waits.
    const { nodeName, row, score, feasible, evaluated } = attempt;
    scope.run('bind', async (signal) => {
      metrics.bindingsChanged(1);
      await binder.bind(queued, { nodeName, row, score, feasible, evaluated, startMs }, reservations, signal);
      metrics.bindingsChanged(-1);
      this.#bindings -= slots;
      this.wake();
    });
  }

  #refuse(state: CycleState, attempt: Refused, preempt: () => Preemption | FailedPreemption | undefined): void {
    const { queue, failures, claims, metrics, clock, logger } = this.#options;
    const { queued } = state;
    const { info } = queued;

    const error = [...attempt.refusals.values()].find(({ isError }) => isError);
    if (error !== undefined) {
      const message = `running "${error.plugin}" filter plugin: ${error.reasons.join(', ')}`;
      metrics.evaluated(clock.monotonicMs() - state.startMs);
      this.#record(state, attempt, { message });
      this.#fail(state, message);
      return;
    }

    // No plugin has refused the pod if there are no nodes.
    if (attempt.plugins.size > 0) {
      queue.refused(queued, attempt.plugins, clock.monotonicMs());
    } else {
      queue.failed(queued, clock.monotonicMs());
      logBackoff(logger, queued, ['nodes']);
    }
    const onPoint = metrics.timePoints(info.schedulerName);
    const preemption = preempt();
    onPoint('PostFilter', postFilterStatus(preemption));
    const durationMs = clock.monotonicMs() - state.startMs;
    metrics.evaluated(durationMs);
    metrics.attempted(info.schedulerName, 'unschedulable', durationMs);
    const { devices } = state.cycle.profile;
    const ofClaims = devices && attempt.preFilterMessage === undefined ? claims?.deallocate(info, devices) : undefined;
    const ofPreemption =
      preemption?.kind === 'evict'
        ? `preemption: found a potential placement for pod on node ${preemption.nodeName}, preempting ${preemption.victims.length} victims`
        : preemption?.message;
    // Upstream's DynamicResources plugin runs first at PostFilter, so its message precedes that of preemption. It fails
    // there if an earlier plugin has ended the PreFilter phase, since it finds no state of its own.
    const lacksState = devices !== undefined && endedPreFilter(attempt);
    const ofPostFilter = ofClaims && ofPreemption ? `${ofClaims}, ${ofPreemption}` : ofPreemption;
    const message = fitErrorMessage(attempt, lacksState ? 'not found' : ofPostFilter);

    this.#record(state, attempt, {
      message,
      ...(preemption?.kind === 'evict' && {
        preemption: { nodeName: preemption.nodeName, victims: preemption.victims.map(({ key }) => key) },
      }),
    });
    const nomination = preemption?.kind === 'failed' ? undefined : nominationOf(info, preemption);
    failures.report(info, 'Unschedulable', message, [...attempt.plugins], nomination);
  }

  #record(
    state: CycleState,
    attempt: Attempt,
    more: Pick<Parameters<typeof buildRecord>[0], 'message' | 'waitsFor' | 'preemption'>,
  ): void {
    const { attempts, cluster, clock } = this.#options;
    const { info, attempts: count } = state.queued;
    const durationMs = clock.monotonicMs() - state.startMs;
    const time = rfc3339Micro(clock.now());
    attempts.add(buildRecord({ info, attempt, count, time, durationMs, ...more }, cluster));
  }

  /** Waits for an event, a finished binding, or the end of a back-off. */
  async #idle(): Promise<void> {
    const { queue, clock } = this.#options;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#wake = resolve;
    // While all binding slots are in use, only a finished binding unblocks the loop.
    const nextMs = this.#bindings < BINDINGS_MAX ? queue.nextMoveMs : undefined;
    const timer = nextMs === undefined ? undefined : clock.setTimer(Math.max(0, nextMs - clock.monotonicMs()), resolve);
    await promise;
    timer?.cancel();
  }
}

/** The pod's new nominatedNodeName: undefined leaves it unchanged, '' clears a nomination that did not help. */
function nominationOf({ pod }: PodInfo, preemption: Preemption | undefined): string | undefined {
  if (preemption?.kind === 'evict') {
    return preemption.nodeName;
  }
  const isNominated = (pod.status?.nominatedNodeName ?? '') !== '';
  return isNominated && preemption?.isEligible !== false ? '' : undefined;
}

/** An extender has not answered which victims it accepts. */
interface FailedPreemption {
  readonly kind: 'failed';
  readonly message: string;
}

function postFilterStatus(
  preemption: Preemption | FailedPreemption | undefined,
): 'Success' | 'Error' | 'Unschedulable' {
  if (preemption?.kind === 'failed') {
    return 'Error';
  }
  return preemption?.kind === 'evict' ? 'Success' : 'Unschedulable';
}

function endedPreFilter({ preFilterMessage, defaultRefusal, plugins }: Refused): boolean {
  return (
    preFilterMessage !== undefined && defaultRefusal?.resolvable === false && ![...plugins].includes('DynamicResources')
  );
}
