// Upstream: pkg/controller/controller_ref_manager.go, RecheckDeletionTimestamp.
import type { ApiObject, Resource } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Owner } from '../pods/ownership.ts';

/**
 * Rereads an owner from the API server before it adopts. The cache may not show yet that the owner was deleted and its
 * dependents orphaned; adopting them again would make the garbage collector delete them.
 * @throws if the owner is gone, replaced or being deleted
 */
export async function confirmCanAdopt<T extends ApiObject>(
  client: ApiClient,
  resource: Resource<T>,
  { kind, namespace, name, uid }: Owner,
  signal: AbortSignal,
): Promise<void> {
  const { metadata } = await client.get(resource, name, { namespace, signal });
  if (metadata.uid !== uid || metadata.deletionTimestamp !== undefined) {
    throw new Error(`Cannot adopt for ${kind} ${namespace}/${name}: it is being deleted or was replaced`);
  }
}
