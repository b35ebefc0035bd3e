// Checks the fields that a file gives for an object of a built-in kind against that kind's schema.
import { facts, type Resource, type SchemaNode } from '@wherry/api';
import { isObject, suggest } from '@wherry/formats';

interface FieldProblem {
  /** The keys and indexes that lead to the field. */
  readonly path: readonly (string | number)[];
  readonly text: string;
}

const schemaOf = ({ group, version, kind }: Resource): SchemaNode | undefined => facts.ofKind(group, version, kind);

/** @returns why no object of the resource can ever contain these fields, or lack them for a reason; undefined if one can */
export function containsProblem(resource: Resource, contains: object): string | undefined {
  return problemIn(schemaOf(resource), contains, resource.kind, true)?.text;
}

/** @returns the first field that the kind does not have. The API server judges the values */
export function unknownField(resource: Resource, object: object): FieldProblem | undefined {
  return problemIn(schemaOf(resource), object, resource.kind, false);
}

const jsonTypes: Readonly<Record<Exclude<SchemaNode['type'], 'any'>, readonly string[]>> = {
  object: ['mapping'],
  map: ['mapping'],
  array: ['list'],
  integer: ['number'],
  number: ['number'],
  boolean: ['boolean'],
  intOrString: ['number', 'string'],
  string: ['string'],
  quantity: ['string'],
  time: ['string'],
  microTime: ['string'],
  bytes: ['string'],
};

function problemIn(
  node: SchemaNode | undefined,
  value: unknown,
  place: string,
  checksTypes: boolean,
): FieldProblem | undefined {
  if (node === undefined || node.type === 'any' || value === null) {
    return undefined;
  }
  const type = Array.isArray(value) ? 'list' : isObject(value) ? 'mapping' : typeof value;
  const [wanted] = jsonTypes[node.type];
  if (!jsonTypes[node.type].includes(type)) {
    const advice = wanted === 'string' ? ': put it in quotes' : '';
    return checksTypes
      ? { path: [], text: `${place} is a ${wanted}, so it never is the ${type} ${JSON.stringify(value)}${advice}` }
      : undefined;
  }
  for (const [key, item] of typeof value === 'object' ? Object.entries(value) : []) {
    if (node.type === 'object' && !node.isOpen && !node.fields.has(key) && !key.includes('{{')) {
      return { path: [key], text: `${place} has no field "${key}"${suggest(key, [...node.fields.keys()])}` };
    }
    const problem = problemIn(
      childOf(node, key),
      item,
      node.type === 'array' ? `${place}[${key}]` : `${place}.${key}`,
      checksTypes,
    );
    if (problem !== undefined) {
      return { ...problem, path: [node.type === 'array' ? Number(key) : key, ...problem.path] };
    }
  }
  return undefined;
}

export function childOf(node: SchemaNode | undefined, key: string): SchemaNode | undefined {
  switch (node?.type) {
    case 'map':
      return node.values;
    case 'array':
      return node.items;
    case 'object':
      return node.fields.get(key)?.node;
    default:
      return undefined;
  }
}
