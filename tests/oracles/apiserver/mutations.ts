import { type Schema, Schemas } from './schema.ts';

type Path = readonly (string | number)[];

/** One change of one field; an undefined `value` removes the field. */
export interface Mutation {
  readonly path: Path;
  readonly value: unknown;
}

const texts = ['', 'Bad Value!', 'x'.repeat(300), '../up', 'a/b', '-dash', '10.0.0.300', '0', 'é'];
const integers = [-1, 0, 1, 65_536, 2_147_483_648, 1.5];
const wrongTypes: Readonly<Record<string, unknown>> = {
  string: 7,
  integer: 'seven',
  number: 'seven',
  boolean: 'yes',
  array: { a: 1 },
  object: 'text',
};
const formed: Readonly<Record<string, readonly unknown[]>> = {
  quantity: ['-1', 'abc', '1.5', 0, '1500m', true],
  intOrString: [0, -1, 65_536, 'x', '50%', '150%', '-5%', '', true],
  time: ['yesterday', '2020-01-01T00:00:00Z', 5],
};
const depthOfFilling = 3;

/** Every field that `object` has or could have, made wrong (or just different) in each way its type allows. */
export function mutationsOf(schemas: Schemas, schema: Schema, object: object): readonly Mutation[] {
  return [...walk(schemas, schema, object, [])];
}

function* walk(schemas: Schemas, schema: Schema, value: unknown, path: Path): Generator<Mutation> {
  const form = Schemas.formOf(schema);
  if (form !== undefined) {
    yield* values(path, formed[form] ?? []);
    return;
  }
  const { type = 'object', properties, items, additionalProperties, enum: allowed } = schemas.resolve(schema);
  if (path.length > 0) {
    yield* values(path, [undefined, null, wrongTypes[type]]);
  }
  if (type === 'string') {
    yield* values(path, [...texts, ...(allowed ?? [])]);
  }
  if (type === 'integer' || type === 'number') {
    yield* values(path, integers);
  }
  if (type === 'boolean') {
    yield* values(path, [value !== true]);
  }
  if (Array.isArray(value) && items !== undefined) {
    yield* values(path, [[], [...value, ...value.slice(0, 1)], [null], [...value, minimal(schemas, items)]]);
    for (const [i, item] of value.entries()) {
      yield* walk(schemas, items, item, [...path, i]);
    }
    return;
  }
  if (typeof value !== 'object' || value === null) {
    return;
  }
  const fields = value as Readonly<Record<string, unknown>>;
  if (additionalProperties !== undefined) {
    yield* values(path, [{}, { ...fields, 'bad key!': minimal(schemas, additionalProperties) }]);
    yield* values(path, [{ ...fields, '': minimal(schemas, additionalProperties) }]);
    for (const [name, item] of Object.entries(fields)) {
      yield* walk(schemas, additionalProperties, item, [...path, name]);
    }
  }
  for (const [name, field] of Object.entries(properties ?? {})) {
    const inner = [...path, name];
    if (isIdentity(inner)) {
      continue;
    }
    if (name in fields) {
      yield* walk(schemas, field, fields[name], inner);
    } else {
      yield* values(inner, added(schemas, field));
    }
  }
}

/** Whether a field identifies the object or is set by the server. */
function isIdentity(path: Path): boolean {
  return path.length === 1 && (path[0] === 'kind' || path[0] === 'apiVersion');
}

function* values(path: Path, of: readonly unknown[]): Generator<Mutation> {
  for (const value of of) {
    yield { path, value };
  }
}

/** Values for an absent field: a minimal one, and one with all nested fields set. */
function added(schemas: Schemas, schema: Schema): readonly unknown[] {
  const least = minimal(schemas, schema);
  const full = filled(schemas, schema, depthOfFilling);
  return JSON.stringify(least) === JSON.stringify(full) ? [least] : [least, full];
}

function minimal(schemas: Schemas, schema: Schema): unknown {
  return filled(schemas, schema, 0);
}

/** A value with every field set, down to `depth`. It can be decoded, but is seldom valid. */
export function filled(schemas: Schemas, schema: Schema, depth: number): unknown {
  const form = Schemas.formOf(schema);
  if (form !== undefined) {
    return { quantity: '1', intOrString: 1, time: '2026-01-01T00:00:00Z' }[form];
  }
  const { type = 'object', properties, items, additionalProperties, enum: allowed } = schemas.resolve(schema);
  if (type === 'string') {
    return allowed?.[0] ?? (schema.format === 'byte' ? 'eA==' : 'x');
  }
  if (type === 'integer' || type === 'number') {
    return 1;
  }
  if (type === 'boolean') {
    return true;
  }
  if (type === 'array') {
    return items === undefined || depth === 0 ? [] : [filled(schemas, items, depth - 1)];
  }
  if (depth === 0) {
    return {};
  }
  if (additionalProperties !== undefined) {
    return { x: filled(schemas, additionalProperties, depth - 1) };
  }
  const fields = Object.entries(properties ?? {});
  return Object.fromEntries(fields.map(([name, field]) => [name, filled(schemas, field, depth - 1)]));
}

/** A copy of `object` with the one change. */
export function mutated(object: object, { path, value }: Mutation): object {
  const copy = structuredClone(object);
  let at = copy as Record<string | number, unknown>;
  for (const step of path.slice(0, -1)) {
    at = at[step] as Record<string | number, unknown>;
  }
  const last = path.at(-1) ?? '';
  if (value !== undefined) {
    at[last] = value;
  } else if (Array.isArray(at)) {
    at.splice(Number(last), 1);
  } else {
    delete at[last];
  }
  return copy;
}

export function describeMutation({ path, value }: Mutation): string {
  const text = value === undefined ? 'absent' : JSON.stringify(value);
  return `${path.join('.')} = ${text.length > 80 ? `${text.slice(0, 77)}…` : text}`;
}
