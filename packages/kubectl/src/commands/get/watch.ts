import { type ApiObject, groupVersion, type Table } from '@wherry/api';
import { unlessNotFound, withoutManagedFields } from '@wherry/client';
import { goJson } from '@wherry/formats';
import type { Selection } from '../../objects/selection.ts';
import { ColumnAligner } from '../../printers/columns.ts';
import { type OutputFormat, printObjects } from '../../printers/printer.ts';
import { tableCells } from '../../printers/table.ts';
import type { Session } from '../../session/session.ts';
import { type Change, watchOnce } from '../../session/watch-once.ts';
import type { GetFlags } from './command.ts';
import { includeObject, listOptions, TABLE_ACCEPT, tableOptions, watchPath } from './requests.ts';

/** Prints the current rows, then a row for each change, until the watch ends or is interrupted. */
export async function watchTable(
  session: Session,
  selections: readonly Selection[],
  flags: GetFlags,
  wide: boolean,
  first: Table,
): Promise<void> {
  const [selection] = selections;
  if (selection === undefined) {
    return;
  }
  const aligner = new ColumnAligner();
  let columns = first.columnDefinitions;
  let hasHeading = !flags.headers;
  const print = (table: Table, type: string): void => {
    const cells = tableCells(table, tableOptions(flags, selection.resource, wide, flags.showKind === true));
    const withEvents =
      flags.outputWatchEvents === true ? cells.map((row, index) => [index === 0 ? 'EVENT' : type, ...row]) : cells;
    if (withEvents.length === 1) {
      return;
    }
    for (const line of aligner.align(hasHeading ? withEvents.slice(1) : withEvents)) {
      session.terminal.out(line);
    }
    hasHeading = true;
  };
  if (flags.watchOnly !== true) {
    print(first, 'ADDED');
  }
  const resourceVersion = first.metadata.resourceVersion ?? '';
  const changes = watchChanges<Table>(session, selection, flags, resourceVersion, TABLE_ACCEPT);
  for await (const { type, object } of changes) {
    // The server sends the column definitions only in the first event.
    if ((object.columnDefinitions?.length ?? 0) > 0) {
      columns = object.columnDefinitions;
    }
    print({ ...object, columnDefinitions: columns }, type);
  }
}

/** Works like `watchTable`, for the formats that print whole objects. */
export async function watchObjects(
  session: Session,
  selections: readonly Selection[],
  flags: GetFlags,
  format: Exclude<OutputFormat, { readonly kind: 'table' }>,
): Promise<void> {
  const [selection] = selections;
  if (selection === undefined) {
    return;
  }
  const { resource, name, namespace = session.namespace } = selection;
  const apiVersion = groupVersion(resource);
  let printed = 0;
  const print = (object: ApiObject, type: string): Promise<void> => {
    const whole = { apiVersion, kind: resource.kind, ...object };
    const isEvent = flags.outputWatchEvents === true && format.kind !== 'name';
    const typed = isEvent ? ({ type, object: withoutManagedFields(whole) } as ApiObject) : whole;
    if (isEvent && format.kind === 'json') {
      return session.terminal.write(`{"type":"${type}","object":${goJson(withoutManagedFields(whole))}}\n`);
    }
    const separator = format.kind === 'yaml' && printed > 0 ? '---\n' : '';
    const options = { managedFields: flags.showManagedFields === true, headers: flags.headers && printed === 0 };
    printed++;
    return session.terminal.write(separator + printObjects(format, [{ resource, object: typed }], true, options));
  };
  const request = name === undefined ? undefined : session.client.get(resource, name, { namespace });
  const single = await (request !== undefined && flags.ignoreNotFound === true ? unlessNotFound(request) : request);
  if (name !== undefined && single === undefined) {
    return;
  }
  const { items, metadata } =
    single === undefined
      ? await session.client.list(resource, listOptions(session, flags))
      : { items: [single], metadata: single.metadata };
  if (flags.watchOnly !== true) {
    for (const item of items) {
      await print(item, 'ADDED');
    }
  }
  const resourceVersion = metadata.resourceVersion ?? '';
  const changes = watchChanges<ApiObject>(session, selection, flags, resourceVersion, 'application/json');
  for await (const { type, object } of changes) {
    await print(object, type);
  }
}

/** @param resourceVersion of what has been printed */
async function* watchChanges<T extends ApiObject>(
  session: Session,
  selection: Selection,
  flags: GetFlags,
  resourceVersion: string,
  accept: string,
): AsyncGenerator<Change<T>> {
  // The version of a single object is that of its last change, which may be too old to watch from. So that watch starts
  // with the current state.
  const since = selection.name === undefined ? { resourceVersion } : {};
  const path = watchPath(session, selection, flags, { watch: 'true', ...since, includeObject: includeObject(flags) });
  let isFirstState = selection.name !== undefined;
  for await (const change of watchOnce<T>(session, path, accept)) {
    if (!isFirstState) {
      yield change;
    } else if (change.object.metadata?.resourceVersion !== resourceVersion) {
      yield { ...change, type: 'MODIFIED' };
    }
    isFirstState = false;
  }
}
