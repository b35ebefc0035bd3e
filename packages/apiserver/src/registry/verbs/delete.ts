// Upstream: k8s.io/apiserver/pkg/endpoints/handlers/delete.go and
// k8s.io/apiserver/pkg/registry/generic/registry/store.go, Delete.

import {
  type ApiObject,
  badRequest,
  conflict,
  type DeleteOptions,
  type FieldError,
  invalid,
  invalidValue,
  notSupported,
  type Status,
} from '@wherry/api';
import { isObject, type Json, nextInt64, rfc3339, withoutUndefined } from '@wherry/formats';
import type { Entry } from '../../cache/entry.ts';
import { BODY_BYTES_MAX, bodyType, parseBody } from '../../codecs/body.ts';
import { success, valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { isTrue } from '../../request/request-info.ts';
import { awaitConversion, strategyObject } from '../../resources/custom-conversion.ts';
import { builtInKind, decodeValue } from '../../resources/decode.ts';
import type { Change, Updated } from '../../resources/object-store.ts';
import { allocatorOf, requestAttributes, type StoredContext } from '../context.ts';
import { parseNumber } from '../options.ts';
import { entryResponse } from '../responses/object-response.ts';
import { type DeletionRequest, type Propagation, planDeletion } from './deletion-plan.ts';

const deleteOptionsKind = { group: '', version: 'v1', kind: 'DeleteOptions' };

/** A DELETE's options, from its body and its query. */
export interface Deletion extends DeletionRequest {
  readonly uid?: string | undefined;
  readonly resourceVersion?: string | undefined;
  readonly dryRun: boolean;
  /** Input for admission. Absent for evictions, which were admitted as such, and for the server's own deletions. */
  readonly admissionInput?: { readonly context: StoredContext; readonly options: DeleteOptions };
}

const ORPHAN_WARNING =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning';

export async function remove(context: StoredContext): Promise<ApiResponse> {
  const { storedKind, info } = context;
  const deletion = await readDeletion(context);
  warnOfOrphans(context, deletion);
  const result = await removeObject(context, storedKind.namespaced ? info.namespace : '', info.name, deletion);
  const response = await deleteResponse(context, result);
  if (result.kind !== 'removed' || result.revision === undefined || response.kind !== 'bytes') return response;
  return { ...response, written: { name: info.name, revision: result.revision } };
}

async function deleteResponse(context: StoredContext, result: Updated): Promise<ApiResponse> {
  const { storedKind } = context;
  if (
    result.kind === 'removed' &&
    storedKind.strategy.gracefulDeletion !== undefined &&
    context.representation.form === 'object'
  ) {
    const last = withDeletionFields(result.entry.object(), rfc3339(context.registry.clock.now()));
    return valueResponse(200, last, context.representation);
  }
  if (result.kind !== 'removed' || context.kind.resource.returnsDeleted) {
    return entryResponse(context, 200, result.entry);
  }
  return valueResponse(200, removedStatus(context, result.entry), { ...context.representation, form: 'object' });
}

export function warnOfOrphans({ storedKind, warnings }: StoredContext, { propagation }: Deletion): void {
  if (storedKind.group === 'batch' && storedKind.resource === 'jobs' && propagation === undefined)
    warnings.push(ORPHAN_WARNING);
}

/** A gracefully deleted object is returned with its deletion fields set, even if it was removed at once. */
function withDeletionFields(object: ApiObject, now: string): ApiObject {
  const { deletionTimestamp, generation = 0 } = object.metadata ?? {};
  const bumped =
    deletionTimestamp === undefined && generation > 0 ? { generation: nextInt64(generation) as number } : {};
  return {
    ...object,
    metadata: { ...object.metadata, ...bumped, deletionTimestamp: now, deletionGracePeriodSeconds: 0 },
  };
}

function removedStatus(context: StoredContext, entry: Entry): Status {
  const { group, resource } = context.storedKind;
  const uid = entry.object().metadata?.uid;
  return success(withoutUndefined({ name: entry.name, group: group || undefined, kind: resource, uid }));
}

/**
 * Removes one object, or marks it as terminating.
 * @throws StatusError NotFound, Conflict, Forbidden
 */
export async function removeObject(
  context: Pick<StoredContext, 'registry' | 'storedKind'>,
  namespace: string,
  name: string,
  deletion: Deletion,
): Promise<Updated> {
  const { registry, storedKind } = context;
  const result = await registry.objects.update(
    storedKind,
    namespace,
    name,
    { dryRun: deletion.dryRun },
    async (current): Promise<Change> => {
      checkPreconditions(context, current, deletion);
      if (deletion.admissionInput !== undefined) {
        await admitDeletion(deletion.admissionInput, current, deletion.dryRun);
      }
      const plan = planDeletion(current.object(), storedKind.strategy, deletion, registry.clock.now());
      return plan.kind === 'mark' ? { kind: 'write', object: plan.object } : plan;
    },
  );
  if (result.kind === 'removed' && !deletion.dryRun) {
    await allocatorOf(registry, storedKind)?.release(result.entry.object());
  }
  return result;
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
    if (expected === undefined || expected === found) return;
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

/** @throws StatusError BadRequest, Invalid */
export async function readDeletion(context: StoredContext): Promise<Deletion> {
  const { query, request } = context;
  const bytes = await request.readBody(BODY_BYTES_MAX);
  const options =
    bytes.length === 0
      ? fromQuery(query)
      : decodeDeleteOptions(parseBody(bytes, bodyType(request.header('content-type')), deleteOptionsKind).value);
  const deletion = deletionOf(options, query.get('dryRun') === 'All');
  return { ...deletion, admissionInput: { context, options } };
}

/**
 * @param isDryRun the query asks for a dry run
 * @throws StatusError Invalid
 */
export function deletionOf(options: DeleteOptions, isDryRun: boolean): Deletion {
  const errors = optionErrors(options);
  if (errors.length > 0) {
    throw invalid({ group: 'meta.k8s.io', kind: 'DeleteOptions' }, '', errors);
  }
  return {
    gracePeriodSeconds: options.gracePeriodSeconds,
    propagation: propagationOf(options),
    uid: options.preconditions?.uid,
    resourceVersion: options.preconditions?.resourceVersion,
    dryRun: (options.dryRun ?? []).length > 0 || isDryRun,
  };
}

function decodeDeleteOptions(value: Json): DeleteOptions {
  // DeleteOptions is the same in every group, so any apiVersion is accepted.
  const plain = isObject(value) ? { ...value, apiVersion: 'v1' } : value;
  return decodeValue(plain, builtInKind('', 'v1', 'DeleteOptions'), 'Ignore', badRequest).object as DeleteOptions;
}

function fromQuery(query: URLSearchParams): DeleteOptions {
  const gracePeriodSeconds = parseNumber(query, 'gracePeriodSeconds');
  const propagationPolicy = query.get('propagationPolicy');
  const orphan = query.get('orphanDependents');
  const dryRun = query.getAll('dryRun').filter((value) => value !== '');
  return {
    ...(gracePeriodSeconds === undefined ? {} : { gracePeriodSeconds }),
    ...(propagationPolicy === null ? {} : { propagationPolicy }),
    ...(orphan === null ? {} : { orphanDependents: isTrue(orphan) }),
    ...(dryRun.length === 0 ? {} : { dryRun }),
  };
}

function optionErrors(options: DeleteOptions): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { propagationPolicy, orphanDependents, dryRun = [] } = options;
  if (propagationPolicy !== undefined && orphanDependents !== undefined) {
    const detail = 'orphanDependents and deletionPropagation cannot be both set';
    errors.push(invalidValue('propagationPolicy', propagationPolicy, detail));
  }
  if (propagationPolicy !== undefined && !isPropagation(propagationPolicy)) {
    errors.push(notSupported('propagationPolicy', propagationPolicy, ['Foreground', 'Background', 'Orphan', 'nil']));
  }
  if (dryRun.some((value) => value !== 'All')) {
    errors.push(notSupported('dryRun', dryRun, ['All']));
  }
  return errors;
}

function propagationOf({ propagationPolicy, orphanDependents }: DeleteOptions): Propagation | undefined {
  if (propagationPolicy !== undefined && isPropagation(propagationPolicy)) {
    return propagationPolicy;
  }
  return orphanDependents === undefined ? undefined : orphanDependents ? 'Orphan' : 'Background';
}

function isPropagation(text: string): text is Propagation {
  return text === 'Orphan' || text === 'Background' || text === 'Foreground';
}
