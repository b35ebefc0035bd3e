import { type EndpointSlice, objectKey, resources, StatusError } from '@wherry/api';
import type { Clock, Logger, Scope } from '@wherry/daemon';
import type { ApiClient } from '../api/api-client.ts';
import type { Informer } from '../informer/informer.ts';
import { OwnWrites } from '../informer/own-writes.ts';
import { logPlan } from '../plans/log-plan.ts';
import { runWorkers, TerminalError } from '../queue/run-workers.ts';
import { WorkQueue } from '../queue/work-queue.ts';
import { withTimeout } from '../transport/timeout.ts';
import { planPublication } from './endpoint-plan.ts';

/** The backoff stays short, because the namespace and RBAC rules may not exist yet while a cluster starts. */
const RETRY_MS_MAX = 2_000;
/** How long shutdown waits for the slice to be deleted. */
const WITHDRAW_MS_MAX = 3_000;

export interface EndpointPublisherOptions {
  /** Controller name in logs, for example `dns-endpoint`. */
  readonly name: string;
  readonly client: ApiClient;
  readonly slices: Informer<EndpointSlice>;
  readonly wanted: EndpointSlice;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Keeps this daemon's EndpointSlice in place while the daemon runs. */
export class EndpointPublisher {
  readonly #options: EndpointPublisherOptions;
  readonly #key: string;
  readonly #namespace: string;
  readonly #queue: WorkQueue;
  readonly #writes: OwnWrites;

  constructor(options: EndpointPublisherOptions) {
    this.#options = options;
    this.#key = objectKey(options.wanted);
    this.#namespace = options.wanted.metadata?.namespace ?? '';
    this.#queue = new WorkQueue(options.clock, { baseMs: 50, maxMs: RETRY_MS_MAX });
    this.#writes = new OwnWrites(options.clock, options.logger, (key) => this.#queue.add(key));
  }

  /** Starts once the informer has synced. Closing the scope deletes the slice. */
  run(scope: Scope): void {
    const { slices, logger } = this.#options;
    scope.onClose(() => this.#withdraw());
    const work = scope.child('publish');
    runWorkers({
      name: this.#options.name,
      queue: this.#queue,
      workers: 1,
      scope: work,
      logger,
      reconcile: (_, signal) => this.#reconcile(signal),
    });
    work.run('follow', async (signal) => {
      await slices.synced(signal);
      this.#queue.add(this.#key);
      work.onClose(slices.onChange(({ key }) => (key === this.#key ? this.#queue.add(key) : undefined)));
    });
  }

  async #reconcile(signal: AbortSignal): Promise<void> {
    const { client, slices, wanted } = this.#options;
    if (!this.#writes.settled(this.#key)) {
      return;
    }
    const current = slices.get(this.#key);
    const plan = planPublication(wanted, current);
    try {
      switch (plan.kind) {
        case 'none':
          return;
        case 'create':
        case 'update': {
          const options = { namespace: this.#namespace, signal };
          const written =
            plan.kind === 'create'
              ? await client.create(resources.endpointslices, plan.slice, options)
              : await client.update(resources.endpointslices, plan.slice, options);
          this.#writes.wrote(this.#key, slices, written.metadata?.resourceVersion);
          this.#log(plan.kind, plan.why, current, written.metadata?.resourceVersion);
          return;
        }
        case 'replace':
          await this.#delete(plan.current, signal);
          this.#log('delete', plan.why, current);
      }
    } catch (error) {
      if (error instanceof StatusError && error.reason === 'Invalid') {
        throw new TerminalError(`Cannot publish this server's endpoint: ${error.message}`, { cause: error });
      }
      throw error;
    }
  }

  async #delete(slice: EndpointSlice, signal: AbortSignal): Promise<void> {
    const { client, slices } = this.#options;
    const { name = '', uid = '' } = slice.metadata ?? {};
    await client.delete(resources.endpointslices, name, { namespace: this.#namespace, preconditions: { uid }, signal });
    this.#writes.deleted(this.#key, slices, this.#key, uid);
  }

  /**
   * Deletes the slice, so that the Service does not point to a closed port. Best effort: the API server may be down.
   */
  async #withdraw(): Promise<void> {
    const { client, clock, logger, wanted } = this.#options;
    const { name = '', namespace = '' } = wanted.metadata ?? {};
    try {
      await withTimeout(clock, WITHDRAW_MS_MAX, (signal) =>
        client.delete(resources.endpointslices, name, { namespace, signal }),
      );
      this.#log('delete', 'this server stops', undefined);
    } catch (error) {
      if (!(error instanceof StatusError && error.reason === 'NotFound')) {
        logger.warn({ err: error, key: this.#key }, 'cannot delete the endpoint of this server');
      }
    }
  }

  #log(verb: string, why: string, input: EndpointSlice | undefined, resourceVersion?: string): void {
    const key = `endpointslices/${this.#key}`;
    logPlan(this.#options.logger, {
      controller: this.#options.name,
      key: this.#key,
      inputs: input === undefined ? [] : [{ key, resourceVersion: input.metadata?.resourceVersion }],
      why,
      actions: [{ verb, key, resourceVersion }],
    });
  }
}
