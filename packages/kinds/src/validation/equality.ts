// Semantic equality, which decides whether an update changes an immutable field. What counts as equal depends on a
// value's Go type, so every comparison names its place in the generated schema.
// Upstream: k8s.io/apimachinery/pkg/api/equality/semantic.go, Semantic.DeepEqual.
import {
  type ApiObject,
  emptyValue,
  facts,
  type ObjectMeta,
  type ObjectNode,
  type Resource,
  resources,
  type SchemaNode,
} from '@wherry/api';
import { isObject, jsonEqual, ownValue } from '@wherry/formats';
import { sameQuantity } from './quantities.ts';

/** A place in the schema. */
interface Place {
  readonly node: SchemaNode;
  /** Whether the field is a pointer in Go, for which an absent value differs from the zero value. */
  readonly isPointer: boolean;
}

type ItemOf<T> = T extends readonly (infer Item)[] ? Item : never;

const DIFFERENCE_LINES_MAX = 20;
const UNKNOWN: Place = { node: { type: 'any' }, isPointer: true };

/** The schema of a built-in kind, from which `field` and `item` lead to its parts. */
export function schemaOf<T extends ApiObject>({ group, version, kind }: Resource<T>): ValueSchema<T> {
  return new ValueSchema(() => {
    const node = facts.ofKind(group, version, kind);
    if (node === undefined) {
      throw new Error(`There is no schema of ${kind} in ${group}/${version}`);
    }
    return { node, isPointer: true };
  });
}

/** The schema of the values of type `T`. It is looked up on first use, since parsing all schemas would slow a start. */
export class ValueSchema<T> {
  readonly #lookUp: () => Place;
  #found: Place | undefined;

  constructor(lookUp: () => Place) {
    this.#lookUp = lookUp;
  }

  get #place(): Place {
    this.#found ??= this.#lookUp();
    return this.#found;
  }

  field<K extends keyof T & string>(name: K): ValueSchema<NonNullable<T[K]>> {
    return new ValueSchema(() => placeWithin(this.#place.node, name));
  }

  /** The schema of a list's items. */
  item(): ValueSchema<ItemOf<T>> {
    return new ValueSchema(() => placeWithin(this.#place.node, ''));
  }

  /**
   * Quantities compare by amount. An absent list or map equals an empty one, and an absent field equals its zero value
   * unless it is a pointer. Maps must have the same keys.
   */
  equal(left: Partial<T> | null | undefined, right: Partial<T> | null | undefined): boolean {
    return equalAt(this.#place, left, right);
  }

  /** One line per changed leaf, `path: old -> new`, for errors about immutable fields. */
  describeDifference(left: Partial<T>, right: Partial<T>): string {
    const lines: string[] = [];
    collectDifference(this.#place, left, right, '', lines);
    const shown = lines.slice(0, DIFFERENCE_LINES_MAX);
    if (lines.length > shown.length) {
      shown.push(`(and ${lines.length - shown.length} more)`);
    }
    return shown.join('\n');
  }
}

/** All kinds have the same metadata. */
export const metadataSchema: ValueSchema<ObjectMeta> = schemaOf(resources.pods).field('metadata');

/** The place of a struct's field, of a map's values or of a list's items. */
function placeWithin(node: SchemaNode, name: string): Place {
  if (node.type === 'object') {
    return placeOfField(node, name);
  }
  if (node.type === 'array') {
    return { node: node.items, isPointer: false };
  }
  // A key that a map lacks differs from a key with the zero value.
  if (node.type === 'map') {
    return { node: node.values, isPointer: true };
  }
  return UNKNOWN;
}

function placeOfField(struct: ObjectNode, name: string): Place {
  const field = struct.fields.get(name);
  if (field === undefined) {
    return UNKNOWN;
  }
  const { node } = field;
  const isCollection = node.type === 'array' || node.type === 'map';
  return { node, isPointer: !(isCollection || field.omitsZero || field.always || field.written) };
}

function equalAt({ node, isPointer }: Place, left: unknown, right: unknown): boolean {
  if (left === right) {
    return true;
  }
  if (isPointer) {
    return equalValues(node, left ?? null, right ?? null);
  }
  return equalValues(node, left ?? emptyValue(node), right ?? emptyValue(node));
}

function equalValues(node: SchemaNode, left: unknown, right: unknown): boolean {
  if (node.type === 'quantity' && typeof left === 'string' && typeof right === 'string') {
    return sameQuantity(left, right);
  }
  if (node.type === 'array' && Array.isArray(left) && Array.isArray(right)) {
    const items = placeWithin(node, '');
    return left.length === right.length && left.every((item, index) => equalAt(items, item, right[index]));
  }
  if ((node.type === 'object' || node.type === 'map') && isObject(left) && isObject(right)) {
    for (const key in left) {
      if (!equalAt(placeWithin(node, key), left[key], ownValue(right, key))) {
        return false;
      }
    }
    for (const key in right) {
      if (!Object.hasOwn(left, key) && !equalAt(placeWithin(node, key), undefined, right[key])) {
        return false;
      }
    }
    return true;
  }
  return jsonEqual(left, right);
}

function collectDifference(place: Place, left: unknown, right: unknown, path: string, lines: string[]): void {
  if (equalAt(place, left, right)) {
    return;
  }
  if (isObject(left) && isObject(right)) {
    for (const key of new Set([...Object.keys(left), ...Object.keys(right)])) {
      const keyPath = path === '' ? key : `${path}.${key}`;
      collectDifference(placeWithin(place.node, key), ownValue(left, key), ownValue(right, key), keyPath, lines);
    }
    return;
  }
  if (Array.isArray(left) && Array.isArray(right) && left.length === right.length) {
    const items = placeWithin(place.node, '');
    for (let i = 0; i < left.length; i++) {
      collectDifference(items, left[i], right[i], `${path}[${i}]`, lines);
    }
    return;
  }
  lines.push(`${path === '' ? '(value)' : path}: ${formatValue(left)} -> ${formatValue(right)}`);
}

function formatValue(value: unknown): string {
  return value === undefined ? '(none)' : JSON.stringify(value);
}
