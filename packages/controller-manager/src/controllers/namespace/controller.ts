// Upstream: pkg/controller/namespace/namespace_controller.go.

import {
  type ApiObject,
  ignoreErrors,
  isBeingDeleted,
  isNotFound,
  type Namespace,
  resources,
  type Stored,
} from '@wherry/api';
import { isMitigated, type WaitName } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import { deleteContent } from '../../clients/namespace-deleter.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import type { Sync } from '../../runtime/sync.ts';
import { incompleteDiscovery } from '../../status/incomplete-discovery.ts';
import { KUBERNETES_FINALIZER, type NamespaceStep, planNamespace } from './plan.ts';

/** With `prompt-controllers`, the delay after a change of a terminating namespace. Upstream waits as long as at first. */
const CHANGED_MS = 250;
/** With `prompt-controllers`, the delay after an object in a terminating namespace is deleted; it batches deletions. */
const BATCH_MS = 50;

const DELETION_DELAY: WaitName = {
  kind: 'delay',
  reason: 'the namespace controller waited before it deleted the content',
  setting: '--namespace-deletion-delay',
};
const CHANGE_DELAY: WaitName = {
  ...DELETION_DELAY,
  reason: 'the namespace controller waited after a change of the namespace',
};
const NEXT_ATTEMPT: WaitName = { kind: 'retry', reason: 'until the next attempt to empty the namespace' };

export function startNamespaces(context: ControllerContext): void {
  const { scope, options, clock, served, controller } = context;
  const isPrompt = isMitigated(context, 'prompt-controllers');
  const delayMs = options.namespaceDeletionDelayMs;
  const namespaces = context.caches.of(resources.namespaces);
  /** When the content of each terminating namespace may first be deleted, on the monotonic clock. */
  const dueMs = new Map<string, number>();
  const enqueue = (name: string, changed: ApiObject, afterMs: number): void => {
    const due = dueMs.get(name);
    if (due !== undefined) controller.enqueue(name, changed, Math.max(afterMs, due - clock.monotonicMs()));
  };
  const stop = namespaces.onChange(({ key, object, kind }) => {
    if (kind === 'deleted' || !isBeingDeleted(object)) {
      dueMs.delete(key);
    } else if (!dueMs.has(key)) {
      dueMs.set(key, clock.monotonicMs() + delayMs);
      controller.enqueue(key, object, { ...DELETION_DELAY, ms: delayMs });
    } else if (isPrompt) {
      enqueue(key, object, CHANGED_MS);
    } else {
      controller.enqueue(key, object, { ...CHANGE_DELAY, ms: delayMs });
    }
  });
  scope.onClose(stop);
  controller.logDeletions(namespaces, 'namespace', 'Namespace has been deleted');
  if (isPrompt) {
    // A terminating namespace waits for the deletion of its last object.
    served.onChange((_, { kind, object }) => {
      if (kind === 'deleted') enqueue(object.metadata.namespace ?? '', object, BATCH_MS);
    });
  }
  controller.run([namespaces], async (name, sync) => {
    const namespace = namespaces.get(name);
    if (namespace === undefined || !isBeingDeleted(namespace)) return undefined;
    if (!namespace.spec?.finalizers?.includes(KUBERNETES_FINALIZER)) return undefined;
    // The key may have been queued for an earlier namespace of the same name.
    const earlyMs = (dueMs.get(name) ?? 0) - clock.monotonicMs();
    if (earlyMs > 0) return { requeueAfterMs: earlyMs };
    const result = await deleteContent(sync, namespace, context);
    const step = planNamespace(namespace, result, rfc3339(clock.now()));
    await act(sync, namespace, step).catch(ignoreErrors(isNotFound));
    sync.logPlan([namespace], step.why);
    if (step.kind === 'finalize') {
      return undefined;
    }
    const untilResyncMs = controller.untilTickMs(options.namespaceSyncPeriodMs);
    if (untilResyncMs !== undefined) {
      controller.queue.addAfter(name, untilResyncMs + delayMs);
    }
    const { discoveryFailures, deletionFailures } = result;
    const failures =
      discoveryFailures.length === 0 ? deletionFailures : [incompleteDiscovery(discoveryFailures), ...deletionFailures];
    if (failures.length > 0) {
      const error = new Error(failures.join(', '));
      if (!isPrompt) {
        throw error;
      }
      controller.logFailure(name, error);
    }
    const setting = result.graceSeconds > 0 ? 'terminationGracePeriodSeconds' : undefined;
    return { requeueAfterMs: step.afterMs, waitsFor: { ...NEXT_ATTEMPT, setting } };
  });
}

async function act(sync: Sync, namespace: Stored<Namespace>, { kind, conditions }: NamespaceStep): Promise<void> {
  const status = { ...namespace.status, phase: 'Terminating', ...(conditions && { conditions }) };
  const current =
    conditions === undefined ? namespace : await sync.updateStatus(resources.namespaces, { ...namespace, status });
  if (kind !== 'finalize') return;
  // The API server deletes a namespace when its last finalizer is removed.
  const finalizers = (current.spec?.finalizers ?? []).filter((finalizer) => finalizer !== KUBERNETES_FINALIZER);
  const finalized = { ...current, spec: { ...current.spec, finalizers } };
  await sync.update(resources.namespaces, finalized, 'finalize', { subresource: 'finalize' });
}
