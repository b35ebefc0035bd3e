// Upstream: pkg/registry/core/service/storage/storage.go, afterDelete.

import { isNotFound } from '@wherry/api';
import type { Entry } from '../../cache/entry.ts';
import type { Change } from '../../resources/object-store.ts';
import type { StoredKind } from '../../resources/served-kind.ts';
import { allocatorOf, type Registry } from '../context.ts';
import { planDeletion } from './deletion-plan.ts';

/** Deletes the Endpoints of a Service that has left the store, and frees its addresses and ports. */
export async function afterRemoval(registry: Registry, storedKind: StoredKind, removed: Entry): Promise<void> {
  const allocator = allocatorOf(registry, storedKind);
  if (allocator === undefined) {
    return;
  }
  await deleteEndpoints(registry, removed);
  await allocator.release(removed.object());
}

async function deleteEndpoints({ objects, endpoints, clock, logger }: Registry, service: Entry): Promise<void> {
  const { namespace, name } = service;
  const change = (current: Entry): Change => {
    const plan = planDeletion(current.object(), endpoints.strategy, {}, clock.now());
    if (plan.kind === 'mark') {
      return { kind: 'write', object: plan.object };
    }
    return { kind: plan.kind === 'remove' ? 'remove' : 'keep' };
  };
  try {
    await objects.update(endpoints, namespace, name, { dryRun: false }, change);
  } catch (error) {
    if (isNotFound(error)) {
      return;
    }
    // The Service is gone, so its DELETE has succeeded. The endpoints controller deletes what is left.
    logger.warn({ err: error, namespace, name }, 'cannot delete the Endpoints of a deleted Service');
  }
}
