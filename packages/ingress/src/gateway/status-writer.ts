import { isDeepStrictEqual } from 'node:util';
import { type ApiObject, isConflict, isNotFound, type Resource } from '@wherry/api';
import { type ApiClient, type Informer, logPlan, runWorkers, WorkQueue } from '@wherry/client';
import type { Clock, Logger, Scope } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import type { StatusWish } from './plan/plan-gateways.ts';

export interface StatusWriterOptions<T extends ApiObject> {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
  readonly resource: Resource<T>;
  readonly cache: Informer<T>;
}

/**
 * Writes what statuses should say and do not.
 * @returns takes what each new plan wants, by key
 */
export function runStatusWriter<T extends ApiObject & { readonly status?: object }>(
  options: StatusWriterOptions<T>,
): (wishes: ReadonlyMap<string, StatusWish<T>>) => void {
  const { client, clock, logger, scope, resource, cache } = options;
  const queue = new WorkQueue(clock, { baseMs: 100, maxMs: 60_000 });
  let wishes: ReadonlyMap<string, StatusWish<T>> = new Map();
  const reconcile = async (key: string, signal: AbortSignal): Promise<undefined> => {
    const [object, wish] = [cache.get(key), wishes.get(key)];
    // What has changed since the plan gets another one.
    if (object === undefined || wish === undefined || object.metadata?.generation !== wish.generation) return undefined;
    const status = wish.status(object, rfc3339(clock.now()));
    const present = new Map(Object.entries(object.status ?? {}));
    if (Object.entries(status).every(([name, value]) => isDeepStrictEqual(present.get(name), value))) return undefined;
    const { name = '', namespace, resourceVersion } = object.metadata ?? {};
    const where = namespace === undefined ? {} : { namespace };
    try {
      const patch = { metadata: { resourceVersion }, status };
      const written = await client.patch(resource, name, patch, { ...where, subresource: 'status', signal });
      const place = `${resource.resource}/${key}`;
      logPlan(logger, {
        controller: 'gateway-status',
        key,
        inputs: [{ key: place, resourceVersion }],
        why: 'its status does not say what is served',
        actions: [{ verb: 'update-status', key: place, resourceVersion: written.metadata?.resourceVersion }],
      });
    } catch (error) {
      // A conflict's change is on the way to our cache and brings us back.
      if (!isNotFound(error) && !isConflict(error)) throw error;
    }
    return undefined;
  };
  runWorkers({ name: `${resource.resource}-status`, queue, workers: 1, scope, logger, reconcile });
  scope.onClose(cache.onChange(({ key }) => queue.add(key)));
  return (next) => {
    wishes = next;
    for (const key of next.keys()) queue.add(key);
  };
}
