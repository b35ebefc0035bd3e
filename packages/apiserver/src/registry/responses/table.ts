import type { ApiObject, TableColumnDefinition, TableRow } from '@wherry/api';
import type { Column, Strategy } from '@wherry/kinds';
import type { Representation } from '../../codecs/negotiate.ts';
import { partialOf } from './partial-metadata.ts';

export type IncludeObject = 'None' | 'Metadata' | 'Object';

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

const definitions = new WeakMap<readonly Column[], readonly TableColumnDefinition[]>();

export function columnsOf(strategy: Strategy | undefined): readonly TableColumnDefinition[] {
  const columns = strategy?.columns ?? defaultColumns;
  let result = definitions.get(columns);
  if (result === undefined) {
    result = columns.map(({ name, type, format = '', description, priority = 0 }) => ({
      name,
      type,
      format,
      description,
      priority,
    }));
    definitions.set(columns, result);
  }
  return result;
}

/**
 * @param object in the version that the strategy works on
 * @param served in the requested version
 */
export function tableRow(
  strategy: Strategy | undefined,
  object: ApiObject,
  served: ApiObject,
  include: IncludeObject,
  nowMs: number,
  representation: Representation,
): TableRow {
  const columns = strategy?.columns ?? defaultColumns;
  const conditions = strategy?.rowConditions?.(object);
  return {
    cells: columns.map((column) => column.cell(object, nowMs)),
    ...(conditions === undefined || conditions.length === 0 ? {} : { conditions }),
    ...(include === 'None' ? {} : { object: include === 'Object' ? served : partialOf(served, representation) }),
  };
}
