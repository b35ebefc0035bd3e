import { isDeepStrictEqual } from 'node:util';
import { type ApiObject, isConflict, isNotFound, type Resource, type Stored } from '@wherry/api';
import { type ApiClient, type Informer, logPlan, runWorkers, WorkQueue } from '@wherry/client';
import type { Clock, Logger, Scope } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import type { DesiredStatus } from './plan/plan-gateways.ts';

export interface StatusWriterOptions<T extends ApiObject> {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
  readonly resource: Resource<T>;
  readonly cache: Informer<Stored<T>>;
}

/**
 * Updates the status of objects whose status differs from the desired one.
 * @returns a function that takes the desired statuses of a new plan, by key
 */
export function runStatusWriter<T extends ApiObject & { readonly status?: object }>(
  options: StatusWriterOptions<T>,
): (statuses: ReadonlyMap<string, DesiredStatus<T>>) => void {
  const { client, clock, logger, scope, resource, cache } = options;
  const queue = new WorkQueue(clock, { baseMs: 100, maxMs: 60_000 });
  let statuses: ReadonlyMap<string, DesiredStatus<T>> = new Map();
  const reconcile = async (key: string, signal: AbortSignal): Promise<void> => {
    const object = cache.get(key);
    const desired = statuses.get(key);
    // An object that has changed since the plan is handled after the next plan.
    if (object === undefined || desired === undefined || object.metadata.generation !== desired.generation) {
      return;
    }
    const status = desired.status(object, rfc3339(clock.now()));
    const present = new Map(Object.entries(object.status ?? {}));
    if (Object.entries(status).every(([name, value]) => isDeepStrictEqual(present.get(name), value))) {
      return;
    }
    const { name, namespace, resourceVersion } = object.metadata;
    const where = namespace === undefined ? {} : { namespace };
    try {
      const patch = { metadata: { resourceVersion }, status };
      const written = await client.patch(resource, name, patch, { ...where, subresource: 'status', signal });
      const planKey = `${resource.resource}/${key}`;
      logPlan(logger, {
        controller: 'gateway-status',
        key,
        inputs: [{ key: planKey, resourceVersion }],
        why: 'its status differs from what is served',
        actions: [{ verb: 'update-status', key: planKey, resourceVersion: written.metadata.resourceVersion }],
      });
    } catch (error) {
      // After a conflict, the newer object reaches the cache and enqueues the key again.
      if (!isNotFound(error) && !isConflict(error)) {
        throw error;
      }
    }
  };
  runWorkers({ name: `${resource.resource}-status`, queue, workers: 1, scope, logger, reconcile });
  scope.onClose(cache.onChange(({ key }) => queue.add(key)));
  return (next) => {
    statuses = next;
    for (const key of next.keys()) {
      queue.add(key);
    }
  };
}
