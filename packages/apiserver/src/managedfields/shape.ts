// Schemas reduced to what field tracking needs: which values are granular and which are atomic.
// Upstream: sigs.k8s.io/structured-merge-diff/schema/elements.go.
import type { Field, ObjectNode, SchemaNode } from '@wherry/api';
import { getOrInsert } from '@wherry/formats';
import { ElementCache, type EncodedElement, encodeElement } from './element-cache.ts';
import { compareText, fieldElement } from './path-element.ts';
import { type Fields, isFields } from './values.ts';

export type Shape = ScalarShape | AtomicShape | StructShape | MapShape | SetShape | ListShape | ArrayShape | AnyShape;

export interface ScalarShape {
  readonly kind: 'scalar';
  /** `untyped` accepts any scalar, as for Quantity and Time. Upstream does not check an IntOrString. */
  readonly scalar: 'string' | 'numeric' | 'boolean' | 'untyped' | 'unchecked';
}

/** A list, map or struct that is owned as a whole. `inner` is used only for validation. */
export interface AtomicShape {
  readonly kind: 'atomic';
  readonly inner: Shape;
}

export interface StructShape {
  readonly kind: 'struct';
  readonly fields: ReadonlyMap<string, StructField>;
  /** The names of the fields with `writesNull`. */
  readonly nullFields: readonly string[];
  /** Unknown fields are preserved. */
  readonly isOpen: boolean;
}

export function fieldOf(shape: StructShape, name: string): StructField | undefined {
  return shape.fields.get(name) ?? (shape.isOpen ? openField(name) : undefined);
}

/** Up to this many fields are sorted by insertion, which is faster for the few that most structs have. */
const INSERTED_MAX = 64;

/** The fields that a value has, sorted as in a field set. */
export function fieldsIn(shape: StructShape, value: Fields): readonly StructField[] {
  const found: StructField[] = [];
  for (const name in value) {
    const field = fieldOf(shape, name);
    if (field === undefined) {
      continue;
    }
    let at = found.length;
    if (at < INSERTED_MAX) {
      while (at > 0 && byName(found[at - 1] as StructField, field) > 0) {
        found[at] = found[at - 1] as StructField;
        at--;
      }
    }
    found[at] = field;
  }
  return found.length > INSERTED_MAX ? found.sort(byName) : found;
}

/** A struct as upstream's field manager sees it, with a null for each unset field that Go writes so. */
export function withNulls({ nullFields }: StructShape, value: unknown): unknown {
  if (!isFields(value)) {
    return value;
  }
  let complete = value;
  for (const name of nullFields) {
    if (value[name] === undefined) {
      complete = { ...complete, [name]: null };
    }
  }
  return complete;
}

function openField(name: string): StructField {
  const encoded = mapKeyElements.get([name], () => fieldElement(name));
  return { name, element: encoded.element, encoded, shape: any, untracked: false, writesNull: false };
}

export interface StructField {
  readonly name: string;
  readonly element: string;
  readonly encoded: EncodedElement;
  readonly shape: Shape;
  /** Never owned: the object's identity, and server-set metadata. */
  readonly untracked: boolean;
  /** Upstream has a null where the field is not set, so the field always exists and can be owned. */
  readonly writesNull: boolean;
}

export interface MapShape {
  readonly kind: 'map';
  readonly values: Shape;
}

/** A list of unique scalars (listType set). */
export interface SetShape {
  readonly kind: 'set';
  readonly items: Shape;
  readonly elements: ElementCache;
}

/** A list of objects that are identified by key fields (listType map). */
export interface ListShape {
  readonly kind: 'list';
  /** The keys are sorted by name. */
  readonly keys: readonly ListKey[];
  readonly items: Shape;
  readonly elements: ElementCache;
}

export interface ListKey {
  readonly name: string;
  /** Used when an item lacks the field. */
  readonly defaultValue: string | number | bigint | boolean | undefined;
}

/** The path elements of map keys, shared by all maps, since label and annotation keys repeat. */
export const mapKeyElements = new ElementCache();

/** A list by index; occurs only inside an atomic shape. */
export interface ArrayShape {
  readonly kind: 'array';
  readonly items: Shape;
}

/** Schemaless JSON, in which maps are granular and lists atomic. */
export interface AnyShape {
  readonly kind: 'any';
}

export const any: AnyShape = { kind: 'any' };
const scalars = {
  string: { kind: 'scalar', scalar: 'string' },
  numeric: { kind: 'scalar', scalar: 'numeric' },
  boolean: { kind: 'scalar', scalar: 'boolean' },
  untyped: { kind: 'scalar', scalar: 'untyped' },
  unchecked: { kind: 'scalar', scalar: 'unchecked' },
} as const satisfies Record<string, ScalarShape>;

const RAW_EXTENSION = 'io.k8s.apimachinery.pkg.runtime.RawExtension';
const OBJECT_META = 'io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta';

/** Metadata that upstream strips from every field set. */
const untrackedMetadata = new Set([
  'name',
  'namespace',
  'creationTimestamp',
  'selfLink',
  'uid',
  'clusterName',
  'generation',
  'managedFields',
  'resourceVersion',
]);

const roots = new WeakMap<ObjectNode, StructShape>();
const structs = new WeakMap<ObjectNode, StructShape>();

/** The shape of a kind, with its identity and system metadata untracked. */
export function shapeOfKind(node: ObjectNode): StructShape {
  return getOrInsert(
    roots,
    node,
    () =>
      new LazyStruct(node, (field) => {
        if (field.name === 'apiVersion' || field.name === 'kind') {
          return { untracked: true };
        }
        const { node: inner } = field;
        return field.name === 'metadata' && inner.type === 'object' && inner.definition === OBJECT_META
          ? { shape: new LazyStruct(inner, ({ name }) => ({ untracked: untrackedMetadata.has(name) })) }
          : {};
      }),
  );
}

type FieldOverride = { readonly untracked?: boolean; readonly shape?: Shape };

/** Fields are resolved lazily, because schemas can be recursive. */
class LazyStruct implements StructShape {
  readonly kind = 'struct';
  readonly isOpen: boolean;
  readonly #node: ObjectNode;
  readonly #overrideOf: (field: Field) => FieldOverride;
  #fields: ReadonlyMap<string, StructField> | undefined;
  #nullFields: readonly string[] | undefined;

  constructor(node: ObjectNode, overrideOf: (field: Field) => FieldOverride) {
    this.isOpen = node.isOpen === true;
    this.#node = node;
    this.#overrideOf = overrideOf;
  }

  get fields(): ReadonlyMap<string, StructField> {
    this.#fields ??= new Map(
      [...this.#node.fields.values()].map((field) => {
        const { untracked = false, shape = shapeOfField(field) } = this.#overrideOf(field);
        const { name, writesNull = false } = field;
        const encoded = encodeElement(fieldElement(name));
        return [name, { name, element: encoded.element, encoded, shape, untracked, writesNull }];
      }),
    );
    return this.#fields;
  }

  get nullFields(): readonly string[] {
    this.#nullFields ??= [...this.fields.values()].filter(({ writesNull }) => writesNull).map(({ name }) => name);
    return this.#nullFields;
  }
}

function shapeOfField(field: Field): Shape {
  const { node } = field;
  if (node.type === 'array') {
    return listShape(field, node.items);
  }
  if (node.type === 'object') {
    const relation = field.mapType ?? node.mapType;
    const shape = structShape(node);
    return relation === 'atomic' ? { kind: 'atomic', inner: shape } : shape;
  }
  const shape = shapeOf(node);
  return field.mapType === 'atomic' ? { kind: 'atomic', inner: shape } : shape;
}

function structShape(node: ObjectNode): StructShape {
  return getOrInsert(structs, node, () => new LazyStruct(node, () => ({})));
}

function listShape(field: Field, items: SchemaNode): Shape {
  switch (field.listType ?? 'atomic') {
    case 'set':
      return { kind: 'set', items: shapeOf(items), elements: new ElementCache() };
    case 'map':
      return {
        kind: 'list',
        keys: field.listMapKeys.map((name) => listKey(name, items)).sort(byName),
        items: shapeOf(items),
        elements: new ElementCache(),
      };
    case 'atomic':
      return { kind: 'atomic', inner: { kind: 'array', items: shapeOf(items) } };
  }
}

function byName(left: { readonly name: string }, right: { readonly name: string }): number {
  return compareText(left.name, right.name);
}

/** A required key defaults to Go's zero value. */
function listKey(name: string, items: SchemaNode): ListKey {
  const field = items.type === 'object' ? items.fields.get(name) : undefined;
  if (field === undefined) {
    return { name, defaultValue: undefined };
  }
  if (field.default !== undefined) {
    return { name, defaultValue: field.default };
  }
  // LocalObjectReference's name is optional in the schema but has a default.
  const named = items.type === 'object' && items.definition === 'io.k8s.api.core.v1.LocalObjectReference';
  return { name, defaultValue: field.required || named ? zeroOf(field.node) : undefined };
}

function zeroOf(node: SchemaNode): string | number | boolean {
  if (node.type === 'integer' || node.type === 'number') {
    return 0;
  }
  return node.type === 'boolean' ? false : '';
}

function shapeOf(node: SchemaNode): Shape {
  switch (node.type) {
    case 'object':
      return node.mapType === 'atomic' ? { kind: 'atomic', inner: structShape(node) } : structShape(node);
    case 'map':
      return { kind: 'map', values: shapeOf(node.values) };
    case 'array':
      return { kind: 'atomic', inner: { kind: 'array', items: shapeOf(node.items) } };
    case 'string':
    case 'bytes':
      return scalars.string;
    case 'integer':
    case 'number':
      return scalars.numeric;
    case 'boolean':
      return scalars.boolean;
    case 'any':
      return node.definition === RAW_EXTENSION ? { kind: 'atomic', inner: any } : any;
    case 'quantity':
    case 'time':
    case 'microTime':
      return scalars.untyped;
    case 'intOrString':
      return scalars.unchecked;
  }
}
