// Upstream: pkg/controller/namespace/namespace_controller.go.

import {
  ignoreErrors,
  isBeingDeleted,
  isConflict,
  isNotFound,
  type Namespace,
  resources,
  type Stored,
} from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import { deleteContent } from '../../clients/namespace-deleter.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import type { Sync } from '../../runtime/sync.ts';
import { incompleteDiscovery } from '../../status/incomplete-discovery.ts';
import { KUBERNETES_FINALIZER, type NamespaceStep, planNamespace } from './plan.ts';
import { CHANGE_DELAY, DELETION_DELAY, NEXT_ATTEMPT, RESYNC } from './waits.ts';

export function startNamespaces(context: ControllerContext): void {
  const { options, clock, controller, lengthOf } = context;
  const delayMs = options.namespaceDeletionDelayMs;
  const namespaces = context.caches.of(resources.namespaces);
  // The delay lets every API server see the deletion, and so refuse new content.
  controller.watch(
    namespaces,
    ({ key, kind, object }) => (kind !== 'deleted' && isBeingDeleted(object) ? [key] : []),
    (_, { previous }) => {
      const wait = previous !== undefined && isBeingDeleted(previous) ? CHANGE_DELAY : DELETION_DELAY;
      return { ...wait, ms: delayMs };
    },
  );
  controller.logDeletions(namespaces, 'namespace', 'Namespace has been deleted');
  controller.run([namespaces], async (name, sync) => {
    const namespace = namespaces.get(name);
    if (namespace === undefined || !isBeingDeleted(namespace)) {
      return undefined;
    }
    if (!namespace.spec?.finalizers?.includes(KUBERNETES_FINALIZER)) {
      return undefined;
    }
    const result = await deleteContent(sync, namespace);
    const step = planNamespace(namespace, result, rfc3339(clock.now()));
    await act(sync, namespace, step).catch(ignoreErrors(isNotFound));
    sync.logPlan([namespace], step.why);
    if (step.kind === 'finalize') {
      return undefined;
    }
    const untilResyncMs = controller.untilTickMs(lengthOf(RESYNC, options.namespaceSyncPeriodMs));
    if (untilResyncMs !== undefined) {
      controller.queue.addAfter(name, untilResyncMs + delayMs);
    }
    const { discoveryFailures, deletionFailures } = result;
    const failures =
      discoveryFailures.length === 0 ? deletionFailures : [incompleteDiscovery(discoveryFailures), ...deletionFailures];
    if (failures.length > 0) {
      throw new Error(failures.join(', '));
    }
    const setting = result.graceSeconds > 0 ? 'terminationGracePeriodSeconds' : undefined;
    return { requeueAfterMs: lengthOf(NEXT_ATTEMPT, step.afterMs), waitsFor: { ...NEXT_ATTEMPT, setting } };
  });
}

async function act(sync: Sync, namespace: Stored<Namespace>, { kind, conditions }: NamespaceStep): Promise<void> {
  const status = { ...namespace.status, phase: 'Terminating', ...(conditions && { conditions }) };
  let current = namespace;
  if (conditions !== undefined) {
    // As upstream, a condition that cannot be written does not hold up the deletion.
    current = await sync.updateStatus(resources.namespaces, { ...namespace, status }).catch((error: unknown) => {
      if (isNotFound(error) || isConflict(error) || sync.signal.aborted) {
        throw error;
      }
      const fields = { err: error, namespace: namespace.metadata.name };
      sync.context.logger.warn(fields, "Couldn't update status condition for namespace");
      return namespace;
    });
  }
  if (kind !== 'finalize') {
    return;
  }
  // The API server deletes a namespace when its last finalizer is removed.
  const finalizers = (current.spec?.finalizers ?? []).filter((finalizer) => finalizer !== KUBERNETES_FINALIZER);
  const finalized = { ...current, spec: { ...current.spec, finalizers } };
  await sync.update(resources.namespaces, finalized, 'finalize', { subresource: 'finalize' });
}
