// Upstream: k8s.io/client-go/util/csaupgrade/upgrade.go, UpgradeManagedFieldsPatch.
import type { ApiObject, ManagedFieldsEntry } from '@wherry/api';
import { LAST_APPLIED } from '../../objects/last-applied.ts';

type Fields = { readonly [element: string]: Fields };

/** The manager of the last client-side apply, which owns the last-applied annotation; undefined if there was none. */
export function clientSideManager({ metadata }: ApiObject): string | undefined {
  return metadata?.managedFields?.find(({ operation, fieldsV1 = {} }) => {
    const annotations = (fieldsV1 as Fields)['f:metadata']?.['f:annotations'];
    return operation === 'Update' && annotations?.[`f:${LAST_APPLIED}`] !== undefined;
  })?.manager;
}

/**
 * A JSON patch that transfers the client-side manager's fields to the server-side manager; undefined if there are none.
 * Without it, server-side apply would not remove fields that were last set by client-side apply.
 */
export function migrationPatch(live: ApiObject, fromManager: string, toManager: string): readonly object[] | undefined {
  const { managedFields = [], resourceVersion } = live.metadata ?? {};
  const old = managedFields.find((entry) => matchesEntry(entry, fromManager, 'Update'));
  if (old === undefined) {
    return undefined;
  }
  const present = managedFields.find((entry) => matchesEntry(entry, toManager, 'Apply'));
  const fieldsV1 = union((present?.fieldsV1 ?? {}) as Fields, (old.fieldsV1 ?? {}) as Fields);
  const merged = { ...old, ...present, manager: toManager, operation: 'Apply', fieldsV1 };
  const value = [...managedFields.filter((entry) => entry !== old && entry !== present), merged];
  return [
    { op: 'replace', path: '/metadata/managedFields', value },
    { op: 'replace', path: '/metadata/resourceVersion', value: resourceVersion },
  ];
}

function matchesEntry(entry: ManagedFieldsEntry, manager: string, operation: string): boolean {
  return entry.manager === manager && entry.operation === operation && (entry.subresource ?? '') === '';
}

/** The union of two FieldsV1 sets. The server sorts the keys. */
function union(left: Fields, right: Fields): Fields {
  const all: Record<string, Fields> = { ...left };
  for (const [element, children] of Object.entries(right)) {
    const existing = left[element];
    all[element] = existing === undefined ? children : unionChildren(existing, children);
  }
  return all;
}

/** An empty set means the field itself, which becomes the entry `.` once the field has children. */
function unionChildren(left: Fields, right: Fields): Fields {
  const includesSelf = [left, right].some((fields) => Object.keys(fields).length === 0);
  const all = union(left, right);
  return includesSelf && Object.keys(all).length > 0 ? { '.': {}, ...all } : all;
}
