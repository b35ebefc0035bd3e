// Resolves a pod's RuntimeClass to one of the engine's runtimes.
import { type Pod, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { ObjectCache } from '../apiclient/object-cache.ts';

/**
 * Undefined selects the engine's default.
 * @throws Error when the RuntimeClass does not exist
 */
export type RuntimeHandlerOf = (pod: Pod) => Promise<string | undefined>;

export function runtimeHandlers(client: ApiClient, clock: Clock): RuntimeHandlerOf {
  const classes = new ObjectCache(client, clock, resources.runtimeclasses);
  return async (pod) => {
    const name = pod.spec?.runtimeClassName;
    if (name === undefined || name === '') {
      return undefined;
    }
    // The handler is immutable, so any cached class will do. Only a cached "not found" is read again.
    const known = await classes.get('', name, Number.NEGATIVE_INFINITY);
    const found = known ?? (await classes.get('', name, clock.monotonicMs()));
    if (found === undefined) {
      throw new Error(`failed to get sandbox runtime: RuntimeClass "${name}" not found`);
    }
    return found.handler;
  };
}
