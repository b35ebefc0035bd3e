import { badRequest, exactFieldValue, type FieldRequirement, fieldsMatch, labelsMatch } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import type { Entry } from '../cache/entry.ts';
import type { Selection } from '../cache/watcher.ts';
import type { ServedKind, StoredKind } from '../resources/served-kind.ts';
import type { StoredContext } from './context.ts';
import type { ListOptions } from './options.ts';

/** The objects that a list, watch or deletecollection selects. */
export interface EntrySelection extends Selection {
  readonly selectsAll: boolean;
}

/** @throws StatusError BadRequest for a field that is not selectable */
export function selectionOf(
  { kind, storedKind, info }: StoredContext,
  { labels, fields }: ListOptions,
): EntrySelection {
  const storedFields = checkFields(kind, storedKind, fields);
  const byIdentityOnly = labels === undefined && fields.every(({ field }) => field.startsWith('metadata.'));
  const selectsAll = labels === undefined && fields.length === 0;
  // The cache holds the fields of the storage version, so objects must be converted for any other.
  const converter = fields.some(({ field }) => !field.startsWith('metadata.')) ? kind.custom?.converter : undefined;
  const fieldOf = (entry: Entry, field: string): string => {
    if (field === 'metadata.name') {
      return entry.name;
    }
    if (field === 'metadata.namespace') {
      return entry.namespace;
    }
    const converted = converter && kind.strategy.fieldSelectors?.[field]?.(converter.read(entry));
    return converted ?? entry.attributes.fields[field] ?? '';
  };
  const matches = selectsAll
    ? () => true
    : (entry: Entry) =>
        fieldsMatch(storedFields, (field) => fieldOf(entry, field)) &&
        (labels === undefined || labelsMatch(labels, entry.attributes.labels));
  return {
    namespace: storedKind.namespaced && info.namespace !== '' ? info.namespace : undefined,
    name: exactFieldValue(fields, 'metadata.name'),
    nodeName: exactFieldValue(fields, 'spec.nodeName'),
    matches,
    prepare: converter?.prepare,
    byIdentityOnly,
    selectsAll,
  };
}

/** Maps the field selectors of events.k8s.io to those of the stored core/v1 Event. */
const eventFields: Readonly<Record<string, string>> = {
  'regarding.kind': 'involvedObject.kind',
  'regarding.namespace': 'involvedObject.namespace',
  'regarding.name': 'involvedObject.name',
  'regarding.uid': 'involvedObject.uid',
  'regarding.apiVersion': 'involvedObject.apiVersion',
  'regarding.resourceVersion': 'involvedObject.resourceVersion',
  'regarding.fieldPath': 'involvedObject.fieldPath',
  reportingController: 'reportingComponent',
};

function unknownField(field: string, hasOwnFields: boolean): string {
  return hasOwnFields
    ? `field label not supported: ${field}`
    : `"${field}" is not a known field selector: only "metadata.name", "metadata.namespace"`;
}

function checkFields(
  kind: ServedKind,
  storedKind: StoredKind,
  fields: readonly FieldRequirement[],
): readonly FieldRequirement[] {
  // Upstream's default rule knows the namespace whatever the scope, and applies to built-in kinds without fields.
  const hasNamespace =
    storedKind.namespaced || (kind.custom === undefined && kind.strategy.fieldSelectors === undefined);
  return fields.map((requirement) => {
    const { field } = requirement;
    if (field === 'metadata.name' || (field === 'metadata.namespace' && hasNamespace)) {
      return requirement;
    }
    const renamed = kind.resource.group === 'events.k8s.io' ? (ownValue(eventFields, field) ?? field) : field;
    if (kind.strategy.fieldSelectors === undefined || !Object.hasOwn(kind.strategy.fieldSelectors, renamed)) {
      throw badRequest(unknownField(field, kind.strategy.fieldSelectors !== undefined));
    }
    return renamed === field ? requirement : { ...requirement, field: renamed };
  });
}
