import { ignoreErrors, isNotFound, type Stored } from '@wherry/api';
import type { ApiClient, Informer } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { type Checkpoint, checkpoints, type VerticalPodAutoscaler } from './api/types.ts';
import type { ContainerHistory } from './history/container-history.ts';

/** Saves histories as VerticalPodAutoscalerCheckpoint objects, so that they survive a restart. */
export class CheckpointStore {
  readonly #client: ApiClient;
  readonly #clock: Clock;

  constructor(client: ApiClient, clock: Clock) {
    this.#client = client;
    this.#clock = clock;
  }

  async list(signal: AbortSignal): Promise<readonly Stored<Checkpoint>[]> {
    return (await this.#client.list(checkpoints, { signal })).items;
  }

  async save(
    { metadata }: Stored<VerticalPodAutoscaler>,
    containers: ReadonlyMap<string, ContainerHistory>,
    signal: AbortSignal,
  ): Promise<void> {
    const { name: vpaObjectName, namespace = '' } = metadata;
    for (const [containerName, history] of containers) {
      if (history.samples === 0) {
        continue;
      }
      const name = `${vpaObjectName}-${containerName}`;
      const status = history.checkpoint(this.#clock.now());
      try {
        const patch = [{ op: 'add', path: '/status', value: status }];
        await this.#client.patch(checkpoints, name, patch, { namespace, type: 'json', signal });
      } catch (error) {
        if (!isNotFound(error)) {
          throw error;
        }
        const checkpoint = { metadata: { name, namespace }, spec: { vpaObjectName, containerName }, status };
        await this.#client.create(checkpoints, checkpoint, { signal });
      }
    }
  }

  /** Deletes the checkpoints of deleted autoscalers and of expired containers. */
  async collect(
    autoscalers: Informer<Stored<VerticalPodAutoscaler>>,
    containersOf: (key: string) => ReadonlyMap<string, ContainerHistory> | undefined,
    signal: AbortSignal,
  ): Promise<void> {
    for (const checkpoint of await this.list(signal)) {
      const { metadata, spec } = checkpoint;
      const { name, namespace = '' } = metadata;
      const key = `${namespace}/${spec?.vpaObjectName}`;
      const isKept = autoscalers.get(key) !== undefined && (containersOf(key)?.has(spec?.containerName ?? '') ?? true);
      if (!isKept) {
        await this.#client.delete(checkpoints, name, { namespace, signal }).catch(ignoreErrors(isNotFound));
      }
    }
  }
}
