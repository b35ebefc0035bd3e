// Converts between managers and the entries of metadata.managedFields.
import { type ManagedFieldsEntry, quote } from '@wherry/api';
import { jsonEqual, messageOf } from '@wherry/formats';
import { type FieldSet, readFieldSet, union } from './field-set.ts';
import { FieldsV1, quotedElement } from './fields-v1.ts';
import { compareText } from './path-element.ts';

export type Operation = 'Apply' | 'Update';

/** Identifies a manager. The apiVersion is part of an updater's identity, but not of an applier's. */
export interface ManagerIdentity {
  readonly manager: string;
  readonly operation: Operation;
  readonly apiVersion: string;
  readonly subresource: string;
}

export interface Manager extends ManagerIdentity {
  readonly fields: FieldSet;
  /** RFC 3339, whole seconds; undefined on entries that never changed the object. */
  readonly time: string | undefined;
  /** The entry that it was read from, as long as it is unchanged. */
  readonly entry?: ManagedFieldsEntry;
}

/** Upstream's limit on Update entries; older ones are merged. */
const UPDATERS_MAX = 10;
const ANCIENT = 'ancient-changes';

export function sameManager(left: ManagerIdentity, right: ManagerIdentity): boolean {
  return (
    left.manager === right.manager &&
    left.operation === right.operation &&
    left.subresource === right.subresource &&
    (left.operation === 'Apply' || left.apiVersion === right.apiVersion)
  );
}

/** Upstream's manager identifier, by which it sorts: the entry as JSON, without fields and time. */
export function managerId({ manager, operation, apiVersion, subresource }: ManagerIdentity): string {
  return JSON.stringify({
    ...(manager === '' ? {} : { manager }),
    operation,
    ...(operation === 'Apply' ? {} : { apiVersion }),
    ...(subresource === '' ? {} : { subresource }),
  });
}

export function withFields({ manager, operation, apiVersion, subresource, time }: Manager, fields: FieldSet): Manager {
  return { manager, operation, apiVersion, subresource, time, fields };
}

/** Wraps stored entries without validating them. */
export function managersOf(entries: readonly ManagedFieldsEntry[] | undefined): readonly Manager[] {
  return (entries ?? []).map((entry) => new ListedManager(entry));
}

/** A manager that parses its field set only on demand. */
class ListedManager implements Manager {
  readonly manager: string;
  readonly operation: Operation;
  readonly apiVersion: string;
  readonly subresource: string;
  readonly time: string | undefined;
  readonly entry: ManagedFieldsEntry;

  constructor(entry: ManagedFieldsEntry) {
    this.manager = entry.manager ?? '';
    this.operation = entry.operation === 'Apply' ? 'Apply' : 'Update';
    this.apiVersion = entry.apiVersion ?? '';
    this.subresource = entry.subresource ?? '';
    this.time = entry.time;
    this.entry = entry;
  }

  /** Entries decoded from the store hold plain sets; those created in this process hold a FieldsV1. */
  get fields(): FieldSet {
    const fields: unknown = this.entry.fieldsV1;
    return fields instanceof FieldsV1 ? fields.set : ((fields ?? {}) as FieldSet);
  }
}

/** A quick test on the text: false means that the manager owns no field of the set. */
export function mayOwn(manager: Manager, set: FieldSet): boolean {
  const fields: unknown = manager.entry?.fieldsV1;
  if (!(fields instanceof FieldsV1)) {
    return true;
  }
  for (const element in set) {
    if (fields.text.includes(quotedElement(element))) {
      return true;
    }
  }
  return false;
}

/** Each entry is compared with the whole change, and merging the oldest ones copies their fields each time. */
const SENT_ENTRIES_MAX = 500;

/** Validates entries from a client. Returns upstream's error message if they are invalid. */
export function readManagers(entries: readonly ManagedFieldsEntry[]): readonly Manager[] | string {
  if (entries.length > SENT_ENTRIES_MAX) {
    return `more than ${SENT_ENTRIES_MAX} entries`;
  }
  const managers: Manager[] = [];
  for (const [index, entry] of entries.entries()) {
    const { operation, apiVersion = '', fieldsType = '', fieldsV1 } = entry;
    if (operation !== 'Apply' && operation !== 'Update') {
      return 'operation must be `Apply` or `Update`';
    }
    if (apiVersion === '') {
      return 'apiVersion must not be empty';
    }
    if (fieldsType === '') {
      return `missing fieldsType in managed fields entry ${index}`;
    }
    if (fieldsType !== 'FieldsV1') {
      return `invalid fieldsType ${quote(fieldsType)} in managed fields entry ${index}`;
    }
    let fields: FieldSet;
    try {
      fields = readFieldSet(fieldsV1);
    } catch (error) {
      return `error decoding versioned set: ${messageOf(error)}`;
    }
    const manager = withFields(new ListedManager(entry), fields);
    const existing = managers.findIndex((other) => sameManager(other, manager));
    if (existing === -1) {
      managers.push(manager);
    } else {
      managers[existing] = manager;
    }
  }
  return managers;
}

/** The entries in upstream's order; undefined when there are no managers. */
export function entriesOf(managers: readonly Manager[]): readonly ManagedFieldsEntry[] | undefined {
  return managers.length === 0 ? undefined : [...managers].sort(compareManagers).map(entryOf);
}

function entryOf(manager: Manager): ManagedFieldsEntry {
  return manager.entry ?? newEntry(manager, FieldsV1.of(manager.fields), manager.time);
}

export function newEntry(
  { manager, operation, apiVersion, subresource }: ManagerIdentity,
  fields: FieldsV1,
  time: string | undefined,
): ManagedFieldsEntry {
  return {
    ...(manager === '' ? {} : { manager }),
    operation,
    apiVersion,
    ...(time === undefined ? {} : { time }),
    fieldsType: 'FieldsV1',
    fieldsV1: fields as unknown as NonNullable<ManagedFieldsEntry['fieldsV1']>,
    ...(subresource === '' ? {} : { subresource }),
  };
}

function compareManagers(left: Manager, right: Manager): number {
  return (
    compareText(left.operation, right.operation) ||
    compareText(left.time ?? '', right.time ?? '') ||
    compareText(left.manager, right.manager) ||
    compareText(left.apiVersion, right.apiVersion) ||
    compareText(left.subresource, right.subresource)
  );
}

/** Merges the oldest updaters, per apiVersion, until at most UPDATERS_MAX remain. */
export function capUpdaters(managers: readonly Manager[]): readonly Manager[] {
  const updaters = managers.filter(({ operation }) => operation === 'Update');
  if (updaters.length <= UPDATERS_MAX) {
    return managers;
  }
  const oldestFirst = updaters.sort(
    (left, right) => compareText(left.time ?? '', right.time ?? '') || compareText(managerId(left), managerId(right)),
  );
  const kept = new Set(managers);
  const buckets = new Map<string, Manager>();
  let count = oldestFirst.length;
  for (const oldest of oldestFirst) {
    if (count <= UPDATERS_MAX) {
      break;
    }
    const { apiVersion } = oldest;
    const bucket = buckets.get(apiVersion);
    if (bucket === undefined) {
      buckets.set(apiVersion, oldest);
      continue;
    }
    kept.delete(bucket);
    kept.delete(oldest);
    const fields = union(bucket.fields, oldest.fields);
    const merged: Manager = {
      manager: ANCIENT,
      operation: 'Update',
      apiVersion,
      subresource: '',
      time: oldest.time,
      fields,
    };
    kept.add(merged);
    buckets.set(apiVersion, merged);
    count -= 1;
  }
  return [...kept];
}

/** Whether two lists of entries are equal. */
export function sameEntries(
  left: readonly ManagedFieldsEntry[],
  right: readonly ManagedFieldsEntry[],
  times: 'compare' | 'ignore',
): boolean {
  return left.length === right.length && left.every((entry, at) => sameEntry(entry, right[at], times));
}

function sameEntry(
  left: ManagedFieldsEntry,
  right: ManagedFieldsEntry | undefined,
  times: 'compare' | 'ignore',
): boolean {
  if (left === right) {
    return true;
  }
  return (
    right !== undefined &&
    left.manager === right.manager &&
    left.operation === right.operation &&
    left.apiVersion === right.apiVersion &&
    left.subresource === right.subresource &&
    (times === 'ignore' || left.time === right.time) &&
    left.fieldsType === right.fieldsType &&
    sameFields(left.fieldsV1, right.fieldsV1)
  );
}

/** Compares two values of `fieldsV1`, each a FieldsV1 or a plain set. */
export function sameFields(left: unknown, right: unknown): boolean {
  if (left instanceof FieldsV1 && right instanceof FieldsV1) {
    return left.text === right.text;
  }
  return jsonEqual(left instanceof FieldsV1 ? left.set : left, right instanceof FieldsV1 ? right.set : right);
}
