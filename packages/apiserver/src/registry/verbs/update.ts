import { type ApiObject, applyDefaults, conflict, type FieldError, invalid, type ObjectMeta } from '@wherry/api';
import { type Json, jsonEqual } from '@wherry/formats';
import { withErrorLimit } from '@wherry/kinds';
import type { Entry } from '../../cache/entry.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { prepared, ruledObject, ruledType } from '../../resources/custom-conversion.ts';
import { expectedOf, readObject } from '../../resources/decode.ts';
import {
  type Change,
  isTooLarge,
  mayHaveHappened,
  type Updated,
  withoutManagedFields,
} from '../../resources/object-store.ts';
import { type StoredRequest, strategyContext } from '../context.ts';
import { entriesAfter, type FieldManager, fieldManagerOf, settledMetadata } from '../field-tracking.ts';
import { carryOver, metadataUpdateErrors } from '../metadata.ts';
import { checkIdentity } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';
import { withoutRepeatedOwners } from '../owner-references.ts';
import { entryResponse } from '../responses/object-response.ts';
import { createObject, type KnownManagers } from './create.ts';

/** PUT of an object or of one of its subresources that have the object's own shape. */
export async function update(from: StoredRequest): Promise<ApiResponse> {
  const { kind, stored, info } = from;
  const options = parseWriteOptions(from.query, 'UpdateOptions');
  const body = await readObject(from.request, expectedOf(kind), options.fieldValidation);
  from.warnings.push(...body.warnings);
  const object = withoutRepeatedOwners(checkIdentity(from, body.object), from.warnings);
  const creates = stored.strategy.allowCreateOnUpdate === true && info.subresource === '';
  const managed = fieldManagerOf(from, options.fieldManager);
  const result = await writeUpdate(
    from,
    options.dryRun,
    () => ({ object, managed }),
    creates ? () => ({ object, managed }) : undefined,
  );
  return entryResponse(from, result.kind === 'created' ? 201 : 200, result.entry);
}

/** What an object shall be, in the served version, and who makes it so or what is known of who owns what then. */
export interface Wanted {
  readonly object: ApiObject;
  readonly managed: FieldManager | KnownManagers;
}

/**
 * Carries out an update of the object that the request names. `next` makes the wanted object from the present one
 * and may be called several times; `missing` is created when there is none.
 */
export async function writeUpdate(
  from: StoredRequest,
  dryRun: boolean,
  next: (current: Entry) => Wanted,
  missing?: () => Wanted,
): Promise<Updated> {
  const { registry, stored, info } = from;
  const namespace = stored.namespaced ? info.namespace : '';
  let giveBack = async (): Promise<void> => {};
  let releaseOld = async (): Promise<void> => {};
  let mayDropManagers = false;
  let dropsManagers = false;
  const change = async (current: Entry): Promise<Change> => {
    await giveBack();
    await prepared(from.kind, [current]);
    const wanted = next(current);
    mayDropManagers = !('entries' in wanted.managed);
    let decided = await decide(from, current, wanted, dryRun);
    if (dropsManagers && decided.kind === 'write')
      decided = { ...decided, object: withoutManagedFields(decided.object) };
    if (decided.kind !== 'write' || info.subresource !== '') {
      return decided;
    }
    const granted = await registry.allocation.allocate(stored, decided.object, current.object(), dryRun);
    giveBack = granted.giveBack;
    releaseOld = granted.releaseOld;
    return { kind: 'write', object: granted.object };
  };
  const createMissing = missing === undefined ? undefined : () => creating(from, missing(), namespace, dryRun);
  const write = () => registry.store.update(stored, namespace, info.name, { dryRun, createMissing }, change);
  try {
    const updated = await write().catch((error: unknown) => {
      if (!isTooLarge(error) || !mayDropManagers) throw error;
      dropsManagers = true;
      return write();
    });
    await releaseOld();
    return await afterUpdate(from, updated, dryRun);
  } catch (error) {
    if (!mayHaveHappened(error)) {
      await giveBack();
    }
    throw error;
  }
}

async function creating(
  from: StoredRequest,
  { object, managed }: Wanted,
  namespace: string,
  dryRun: boolean,
): Promise<Entry> {
  if ((object.metadata?.uid ?? '') !== '' || (object.metadata?.resourceVersion ?? '') !== '') {
    // The client updates an object that it saw; that one is gone.
    throw conflict(from.stored, from.info.name, storageText(from, namespace, dryRun, 'Precondition failed'));
  }
  const { registry, kind, stored, user, warnings } = from;
  return createObject(registry, { kind, stored, namespace, object, user, dryRun, warnings, managed, from });
}

/** Upstream's storage speaks for itself here; it knows the whole key only if it writes. */
function storageText({ stored, info }: StoredRequest, namespace: string, dryRun: boolean, detail: string): string {
  const key = stored.cache.key(namespace, info.name).replace(dryRun ? /^\/registry(?=\/)/ : '', '');
  return `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: ${detail}`;
}

async function afterUpdate(from: StoredRequest, updated: Updated, dryRun: boolean): Promise<Updated> {
  if (updated.kind === 'removed' && !dryRun) {
    await from.registry.allocation.release(from.stored, updated.entry.object());
  }
  return updated;
}

/** What becomes of the present object when a client wants `wanted`. @throws StatusError Conflict, Invalid, Forbidden */
async function decide(
  from: StoredRequest,
  current: Entry,
  { object: wanted, managed }: Wanted,
  dryRun: boolean,
): Promise<Change> {
  const { registry, stored, kind, info, user, warnings } = from;
  const { strategy } = kind;
  const old = ruledObject(kind, current);
  checkPreconditions(from, current, wanted.metadata ?? {}, dryRun);
  const { resource } = kind;
  const defaulted = applyDefaults(resource.group, resource.version, resource.kind, wanted);
  const converted = kind.conversion?.toStored(defaulted) ?? defaulted;
  const entries = 'entries' in managed ? managed.entries : entriesAfter(registry, kind, old, defaulted, managed);
  const metadata = carryOver(wanted.metadata ?? {}, old.metadata ?? {}, entries);
  const namespaced = stored.namespaced ? { ...metadata, namespace: info.namespace } : metadata;
  const merged = merge({ ...converted, ...ruledType(kind, stored), metadata: namespaced }, old, from);
  const attributes = {
    operation: 'UPDATE',
    stored,
    subresource: info.subresource,
    namespace: stored.namespaced ? info.namespace : '',
    name: info.name,
    old,
    user,
    dryRun,
    warnings,
    from,
  } as const;
  const changed = await registry.admission.admit({ ...attributes, object: merged }, merged);
  // Webhooks are held to what the client itself could have changed.
  const admitted =
    changed === merged ? merged : merge(withOwnMetadata(settledMetadata(changed, merged, warnings), old), old, from);
  const context = strategyContext(registry, user);
  const rules = info.subresource === '' ? strategy : strategy.subresources?.[info.subresource];
  const ready = withGeneration(rules?.prepareForUpdate(admitted, old, context) ?? admitted, old, from);
  const errors: readonly FieldError[] = [
    ...metadataUpdateErrors(kind, ready.metadata ?? {}, old.metadata ?? {}),
    ...withErrorLimit(() => rules?.validateUpdate(ready, old, context) ?? []),
  ];
  if (errors.length > 0) {
    throw invalid(stored, info.name, errors);
  }
  if (rules?.warnings !== undefined) {
    warnings.push(...rules.warnings(ready, old));
  }
  await registry.admission.validate({ ...attributes, object: ready });
  if (isFinished(ready, stored.resource)) {
    return { kind: 'remove', last: ready };
  }
  return { kind: 'write', object: (await kind.custom?.recoding?.write(ready)) ?? ready };
}

function withOwnMetadata(next: ApiObject, old: ApiObject): ApiObject {
  const { metadata = {} } = next;
  return { ...next, metadata: carryOver(metadata, old.metadata ?? {}, metadata.managedFields) };
}

/** The value is Go's way to print an unsigned zero, known from many a log. */
const unconditionalUpdate: FieldError = {
  type: 'FieldValueInvalid',
  field: 'metadata.resourceVersion',
  message: 'Invalid value: 0: must be specified for an update',
};

function checkPreconditions(from: StoredRequest, current: Entry, wanted: ObjectMeta, dryRun: boolean): void {
  const { stored, info } = from;
  const uid = current.object().metadata?.uid ?? '';
  // A patch changes this very object: to give it another uid is as bad as any other change of what stays.
  if (info.verb !== 'patch' && (wanted.uid ?? '') !== '' && wanted.uid !== uid) {
    const detail = `Precondition failed: UID in precondition: ${wanted.uid}, UID in object meta: ${uid}`;
    throw conflict(stored, info.name, storageText(from, current.namespace, dryRun, detail));
  }
  const revision = wanted.resourceVersion ?? '';
  if (revision === '' || revision === '0') {
    if (stored.strategy.allowUnconditionalUpdate === false && info.verb === 'update') {
      throw invalid({ group: stored.group, kind: stored.resource }, info.name, [unconditionalUpdate]);
    }
  } else if (revision !== String(current.revision)) {
    throw conflict(stored, info.name);
  }
}

/** Status and specification are written by different hands; each leaves the other as it was. */
function merge(next: ApiObject, old: ApiObject, from: StoredRequest): ApiObject {
  const { status: oldStatus } = old as { status?: unknown };
  if (from.info.subresource === 'status') {
    const { status } = next as { status?: unknown };
    const { status: _replaced, ...rest } = old as ApiObject & { status?: unknown };
    const merged = { ...rest, metadata: next.metadata ?? {} };
    return status === undefined ? merged : ({ ...merged, status } as ApiObject);
  }
  const { hasStatus, strategy } = from.kind;
  if (!hasStatus || from.info.subresource !== '' || strategy.acceptsStatus === 'always') {
    return next;
  }
  const { status: _dropped, ...rest } = next as ApiObject & { status?: unknown };
  return oldStatus === undefined ? rest : ({ ...rest, status: oldStatus } as ApiObject);
}

function withGeneration(next: ApiObject, old: ApiObject, from: StoredRequest): ApiObject {
  const { generation = false } = from.kind.strategy;
  const isCounted = generation !== false && from.info.subresource !== 'status';
  if (!isCounted || sameSpecification(next, old, from.kind.hasStatus)) {
    return next;
  }
  return { ...next, metadata: { ...next.metadata, generation: (old.metadata?.generation ?? 0) + 1 } };
}

/** Where there is no subresource for it, a status is a field like others. */
function sameSpecification(next: ApiObject, old: ApiObject, hasStatus: boolean): boolean {
  const bare = (object: ApiObject): Json => {
    const { metadata: _metadata, status, ...rest } = object as ApiObject & { status?: unknown };
    return (hasStatus || status === undefined ? rest : { ...rest, status }) as unknown as Json;
  };
  return jsonEqual(bare(next), bare(old));
}

/** A deleted object goes once its last finalizer and its grace period are gone. */
export function isFinished(object: ApiObject, resource: string): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, finalizers = [] } = object.metadata ?? {};
  if (deletionTimestamp === undefined || finalizers.length > 0 || deletionGracePeriodSeconds > 0) {
    return false;
  }
  const specFinalizers = (object as { spec?: { finalizers?: readonly string[] } }).spec?.finalizers ?? [];
  return resource !== 'namespaces' || specFinalizers.length === 0;
}
