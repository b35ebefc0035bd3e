import { ignoreErrors, isConflict, isNotFound, type Resource, type Stored } from '@wherry/api';
import type { Sync } from '../runtime/sync.ts';
import type { ProtectionPlan } from '../status/protection.ts';

/** Writes the planned finalizers. Does nothing if the object was deleted or changed: the watch event requeues it. */
export async function writeProtection(
  sync: Sync,
  resource: Resource,
  object: Stored,
  plan: ProtectionPlan,
): Promise<void> {
  const { context, signal } = sync;
  const next = { ...object, metadata: { ...object.metadata, finalizers: plan.finalizers } };
  const written = await context.client.update(resource, next, { signal }).catch(ignoreErrors(isNotFound, isConflict));
  if (written === undefined) {
    return;
  }
  const verb = `${plan.kind}-finalizer`;
  if (plan.kind === 'add') {
    sync.wrote(resource, verb, written);
  } else {
    sync.deleted(resource, object, { verb, resourceVersion: written.metadata.resourceVersion });
  }
  sync.logPlan([object], plan.why);
}
