import { conflict, isConflict, isNotFound, type ResourceQuota, resources, StatusError, type Stored } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { genericError } from '../../request/generic-error.ts';
import type { ObjectStore } from '../../resources/object-store.ts';
import type { StoredKind } from '../../resources/served-kind.ts';
import { chargeQuotas, type LimitedResource, type QuotaRequest } from './charge.ts';

/** Upstream's number of retries after a conflict with another API server. */
const RETRIES = 3;
/** Limit on the recently written quotas that are remembered until the watch cache has them. */
const REMEMBERED_MAX = 1_000;

export interface QuotaReservationsOptions {
  readonly reader: ObjectReader;
  readonly objects: ObjectStore;
  /** The stored kind of resourcequotas. */
  readonly quotas: StoredKind;
  readonly clock: Clock;
  readonly limitedResources: readonly LimitedResource[];
}

interface Waiter {
  readonly request: QuotaRequest;
  readonly dryRun: boolean;
  /** Called with the reason for a denial, or '' on success. */
  settle(reason: string): void;
  fail(error: unknown): void;
}

/**
 * Reserves usage in ResourceQuotas before objects are written. Requests that arrive while a namespace's quotas are
 * being written are batched into the next write, so a thousand creates cost a few writes and no conflicts.
 */
export class QuotaReservations {
  readonly #options: QuotaReservationsOptions;
  readonly #waiting = new Map<string, Waiter[]>();
  readonly #written = new Map<string, Stored<ResourceQuota>>();

  constructor(options: QuotaReservationsOptions) {
    this.#options = options;
  }

  /** Whether requests in this namespace need a quota check; only reads the cache. */
  isNeeded(namespace: string): boolean {
    const { limitedResources, quotas } = this.#options;
    return limitedResources.length > 0 || quotas.cache.snapshot(namespace).some((entries) => entries.length > 0);
  }

  /**
   * Resolves with the reason for a denial, or '' once the usage is reserved.
   * @throws StatusError when the write fails, or no quota covers a limited scope
   */
  reserve(namespace: string, request: QuotaRequest, dryRun: boolean): Promise<string> {
    return new Promise((settle, fail) => {
      const waiter: Waiter = { request, dryRun, settle, fail };
      const queue = this.#waiting.get(namespace);
      if (queue !== undefined) {
        queue.push(waiter);
        return;
      }
      this.#waiting.set(namespace, []);
      void this.#work(namespace, [waiter]);
    });
  }

  /** Never rejects: errors go to the waiting requests. */
  async #work(namespace: string, first: readonly Waiter[]): Promise<void> {
    for (let batch = first; batch.length > 0; batch = this.#next(namespace)) {
      try {
        await this.#reserveBatch(namespace, batch, this.#quotasIn(namespace), RETRIES);
      } catch (error) {
        for (const waiter of batch) {
          waiter.fail(error);
        }
      }
    }
  }

  #next(namespace: string): readonly Waiter[] {
    const queue = this.#waiting.get(namespace) ?? [];
    if (queue.length === 0) {
      this.#waiting.delete(namespace);
    } else {
      this.#waiting.set(namespace, []);
    }
    return queue;
  }

  async #reserveBatch(
    namespace: string,
    batch: readonly Waiter[],
    before: readonly ResourceQuota[],
    retries: number,
  ): Promise<void> {
    const { clock, limitedResources } = this.#options;
    let quotas = before;
    const changed = new Set<number>();
    const reserving: Waiter[] = [];
    for (const waiter of batch) {
      const charge = chargeQuotas(quotas, waiter.request, limitedResources, clock.now());
      if (charge.kind === 'refused') {
        if (charge.isGeneric) {
          waiter.fail(genericError(charge.reason));
        } else {
          waiter.settle(charge.reason);
        }
      } else if (waiter.dryRun || charge.changed.length === 0) {
        waiter.settle('');
      } else {
        quotas = charge.quotas;
        for (const index of charge.changed) {
          changed.add(index);
        }
        reserving.push(waiter);
      }
    }
    const conflicts: { readonly name: string; readonly error: StatusError }[] = [];
    for (const index of changed) {
      const quota = quotas[index];
      const error = quota === undefined ? undefined : await this.#write(namespace, quota);
      if (error !== undefined) {
        conflicts.push({ name: quota?.metadata?.name ?? '', error });
      }
    }
    if (conflicts.length === 0) {
      for (const waiter of reserving) {
        waiter.settle('');
      }
      return;
    }
    if (retries === 0) {
      throw conflicts[0]?.error;
    }
    // Only the conflicting quotas are retried; the others are already reserved. A deleted quota no longer applies.
    await this.#options.objects.fresh();
    const refreshed = this.#quotasIn(namespace).filter(({ metadata }) =>
      conflicts.some(({ name }) => name === metadata?.name),
    );
    await this.#reserveBatch(namespace, reserving, refreshed, retries - 1);
  }

  /** Returns the error if the quota has changed or been deleted since it was read. */
  async #write(namespace: string, quota: ResourceQuota): Promise<StatusError | undefined> {
    const { objects, quotas } = this.#options;
    const { name = '', resourceVersion } = quota.metadata ?? {};
    try {
      const { entry } = await objects.update(quotas, namespace, name, { dryRun: false }, (current) => {
        if (String(current.revision) !== resourceVersion) {
          throw conflict(resources.resourcequotas, name);
        }
        return { kind: 'write', object: quota };
      });
      setNewest(this.#written, `${namespace}/${name}`, entry.object() as Stored<ResourceQuota>, REMEMBERED_MAX);
      return undefined;
    } catch (error) {
      if (error instanceof StatusError && (isConflict(error) || isNotFound(error))) {
        this.#written.delete(`${namespace}/${name}`);
        return error;
      }
      throw error;
    }
  }

  /** The cached quotas, replaced by this server's own writes where those are newer. */
  #quotasIn(namespace: string): readonly ResourceQuota[] {
    return [...this.#options.reader.all(resources.resourcequotas, namespace)].map((quota) => {
      const { name, uid, resourceVersion } = quota.metadata;
      const written = this.#written.get(`${namespace}/${name}`);
      const isNewer =
        written?.metadata.uid === uid && Number(written.metadata.resourceVersion) > Number(resourceVersion);
      return isNewer ? written : quota;
    });
  }
}
