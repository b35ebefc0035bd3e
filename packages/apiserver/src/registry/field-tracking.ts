// Connects the verbs to managedfields/: who the manager is, and how a served kind is tracked.
import { type ApiObject, decodeObject } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import { managerName } from '../managedfields/manager-name.ts';
import { readManagers } from '../managedfields/managers.ts';
import { writeFilter } from '../managedfields/reset-fields.ts';
import { shapeOfKind } from '../managedfields/shape.ts';
import { type Entries, trackCreate, trackUpdate, type Writer } from '../managedfields/track-update.ts';
import type { TrackedKind } from '../managedfields/tracked-kind.ts';
import type { Fields } from '../managedfields/values.ts';
import type { ServedKind } from '../resources/served-kind.ts';
import type { Registry, RequestContext } from './context.ts';
import { withoutRepeatedOwners } from './owner-references.ts';

/** The manager that comes to own the fields of a write. */
export interface FieldManager {
  readonly name: string;
  /** '' for the object itself. */
  readonly subresource: string;
}

/** The manager of the API server's own writes. */
export const apiServerManager: FieldManager = { name: 'kube-apiserver', subresource: '' };

export function fieldManagerOf({ request, info }: RequestContext, fieldManager: string): FieldManager {
  return { name: managerName(fieldManager, request.header('user-agent')), subresource: info.subresource };
}

export function writerOf(registry: Registry, kind: ServedKind, { name, subresource }: FieldManager): Writer {
  const { group, resource } = kind.resource;
  return {
    manager: name,
    subresource,
    filter: writeFilter({
      group,
      resource,
      subresource,
      hasStatus: kind.hasStatus,
      isCustom: kind.custom !== undefined,
    }),
    now: rfc3339(registry.clock.now()),
  };
}

/**
 * The managedFields of a new object.
 * @param object defaulted, in the served version, with the managedFields that were sent
 */
export function entriesOfNew(
  registry: Registry,
  kind: ServedKind,
  object: ApiObject,
  fieldManager: FieldManager,
): Entries {
  return trackCreate(
    trackedKind(kind),
    withoutDeletion(object) as Fields,
    object.metadata?.managedFields,
    writerOf(registry, kind, fieldManager),
  );
}

/** Drops deletion fields from a new object, so that no manager comes to own them. */
function withoutDeletion(object: ApiObject): ApiObject {
  const { metadata } = object;
  if (metadata?.deletionTimestamp === undefined && metadata?.deletionGracePeriodSeconds === undefined) {
    return object;
  }
  const { deletionTimestamp: _deletion, deletionGracePeriodSeconds: _grace, ...rest } = metadata;
  return { ...object, metadata: rest };
}

/**
 * The managedFields after an update.
 * @param old as stored
 * @param next defaulted, in the served version, with the managedFields that were sent
 */
export function entriesAfter(
  registry: Registry,
  kind: ServedKind,
  old: ApiObject,
  next: ApiObject,
  fieldManager: FieldManager,
): Entries {
  // A custom object is already in the served version.
  const before = kind.conversion?.fromStored(old) ?? old;
  const writer = writerOf(registry, kind, fieldManager);
  const live = old.metadata?.managedFields;
  return trackUpdate(trackedKind(kind), before as Fields, next as Fields, live, next.metadata?.managedFields, writer);
}

/** Restores the previous managedFields, with a warning, if a webhook made them invalid. */
function withReadableEntries(admitted: ApiObject, before: ApiObject, warnings: string[]): ApiObject {
  const { managedFields } = before.metadata ?? {};
  const { managedFields: entries, ...metadata } = admitted.metadata ?? {};
  const problem = entries === undefined || entries === managedFields ? [] : readManagers(entries);
  if (typeof problem !== 'string') {
    return admitted;
  }
  const advice = 'this could be caused by an outdated mutating admission controller; please fix your requests';
  warnings.push(`.metadata.managedFields was in an invalid state after admission; ${advice}: ${problem}`);
  return { ...admitted, metadata: managedFields === undefined ? metadata : { ...metadata, managedFields } };
}

/** Repairs what mutating admission may have broken: invalid managedFields and duplicate owner references. */
export function repairAdmittedMetadata(admitted: ApiObject, before: ApiObject, warnings: string[]): ApiObject {
  const readable = withReadableEntries(admitted, before, warnings);
  return withoutRepeatedOwners(readable, warnings, ' after mutating admission happens');
}

const kinds = new WeakMap<ServedKind, TrackedKind>();

export function trackedKind(kind: ServedKind): TrackedKind {
  let tracked = kinds.get(kind);
  if (tracked === undefined) {
    tracked = {
      apiVersion: kind.apiVersion,
      shape: shapeOfKind(kind.node),
      blank: { metadata: {}, ...decodeObject(kind.node, {}, { fieldValidation: 'Ignore' }).object },
      inVersion: (apiVersion) => {
        const other = kind.storedKind?.versions.get(apiVersion);
        return other === undefined
          ? undefined
          : {
              kind: trackedKind(other),
              convert: (object) => convertBetween(kind, other, object),
              convertBack: (object) => convertBetween(other, kind, object),
            };
      },
    };
    kinds.set(kind, tracked);
  }
  return tracked;
}

/** Converts through the storage version. */
function convertBetween(source: ServedKind, target: ServedKind, object: Fields): Fields {
  if (target.custom !== undefined) {
    // Conversion webhooks are not called for field tracking: fields with the same name count as the same.
    return { ...object, apiVersion: target.apiVersion };
  }
  const inStorageVersion = source.conversion?.toStored(object as ApiObject) ?? (object as ApiObject);
  return (target.conversion?.fromStored(inStorageVersion) ?? inStorageVersion) as Fields;
}
