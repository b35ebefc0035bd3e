import type { ApiObject } from '@wherry/api';
import type { RequestContext } from '../context.ts';

type Field = 'flag' | 'text' | 'texts' | 'numbers';

const execFields = {
  stdin: 'flag',
  stdout: 'flag',
  stderr: 'flag',
  tty: 'flag',
  container: 'text',
  command: 'texts',
} as const satisfies Record<string, Field>;
const { command: _command, ...attachFields } = execFields;

/** The query parameters of each subresource. A proxy's only option is the path, which comes from the URL. */
const fields: Readonly<Record<string, Readonly<Record<string, Field>>>> = {
  exec: execFields,
  attach: attachFields,
  portforward: { ports: 'numbers' },
};

/** A connect request's options as an object (PodExecOptions and so on), for admission. */
export function connectOptions({ info, kind, query, request }: RequestContext): ApiObject {
  const subresource = kind.resource.subresources.find(({ name }) => name === info.subresource);
  const values = Object.entries(fields[info.subresource] ?? {}).flatMap(([name, field]) => {
    const value = fieldValue(query.getAll(name), field);
    return value === undefined ? [] : [[name, value] as const];
  });
  const path = info.subresource === 'proxy' ? (/\/proxy(\/.*)?$/s.exec(request.path)?.[1] ?? '') : '';
  return {
    kind: subresource?.kind ?? '',
    apiVersion: 'v1',
    ...Object.fromEntries(values),
    ...(path !== '' && { path }),
  };
}

/** Undefined where Go's omitempty drops the field. */
function fieldValue(values: readonly string[], field: Field): unknown {
  switch (field) {
    case 'flag':
      return values[0] === 'true' || values[0] === '1' ? true : undefined;
    case 'text':
      return values[0] || undefined;
    case 'texts':
      return values.length === 0 ? null : values;
    case 'numbers':
      return values.length === 0 ? undefined : values.map(Number);
  }
}
