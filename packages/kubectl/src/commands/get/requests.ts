import { collectionPath, type ListOptions, objectPath } from '@wherry/client';
import { withoutUndefined } from '@wherry/formats';
import type { Selection } from '../../objects/selection.ts';
import { displayName } from '../../printers/printer.ts';
import type { TableOptions } from '../../printers/table.ts';
import type { DiscoveredResource } from '../../session/discovery.ts';
import type { Session } from '../../session/session.ts';
import type { GetFlags } from './command.ts';

export const TABLE_ACCEPT = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';

/** Table rows need the full object only for --sort-by. */
export function includeObject(flags: GetFlags): string {
  return flags.sortBy === undefined ? 'Metadata' : 'Object';
}

/** The URL path of a selection: the object, or its collection with the selectors. */
export function requestPath(
  session: Session,
  { resource, name, namespace = session.namespace }: Selection,
  flags: GetFlags,
  query: Readonly<Record<string, string>>,
): string {
  const parameters = new URLSearchParams(query);
  if (name !== undefined) {
    return `${objectPath(resource, name, namespace, flags.subresource)}?${parameters}`;
  }
  const options = listOptions(session, flags);
  if (options.labelSelector !== undefined) {
    parameters.set('labelSelector', options.labelSelector);
  }
  if (options.fieldSelector !== undefined) {
    parameters.set('fieldSelector', options.fieldSelector);
  }
  return `${collectionPath(resource, options.namespace)}?${parameters}`;
}

/** The URL path for watching a selection. A single object is watched through its collection, by a field selector. */
export function watchPath(
  session: Session,
  { resource, name, namespace = session.namespace }: Selection,
  flags: GetFlags,
  query: Readonly<Record<string, string>>,
): string {
  const collection = { resource };
  if (name === undefined) {
    return requestPath(session, collection, flags, query);
  }
  const parameters = new URLSearchParams({ ...query, fieldSelector: `metadata.name=${name}` });
  return `${collectionPath(resource, namespace)}?${parameters}`;
}

export function listOptions(session: Session, flags: GetFlags): ListOptions {
  const namespace = flags.allNamespaces === true ? undefined : session.namespace;
  return withoutUndefined({ namespace, labelSelector: flags.selector, fieldSelector: flags.fieldSelector });
}

export function tableOptions(
  flags: GetFlags,
  resource: DiscoveredResource | undefined,
  wide: boolean,
  showsKind: boolean,
): TableOptions {
  return {
    wide,
    namePrefix: showsKind && resource !== undefined ? displayName(resource, '') : '',
    namespaces: flags.allNamespaces === true && resource?.namespaced === true,
    showLabels: flags.showLabels === true,
    labelColumns: flags.labelColumns ?? [],
  };
}
