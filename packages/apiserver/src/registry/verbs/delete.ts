// Upstream: k8s.io/apiserver/pkg/endpoints/handlers/delete.go and
// k8s.io/apiserver/pkg/registry/generic/registry/store.go, Delete.

import { conflict, forbidden, isNotFound, type Status } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import type { Entry } from '../../cache/entry.ts';
import { success, valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { awaitConversion, strategyObject } from '../../resources/custom-conversion.ts';
import type { Change, Updated } from '../../resources/object-store.ts';
import { requestAttributes, type StoredContext } from '../context.ts';
import { entryResponse } from '../responses/object-response.ts';
import { afterRemoval } from './after-removal.ts';
import { type Deletion, readDeletion } from './delete-options.ts';
import { isFinished, planDeletion } from './deletion-plan.ts';

type RemovalContext = Pick<StoredContext, 'registry' | 'storedKind'> & { readonly signal?: AbortSignal };

const ORPHAN_WARNING =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning';

export async function remove(context: StoredContext): Promise<ApiResponse> {
  const { storedKind, info } = context;
  const deletion = await readDeletion(context);
  const protection = storedKind.strategy.whyUndeletable?.(info.name);
  if (protection !== undefined) {
    throw forbidden(storedKind, info.name, protection);
  }
  warnOfOrphans(context, deletion);
  const result = await removeObject(context, storedKind.namespaced ? info.namespace : '', info.name, deletion);
  if (result.kind !== 'removed') {
    // Only clients that still send `orphanDependents: false` are told that the deletion is not over.
    const status = deletion.admissionInput?.options.orphanDependents === false ? 202 : 200;
    return entryResponse(context, status, result.entry);
  }
  const response = context.kind.resource.returnsDeleted
    ? await entryResponse(context, 200, result.entry)
    : valueResponse(200, removedStatus(context, result.entry), { ...context.representation, form: 'object' });
  if (result.revision === undefined) {
    return response;
  }
  return { ...response, written: { name: info.name, revision: result.revision } };
}

export function warnOfOrphans({ storedKind, warnings }: StoredContext, { propagation }: Deletion): void {
  if (storedKind.group === 'batch' && storedKind.resource === 'jobs' && propagation === undefined) {
    warnings.push(ORPHAN_WARNING);
  }
}

function removedStatus(context: StoredContext, entry: Entry): Status {
  const { group, resource } = context.storedKind;
  const uid = entry.object().metadata?.uid;
  return success(withoutUndefined({ name: entry.name, group: group || undefined, kind: resource, uid }));
}

/**
 * Removes one object, or marks it as terminating. A pod without a grace period gets both, in two writes, so that every
 * watch sees it with its deletionTimestamp.
 * @throws StatusError NotFound, Conflict, Forbidden
 */
export async function removeObject(
  context: RemovalContext,
  namespace: string,
  name: string,
  deletion: Deletion,
): Promise<Updated> {
  const { registry, storedKind, signal } = context;
  const { dryRun } = deletion;
  let result = await registry.objects.update(storedKind, namespace, name, { dryRun, signal }, (current) =>
    decide(context, current, deletion),
  );
  const isGraceful = storedKind.strategy.gracefulDeletion !== undefined;
  if (result.kind === 'written' && isGraceful && isFinished(result.entry.object())) {
    result = dryRun ? { kind: 'removed', entry: result.entry } : await removeMarked(context, result.entry);
  }
  if (result.kind === 'removed' && !dryRun) {
    await afterRemoval(registry, storedKind, result.entry);
  }
  return result;
}

async function decide(context: RemovalContext, current: Entry, deletion: Deletion): Promise<Change> {
  checkPreconditions(context, current, deletion);
  const plan = planDeletion(current.object(), context.storedKind.strategy, deletion, context.registry.clock.now());
  if (plan.kind === 'pending') {
    return { kind: 'keep' };
  }
  if (deletion.admissionInput !== undefined) {
    await admitDeletion(deletion.admissionInput, current, deletion.dryRun);
  }
  return plan.kind === 'mark' ? { kind: 'write', object: plan.object } : plan;
}

/** The second write. A client that saw the first may have been faster, and may even have used the name again. */
async function removeMarked({ registry, storedKind }: RemovalContext, marked: Entry): Promise<Updated> {
  const { uid } = marked.object().metadata ?? {};
  const change = (current: Entry): Change => ({ kind: current.object().metadata?.uid === uid ? 'remove' : 'keep' });
  try {
    const options = { dryRun: false, newest: marked };
    const result = await registry.objects.update(storedKind, marked.namespace, marked.name, options, change);
    if (result.kind === 'removed') {
      return result;
    }
  } catch (error) {
    if (!isNotFound(error)) {
      throw error;
    }
  }
  return { kind: 'removed', entry: marked, revision: marked.revision };
}

async function admitDeletion(
  { context, options }: NonNullable<Deletion['admissionInput']>,
  current: Entry,
  dryRun: boolean,
): Promise<void> {
  const { registry, storedKind, kind } = context;
  await awaitConversion(kind, [current]);
  await registry.admission.validateDeletion({
    ...requestAttributes(context, dryRun),
    operation: 'DELETE',
    storedKind,
    subresource: '',
    namespace: current.namespace,
    name: current.name,
    object: undefined,
    old: strategyObject(kind, current),
    deleteOptions: options,
  });
}

function checkPreconditions(
  { storedKind }: Pick<StoredContext, 'storedKind'>,
  current: Entry,
  deletion: Deletion,
): void {
  const check = (field: string, expected: string | undefined, found: string, cause: string): void => {
    if (expected === undefined || expected === found) {
      return;
    }
    if (storedKind.group === '' && storedKind.resource === 'namespaces') {
      const detail = `Precondition failed: ${field} in precondition: ${expected}, ${field} in object meta: ${found}`;
      throw conflict(storedKind, current.name, detail);
    }
    const text = `the ${field} in the precondition (${expected}) does not match the ${field} in record (${found})`;
    // Upstream names the kind here, not the resource.
    throw conflict(
      { group: storedKind.group, resource: storedKind.kind },
      current.name,
      `${text}. The object might have been ${cause}`,
    );
  };
  check('UID', deletion.uid, current.object().metadata?.uid ?? '', 'deleted and then recreated');
  check('ResourceVersion', deletion.resourceVersion, String(current.revision), 'modified');
}
