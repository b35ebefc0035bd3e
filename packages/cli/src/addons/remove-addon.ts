import { type ApiObject, resources } from '@wherry/api';
import { type ApiClient, unlessNotFound } from '@wherry/client';
import { findResource, METRICS_API_NAME, scopeOf } from '@wherry/presets/addons';
import type { OptionalAddon } from '../state/disabled-addons.ts';
import { type AddonContext, readAddon } from './manifests.ts';

const metricsApi = {
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  metadata: { name: METRICS_API_NAME },
};

/**
 * Removes the objects of a disabled add-on. That must happen only once, because its replacement has objects of the same
 * names, such as the Service kube-dns. The add-on's first role, which only Wherry has, serves as a marker: it is deleted
 * last, and nothing is deleted once it is gone.
 */
export async function removeAddon(
  { root, signal }: AddonContext,
  client: ApiClient,
  name: OptionalAddon,
): Promise<void> {
  const objects = [...(name === 'metrics-server' ? [metricsApi] : []), ...readAddon(root, name)];
  const marker = objects.find(({ kind }) => kind === 'Role' || kind === 'ClusterRole');
  const call = (verb: 'get' | 'delete', object: ApiObject) =>
    unlessNotFound<unknown>(client[verb](findResource(object), object.metadata?.name ?? '', scopeOf(object, signal)));
  if (marker === undefined || (await call('get', marker)) === undefined) {
    return;
  }
  // A daemon that was killed has not withdrawn its endpoint, which would get a share of its successor's traffic.
  const labelSelector = `endpointslice.kubernetes.io/managed-by=wherry-${name}`;
  await client.deleteCollection(resources.endpointslices, { namespace: 'kube-system', labelSelector, signal });
  for (const object of objects.filter((each) => each !== marker)) {
    const found = (await call('get', object)) as ApiObject | undefined;
    if (found !== undefined && wasCreatedByUp(found)) {
      await call('delete', object);
    }
  }
  await call('delete', marker);
}

/** `up` never applies, and its field manager is `wherry`. An object without any fields of its own has no manager. */
export function wasCreatedByUp({ metadata = {} }: ApiObject): boolean {
  const { annotations, labels, managedFields = [] } = metadata;
  const wasApplied =
    annotations?.['kubectl.kubernetes.io/last-applied-configuration'] !== undefined ||
    labels?.['app.kubernetes.io/managed-by'] !== undefined ||
    managedFields.some(({ operation }) => operation === 'Apply');
  if (wasApplied) {
    return false;
  }
  return managedFields.length === 0 || managedFields.some(({ manager }) => manager === 'wherry');
}
