import { type EndpointSlice, isNotFound, objectKey, resources } from '@wherry/api';
import { forEachConcurrently } from '../runtime/batches.ts';
import type { ControllerContext } from '../runtime/context.ts';
import type { Controller } from '../runtime/controller.ts';
import type { SyncContext } from './pod-control.ts';

/** The changes to a Service's EndpointSlices. */
interface SliceChanges {
  readonly create: readonly EndpointSlice[];
  readonly update: readonly EndpointSlice[];
  readonly delete: readonly EndpointSlice[];
}

/** Creates, updates and then deletes slices, so that new endpoints appear before old ones disappear. */
export async function writeSlices(
  context: ControllerContext,
  controller: Controller,
  { key, signal, done }: Pick<SyncContext, 'key' | 'signal' | 'done'>,
  plan: SliceChanges,
): Promise<void> {
  const { client, caches } = context;
  const cache = caches.of(resources.endpointslices);
  const wrote = (verb: string, slice: EndpointSlice): void => {
    const resourceVersion = slice.metadata?.resourceVersion;
    controller.ownWrites.wrote(key, cache, resourceVersion);
    done.push({ verb, key: `endpointslices/${objectKey(slice)}`, resourceVersion });
  };
  await forEachConcurrently(plan.create, async (slice) =>
    wrote('create', await client.create(resources.endpointslices, slice, { signal })),
  );
  await forEachConcurrently(plan.update, async (slice) =>
    wrote('update', await client.update(resources.endpointslices, slice, { signal })),
  );
  await forEachConcurrently(plan.delete, async (slice) => {
    const { name = '', namespace = '', uid = '' } = slice.metadata ?? {};
    try {
      await client.delete(resources.endpointslices, name, { namespace, signal });
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
    controller.ownWrites.deleted(key, cache, objectKey(slice), uid);
    done.push({ verb: 'delete', key: `endpointslices/${objectKey(slice)}` });
  });
}
