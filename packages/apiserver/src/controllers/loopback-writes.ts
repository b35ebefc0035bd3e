import { type ApiObject, isAlreadyExists } from '@wherry/api';
import { parseJson } from '@wherry/formats';
import { groups, type UserInfo } from '../auth/user.ts';
import type { Registry } from '../registry/context.ts';
import { ownManager } from '../registry/field-tracking.ts';
import { createObject } from '../registry/verbs/create.ts';
import type { KindTable } from '../resources/served-kind.ts';

/** Who the API server is when it writes by itself. */
export const self: UserInfo = { name: 'system:apiserver', uid: '', groups: [groups.masters], extra: {} };

/** Creates an object of the stored version, as a client would. False: it exists. */
export async function createIfMissing(
  registry: Registry,
  kinds: KindTable,
  group: string,
  resource: string,
  object: ApiObject,
): Promise<boolean> {
  const kind = kinds.storedVersion(group, resource);
  const { stored } = kind;
  if (stored === undefined) {
    throw new Error(`${resource} is not stored`);
  }
  const namespace = object.metadata?.namespace ?? '';
  if (stored.cache.get(namespace, object.metadata?.name ?? '') !== undefined) {
    return false;
  }
  try {
    // Defaulting changes objects in place; bootstrap data is shared.
    const own = parseJson(JSON.stringify(object)) as ApiObject;
    await createObject(registry, {
      kind,
      stored,
      namespace,
      object: own,
      user: self,
      dryRun: false,
      warnings: [],
      managed: ownManager,
    });
    return true;
  } catch (error) {
    if (isAlreadyExists(error)) {
      return false;
    }
    throw error;
  }
}

/**
 * Creates an object, or makes the one that exists right: `change` answers what it is to be, undefined when all is well,
 * or 'recreate' when another must take its place.
 */
export async function createOrChange(
  registry: Registry,
  kinds: KindTable,
  group: string,
  resource: string,
  wanted: ApiObject,
  change: (present: ApiObject) => ApiObject | 'recreate' | undefined,
): Promise<void> {
  if (await createIfMissing(registry, kinds, group, resource, wanted)) {
    return;
  }
  const { namespace = '', name = '' } = wanted.metadata ?? {};
  let isRemoved = false;
  await changeExisting(registry, kinds, group, resource, namespace, name, (present) => {
    const next = change(present);
    isRemoved = next === 'recreate';
    return next === 'recreate' ? 'remove' : next;
  });
  if (isRemoved) {
    await registry.store.fresh();
    await createIfMissing(registry, kinds, group, resource, wanted);
  }
}

/** Changes a stored object that exists, or removes it. `change` answers undefined when all is well. */
export async function changeExisting(
  registry: Registry,
  kinds: KindTable,
  group: string,
  resource: string,
  namespace: string,
  name: string,
  change: (object: ApiObject) => ApiObject | 'remove' | undefined,
): Promise<void> {
  const { stored } = kinds.storedVersion(group, resource);
  if (stored === undefined) {
    throw new Error(`${resource} is not stored`);
  }
  await registry.store.update(stored, namespace, name, { dryRun: false }, (current) => {
    const next = change(current.object());
    if (next === undefined) {
      return { kind: 'keep' };
    }
    return next === 'remove' ? { kind: 'remove' } : { kind: 'write', object: next };
  });
}
