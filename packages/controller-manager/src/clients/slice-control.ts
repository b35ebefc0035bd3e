import { type EndpointSlice, ignoreErrors, isNotFound, resources } from '@wherry/api';
import { forEachConcurrently } from '../runtime/batches.ts';
import type { Sync } from '../runtime/sync.ts';

/** The changes to a Service's EndpointSlices. */
interface SliceChanges {
  readonly create: readonly EndpointSlice[];
  readonly update: readonly EndpointSlice[];
  readonly delete: readonly EndpointSlice[];
}

/** Creates, updates and then deletes slices, so that new endpoints appear before old ones disappear. */
export async function writeSlices(sync: Sync, plan: SliceChanges): Promise<void> {
  const { context, signal } = sync;
  await forEachConcurrently(plan.create, (slice) => sync.create(resources.endpointslices, slice));
  await forEachConcurrently(plan.update, (slice) => sync.update(resources.endpointslices, slice));
  await forEachConcurrently(plan.delete, async (slice) => {
    const { name = '', namespace = '' } = slice.metadata ?? {};
    await context.client.delete(resources.endpointslices, name, { namespace, signal }).catch(ignoreErrors(isNotFound));
    sync.deleted(resources.endpointslices, slice);
  });
}
