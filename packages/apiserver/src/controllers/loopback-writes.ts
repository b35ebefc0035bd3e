// Writes that the API server makes itself, where upstream uses its loopback client.
import { type ApiObject, isAlreadyExists, isNotFound, type Resource } from '@wherry/api';
import { parseJson } from '@wherry/formats';
import type { Registry } from '../registry/context.ts';
import { apiServerManager } from '../registry/field-tracking.ts';
import { loopbackUser } from '../registry/own-writes.ts';
import { createObject } from '../registry/verbs/create.ts';
import type { KindTable } from '../resources/served-kind.ts';
import type { ControllerContext } from './context.ts';

/** Creates an object in the storage version, with admission and validation. Returns false if it already exists. */
export async function createIfMissing(
  registry: Registry,
  kinds: KindTable,
  group: string,
  resource: string,
  object: ApiObject,
): Promise<boolean> {
  const kind = kinds.storedVersion(group, resource);
  const storedKind = kinds.storedKind(group, resource);
  const { namespace = '', name = '' } = object.metadata ?? {};
  const { cache } = storedKind;
  if (cache.get(namespace, name) !== undefined || cache.unreadable.has(cache.key(namespace, name))) {
    return false;
  }
  try {
    // Defaulting changes objects in place; bootstrap data is shared.
    const copy = parseJson(JSON.stringify(object)) as ApiObject;
    const creation = createObject(registry, {
      kind,
      storedKind,
      namespace,
      object: copy,
      user: loopbackUser,
      dryRun: false,
      warnings: [],
      managed: apiServerManager,
      ownContext: registry.ownWrites.contextOfCreate(registry, { kind, storedKind, namespace, name }),
    });
    await registry.clientMetrics.ownWrite('POST', creation);
    return true;
  } catch (error) {
    if (isAlreadyExists(error)) {
      return false;
    }
    throw error;
  }
}

/**
 * Creates an object, or reconciles the existing one. `change` returns the new object, undefined to leave it alone, or
 * 'recreate' to delete it and create `desired`.
 */
export async function createOrChange(
  registry: Registry,
  kinds: KindTable,
  group: string,
  resource: string,
  desired: ApiObject,
  change: (existing: ApiObject) => ApiObject | 'recreate' | undefined,
): Promise<void> {
  if (await createIfMissing(registry, kinds, group, resource, desired)) {
    return;
  }
  const { namespace = '', name = '' } = desired.metadata ?? {};
  let isRemoved = false;
  await changeExisting(registry, kinds, group, resource, namespace, name, (existing) => {
    const next = change(existing);
    isRemoved = next === 'recreate';
    return next === 'recreate' ? 'remove' : next;
  });
  if (isRemoved) {
    await registry.objects.fresh();
    await createIfMissing(registry, kinds, group, resource, desired);
  }
}

/** Updates or removes an existing object. `change` returns undefined to leave it alone. */
export async function changeExisting(
  registry: Registry,
  kinds: KindTable,
  group: string,
  resource: string,
  namespace: string,
  name: string,
  change: (object: ApiObject) => ApiObject | 'remove' | undefined,
): Promise<void> {
  const storedKind = kinds.storedKind(group, resource);
  // The cache has logged it. An error here would keep the server from starting, or from reconciling other objects.
  if (storedKind.cache.unreadable.has(storedKind.cache.key(namespace, name))) {
    return;
  }
  const write = { kind: kinds.storedVersion(group, resource), storedKind, namespace, name };
  const update = registry.objects.update(storedKind, namespace, name, { dryRun: false }, async (current) => {
    const old = current.object();
    const next = change(old);
    if (next === undefined) {
      return { kind: 'keep' };
    }
    if (next === 'remove') {
      await registry.ownWrites.remove(registry, write, old);
      return { kind: 'remove' };
    }
    const object = await registry.ownWrites.update(registry, write, old, next);
    return { kind: 'write', object };
  });
  await registry.clientMetrics.ownWrite('PUT', update);
}

/** Updates or removes a cluster-scoped object, unless it has been deleted meanwhile. */
export async function changeIfPresent<T extends ApiObject>(
  { registry, kinds }: ControllerContext,
  { group, resource }: Resource<T>,
  name: string,
  change: (object: T) => T | 'remove' | undefined,
): Promise<void> {
  try {
    await changeExisting(registry, kinds, group, resource, '', name, (object) => change(object as T));
  } catch (error) {
    if (!isNotFound(error)) {
      throw error;
    }
  }
}
