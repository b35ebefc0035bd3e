// Upstream: pkg/controller/namespace/deletion/namespaced_resources_deleter.go.

import {
  type ApiObject,
  ignoreErrors,
  isBeingDeleted,
  isNotFound,
  type Namespace,
  type Resource,
  resources,
  type Stored,
  statusErrorOf,
} from '@wherry/api';
import { failsAsUpstream, logWait, type WaitName } from '@wherry/daemon';
import { messageOf, rfc3339 } from '@wherry/formats';
import { forEachConcurrently } from '../../runtime/batches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { discover, isEvents } from '../../runtime/discovery.ts';
import type { Sync } from '../../runtime/sync.ts';
import { incompleteDiscovery } from '../../status/incomplete-discovery.ts';
import { type DeletionResult, groupResource, KUBERNETES_FINALIZER, type NamespaceStep, planNamespace } from './plan.ts';

/** Requeue delay after a terminating namespace changes. */
const CHANGED_MS = 250;
/** Requeue delay after an object in a terminating namespace is deleted; it batches deletions. */
const BATCH_MS = 50;

const DELETION_DELAY: WaitName = {
  kind: 'delay',
  reason: 'the namespace controller waited before it deleted the content',
  setting: '--namespace-deletion-delay',
};
const NEXT_ATTEMPT: WaitName = { kind: 'retry', reason: 'until the next attempt to empty the namespace' };

/** A `DeletionResult` while it is being collected. */
interface Progress extends DeletionResult {
  readonly deletionFailures: string[];
  readonly remaining: Map<string, number>;
  readonly finalizers: Map<string, number>;
  graceSeconds: number;
}

export function startNamespaces(context: ControllerContext): void {
  const { scope, options, clock, served, controller } = context;
  const namespaces = context.caches.of(resources.namespaces);
  /** When the content of each terminating namespace may first be deleted, on the monotonic clock. */
  const dueMs = new Map<string, number>();
  /** The namespaces whose delay is over. */
  const begun = new Set<string>();
  const enqueue = (name: string, changed: ApiObject, afterMs: number): void => {
    const due = dueMs.get(name);
    if (due !== undefined) controller.enqueue(name, changed, Math.max(afterMs, due - clock.monotonicMs()));
  };
  const stop = namespaces.onChange(({ key, object, kind }) => {
    if (kind === 'deleted') {
      dueMs.delete(key);
      begun.delete(key);
    } else if (isBeingDeleted(object)) {
      if (!dueMs.has(key)) dueMs.set(key, clock.monotonicMs() + options.namespaceDeletionDelayMs);
      enqueue(key, object, CHANGED_MS);
    }
  });
  scope.onClose(stop);
  // A terminating namespace waits for the deletion of its last object.
  served.onChange((_, { kind, object }) => {
    if (kind === 'deleted') enqueue(object.metadata.namespace ?? '', object, BATCH_MS);
  });
  controller.run([namespaces], async (name, sync) => {
    const namespace = namespaces.get(name);
    if (namespace === undefined || !isBeingDeleted(namespace)) return undefined;
    if (!namespace.spec?.finalizers?.includes(KUBERNETES_FINALIZER)) return undefined;
    // The key may have been queued for an earlier namespace of the same name.
    const earlyMs = (dueMs.get(name) ?? 0) - clock.monotonicMs();
    if (earlyMs > 0) return { requeueAfterMs: earlyMs };
    if (dueMs.has(name) && !begun.has(name)) {
      begun.add(name);
      const wait = { ...DELETION_DELAY, ms: options.namespaceDeletionDelayMs, leftMs: earlyMs };
      logWait(controller.logger, { ...wait, key: name, causes: [namespace.metadata.resourceVersion] });
    }
    const result = await deleteContent(sync, failsAsUpstream(context));
    const { discoveryFailures, deletionFailures } = result;
    const failures =
      discoveryFailures.length === 0 ? deletionFailures : [incompleteDiscovery(discoveryFailures), ...deletionFailures];
    if (failures.length > 0) controller.logFailure(name, new Error(failures.join(', ')));
    const step = planNamespace(namespace, result, rfc3339(clock.now()));
    await act(sync, namespace, step).catch(ignoreErrors(isNotFound));
    sync.logPlan([namespace], step.why);
    return step.kind === 'wait' ? { requeueAfterMs: step.afterMs, waitsFor: NEXT_ATTEMPT } : undefined;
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

/** Deletes pods first: the Secrets, NetworkPolicies and ServiceAccounts that they use must outlive them. */
async function deleteContent(sync: Sync, needsEveryApi: boolean): Promise<DeletionResult> {
  const discovered = await discover(sync.context.client, sync.signal, needsEveryApi);
  const progress: Progress = {
    discoveryFailures: discovered.failed,
    deletionFailures: [],
    remaining: new Map(),
    finalizers: new Map(),
    graceSeconds: 0,
  };
  await deleteResource(sync, resources.pods, true, progress);
  if (progress.remaining.size + progress.deletionFailures.length > 0) return progress;
  const others = discovered.resources.filter(
    (resource) =>
      resource.namespaced &&
      ['delete', 'list'].every((verb) => resource.verbs.includes(verb)) &&
      !(resource.group === '' && resource.resource === 'pods') &&
      !(isEvents(resource) && resource.group !== ''),
  );
  await forEachConcurrently(others, (resource) =>
    deleteResource(sync, resource, resource.verbs.includes('deletecollection'), progress),
  );
  return progress;
}

async function deleteResource(
  sync: Sync,
  resource: Resource,
  asCollection: boolean,
  progress: Progress,
): Promise<void> {
  const { context, key: namespace, signal } = sync;
  const options = { namespace, propagationPolicy: 'Background', signal } as const;
  const deleteOne = ({ metadata }: Stored) =>
    context.client.delete(resource, metadata.name, options).catch(ignoreErrors(isNotFound));
  try {
    const before = await listAll(sync, resource);
    if (before.length === 0) return;
    if (!before.every(isBeingDeleted)) {
      if (asCollection) await context.client.deleteCollection(resource, options);
      else await forEachConcurrently(before, deleteOne);
      sync.done.push({ verb: 'deletecollection', key: `${resource.resource}/${namespace}` });
    }
    const after = await listAll(sync, resource);
    if (after.length === 0) return;
    progress.remaining.set(groupResource(resource), after.length);
    for (const { metadata } of after) {
      progress.graceSeconds = Math.max(progress.graceSeconds, Number(metadata.deletionGracePeriodSeconds ?? 0));
      for (const finalizer of metadata.finalizers ?? []) {
        progress.finalizers.set(finalizer, (progress.finalizers.get(finalizer) ?? 0) + 1);
      }
    }
  } catch (error) {
    if (signal.aborted) throw error;
    // A resource that is no longer served, or does not support list or delete, does not block the namespace.
    if (isNotFound(error) || statusErrorOf(error)?.code === 405) return;
    progress.deletionFailures.push(`${groupResource(resource)}: ${messageOf(error)}`);
  }
}

/** Without a limit, as upstream. So a resource whose watch cache cannot be filled holds every namespace. */
async function listAll({ context, key: namespace, signal }: Sync, resource: Resource): Promise<readonly Stored[]> {
  return (await context.client.list(resource, { namespace, signal })).items;
}
