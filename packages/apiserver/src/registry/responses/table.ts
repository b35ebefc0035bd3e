import type { ApiObject, Table, TableColumnDefinition } from '@wherry/api';
import { badRequest, fieldErrorText, invalidValue } from '@wherry/api';
import type { Column, Strategy } from '@wherry/kinds';
import type { Entry } from '../../cache/entry.ts';
import { strategyObject } from '../../resources/custom-conversion.ts';
import { servedObject } from '../../resources/served-object.ts';
import type { RequestContext } from '../context.ts';
import { metaApiVersion, partialOf } from './partial-metadata.ts';

const defaultColumns: readonly Column[] = [
  {
    name: 'Name',
    type: 'string',
    format: 'name',
    description: 'Name must be unique within a namespace.',
    cell: (object) => object.metadata?.name ?? '',
  },
  {
    name: 'Created At',
    type: 'date',
    description: 'CreationTimestamp is the time at which the server created the object.',
    cell: (object) => object.metadata?.creationTimestamp ?? '',
  },
];

/** A Table in either version of `meta.k8s.io`. */
type AnyTable = Omit<Table, 'apiVersion'> & { readonly apiVersion: string };

interface Row {
  /** The object, in the version that the strategy works on. */
  readonly object: ApiObject;
  /** The object in the requested version, if that is a different version. */
  readonly served?: ApiObject;
}

export function table(
  { registry, query, representation, info }: RequestContext,
  { columns = defaultColumns, rowConditions }: Strategy,
  rows: readonly Row[],
  metadata: Table['metadata'],
): AnyTable {
  const nowMs = registry.clock.now();
  const include = includeObject(query);
  const listed = info.verb === 'list' ? rows.map(({ object }) => object) : undefined;
  return {
    kind: 'Table',
    apiVersion: metaApiVersion(representation),
    metadata,
    columnDefinitions: columns.map(definitionOf),
    rows: rows.map(({ object, served = object }) => {
      const conditions = rowConditions?.(object) ?? [];
      return {
        cells: columns.map((column) => column.cell(object, nowMs, listed)),
        ...(conditions.length === 0 ? {} : { conditions }),
        ...(include === 'None' ? {} : { object: include === 'Object' ? served : partialOf(served, representation) }),
      };
    }),
  };
}

/** The Table of stored objects. */
export function tableOf(context: RequestContext, entries: readonly Entry[], metadata: Table['metadata']): AnyTable {
  const { kind } = context;
  const rows = entries.map((entry) => ({ object: strategyObject(kind, entry), served: servedObject(kind, entry) }));
  return table(context, kind.strategy, rows, metadata);
}

function definitionOf({ name, type, format = '', description, priority = 0 }: Column): TableColumnDefinition {
  return { name, type, format, description, priority };
}

/** @throws StatusError BadRequest */
export function includeObject(query: URLSearchParams): 'None' | 'Metadata' | 'Object' {
  const value = query.get('includeObject') || 'Metadata';
  if (value === 'None' || value === 'Metadata' || value === 'Object') {
    return value;
  }
  const problem = invalidValue('includeObject', value, "must be 'Metadata', 'Object', 'None', or empty");
  throw badRequest(`Unable to convert to Table as requested: ${fieldErrorText(problem)}`);
}
