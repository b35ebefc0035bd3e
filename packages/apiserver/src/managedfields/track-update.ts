// Field tracking for all writes but apply.
// Upstream: sigs.k8s.io/structured-merge-diff/merge/update.go, Update.
import type { ManagedFieldsEntry } from '@wherry/api';
import { isSame } from './compare.ts';
import { isEmpty, union } from './field-set.ts';
import { FieldsV1 } from './fields-v1.ts';
import { hasItemWithoutKey } from './list-items.ts';
import {
  capUpdaters,
  entriesOf,
  type Manager,
  type ManagerIdentity,
  managersOf,
  newEntry,
  readManagers,
  sameEntries,
  sameManager,
} from './managers.ts';
import { newObjectFields } from './new-object-fields.ts';
import { afterChange, ObjectChange } from './ownership.ts';
import { resetsManagerList, type WriteFilter } from './reset-fields.ts';
import { blankFor, type TrackedKind } from './tracked-kind.ts';
import type { Fields } from './values.ts';

export type Entries = readonly ManagedFieldsEntry[] | undefined;

export interface Writer {
  /** An empty name becomes `unknown`. */
  readonly manager: string;
  /** '' for the object itself. */
  readonly subresource: string;
  readonly filter: WriteFilter;
  /** RFC 3339, whole seconds. */
  readonly now: string;
}

/** The managedFields of a new object. */
export function trackCreate(kind: TrackedKind, object: Fields, sent: Entries, writer: Writer): Entries {
  if (hasItemWithoutKey(kind.shape, object)) {
    return undefined;
  }
  const managers = resetsManagerList(sent) ? [] : (readable(sent ?? []) ?? []);
  const blank = blankFor(kind.blank, object);
  if (managers.length > 0 || !writer.filter.skipsOnly) {
    return entriesAfterChange(kind, new ObjectChange(kind, blank, object, writer.filter), managers, writer);
  }
  const text = newObjectFields(kind.shape, blank, object, writer.filter.skipped);
  return text === '{}' ? undefined : [newEntry(identityOf(kind, writer, 'Update'), new FieldsV1(text), writer.now)];
}

/**
 * The managedFields after an update. An object without any stays untracked until its first apply.
 * @param live the object's current entries
 * @param sent the entries in the request, which replace them unless a subresource is written
 */
export function trackUpdate(
  kind: TrackedKind,
  before: Fields,
  after: Fields,
  live: Entries,
  sent: Entries,
  writer: Writer,
): Entries {
  const replacements = managersSent(live, sent, writer.subresource !== '');
  if (replacements === undefined && (live === undefined || live.length === 0)) {
    return undefined;
  }
  if (replacements?.length === 0) {
    return undefined;
  }
  if (hasItemWithoutKey(kind.shape, before) || hasItemWithoutKey(kind.shape, after)) {
    return live;
  }
  const change = new ObjectChange(kind, before, after, writer.filter);
  if (replacements === undefined && isSame(change.own) && !hasOtherVersions(kind, live)) {
    return live;
  }
  return entriesAfterChange(kind, change, replacements ?? managersOf(live), writer);
}

/** The managers that replace the object's own; undefined if the request's entries do not count. */
function managersSent(live: Entries, sent: Entries, subresource: boolean): readonly Manager[] | undefined {
  if (subresource || sent === undefined || sent === live) {
    return undefined;
  }
  if (resetsManagerList(sent)) {
    return [];
  }
  // A read-modify-write client sends back the entries that it read.
  if (live !== undefined && sameEntries(sent, live, 'compare')) {
    return undefined;
  }
  const replacements = readable(sent);
  return replacements === undefined || replacements.length === 0 ? undefined : replacements;
}

/** If any entry is invalid, upstream ignores them all. */
function readable(entries: NonNullable<Entries>): readonly Manager[] | undefined {
  const replacements = readManagers(entries);
  return typeof replacements === 'string' ? undefined : replacements;
}

/** Entries of versions that are no longer served must be dropped even in a no-op. */
function hasOtherVersions({ apiVersion }: TrackedKind, entries: Entries): boolean {
  return (entries ?? []).some((entry) => entry.apiVersion !== apiVersion);
}

function entriesAfterChange(
  kind: TrackedKind,
  change: ObjectChange,
  managers: readonly Manager[],
  writer: Writer,
): Entries {
  const identity = identityOf(kind, writer, 'Update');
  const remaining = afterChange(managers, change, identity);
  const { added, modified } = change.own;
  const acquired = union(modified, added);
  if (isEmpty(acquired)) {
    return entriesOf(capUpdaters(remaining));
  }
  const existing = remaining.find((manager) => sameManager(manager, identity));
  const fields = existing === undefined ? acquired : union(existing.fields, acquired);
  const next: Manager = { ...identity, fields, time: writer.now };
  return entriesOf(capUpdaters([...remaining.filter((manager) => manager !== existing), next]));
}

export function identityOf(
  { apiVersion }: TrackedKind,
  { manager, subresource }: Pick<Writer, 'manager' | 'subresource'>,
  operation: 'Apply' | 'Update',
): ManagerIdentity {
  return { manager: manager === '' ? 'unknown' : manager, operation, apiVersion, subresource };
}
