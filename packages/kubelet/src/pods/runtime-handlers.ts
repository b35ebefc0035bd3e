// Which of the engine's runtimes a pod wants, by its RuntimeClass.
import { type Pod, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { ObjectCache } from '../apiclient/object-cache.ts';

/** undefined: the engine's default. @throws Error when there is no such class */
export type RuntimeHandlerOf = (pod: Pod) => Promise<string | undefined>;

export function runtimeHandlers(client: ApiClient, clock: Clock): RuntimeHandlerOf {
  const classes = new ObjectCache(client, clock, resources.runtimeclasses);
  return async (pod) => {
    const name = pod.spec?.runtimeClassName;
    if (name === undefined || name === '') return undefined;
    // A handler cannot be changed, so any answer will do, but for one that there is no class.
    const known = await classes.get('', name, Number.NEGATIVE_INFINITY);
    const found = known ?? (await classes.get('', name, clock.monotonicMs()));
    if (found === undefined) throw new Error(`failed to get sandbox runtime: RuntimeClass "${name}" not found`);
    return found.handler;
  };
}
