// Upstream: vertical-pod-autoscaler/pkg/updater/logic/updater.go.
import type { Stored } from '@wherry/api';
import { type ApiObject, isPodActive, type LimitRange, objectKey, type Pod, resources } from '@wherry/api';
import { type ApiClient, type EventRecorder, type Informer, logPlan } from '@wherry/client';
import { type Clock, type Logger, pause } from '@wherry/daemon';
import { resourcePatches } from './admission/pod-patches.ts';
import type { VerticalPodAutoscaler } from './api/types.ts';
import { Owners } from './owners.ts';
import { BY_NAMESPACE } from './pods.ts';
import type { RateLimiter } from './rate-limiter.ts';
import { mergeLimitRanges, type Ranges } from './recommendation/limits.ts';
import { updateModeOf } from './recommendation/policy.ts';
import { controllingAutoscaler } from './recommendation/target.ts';
import { planUpdates, type Update, type UpdateSettings } from './update/plan.ts';

export interface UpdaterOptions {
  readonly client: ApiClient;
  readonly autoscalers: Informer<Stored<VerticalPodAutoscaler>>;
  readonly pods: Informer<Stored<Pod>>;
  readonly ranges: Informer<LimitRange>;
  readonly events: EventRecorder;
  readonly intervalMs: number;
  readonly settings: UpdateSettings;
  readonly rateLimiter: RateLimiter;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Applies recommendations to running pods, by resizing them in place or by evicting them. */
export class Updater {
  readonly #options: UpdaterOptions;

  constructor(options: UpdaterOptions) {
    this.#options = options;
  }

  async run(signal: AbortSignal): Promise<void> {
    const { autoscalers, pods, ranges, clock, logger, intervalMs } = this.#options;
    await Promise.all([autoscalers.synced(signal), pods.synced(signal), ranges.synced(signal)]);
    while (await pause(clock, intervalMs, signal)) {
      try {
        await this.#runOnce(signal);
      } catch (error) {
        if (signal.aborted) {
          return;
        }
        logger.warn({ err: error }, 'cannot update pods');
      }
    }
  }

  async #runOnce(signal: AbortSignal): Promise<void> {
    const { client, autoscalers, pods, ranges, settings, clock } = this.#options;
    const active = autoscalers.list().filter((autoscaler) => !['Off', 'Initial'].includes(updateModeOf(autoscaler)));
    const owners = new Owners(client, signal);
    for (const [namespace, inNamespace] of Map.groupBy(active, ({ metadata }) => metadata.namespace ?? '')) {
      const controlled = new Map<Stored<VerticalPodAutoscaler>, Stored<Pod>[]>();
      const live = pods.byIndex(BY_NAMESPACE, namespace).filter((pod) => isPodActive(pod) && pod.spec?.nodeName !== '');
      for (const pod of live) {
        const target = await owners.targetOf(pod, namespace);
        const autoscaler = target && controllingAutoscaler(inNamespace, target);
        if (autoscaler) {
          controlled.set(autoscaler, [...(controlled.get(autoscaler) ?? []), pod]);
        }
      }
      const allowed = mergeLimitRanges(ranges.list().filter(({ metadata }) => metadata?.namespace === namespace));
      const replicasOf = (uid: string) => owners.replicasOf(uid);
      for (const [autoscaler, controlledPods] of controlled) {
        const nowMs = clock.now();
        for (const update of planUpdates({
          autoscaler,
          pods: controlledPods,
          replicasOf,
          ranges: allowed,
          settings,
          nowMs,
        })) {
          await this.#apply(autoscaler, update, allowed, signal);
        }
      }
    }
  }

  async #apply(
    autoscaler: Stored<VerticalPodAutoscaler>,
    update: Update,
    ranges: Ranges,
    signal: AbortSignal,
  ): Promise<void> {
    const { rateLimiter, logger } = this.#options;
    await rateLimiter.next(signal);
    const pod = objectKey(update.pod);
    try {
      if (update.verb === 'resize' && (await this.#resize(autoscaler, update, ranges, signal))) {
        return;
      }
      await this.#evict(autoscaler, update, signal);
    } catch (error) {
      if (signal.aborted) {
        throw error;
      }
      // A PodDisruptionBudget denied the eviction, or the pod is gone. The next pass retries.
      logger.info({ err: error, pod }, 'cannot evict a pod');
    }
  }

  /** @returns false if the API server rejects the resize, for example because the QoS class would change */
  async #resize(
    autoscaler: Stored<VerticalPodAutoscaler>,
    update: Update,
    ranges: Ranges,
    signal: AbortSignal,
  ): Promise<boolean> {
    const { client, events, logger } = this.#options;
    const { name, namespace = '' } = update.pod.metadata;
    const { patches } = resourcePatches(update.pod, autoscaler, ranges);
    let resized: Stored<Pod>;
    try {
      const options = { namespace, subresource: 'resize', type: 'json', signal } as const;
      resized = await client.patch(resources.pods, name, patches, options);
    } catch (error) {
      if (signal.aborted) {
        throw error;
      }
      logger.info({ err: error, pod: `${namespace}/${name}` }, 'cannot resize a pod: it is evicted instead');
      return false;
    }
    this.#log(autoscaler, update, 'resize', resized.metadata.resourceVersion);
    events.event(
      { apiVersion: 'v1', kind: 'Pod', metadata: update.pod.metadata ?? {} },
      'Normal',
      'InPlaceResizedByVPA',
      'Pod was resized in place by VPA Updater.',
    );
    const note = { metadata: { annotations: { vpaInPlaceUpdated: 'true' } } };
    await client.patch(resources.pods, name, note, { namespace, signal });
    return true;
  }

  async #evict(autoscaler: Stored<VerticalPodAutoscaler>, update: Update, signal: AbortSignal): Promise<void> {
    const { client, events } = this.#options;
    const { name, namespace = '' } = update.pod.metadata;
    const eviction: ApiObject = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } };
    await client.create<ApiObject>(resources.pods, eviction, { namespace, name, subresource: 'eviction', signal });
    this.#log(autoscaler, update, 'evict');
    events.event(
      { apiVersion: 'v1', kind: 'Pod', metadata: update.pod.metadata ?? {} },
      'Normal',
      'EvictedByVPA',
      'Pod was evicted by VPA Updater to apply resource recommendation.',
    );
    events.event(
      { apiVersion: 'autoscaling.k8s.io/v1', kind: 'VerticalPodAutoscaler', metadata: autoscaler.metadata ?? {} },
      'Normal',
      'EvictedPod',
      `VPA Updater evicted Pod ${name} to apply resource recommendation.`,
    );
  }

  #log(autoscaler: Stored<VerticalPodAutoscaler>, { pod, why }: Update, verb: string, resourceVersion?: string): void {
    logPlan(this.#options.logger, {
      controller: 'vertical-pod-autoscaler',
      key: objectKey(autoscaler),
      inputs: [autoscaler, pod].map((input) => ({
        key: objectKey(input),
        resourceVersion: input.metadata.resourceVersion,
      })),
      why,
      actions: [{ verb, key: `pods/${objectKey(pod)}`, resourceVersion }],
    });
  }
}
