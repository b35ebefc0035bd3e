import { type ApiObject, groupVersion, isAlreadyExists, type Resource, resources } from '@wherry/api';
import { type ApiClient, unlessNotFound } from '@wherry/client';

export interface EnsureOptions {
  readonly signal: AbortSignal;
  /** The objects are probably missing, so they are created without a GET first. */
  readonly isNewCluster?: boolean;
}

/** Creates the objects that do not exist yet. Existing objects are not changed. */
export async function ensureObjects(
  client: ApiClient,
  objects: readonly ApiObject[],
  { signal, isNewCluster }: EnsureOptions,
): Promise<void> {
  const ensure = async (object: ApiObject): Promise<unknown> => {
    const resource = findResource(object);
    if (!isNewCluster || object.kind === 'Service') {
      return getOrCreate(client, resource, object, signal);
    }
    return client.create(resource, object, scopeOf(object, signal)).catch((error: unknown) => {
      if (!isAlreadyExists(error)) {
        throw error;
      }
    });
  };
  await Promise.all(objects.map(ensure));
}

export function scopeOf({ metadata }: ApiObject, signal: AbortSignal): { namespace?: string; signal: AbortSignal } {
  return metadata?.namespace === undefined ? { signal } : { namespace: metadata.namespace, signal };
}

/** Gets first, because creating a Service that exists fails on its allocated cluster IP, not with AlreadyExists. */
export async function getOrCreate<T extends ApiObject>(
  client: ApiClient,
  resource: Resource<T>,
  object: T,
  signal: AbortSignal,
): Promise<T> {
  const { name = '' } = object.metadata ?? {};
  const scope = scopeOf(object, signal);
  return (await unlessNotFound(client.get(resource, name, scope))) ?? client.create(resource, object, scope);
}

/** @returns whether the object existed */
export async function deleteIfExists<T extends ApiObject>(
  client: ApiClient,
  resource: Resource<T>,
  name: string,
  signal: AbortSignal,
): Promise<boolean> {
  return (await unlessNotFound(client.delete(resource, name, { signal }))) !== undefined;
}

export function findResource({ apiVersion, kind }: ApiObject): Resource<ApiObject> {
  const all: readonly Resource<ApiObject>[] = Object.values(resources);
  const found = all.find((each) => each.kind === kind && groupVersion(each) === apiVersion);
  if (found === undefined) {
    throw new Error(`An add-on has the unknown kind ${kind} of ${apiVersion}`);
  }
  return found;
}
