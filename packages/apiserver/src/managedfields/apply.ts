// Server-side apply: merges a configuration into an object, and removes the fields that its manager no longer applies.
// Upstream: sigs.k8s.io/structured-merge-diff/merge/update.go, Apply.

import { withoutSentEmpty } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import { ApplyConflicts } from './conflicts.ts';
import { fieldSetOf } from './extract.ts';
import { difference, type FieldSet, intersection, isEmpty, setOf } from './field-set.ts';
import { FieldsV1 } from './fields-v1.ts';
import { lastAppliedOf, updatedLastApplied } from './last-applied.ts';
import { entriesOf, type Manager, managersOf, newEntry, sameFields, sameManager } from './managers.ts';
import { mergeObjects } from './merge.ts';
import { afterChange, ObjectChange, takenFields } from './ownership.ts';
import { fieldElement } from './path-element.ts';
import { removeFields, unionOf, withNamedFields } from './remove.ts';
import type { StructShape } from './shape.ts';
import { type Entries, identityOf, trackCreate, type Writer } from './track-update.ts';
import { type TrackedKind, withBlanks } from './tracked-kind.ts';
import { type Fields, isFields } from './values.ts';

export interface ApplyRequest {
  readonly kind: TrackedKind;
  /** The live object in the configuration's version; undefined if it does not exist. */
  readonly live: Fields | undefined;
  readonly managed: Entries;
  /** The configuration as the client sent it, validated by `problemsOf`. */
  readonly config: Fields;
  readonly writer: Writer;
  /** Take over fields that other managers own. */
  readonly force: boolean;
}

export interface Applied {
  /** The object is not decoded yet, and removals may have left nulls. */
  readonly object: Fields;
  readonly managed: Entries;
}

/** The manager of the fields of an object that had no managedFields before its first apply. */
const BEFORE_FIRST_APPLY = 'before-first-apply';
/** This manager takes over from client-side apply, using the last-applied annotation. */
const KUBECTL = 'kubectl';

/** @throws ApplyConflicts */
export function applyConfiguration(applyRequest: ApplyRequest): Applied {
  const { writer, config } = applyRequest;
  const prepared = { ...applyRequest, managers: managersBefore(applyRequest) };
  if (writer.manager !== KUBECTL) {
    return applyOnce(prepared);
  }
  const applied = applyAsKubectl(prepared);
  return { ...applied, object: updatedLastApplied(applied.object, config) };
}

type Prepared = ApplyRequest & { readonly managers: readonly Manager[] };

function managersBefore({ kind, live, managed, writer }: ApplyRequest): readonly Manager[] {
  const managers = managersOf(managed);
  if (managers.length > 0 || live === undefined) {
    return managers;
  }
  return managersOf(trackCreate(kind, withoutSentEmpty(live), undefined, { ...writer, manager: BEFORE_FIRST_APPLY }));
}

/** Ignores conflicts on fields that still have the value of the last client-side apply. */
function applyAsKubectl(applyRequest: Prepared): Applied {
  try {
    return applyOnce(applyRequest);
  } catch (error) {
    const { kind, live } = applyRequest;
    const allowed = error instanceof ApplyConflicts && live !== undefined ? lastAppliedOf(kind, live) : undefined;
    if (!(error instanceof ApplyConflicts) || allowed === undefined) {
      throw error;
    }
    const forbidden = error.taken
      .map(({ manager, fields }) => ({ manager, fields: difference(fields, allowed) }))
      .filter(({ fields }) => !isEmpty(fields));
    if (forbidden.length > 0) {
      throw new ApplyConflicts(forbidden);
    }
    return applyOnce({ ...applyRequest, force: true });
  }
}

function applyOnce({ kind, live, managers, config, writer, force }: Prepared): Applied {
  const before = live === undefined ? kind.blank : withNullLists(kind.shape, withBlanks(kind, live), config);
  const identity = identityOf(kind, writer, 'Apply');
  const last = managers.find((manager) => sameManager(manager, identity));
  const others = managers.filter((manager) => manager !== last);
  const appliedFields = writer.filter.apply(fieldSetOf(kind.shape, config));
  const merged = mergeObjects(kind.shape, before, config);
  const applier: Manager = { ...identity, fields: appliedFields, time: last?.time };
  const fieldsV1 = FieldsV1.of(appliedFields);
  const givesUpFields = last !== undefined && !appliesAgain(last, kind, fieldsV1) && !isEmpty(last.fields);
  const after = givesUpFields ? pruned(kind, merged, last, [...others, applier]) : merged;
  const change = new ObjectChange(kind, before, after, writer.filter);
  const taken = takenFields(others, change);
  if (!force && taken.length > 0) {
    throw new ApplyConflicts(taken);
  }
  // A no-op apply keeps the manager's timestamp.
  const unchanged = jsonEqual(before, after);
  const remaining = afterChange(others, change);
  const time = unchanged ? last?.time : writer.now;
  const owner: Manager = { ...applier, time, entry: newEntry(identity, fieldsV1, time) };
  return {
    object: unchanged ? before : after,
    managed: entriesOf(isEmpty(appliedFields) ? remaining : [...remaining, owner]),
  };
}

/** Upstream stores an empty list as null, so applying `[]` changes it each time. This puts those nulls into `live`. */
function withNullLists(shape: StructShape, live: Fields, config: Fields): Fields {
  let result = live;
  for (const [name, applied] of Object.entries(config)) {
    const field = shape.fields.get(name);
    const stored = live[name];
    if (field?.shape.kind === 'struct' && isFields(stored) && isFields(applied)) {
      const inner = withNullLists(field.shape, stored, applied);
      if (inner !== stored) {
        result = { ...result, [name]: inner };
      }
    } else if (field?.writesNull && jsonEqual(stored, []) && jsonEqual(applied, [])) {
      result = { ...result, [name]: null };
    }
  }
  return result;
}

/** Whether the manager applies the same fields as last time, as it nearly always does. Then nothing is pruned. */
function appliesAgain({ apiVersion, entry }: Manager, kind: TrackedKind, applied: FieldsV1): boolean {
  return apiVersion === kind.apiVersion && sameFields(entry?.fieldsV1, applied);
}

/** Removes the fields that the manager applied last time, unless any manager owns them now. */
function pruned(kind: TrackedKind, merged: Fields, last: Manager, managers: readonly Manager[]): Fields {
  if (last.apiVersion === kind.apiVersion) {
    return prunedAt(kind, merged, last.fields, managers);
  }
  const other = kind.inVersion(last.apiVersion);
  return other === undefined
    ? merged
    : other.convertBack(prunedAt(other.kind, other.convert(merged), last.fields, managers));
}

/** `metadata` itself is never removed. */
const metadataItself = setOf([fieldElement('metadata')]);

/** Prunes in the version of the manager's last apply. */
function prunedAt(kind: TrackedKind, merged: Fields, last: FieldSet, managers: readonly Manager[]): Fields {
  const { shape } = kind;
  const lastNamed = difference(withNamedFields(shape, last), metadataItself);
  const without = removeFields(shape, merged, lastNamed);
  const kept = withOwned(kind, merged, without, managers);
  const mergedSet = withNamedFields(shape, fieldSetOf(shape, merged));
  const keptSet = withNamedFields(shape, fieldSetOf(shape, kept));
  return removeFields(shape, merged, intersection(difference(mergedSet, keptSet), lastNamed));
}

/** Restores the fields that any manager owns, version by version, starting with the request's. */
function withOwned(kind: TrackedKind, merged: Fields, without: Fields, managers: readonly Manager[]): Fields {
  const versions = new Set([kind.apiVersion, ...managers.map(({ apiVersion }) => apiVersion)]);
  let kept = without;
  for (const version of versions) {
    const owned = unionOf(managers.filter(({ apiVersion }) => apiVersion === version).map(({ fields }) => fields));
    if (version === kind.apiVersion) {
      kept = withOwnedAt(kind, merged, kept, owned);
      continue;
    }
    const other = kind.inVersion(version);
    if (other === undefined) {
      continue;
    }
    kept = other.convertBack(withOwnedAt(other.kind, other.convert(merged), other.convert(kept), owned));
  }
  return kept;
}

function withOwnedAt({ shape }: TrackedKind, merged: Fields, without: Fields, owned: FieldSet): Fields {
  const mergedSet = withNamedFields(shape, fieldSetOf(shape, merged));
  const keptSet = unionOf([withNamedFields(shape, fieldSetOf(shape, without)), withNamedFields(shape, owned)]);
  return removeFields(shape, merged, difference(mergedSet, keptSet));
}
