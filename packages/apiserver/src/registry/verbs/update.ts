// Upstream: k8s.io/apiserver/pkg/endpoints/handlers/update.go and k8s.io/apiserver/pkg/registry/rest/update.go,
// BeforeUpdate.
import {
  type ApiObject,
  applyDefaults,
  conflict,
  equalByAmounts,
  type FieldError,
  holdsSentEmpty,
  invalid,
  type ObjectMeta,
  sentEmptyFields,
} from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import { withErrorLimit } from '@wherry/kinds';
import type { Entry } from '../../cache/entry.ts';
import type { Fields } from '../../managedfields/values.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { awaitConversion, strategyObject, strategyTypeMeta } from '../../resources/custom-conversion.ts';
import { expectedOf, readObject } from '../../resources/decode.ts';
import {
  type Change,
  isTooLarge,
  mayHaveHappened,
  type Updated,
  withoutManagedFields,
} from '../../resources/object-store.ts';
import type { Allocated } from '../allocation/service-allocation.ts';
import { allocatorOf, type StoredContext, strategyContext } from '../context.ts';
import { entriesAfter, type FieldManager, fieldManagerOf, repairAdmittedMetadata } from '../field-tracking.ts';
import { carryOver, metadataUpdateErrors } from '../metadata.ts';
import { checkName } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';
import { withoutRepeatedOwners } from '../owner-references.ts';
import { checkStoredUid, preconditionFailed } from '../preconditions.ts';
import { privilegeUpdateErrors } from '../privileges.ts';
import { entryResponse } from '../responses/object-response.ts';
import { afterRemoval } from './after-removal.ts';
import { createObject, type KnownManagers } from './create.ts';
import { isFinished } from './deletion-plan.ts';

/** PUT of an object, or of a subresource that has the object's schema. */
export async function update(context: StoredContext): Promise<ApiResponse> {
  const { kind, storedKind, info } = context;
  const options = parseWriteOptions(context.query, 'UpdateOptions');
  const body = await readObject(context.request, expectedOf(kind), options.fieldValidation);
  context.warnings.push(...body.warnings);
  const object = withoutRepeatedOwners(checkName(context, body.object), context.warnings);
  const creates = storedKind.strategy.allowCreateOnUpdate === true && info.subresource === '';
  const managed = fieldManagerOf(context, options.fieldManager);
  const result = await writeUpdate(
    context,
    options.dryRun,
    () => ({ object, managed }),
    creates ? () => ({ object, managed }) : undefined,
  );
  return entryResponse(context, result.kind === 'created' ? 201 : 200, result.entry);
}

/** The object to write, in the served version, with its field manager or its computed managedFields. */
export interface DesiredObject {
  readonly object: ApiObject;
  readonly managed: FieldManager | KnownManagers;
}

/**
 * Updates the object that the request names. `next` computes the desired object from the current one and is called
 * again after a conflict. `missing`, if given, provides the object to create when there is none.
 */
export async function writeUpdate(
  context: StoredContext,
  dryRun: boolean,
  next: (current: Entry) => DesiredObject,
  missing?: () => DesiredObject,
): Promise<Updated> {
  const { registry, storedKind, info, signal } = context;
  const namespace = storedKind.namespaced ? info.namespace : '';
  const allocator = allocatorOf(registry, storedKind);
  let allocated: Allocated | undefined;
  let mayDropManagers = false;
  let dropsManagers = false;
  const change = async (current: Entry): Promise<Change> => {
    await allocated?.rollback();
    allocated = undefined;
    await awaitConversion(context.kind, [current]);
    const desired = next(current);
    mayDropManagers = !('entries' in desired.managed);
    const plan = await planUpdate(context, current, desired, dryRun, async (candidate) => {
      if (allocator === undefined || info.subresource !== '' || isFinished(candidate)) {
        return candidate;
      }
      allocated = await allocator.allocate(candidate, current.object(), dryRun);
      return allocated.object;
    });
    return dropsManagers && plan.kind === 'write' ? { ...plan, object: withoutManagedFields(plan.object) } : plan;
  };
  const createMissing = missing === undefined ? undefined : () => createOnUpdate(context, missing(), namespace, dryRun);
  const write = () =>
    registry.objects.update(storedKind, namespace, info.name, { dryRun, createMissing, signal }, change);
  try {
    const updated = await write().catch((error: unknown) => {
      if (!isTooLarge(error) || !mayDropManagers) {
        throw error;
      }
      dropsManagers = true;
      return write();
    });
    await allocated?.releaseOld();
    if (updated.kind === 'removed' && !dryRun) {
      await afterRemoval(registry, storedKind, updated.entry);
    }
    return updated;
  } catch (error) {
    if (!mayHaveHappened(error)) {
      await allocated?.rollback();
    }
    throw error;
  }
}

async function createOnUpdate(
  context: StoredContext,
  { object: given, managed }: DesiredObject,
  namespace: string,
  dryRun: boolean,
): Promise<Entry> {
  // As upstream, a uid is a precondition here, and a resourceVersion is not.
  const { resourceVersion: _revision, ...metadata } = given.metadata ?? {};
  const object = { ...given, metadata };
  const { registry, kind, storedKind, info, user, warnings } = context;
  if (metadata.uid) {
    // The client meant to update an object that no longer exists.
    const mismatch = { field: 'UID', wanted: metadata.uid, found: '' } as const;
    throw preconditionFailed(storedKind, { namespace, name: info.name }, mismatch, dryRun);
  }
  return createObject(registry, { kind, storedKind, namespace, object, user, dryRun, warnings, managed, context });
}

/**
 * Runs defaults, field tracking, admission, strategy and validation.
 * @param allocate gives a valid Service its addresses and ports, which validating admission must see
 * @throws StatusError Conflict, Invalid, Forbidden
 */
async function planUpdate(
  context: StoredContext,
  current: Entry,
  { object: desired, managed }: DesiredObject,
  dryRun: boolean,
  allocate: (candidate: ApiObject) => Promise<ApiObject>,
): Promise<Change> {
  const { registry, storedKind, kind, info, user, warnings } = context;
  const { strategy } = kind;
  const old = strategyObject(kind, current);
  checkPreconditions(context, current, desired.metadata ?? {}, dryRun);
  const { resource } = kind;
  const defaulted = applyDefaults(resource.group, resource.version, resource.kind, desired);
  const converted = kind.conversion?.toStored(defaulted) ?? defaulted;
  const entries = 'entries' in managed ? managed.entries : entriesAfter(registry, kind, old, defaulted, managed);
  const metadata = carryOver(desired.metadata ?? {}, old.metadata ?? {}, entries);
  const namespaced = storedKind.namespaced ? { ...metadata, namespace: info.namespace } : metadata;
  const merged = keepUnwritable(
    { ...converted, ...strategyTypeMeta(kind, storedKind), metadata: namespaced },
    old,
    context,
  );
  const attributes = {
    operation: 'UPDATE',
    storedKind,
    subresource: info.subresource,
    namespace: storedKind.namespaced ? info.namespace : '',
    name: info.name,
    old,
    user,
    dryRun,
    warnings,
    context,
  } as const;
  const changed = await registry.admission.admit({ ...attributes, object: merged }, merged);
  // Mutating admission may change only what the client could have changed.
  const admitted =
    changed === merged
      ? merged
      : keepUnwritable(withSystemMetadata(repairAdmittedMetadata(changed, merged, warnings), old), old, context);
  const strategyInput = strategyContext(registry, user);
  const rules = info.subresource === '' ? strategy : strategy.subresources?.[info.subresource];
  const enabled = registry.gatedApi.withoutDisabledFields(kind, admitted, old);
  const candidate = withGeneration(
    rules?.prepareForUpdate(enabled, old, strategyInput) ?? enabled,
    old,
    context,
    enabled !== admitted,
  );
  const errors: readonly FieldError[] = [
    ...metadataUpdateErrors(kind, candidate.metadata ?? {}, old.metadata ?? {}),
    ...withErrorLimit(() => rules?.validateUpdate(candidate, old, strategyInput) ?? []),
    ...(registry.deniesPrivileged ? privilegeUpdateErrors(storedKind, info.subresource, candidate, old) : []),
  ];
  if (errors.length > 0) {
    throw invalid(storedKind, info.name, errors);
  }
  if (rules?.warnings !== undefined) {
    for (const warning of rules.warnings(candidate, old)) {
      warnings.push(warning);
    }
  }
  const object = await allocate(candidate);
  await registry.admission.validate({ ...attributes, object });
  if (isFinished(object)) {
    return { kind: 'remove', last: object };
  }
  return { kind: 'write', object: (await kind.custom?.converter?.toStored(object)) ?? object };
}

function withSystemMetadata(next: ApiObject, old: ApiObject): ApiObject {
  const { metadata = {} } = next;
  return { ...next, metadata: carryOver(metadata, old.metadata ?? {}, metadata.managedFields) };
}

/** Upstream's error for an update without a resourceVersion. */
const unconditionalUpdate: FieldError = {
  type: 'FieldValueInvalid',
  field: 'metadata.resourceVersion',
  message: 'Invalid value: 0: must be specified for an update',
};

function checkPreconditions(context: StoredContext, current: Entry, desired: ObjectMeta, dryRun: boolean): void {
  const { storedKind, info } = context;
  // In a patch, a changed uid is not a precondition; validation rejects it as an immutable field.
  if (info.verb !== 'patch') {
    checkStoredUid(storedKind, current, desired.uid, dryRun);
  }
  const revision = desired.resourceVersion ?? '';
  if (revision === '' || revision === '0') {
    if (storedKind.strategy.allowUnconditionalUpdate === false) {
      throw invalid({ group: storedKind.group, kind: storedKind.resource }, info.name, [unconditionalUpdate]);
    }
  } else if (context.registry.consistency.isStale(revision, current.revision)) {
    throw conflict(storedKind, info.name);
  }
}

/** A write to `status` keeps the old spec, and a write to the object keeps the old status. */
function keepUnwritable(next: ApiObject, old: ApiObject, context: StoredContext): ApiObject {
  const { status: oldStatus } = old as { status?: unknown };
  if (context.info.subresource === 'status') {
    const { status } = next as { status?: unknown };
    const { status: _replaced, ...rest } = old as ApiObject & { status?: unknown };
    const merged = { ...rest, metadata: next.metadata ?? {} };
    return status === undefined ? merged : ({ ...merged, status } as ApiObject);
  }
  if (!context.kind.hasStatus || context.info.subresource !== '') {
    return next;
  }
  const { status: _dropped, ...rest } = next as ApiObject & { status?: unknown };
  return oldStatus === undefined ? rest : ({ ...rest, status: oldStatus } as ApiObject);
}

function withGeneration(
  next: ApiObject,
  old: ApiObject,
  context: StoredContext,
  hadDisabledFields: boolean,
): ApiObject {
  const { generation = false, countsEmptyIn, countsDisabledFields = false } = context.kind.strategy;
  const isCounted = generation !== false && context.info.subresource !== 'status';
  const isSame = () =>
    sameSpecification(next, old, context.kind) &&
    !sendsEmpty(next, old, countsEmptyIn) &&
    !(countsDisabledFields && hadDisabledFields);
  if (!isCounted || isSame()) {
    return next;
  }
  return { ...next, metadata: { ...next.metadata, generation: (old.metadata?.generation ?? 0) + 1 } };
}

function sendsEmpty(next: ApiObject, old: ApiObject, field: string | undefined): boolean {
  if (field === undefined) {
    return false;
  }
  const value = (next as Fields)[field];
  // A patch of the metadata shares the rest with the stored object, whose notes are those of an earlier request.
  const isShared = value === (old as Fields)[field];
  return sentEmptyFields(next).includes(field) || (!isShared && holdsSentEmpty(value));
}

/** Without a status subresource, the status counts like any other field. Quantities compare by their amounts. */
function sameSpecification(next: ApiObject, old: ApiObject, { hasStatus, node }: StoredContext['kind']): boolean {
  const withoutMetadata = (object: ApiObject): object => {
    const { metadata: _metadata, status, ...rest } = object as ApiObject & { status?: unknown };
    return hasStatus ? rest : { ...rest, status };
  };
  const wanted = withoutMetadata(next);
  const stored = withoutMetadata(old);
  return jsonEqual(wanted, stored) || equalByAmounts(node, wanted, stored);
}
