// Upstream: pkg/scheduler/schedule_one.go, bindingCycle.

import {
  type ApiObject,
  type Binding,
  isConflict,
  isNotFound,
  type Pod,
  type Resource,
  resources,
  StatusError,
  type Stored,
} from '@wherry/api';
import { type ApiClient, awaitedAfter, logPlan, type PlanRecord, type SeriesRecorder } from '@wherry/client';
import { type Clock, declareWait, type Logger, logDifference, logWait } from '@wherry/daemon';
import { counted, hasCode, messageOf } from '@wherry/formats';
import type { Cluster } from '../cluster/cluster.ts';
import type { Extender } from '../extenders/extender.ts';
import type { Placed } from '../framework/cycle.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import type { QueuedPod, SchedulingQueue } from '../queue/scheduling-queue.ts';
import { type FailureReporter, podReference } from './failure-reporter.ts';
import type { SchedulerMetrics } from './scheduler-metrics.ts';
import { logBackoff, VOLUME_POLL } from './waits.ts';

/** Resources reserved for a pod on its node (upstream's Reserve), which must be ready before the pod is bound. */
export interface Reservation {
  /** The plugin's name, for error messages. */
  readonly plugin: string;
  /** Whether `preBind` only writes to the API server, and waits for no other component. */
  readonly isQuick?: boolean;
  /**
   * Waits until the resources are ready (upstream's PreBind).
   * @throws if they cannot be obtained
   */
  preBind(signal: AbortSignal): Promise<void>;
  /** Drops the reservation. Called after binding, whether that succeeded or not. */
  release(): void;
}

/**
 * The pauses between the four attempts of one binding, as in client-go's retry.DefaultBackoff, which adds up to a tenth
 * at random.
 */
const RETRY_PAUSES_MS = [10, 50, 250];

/** Retry delay while the API server does not respond. */
const LOOK_UP_RETRY = declareWait({
  id: 'binding-without-answer',
  reason: 'a binding got no answer',
  ms: 1_000,
  upstream: {
    source: 'pkg/scheduler/schedule_one.go, handleBindingCycleError',
    length: "four attempts in 0.3 s, and then the pod's back-off",
  },
  standing: {
    kind: 'differs',
    why: "If a binding gets no answer, Wherry's scheduler asks every second whether it took effect, and then backs off once. Upstream's backs off after each series of attempts, so it can bind up to 10 s later after an outage.",
  },
});

export interface BinderOptions {
  readonly client: ApiClient;
  readonly cluster: Cluster;
  readonly queue: SchedulingQueue;
  /** The keys are scheduler names. */
  readonly events: ReadonlyMap<string, SeriesRecorder>;
  readonly extenders: readonly Extender[];
  readonly failures: FailureReporter;
  readonly metrics: SchedulerMetrics;
  readonly clock: Clock;
  readonly logger: Logger;
}

type Choice = Pick<Placed, 'nodeName' | 'row' | 'score' | 'feasible' | 'evaluated'> & { readonly startMs: number };

/** Runs the binding cycle of assumed pods. The scheduler limits how many run concurrently. */
export class Binder {
  readonly #options: BinderOptions;

  constructor(options: BinderOptions) {
    this.#options = options;
  }

  /** Binds an assumed pod. On failure it forgets the assumption and requeues the pod. Never throws. */
  async bind(
    queued: QueuedPod,
    attempt: Choice,
    reservations: readonly Reservation[],
    signal: AbortSignal,
  ): Promise<void> {
    const { cluster, queue, events, failures, metrics, clock, logger } = this.#options;
    const { info } = queued;
    const { nodeName } = attempt;
    const plan = this.#planOf(queued, attempt);
    let point: 'PreBind' | 'Bind' = 'PreBind';
    const onPoint = metrics.timePoints(info.schedulerName);
    try {
      const reporting = failures.withdraw(info.key);
      if (reporting !== undefined) {
        await reporting;
      }
      if (reservations.length > 0) {
        await this.#nominate(info, nodeName, signal);
      }
      const reservedMs = clock.monotonicMs();
      for (const reservation of reservations) {
        await runPreBind(reservation, metrics, signal);
      }
      logWait(logger, { ...VOLUME_POLL, ms: clock.monotonicMs() - reservedMs, controller: 'scheduler', key: info.key });
      onPoint(point, 'Success');
      point = 'Bind';
      const resourceVersion = (await this.#create(queued, nodeName, signal)).metadata?.resourceVersion;
      onPoint(point, 'Success');
      logPlan(logger, { ...plan, actions: [{ verb: 'bind', key: `pods/${info.key}`, resourceVersion }] });
    } catch (error) {
      onPoint(point, 'Error');
      cluster.forget(info);
      onPoint('Unreserve', 'Success');
      if (signal.aborted) {
        return;
      }
      // A pod that was deleted or bound meanwhile is routine.
      const level = isNotFound(error) || isConflict(error) ? 'debug' : 'warn';
      logger[level]({ err: error, pod: info.key, node: nodeName }, 'Error scheduling pod; retrying');
      queue.failed(queued, clock.monotonicMs());
      if (queue.isQueued(queued)) {
        logBackoff(logger, queued, awaitedAfter(error));
      }
      metrics.attempted(info.schedulerName, 'error', clock.monotonicMs() - attempt.startMs);
      // A nomination that stayed would send the pod to the same node again.
      failures.report(info, 'SchedulerError', messageOf(error), [], '');
      return;
    } finally {
      for (const reservation of reservations) {
        reservation.release();
      }
    }
    queue.placed(queued);
    metrics.attempted(info.schedulerName, 'scheduled', clock.monotonicMs() - attempt.startMs);
    // `queued.attempts` also counts the times that the pod was held back.
    metrics.bound(clock.monotonicMs() - queued.addedMs, queued.failures + 1);
    const message = `Successfully assigned ${info.key} to ${nodeName}`;
    const event = { type: 'Normal', reason: 'Scheduled', action: 'Binding', message } as const;
    events.get(info.schedulerName)?.event(podReference(queued), event);
  }

  /**
   * Sets nominatedNodeName before a slow PreBind, so that components such as the cluster autoscaler see the pod's node.
   */
  async #nominate(
    { pod, namespace, uid, key }: PodInfo,
    nominatedNodeName: string,
    signal: AbortSignal,
  ): Promise<void> {
    const { client, logger } = this.#options;
    const patch = { metadata: { uid }, status: { nominatedNodeName } };
    const options = { namespace, subresource: 'status', signal };
    try {
      await client.patch(resources.pods, pod.metadata.name, patch, options);
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      logger.warn({ err: error, pod: key }, 'Failed to update the nominated node name in the binding cycle');
    }
  }

  async #create(queued: QueuedPod, nodeName: string, signal: AbortSignal): Promise<ApiObject> {
    const { namespace, uid, pod } = queued.info;
    const name = pod.metadata.name;
    const binding: Binding = {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name, namespace, uid },
      target: { kind: 'Node', name: nodeName },
    };
    if (await this.#bindByExtender(queued.info, binding, signal)) {
      return {};
    }
    return this.#post(queued, binding, signal).catch((cause: unknown) => {
      throw new Error(`running Bind plugin "DefaultBinder": ${messageOf(cause)}`, { cause });
    });
  }

  /** @returns whether an extender has bound the pod */
  async #bindByExtender(info: PodInfo, binding: Binding, signal: AbortSignal): Promise<boolean> {
    const { extenders, logger } = this.#options;
    const extender = extenders.find((each) => each.binds && each.isInterested(info));
    if (extender === undefined) {
      return false;
    }
    try {
      await extender.bind(binding, signal);
      return true;
    } catch (error) {
      if (!extender.isIgnorable || signal.aborted) {
        throw error;
      }
      logger.warn(
        { err: error, extender: extender.name },
        'Skipping extender in bind as it returned error and has ignorable flag set',
      );
      return false;
    }
  }

  async #post(queued: QueuedPod, binding: Binding, signal: AbortSignal): Promise<ApiObject> {
    const { namespace, uid, pod } = queued.info;
    const { client, clock, logger } = this.#options;
    const pods: Resource = resources.pods;
    const options = { namespace, name: pod.metadata.name, subresource: 'binding', signal };
    let mayBeBound = false;
    try {
      for (const pauseMs of RETRY_PAUSES_MS) {
        try {
          return await client.create(pods, binding, options);
        } catch (error) {
          if (!isRetriable(error)) {
            throw error;
          }
          mayBeBound = true;
          await clock.sleep(pauseMs, signal);
        }
      }
      return await client.create(pods, binding, options);
    } catch (error) {
      if (isRejection(error) && !mayBeBound) {
        throw error;
      }
      logDifference(logger, LOOK_UP_RETRY, { controller: 'scheduler', key: queued.info.key });
      // The outcome is unknown. If the pod was bound, its resources must not be given to another pod.
      const found = await this.#lookUp(queued, signal);
      if (found?.metadata.uid !== uid || found.spec?.nodeName !== binding.target.name) {
        throw error;
      }
      return found;
    }
  }

  /** Gets the pod from the API server, retrying until it responds; undefined if the pod is gone. */
  async #lookUp({ info }: QueuedPod, signal: AbortSignal): Promise<Stored<Pod> | undefined> {
    const { client, clock } = this.#options;
    const { namespace, pod } = info;
    for (;;) {
      try {
        return await client.get(resources.pods, pod.metadata.name, { namespace, signal });
      } catch (error) {
        if (isNotFound(error)) {
          return undefined;
        }
        if (isRejection(error)) {
          throw error;
        }
        await clock.sleep(LOOK_UP_RETRY.ms, signal);
      }
    }
  }

  #planOf(
    { info: { key, pod }, wokenBy }: QueuedPod,
    { nodeName, row, score, feasible, evaluated }: Choice,
  ): Omit<PlanRecord, 'actions'> {
    const node = this.#options.cluster.table.nodes[row];
    return {
      controller: 'scheduler',
      key,
      inputs: [
        { key: `pods/${key}`, resourceVersion: pod.metadata.resourceVersion },
        { key: `nodes/${nodeName}`, resourceVersion: node?.metadata.resourceVersion },
      ],
      wokenBy: wokenBy === undefined ? undefined : [wokenBy],
      why: `${nodeName} scores ${score}, best of ${counted(feasible, 'feasible node')}, ${evaluated} evaluated`,
    };
  }
}

/** Upstream: Retriable in pkg/scheduler/util/utils.go. */
function isRetriable(error: unknown): boolean {
  return error instanceof StatusError ? error.code === 500 || error.code === 503 : hasCode(error, 'ECONNREFUSED');
}

/** Whether the API server rejected the request, so that it certainly had no effect. */
export function isRejection(error: unknown): boolean {
  return error instanceof StatusError && error.code < 500;
}

async function runPreBind(reservation: Reservation, metrics: SchedulerMetrics, signal: AbortSignal): Promise<void> {
  try {
    await reservation.preBind(signal);
  } catch (error) {
    if (reservation.plugin === 'VolumeBinding') {
      metrics.volumeBindingFailed();
    }
    throw new Error(`running PreBind plugin "${reservation.plugin}": ${messageOf(error)}`, { cause: error });
  }
}
