import { type Ingress, isConflict, isNotFound, objectKey, resources, type Stored } from '@wherry/api';
import { type ApiClient, type Informer, logPlan, OwnWrites, runWorkers, WorkQueue } from '@wherry/client';
import type { Clock, Logger, Scope } from '@wherry/daemon';

export interface StatusPublisherOptions {
  readonly client: ApiClient;
  readonly ingresses: Informer<Stored<Ingress>>;
  readonly isOurs: (ingress: Ingress) => boolean;
  /** The addresses at which clients reach this controller. */
  readonly addresses: readonly string[];
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Writes this controller's addresses to the status of each Ingress that it serves. */
export class StatusPublisher {
  readonly #options: StatusPublisherOptions;
  readonly #queue: WorkQueue;
  readonly #writes: OwnWrites;

  constructor(options: StatusPublisherOptions) {
    this.#options = options;
    this.#queue = new WorkQueue(options.clock, { baseMs: 100, maxMs: 60_000 });
    this.#writes = new OwnWrites(options.clock, options.logger, (key) => this.#queue.add(key));
  }

  run(scope: Scope): void {
    const { ingresses, logger } = this.#options;
    const reconcile = (key: string, signal: AbortSignal) => this.#reconcile(key, signal);
    runWorkers({ name: 'ingress-status', queue: this.#queue, workers: 2, scope, logger, reconcile });
    scope.onClose(ingresses.onChange(({ key }) => this.#queue.add(key)));
  }

  /** Enqueues all Ingresses. Call it when an IngressClass has changed. */
  checkAll(): void {
    for (const ingress of this.#options.ingresses.list()) {
      this.#queue.add(objectKey(ingress));
    }
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<void> {
    const { client, ingresses, isOurs, addresses, logger } = this.#options;
    const ingress = ingresses.get(key);
    if (ingress === undefined || !this.#writes.settled(key) || !isOurs(ingress)) {
      return;
    }
    const published = ingress.status?.loadBalancer?.ingress ?? [];
    if (published.map(({ ip }) => ip).join() === addresses.join()) {
      return;
    }
    const { name, namespace = '', resourceVersion } = ingress.metadata;
    const patch = {
      metadata: { resourceVersion },
      status: { loadBalancer: { ingress: addresses.map((ip) => ({ ip })) } },
    };
    try {
      const written = await client.patch(resources.ingresses, name, patch, {
        namespace,
        subresource: 'status',
        signal,
      });
      const version = written.metadata.resourceVersion;
      this.#writes.wrote(key, ingresses, version);
      logPlan(logger, {
        controller: 'ingress-status',
        key,
        inputs: [{ key: `ingresses/${key}`, resourceVersion }],
        why: `its status does not list ${addresses.join(' and ')}`,
        actions: [{ verb: 'update-status', key: `ingresses/${key}`, resourceVersion: version }],
      });
    } catch (error) {
      // After a conflict, the newer object reaches the cache and enqueues the key again.
      if (!isNotFound(error) && !isConflict(error)) {
        throw error;
      }
    }
  }
}
