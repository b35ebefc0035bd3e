// Updates the ownership of fields after a change.
import { holdsSentEmpty, withoutSentEmpty } from '@wherry/api';
import { type Comparison, compareObjects, isSame } from './compare.ts';
import { difference, type FieldSet, intersection, isEmpty, union } from './field-set.ts';
import { type Manager, type ManagerIdentity, mayOwn, sameManager, withFields } from './managers.ts';
import type { WriteFilter } from './reset-fields.ts';
import { type TrackedKind, withBlanks } from './tracked-kind.ts';
import type { Fields } from './values.ts';

/** A change to an object, compared on demand in each version that its managers use. */
export class ObjectChange {
  readonly #kind: TrackedKind;
  readonly #before: Fields;
  readonly #after: Fields;
  readonly #filter: WriteFilter;
  readonly #byVersion = new Map<string, Comparison | undefined>();

  constructor(kind: TrackedKind, before: Fields, after: Fields, filter: WriteFilter) {
    this.#kind = kind;
    this.#before = withBlanks(kind, before);
    this.#after = after;
    this.#filter = filter;
  }

  /** Undefined when the version is no longer served. */
  in(apiVersion: string): Comparison | undefined {
    if (!this.#byVersion.has(apiVersion)) {
      this.#byVersion.set(apiVersion, this.#compare(apiVersion));
    }
    return this.#byVersion.get(apiVersion);
  }

  get own(): Comparison {
    return this.in(this.#kind.apiVersion) as Comparison;
  }

  #compare(apiVersion: string): Comparison | undefined {
    const { skipped } = this.#filter;
    if (apiVersion === this.#kind.apiVersion) {
      return this.#filtered(compareObjects(this.#kind.shape, this.#before, this.#after, skipped));
    }
    const other = this.#kind.inVersion(apiVersion);
    if (other === undefined) {
      return undefined;
    }
    const { shape } = other.kind;
    const before = withBlanks(other.kind, other.convert(this.#before));
    // Upstream's conversion loses the difference between an empty field and none.
    const converted = other.convert(this.#after);
    const after = holdsSentEmpty(converted) ? withoutSentEmpty(converted) : converted;
    return this.#filtered(compareObjects(shape, before, after, skipped));
  }

  #filtered(comparison: Comparison): Comparison {
    if (isSame(comparison)) {
      return comparison;
    }
    const { added, modified, removed } = comparison;
    const { apply } = this.#filter;
    return { added: apply(added), modified: apply(modified), removed: apply(removed) };
  }
}

/** The fields of a manager that a change adds or modifies. */
export interface Taken {
  readonly manager: Manager;
  readonly fields: FieldSet;
}

/** The fields that a change would take from each manager. */
export function takenFields(managers: readonly Manager[], change: ObjectChange): readonly Taken[] {
  const taken: Taken[] = [];
  for (const manager of managers) {
    const comparison = change.in(manager.apiVersion);
    if (comparison === undefined) {
      continue;
    }
    const fields = intersection(manager.fields, union(comparison.added, comparison.modified));
    if (!isEmpty(fields)) {
      taken.push({ manager, fields });
    }
  }
  return taken;
}

/**
 * The managers after a change. Those left without fields, and those of versions no longer served, are dropped.
 * @param writer the manager that made the change, which loses only the removed fields
 */
export function afterChange(
  managers: readonly Manager[],
  change: ObjectChange,
  writer?: ManagerIdentity,
): readonly Manager[] {
  const remaining: Manager[] = [];
  for (const manager of managers) {
    const comparison = change.in(manager.apiVersion);
    if (comparison === undefined) {
      continue;
    }
    const { added, modified, removed } = comparison;
    if (!mayOwn(manager, added) && !mayOwn(manager, modified) && !mayOwn(manager, removed)) {
      remaining.push(manager);
      continue;
    }
    const isWriter = writer !== undefined && sameManager(manager, writer);
    const kept = isWriter ? manager.fields : difference(difference(manager.fields, added), modified);
    const fields = difference(kept, removed);
    if (fields === manager.fields) {
      remaining.push(manager);
    } else if (!isEmpty(fields)) {
      remaining.push(withFields(manager, fields));
    }
  }
  return remaining;
}
