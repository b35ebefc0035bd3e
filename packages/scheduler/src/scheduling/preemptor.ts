import {
  compileLabelSelector,
  ignoreErrors,
  isNotFound,
  type PodDisruptionBudget,
  resources,
  type Stored,
} from '@wherry/api';
import { type ApiClient, type Informer, logPlan, type SeriesRecorder } from '@wherry/client';
import type { Clock, Logger, Random, Scope } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import type { Cluster } from '../cluster/cluster.ts';
import type { Extender } from '../extenders/extender.ts';
import type { Refused } from '../framework/cycle.ts';
import type { Profile } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import {
  type Budget,
  type Candidate,
  chooseCandidate,
  findCandidates,
  type Preemption,
} from '../framework/preemption.ts';
import type { SchedulingQueue } from '../queue/scheduling-queue.ts';
import { podReference } from './failure-reporter.ts';
import type { SchedulerMetrics } from './scheduler-metrics.ts';

export interface PreemptorOptions {
  readonly client: ApiClient;
  readonly cluster: Cluster;
  readonly queue: SchedulingQueue;
  readonly budgets: Informer<Stored<PodDisruptionBudget>>;
  /** The keys are scheduler names. */
  readonly events: ReadonlyMap<string, SeriesRecorder>;
  readonly metrics: SchedulerMetrics;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly scope: Scope;
  /** Wakes the scheduling loop. */
  readonly wake: () => void;
}

/** Preempts lower-priority pods for a pod that fits nowhere. */
export class Preemptor {
  readonly #options: PreemptorOptions;

  constructor(options: PreemptorOptions) {
    this.#options = options;
  }

  /** Chooses the victims synchronously and evicts them in the background. Their deletion events requeue the pod. */
  preempt(pod: PodInfo, refused: Refused, profile: Profile): Preemption | undefined {
    const found = this.#find(pod, refused, profile);
    return found === undefined || 'kind' in found ? found : this.#begin(pod, chooseCandidate(found));
  }

  /** Like `preempt`, but extenders may narrow the candidates. */
  async preemptWithExtenders(
    pod: PodInfo,
    refused: Refused,
    profile: Profile,
    extenders: readonly Extender[],
    signal: AbortSignal,
  ): Promise<Preemption | undefined> {
    const found = this.#find(pod, refused, profile);
    if (found === undefined || 'kind' in found) {
      return found;
    }
    let candidates: readonly Candidate[] = found;
    for (const extender of extenders.filter(({ preempts }) => preempts)) {
      try {
        candidates = await extender.preempt(pod.pod, candidates, signal);
      } catch (error) {
        if (!extender.isIgnorable) {
          throw error;
        }
        this.#options.logger.warn(
          { err: error, extender: extender.name },
          'Skipped extender as it returned error and has ignorable flag set',
        );
      }
    }
    return this.#begin(pod, chooseCandidate(candidates));
  }

  #find(pod: PodInfo, refused: Refused, profile: Profile): ReturnType<typeof findCandidates> | undefined {
    const { cluster, random, metrics } = this.#options;
    const { filters, preemption: limits } = profile;
    if (limits === undefined) {
      return undefined;
    }
    metrics.preemptionTried();
    return findCandidates({
      pod,
      refused,
      view: cluster,
      filters,
      limits,
      budgets: this.#budgets(),
      checkAt: (prepared, row) => cluster.nominations.check(pod, row, prepared, filters, cluster),
      startOf: (count) => random.integer(count),
    });
  }

  #begin(pod: PodInfo, plan: Preemption): Preemption {
    if (plan.kind === 'none') {
      return plan;
    }
    const { cluster, queue, scope, metrics } = this.#options;
    metrics.preempted(plan.victims.length);
    cluster.nominations.set(pod, plan.nodeName);
    queue.beginPreemption(pod.key);
    scope.run('preempt', (signal) => this.#evict(pod, plan, signal));
    return plan;
  }

  async #evict(pod: PodInfo, plan: Extract<Preemption, { kind: 'evict' }>, signal: AbortSignal): Promise<void> {
    const { queue, cluster, clock, logger } = this.#options;
    const inputs = [pod, ...plan.victims].map(({ key, pod: { metadata } }) => {
      return { key: `pods/${key}`, resourceVersion: metadata.resourceVersion };
    });
    const evicted: PodInfo[] = [];
    let isAtLastVictim = false;
    let hasFailed = false;
    try {
      // The scheduling loop sends its own request first. Otherwise a refused preemptor would always be its next pod.
      await clock.sleep(0, signal);
      // First clear the nominations of lower-priority pods, which may no longer fit on the node.
      for (const displaced of cluster.nominations.lowerPriorityAt(plan.nodeName, pod.priority)) {
        await this.#unnominate(displaced, signal);
      }
      for (const victim of plan.victims) {
        isAtLastVictim = victim === plan.victims.at(-1);
        if (await this.#evictOne(pod, victim, plan.nodeName, signal)) {
          evicted.push(victim);
        }
      }
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      const message = `Error occurred during async preemption${isAtLastVictim ? ' of the last victim' : ''}`;
      logger.warn({ err: error, pod: pod.key, node: plan.nodeName }, message);
      cluster.nominations.delete(pod.key);
      hasFailed = true;
    }
    queue.endPreemption(pod.key, hasFailed, clock.monotonicMs());
    this.#options.wake();
    logPlan(logger, {
      controller: 'scheduler',
      key: pod.key,
      inputs,
      why: `priority ${pod.priority} preempts ${plan.victims.length} lower-priority pods on ${plan.nodeName}`,
      actions: evicted.map(({ key }) => ({ verb: 'delete', key: `pods/${key}` })),
    });
  }

  async #evictOne(pod: PodInfo, victim: PodInfo, nodeName: string, signal: AbortSignal): Promise<boolean> {
    const { client, events, clock } = this.#options;
    if (victim.terminating) {
      return false;
    }
    const { namespace, uid } = victim;
    const name = victim.pod.metadata.name;
    const condition = {
      type: 'DisruptionTarget',
      status: 'True',
      observedGeneration: victim.pod.metadata.generation,
      reason: 'PreemptionByScheduler',
      message: `${pod.schedulerName}: preempting to accommodate a higher priority pod`,
      lastTransitionTime: rfc3339(clock.now()),
    };
    const patch = { metadata: { uid }, status: { conditions: [condition] } };
    try {
      await client.patch(resources.pods, name, patch, { namespace, subresource: 'status', type: 'strategic', signal });
      await client.delete(resources.pods, name, { namespace, preconditions: { uid }, signal });
    } catch (error) {
      // The victim is already gone.
      if (isNotFound(error)) {
        return false;
      }
      throw error;
    }
    const message = `Preempted by pod ${pod.uid} on node ${nodeName}`;
    const related = podReference({ info: pod });
    const event = { type: 'Normal', reason: 'Preempted', action: 'Preempting', message, related } as const;
    events.get(pod.schedulerName)?.event(podReference({ info: victim }), event);
    return true;
  }

  /** The cache drops the nomination when its watch shows this write, and that has the pod tried again. */
  async #unnominate(pod: PodInfo, signal: AbortSignal): Promise<void> {
    const { client } = this.#options;
    const patch = { metadata: { uid: pod.uid }, status: { nominatedNodeName: '' } };
    const name = pod.pod.metadata.name;
    const options = { namespace: pod.namespace, subresource: 'status', signal };
    await client.patch(resources.pods, name, patch, options).catch(ignoreErrors(isNotFound));
  }

  #budgets(): readonly Budget[] {
    return this.#options.budgets.list().map(({ metadata, spec, status }) => ({
      namespace: metadata.namespace ?? '',
      filter: compileLabelSelector(spec?.selector),
      disruptionsAllowed: status?.disruptionsAllowed ?? 0,
      disrupted: new Set(Object.keys(status?.disruptedPods ?? {})),
    }));
  }
}
