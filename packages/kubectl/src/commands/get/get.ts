// Upstream: k8s.io/kubectl/pkg/cmd/get/get.go.
import { type ApiList, type ApiObject, groupVersion, StatusError, type Table } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import type { Selection } from '../../objects/selection.ts';
import { resolveSelections } from '../../objects/selection.ts';
import { sendRaw } from '../../objects/write.ts';
import { alignColumns } from '../../printers/columns.ts';
import { type PrintedObject, parseOutput, printObjects } from '../../printers/printer.ts';
import { sortBy } from '../../printers/sort-by.ts';
import { tableCells } from '../../printers/table.ts';
import { getJson } from '../../session/get-json.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { GetFlags } from './command.ts';
import { includeObject, listOptions, requestPath, TABLE_ACCEPT, tableOptions } from './requests.ts';
import { watchObjects, watchTable } from './watch.ts';

const NO_RESOURCE_MESSAGE = `You must specify the type of resource to get. Use "wherry api-resources" for a complete list of supported resources.

error: Required resource not specified.
Use "wherry explain <resource>" for a detailed description of that resource (e.g. wherry explain pods).
See 'wherry get -h' for help and examples`;

export function get(context: Context, args: readonly string[], flags: GetFlags): Promise<void> {
  return withSession(context, flags, async (session) => {
    if (flags.raw !== undefined) {
      return sendRaw(session, 'GET', flags.raw, {});
    }
    if (args.length === 0 && flags.filename === undefined) {
      throw new CommandError(NO_RESOURCE_MESSAGE, { plain: true });
    }
    if (flags.labelColumns !== undefined && flags.output?.startsWith('custom-columns') === true) {
      throw new CommandError(`--label-columns option cannot be used with ${flags.output} printer`);
    }
    const selections = await resolveSelections(session, args, flags);
    const format = parseOutput(flags.output, context.machine);
    const isWatch = flags.watch === true || flags.watchOnly === true;
    if (isWatch && new Set(selections.map(({ resource }) => resource.resource)).size > 1) {
      throw new CommandError('you may only specify a single resource type');
    }
    if (isWatch && selections.length > 1) {
      throw new CommandError('you may only watch a single resource or type of resource at a time');
    }
    if (flags.subresource !== undefined && selections.some(({ name }) => name === undefined)) {
      throw new CommandError('subresource cannot be used when bulk resources are specified');
    }
    if (flags.subresource !== undefined && isWatch) {
      throw new CommandError('a subresource cannot be watched');
    }
    if (format.kind === 'table') {
      return getTables(session, selections, flags, format.wide);
    }
    if (isWatch) {
      return watchObjects(session, selections, flags, format);
    }
    const errors = new ErrorReporter(context);
    const objects: PrintedObject[] = [];
    for (const selection of selections) {
      const found = await errors.attempt(() => fetchObjects(session, selection, flags));
      objects.push(...(found ?? []));
    }
    if (flags.sortBy !== undefined) {
      sortBy(objects, flags.sortBy, ({ object }) => object);
    }
    const single = selections.length === 1 && selections[0]?.name !== undefined;
    if (objects.length === 0 && (single || flags.ignoreNotFound === true)) {
      return;
    }
    const options = { managedFields: flags.showManagedFields === true, headers: flags.headers };
    await context.terminal.write(printObjects(format, objects, single, options));
  });
}

async function fetchObjects(session: Session, selection: Selection, flags: GetFlags): Promise<PrintedObject[]> {
  const { resource, name, namespace = session.namespace } = selection;
  const apiVersion = groupVersion(resource);
  if (name !== undefined) {
    const object = await ignoreNotFoundIfSet(
      flags,
      session.client.get(resource, name, withoutUndefined({ namespace, subresource: flags.subresource })),
    );
    const shown = flags.subresource === 'scale' ? await session.discovery.scale() : resource;
    return object === undefined ? [] : [{ resource: shown, object }];
  }
  const list: ApiList<ApiObject> = await session.client.list(resource, listOptions(session, flags));
  return list.items.map((item) => ({ resource, object: { apiVersion, kind: resource.kind, ...item } }));
}

async function getTables(
  session: Session,
  selections: readonly Selection[],
  flags: GetFlags,
  wide: boolean,
): Promise<void> {
  const groups = [...Map.groupBy(selections, ({ resource }) => `${resource.resource}.${resource.group}`).values()];
  const showsKind = groups.length > 1 || flags.showKind === true;
  const errors = new ErrorReporter(session);
  let printed = 0;
  let failed = 0;
  let watched: Table | undefined;
  for (const group of groups) {
    const found: Table[] = [];
    for (const selection of group) {
      const table = await errors.attempt(
        async () => (await ignoreNotFoundIfSet(flags, fetchTable(session, selection, flags))) ?? 'nothing',
      );
      if (table === undefined) {
        failed++;
      } else if (table !== 'nothing') {
        found.push(table);
      }
    }
    const [first] = found;
    if (first === undefined) {
      continue;
    }
    watched = first;
    const rows = found.flatMap((table) => table.rows);
    if (rows.length === 0 || flags.watchOnly === true || flags.watch === true) {
      continue;
    }
    if (flags.sortBy !== undefined) {
      sortBy(rows, flags.sortBy, ({ object }) => object);
    }
    const cells = tableCells({ ...first, rows }, tableOptions(flags, group[0]?.resource, wide, showsKind));
    if (printed++ > 0) {
      session.terminal.out('');
    }
    for (const line of alignColumns(flags.headers ? cells : cells.slice(1))) {
      session.terminal.out(line);
    }
  }
  if (flags.watch === true || flags.watchOnly === true) {
    if (watched !== undefined) {
      await watchTable(session, selections, flags, wide, watched);
    }
  } else if (printed === 0 && failed === 0 && flags.ignoreNotFound !== true) {
    session.terminal.err(
      flags.allNamespaces === true || selections.every(({ resource }) => !resource.namespaced)
        ? 'No resources found'
        : `No resources found in ${session.namespace} namespace.`,
    );
  }
}

async function fetchTable(session: Session, selection: Selection, flags: GetFlags): Promise<Table> {
  const path = requestPath(session, selection, flags, { includeObject: includeObject(flags) });
  return getJson<Table>(session.client, path, TABLE_ACCEPT);
}

function ignoreNotFoundIfSet<T>(flags: GetFlags, request: Promise<T>): Promise<T | undefined> {
  return request.catch((error: unknown) => {
    if (flags.ignoreNotFound === true && error instanceof StatusError && error.reason === 'NotFound') {
      return undefined;
    }
    throw error;
  });
}
