// Maps the ownership of the replica count between an object and its Scale.
import { difference, type FieldSet, has, isEmpty, setOf, union } from './field-set.ts';
import { entriesOf, type Manager, managersOf, sameManager, withFields } from './managers.ts';
import { fieldElement } from './path-element.ts';
import type { Entries } from './track-update.ts';

export const SCALE_API_VERSION = 'autoscaling/v1';

/** The path in a Scale. */
const replicas: readonly string[] = ['f:spec', 'f:replicas'];
const replicasOnly: FieldSet = setOf(replicas);

/**
 * The managedFields of an object's Scale.
 * @param path the field names that lead to the replica count in the object
 */
export function scaleEntries(entries: Entries, path: readonly string[]): Entries {
  const inObject = path.map(fieldElement);
  const owners = managersOf(entries).filter(({ fields }) => has(fields, inObject));
  return entriesOf(owners.map((manager) => ({ ...withFields(manager, replicasOnly), apiVersion: SCALE_API_VERSION })));
}

/**
 * The object's managedFields after a write to its Scale. As upstream, an entry keeps the time that it had in the
 * object, so a new entry has none.
 */
export function parentEntries(parent: Entries, scale: Entries, apiVersion: string, path: readonly string[]): Entries {
  const inObject = setOf(path.map(fieldElement));
  const scalers = managersOf(scale).filter(({ fields }) => has(fields, replicas));
  const managers: Manager[] = [];
  const seen = new Set<Manager>();
  for (const manager of managersOf(parent)) {
    const scaler = scalers.find((other) => sameManager({ ...other, apiVersion: manager.apiVersion }, manager));
    if (scaler !== undefined) {
      seen.add(scaler);
      const fields = union(manager.fields, inObject);
      managers.push(fields === manager.fields ? manager : withFields(manager, fields));
      continue;
    }
    const fields = difference(manager.fields, inObject);
    if (fields === manager.fields) {
      managers.push(manager);
    } else if (!isEmpty(fields)) {
      managers.push(withFields(manager, fields));
    }
  }
  for (const scaler of scalers) {
    if (!seen.has(scaler)) {
      managers.push({ ...withFields(scaler, inObject), apiVersion, time: undefined });
    }
  }
  return entriesOf(managers);
}
