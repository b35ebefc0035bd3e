// Upstream: pkg/controller/namespace/deletion/namespaced_resources_deleter.go.

import {
  ignoreErrors,
  isNotFound,
  type Namespace,
  type Pod,
  type Resource,
  resources,
  type Stored,
  statusErrorOf,
} from '@wherry/api';
import { messageOf, parseApiTime } from '@wherry/formats';
import { forEachConcurrently } from '../runtime/batches.ts';
import { discover, isEvents } from '../runtime/discovery.ts';
import type { Sync } from '../runtime/sync.ts';
import { type DeletionResult, graceEstimate, groupResource } from '../status/namespace-content.ts';

/** One attempt to empty a namespace, and its `DeletionResult` so far. */
interface Pass extends DeletionResult {
  readonly sync: Sync;
  readonly deletedMs: number;
  readonly deletionFailures: string[];
  readonly remaining: Map<string, number>;
  readonly finalizers: Map<string, number>;
  graceSeconds: number;
}

/** Deletes pods first: the Secrets, NetworkPolicies and ServiceAccounts that they use must outlive them. */
export async function deleteContent(sync: Sync, namespace: Namespace): Promise<DeletionResult> {
  const discovered = await discover(sync.context.client, sync.signal);
  const pass: Pass = {
    sync,
    deletedMs: parseApiTime(namespace.metadata?.deletionTimestamp) ?? 0,
    discoveryFailures: discovered.failed,
    deletionFailures: [],
    remaining: new Map(),
    finalizers: new Map(),
    graceSeconds: 0,
  };
  await deleteResource(pass, resources.pods, true);
  if (pass.remaining.size + pass.deletionFailures.length > 0) {
    return { ...pass, hidesRemaining: true };
  }
  const others = discovered.resources.filter(
    (resource) =>
      resource.namespaced &&
      ['delete', 'list'].every((verb) => resource.verbs.includes(verb)) &&
      !(resource.group === '' && resource.resource === 'pods') &&
      !(isEvents(resource) && resource.group !== ''),
  );
  for (const resource of others) {
    await deleteResource(pass, resource, resource.verbs.includes('deletecollection'));
  }
  return pass;
}

async function deleteResource(pass: Pass, resource: Resource, asCollection: boolean): Promise<void> {
  const { sync } = pass;
  const isPods = resource === resources.pods;
  try {
    // Upstream deletes a collection without knowing whether it has any objects.
    const before = isPods || !asCollection ? await listAll(sync, resource) : undefined;
    await deleteObjects(sync, resource, asCollection ? undefined : before);
    const after = await listAll(sync, resource);
    if (after.length === 0) {
      return;
    }
    pass.remaining.set(groupResource(resource), after.length);
    const finalizers = after.flatMap(({ metadata }) => metadata.finalizers ?? []);
    for (const finalizer of finalizers) {
      pass.finalizers.set(finalizer, (pass.finalizers.get(finalizer) ?? 0) + 1);
    }
    if (isPods) {
      pass.graceSeconds = graceEstimate(before as readonly Pod[], sync.context.clock.now() - pass.deletedMs);
    }
    if (pass.graceSeconds === 0 && finalizers.length === 0) {
      const gvr = `${resource.group}/${resource.version}, Resource=${resource.resource}`;
      pass.deletionFailures.push(`unexpected items still remain in namespace: ${sync.key} for gvr: ${gvr}`);
    }
  } catch (error) {
    if (sync.signal.aborted) {
      throw error;
    }
    // A resource that is no longer served, or does not support list or delete, does not block the namespace.
    if (isNotFound(error) || statusErrorOf(error)?.code === 405) {
      return;
    }
    pass.deletionFailures.push(`${groupResource(resource)}: ${messageOf(error)}`);
  }
}

/** @param objects those to delete one by one; without them, the collection is deleted */
async function deleteObjects(sync: Sync, resource: Resource, objects: readonly Stored[] | undefined): Promise<void> {
  const { context, key: namespace, signal } = sync;
  const options = { namespace, propagationPolicy: 'Background', signal } as const;
  let deleted = objects;
  if (objects === undefined) {
    const answer = await context.client.deleteCollection(resource, options);
    deleted = (answer as { readonly items?: readonly Stored[] }).items;
  } else {
    await forEachConcurrently(objects, ({ metadata }) =>
      context.client.delete(resource, metadata.name, options).catch(ignoreErrors(isNotFound)),
    );
  }
  if (deleted?.length !== 0) {
    sync.done.push({ verb: 'deletecollection', key: `${resource.resource}/${namespace}` });
  }
}

/** As upstream, the list has no limit. So a resource whose watch cache cannot be filled holds every namespace. */
async function listAll({ context, key: namespace, signal }: Sync, resource: Resource): Promise<readonly Stored[]> {
  return (await context.client.list(resource, { namespace, signal })).items;
}
