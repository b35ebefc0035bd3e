// Upstream: pkg/scheduler/schedule_one.go, handleSchedulingFailure.

import { getCondition, isNotFound, type Pod, type PodCondition, resources } from '@wherry/api';
import { type ApiClient, logPlan, type SeriesRecorder } from '@wherry/client';
import type { Clock, Logger, Scope } from '@wherry/daemon';
import { Fifo, rfc3339 } from '@wherry/formats';
import type { PodInfo } from '../framework/pod-info.ts';
import type { QueuedPod } from '../queue/scheduling-queue.ts';

/** Most concurrent status writes. */
const WRITERS = 8;

export interface FailureReporterOptions {
  readonly client: ApiClient;
  /** The keys are scheduler names. */
  readonly events: ReadonlyMap<string, SeriesRecorder>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

interface Report {
  readonly info: PodInfo;
  readonly condition: PodCondition;
  /** The plugins that rejected the pod, for the log. */
  readonly plugins: readonly string[];
  /** Undefined leaves the field unchanged; '' clears it. */
  readonly nominatedNodeName: string | undefined;
}

/**
 * Reports why a pod is not scheduled, with an event and the PodScheduled condition. Only the latest pending report of a
 * pod is kept, so the backlog is bounded by the number of pods.
 */
export class FailureReporter {
  readonly #options: FailureReporterOptions;
  readonly #waiting = new Fifo<string, Report>();
  /** The last report written for each pod, because the cache shows it only later. */
  readonly #written = new Map<string, string>();
  /** The last write of each pod that has not ended yet. */
  readonly #writing = new Map<string, Promise<void>>();
  #writers = 0;

  constructor(options: FailureReporterOptions) {
    this.#options = options;
  }

  report(
    info: PodInfo,
    reason: 'Unschedulable' | 'SchedulerError',
    message: string,
    plugins: readonly string[],
    nominatedNodeName?: string,
  ): void {
    const { events, clock, scope } = this.#options;
    const event = { type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', message } as const;
    events.get(info.schedulerName)?.event(podReference({ info }), event);
    const now = rfc3339(clock.now());
    const known = getCondition(info.pod.status?.conditions, 'PodScheduled');
    const condition: PodCondition = {
      type: 'PodScheduled',
      status: 'False',
      reason,
      message,
      lastTransitionTime: known?.status === 'False' ? (known.lastTransitionTime ?? now) : now,
      ...(info.pod.metadata.generation === undefined ? {} : { observedGeneration: info.pod.metadata.generation }),
    };
    this.#waiting.set(info.key, { info, condition, plugins, nominatedNodeName });
    if (this.#writers >= WRITERS) {
      return;
    }
    this.#writers++;
    scope.run('write pod conditions', (signal) => this.#write(signal));
  }

  /** The write of the pod's latest report, if that has begun and not ended. */
  writeOf(key: string): Promise<void> | undefined {
    return this.#writing.get(key);
  }

  /** Call it when the pod is bound or gone. */
  forget(key: string): void {
    this.#waiting.delete(key);
    this.#written.delete(key);
  }

  /**
   * Drops the pod's unsent report. Call it before a binding, which a later write would mark as unscheduled again.
   * @returns the write to wait for, if one is in flight
   */
  withdraw(key: string): Promise<void> | undefined {
    // The binding may nominate a node, after which an equal report has to be written again.
    this.forget(key);
    return this.#writing.get(key)?.then(() => this.forget(key));
  }

  async #write(signal: AbortSignal): Promise<void> {
    for (;;) {
      const report = this.#waiting.shift();
      if (report === undefined || signal.aborted) {
        break;
      }
      const { key } = report.info;
      const patch = () => this.#patchStatus(report, signal);
      // The writes for one pod must not overtake each other.
      const earlier = this.#writing.get(key);
      const writing = earlier === undefined ? patch() : earlier.then(patch);
      this.#writing.set(key, writing);
      await writing;
      if (this.#writing.get(key) === writing) {
        this.#writing.delete(key);
      }
    }
    this.#writers--;
  }

  async #patchStatus(report: Report, signal: AbortSignal): Promise<void> {
    const { client, logger } = this.#options;
    const { info, condition, nominatedNodeName } = report;
    const text = `${info.uid} ${condition.observedGeneration} ${condition.reason} ${condition.message} ${nominatedNodeName ?? ''}`;
    // The cached pod may lag behind this process's own writes.
    const written = this.#written.get(info.key);
    if (written === text) {
      return;
    }
    if (written === undefined && nominatedNodeName === undefined && hasCondition(info.pod, condition)) {
      return;
    }
    const status = { conditions: [condition], ...(nominatedNodeName === undefined ? {} : { nominatedNodeName }) };
    const { name, resourceVersion } = info.pod.metadata;
    try {
      const stored = await client.patch(
        resources.pods,
        name,
        { metadata: { uid: info.uid }, status },
        { namespace: info.namespace, subresource: 'status', type: 'strategic', signal },
      );
      this.#written.set(info.key, text);
      logPlan(logger, {
        controller: 'scheduler',
        key: info.key,
        inputs: [{ key: `pods/${info.key}`, resourceVersion }],
        why: `refused by ${report.plugins.join(', ') || condition.reason}: ${condition.message}`,
        actions: [{ verb: 'patch', key: `pods/${info.key}`, resourceVersion: stored.metadata.resourceVersion }],
      });
    } catch (error) {
      // The next attempt reports again, and a deleted pod needs no report.
      if (!isNotFound(error) && !signal.aborted) {
        logger.warn({ err: error, pod: info.key }, 'Error updating pod');
      }
    }
  }
}

function hasCondition(pod: Pod, condition: PodCondition): boolean {
  const known = getCondition(pod.status?.conditions, 'PodScheduled');
  return (
    known?.status === 'False' &&
    known.reason === condition.reason &&
    known.message === condition.message &&
    known.observedGeneration === condition.observedGeneration
  );
}

export function podReference({ info }: Pick<QueuedPod, 'info'>) {
  return { apiVersion: 'v1', kind: 'Pod', metadata: info.pod.metadata };
}
