import { isDeepStrictEqual } from 'node:util';
import type { Stored } from '@wherry/api';
import { isPodActive, objectKey, type Pod } from '@wherry/api';
import type { ApiClient, Informer } from '@wherry/client';
import { type Clock, type Logger, pause } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import { autoscalers as resource, type VerticalPodAutoscaler } from './api/types.ts';
import { CheckpointStore } from './checkpoint-store.ts';
import { ContainerHistory, type HistorySettings } from './history/container-history.ts';
import { RunningContainer, type Usage } from './history/running-container.ts';
import { type Oom, OomWatch } from './oom-watch.ts';
import { Owners } from './owners.ts';
import { BY_NAMESPACE } from './pods.ts';
import { type EstimateSettings, recommend } from './recommendation/estimate.ts';
import { statusAfter } from './recommendation/status.ts';
import { targetKey } from './recommendation/target.ts';
import { readUsage } from './usage.ts';

export interface RecommenderOptions {
  readonly client: ApiClient;
  readonly autoscalers: Informer<Stored<VerticalPodAutoscaler>>;
  readonly pods: Informer<Stored<Pod>>;
  /** --recommender-name, which autoscalers select in spec.recommenders. */
  readonly name: string;
  readonly intervalMs: number;
  readonly checkpointsGcIntervalMs: number;
  readonly history: HistorySettings;
  readonly estimate: EstimateSettings;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The recommender's state for one autoscaler. */
interface AutoscalerState {
  /** The keys are the names of containers. */
  readonly containers: Map<string, ContainerHistory>;
  /** The keys are `<pod uid>/<container name>`. */
  running: ReadonlyMap<string, RunningContainer>;
}

/** Samples the usage of pods and writes recommendations to the status of their autoscalers. */
export class Recommender {
  readonly #options: RecommenderOptions;
  readonly #checkpoints: CheckpointStore;
  readonly #ooms: OomWatch;
  /** Each state is stored under the key of its autoscaler. */
  readonly #states = new Map<string, AutoscalerState>();

  constructor(options: RecommenderOptions) {
    this.#options = options;
    this.#checkpoints = new CheckpointStore(options.client, options.clock);
    this.#ooms = new OomWatch(options.pods);
  }

  async run(signal: AbortSignal): Promise<void> {
    const { autoscalers, pods, clock, logger, intervalMs, checkpointsGcIntervalMs } = this.#options;
    await Promise.all([autoscalers.synced(signal), pods.synced(signal)]);
    let isRestored = false;
    let collectedMs = clock.monotonicMs();
    do {
      try {
        // Restore first, or an empty history would overwrite the checkpoint.
        if (!isRestored) {
          await this.#restore(signal);
        }
        isRestored = true;
        await this.#runOnce(signal);
        if (clock.monotonicMs() - collectedMs < checkpointsGcIntervalMs) {
          continue;
        }
        collectedMs = clock.monotonicMs();
        await this.#checkpoints.collect(autoscalers, (key) => this.#states.get(key)?.containers, signal);
      } catch (error) {
        if (signal.aborted) {
          return;
        }
        logger.warn({ err: error }, 'cannot make recommendations');
      }
    } while (await pause(clock, intervalMs, signal));
  }

  async #restore(signal: AbortSignal): Promise<void> {
    for (const { metadata, spec, status } of await this.#checkpoints.list(signal)) {
      const key = `${metadata.namespace}/${spec?.vpaObjectName}`;
      if (this.#options.autoscalers.get(key) === undefined) {
        continue;
      }
      this.#stateFor(key).containers.set(
        spec?.containerName ?? '',
        new ContainerHistory(this.#options.history, status),
      );
    }
  }

  #stateFor(key: string): AutoscalerState {
    const state = this.#states.get(key) ?? { containers: new Map(), running: new Map() };
    this.#states.set(key, state);
    return state;
  }

  async #runOnce(signal: AbortSignal): Promise<void> {
    const { client, autoscalers, name, logger } = this.#options;
    const served = autoscalers.list().filter(({ spec }) => {
      const { recommenders = [] } = spec ?? {};
      return recommenders.length === 0
        ? name === 'default'
        : recommenders.some((recommender) => recommender.name === name);
    });
    const keys = new Set(served.map(objectKey));
    for (const key of this.#states.keys()) {
      if (!keys.has(key)) {
        this.#states.delete(key);
      }
    }
    const ooms = this.#ooms.take();
    const owners = new Owners(client, signal);
    for (const [namespace, inNamespace] of Map.groupBy(served, ({ metadata }) => metadata.namespace ?? '')) {
      const pods = await this.#podsByTarget(namespace, owners);
      const usage = await this.#usageIn(namespace, signal);
      for (const autoscaler of inNamespace) {
        try {
          await this.#updateRecommendation(autoscaler, owners, pods, usage, ooms, signal);
        } catch (error) {
          // Most likely the autoscaler was deleted. Continue with the others.
          if (signal.aborted) {
            throw error;
          }
          logger.warn({ err: error, key: objectKey(autoscaler) }, 'cannot write a recommendation');
        }
      }
    }
  }

  async #podsByTarget(namespace: string, owners: Owners): Promise<ReadonlyMap<string, readonly Stored<Pod>[]>> {
    const found = new Map<string, Stored<Pod>[]>();
    for (const pod of this.#options.pods.byIndex(BY_NAMESPACE, namespace).filter(isPodActive)) {
      const target = await owners.targetOf(pod, namespace);
      if (target !== undefined) {
        found.set(target, [...(found.get(target) ?? []), pod]);
      }
    }
    return found;
  }

  /** If metrics are unavailable, the recommendations keep their current history. */
  async #usageIn(namespace: string, signal: AbortSignal): Promise<ReadonlyMap<string, Usage>> {
    try {
      return await readUsage(this.#options.client, namespace, signal);
    } catch (error) {
      if (signal.aborted) {
        throw error;
      }
      this.#options.logger.warn({ err: error, namespace }, 'cannot read pod metrics: is there a metrics-server?');
      return new Map();
    }
  }

  async #updateRecommendation(
    autoscaler: Stored<VerticalPodAutoscaler>,
    owners: Owners,
    podsByTarget: ReadonlyMap<string, readonly Stored<Pod>[]>,
    usage: ReadonlyMap<string, Usage>,
    ooms: readonly Oom[],
    signal: AbortSignal,
  ): Promise<void> {
    const { client, clock, estimate, history } = this.#options;
    const { name, namespace = '' } = autoscaler.metadata;
    const target = autoscaler.spec?.targetRef;
    const unsupported = target === undefined ? 'targetRef not defined' : await owners.validateTarget(namespace, target);
    const pods = (target && unsupported === undefined && podsByTarget.get(targetKey(target))) || [];
    const state = this.#stateFor(objectKey(autoscaler));
    this.#addSamples(state, pods, usage, ooms);
    const nowMs = clock.now();
    for (const [container, containerHistory] of state.containers) {
      if (containerHistory.isExpired(nowMs, history)) {
        state.containers.delete(container);
      }
    }
    const recommendations = recommend(autoscaler, state.containers, estimate);
    const findings = { recommendations, hasPods: pods.length > 0, unsupported };
    const status = statusAfter(autoscaler.status, findings, rfc3339(nowMs));
    if (!isDeepStrictEqual(status, autoscaler.status)) {
      const patch = [{ op: 'add', path: '/status', value: status }];
      await client.patch(resource, name, patch, { namespace, subresource: 'status', type: 'json', signal });
    }
    await this.#checkpoints.save(autoscaler, state.containers, signal);
  }

  #addSamples(
    state: AutoscalerState,
    pods: readonly Stored<Pod>[],
    usage: ReadonlyMap<string, Usage>,
    ooms: readonly Oom[],
  ): void {
    const { history: settings } = this.#options;
    const running = new Map<string, RunningContainer>();
    for (const { metadata, spec } of pods) {
      for (const { name } of spec?.containers ?? []) {
        const history = state.containers.get(name) ?? new ContainerHistory(settings);
        state.containers.set(name, history);
        const key = `${metadata.uid}/${name}`;
        const container = state.running.get(key) ?? new RunningContainer(settings);
        running.set(key, container);
        const used = usage.get(`${metadata.name}/${name}`);
        if (used !== undefined) {
          container.add(history, used);
        }
      }
    }
    for (const { podUid, container, requestedBytes, atMs } of ooms) {
      const key = `${podUid}/${container}`;
      const history = state.containers.get(container);
      // The killed container's pod may be gone by now.
      const killed = running.get(key) ?? state.running.get(key);
      if (history !== undefined) {
        killed?.addOom(history, requestedBytes, atMs);
      }
    }
    state.running = running;
  }
}
