import type { ApiObject, Resource } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Owner } from '../pods/ownership.ts';

/**
 * Asks the server before an owner adopts. Its cache may not show yet that it was deleted and its dependents orphaned;
 * adopting them again would have the garbage collector delete them.
 * @throws when the owner is gone, replaced or being deleted
 */
export async function confirmCanAdopt<T extends ApiObject>(
  client: ApiClient,
  resource: Resource<T>,
  { kind, namespace, name, uid }: Owner,
  signal: AbortSignal,
): Promise<void> {
  const { metadata } = await client.get(resource, name, { namespace, signal });
  if (metadata?.uid !== uid || metadata.deletionTimestamp !== undefined) {
    throw new Error(`Cannot adopt for ${kind} ${namespace}/${name}: it is being deleted or was replaced`);
  }
}
