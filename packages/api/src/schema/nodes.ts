// The schema of a kind, as a tree of nodes that decoding, patching and OpenAPI generation walk.

export interface Field {
  readonly name: string;
  readonly node: SchemaNode;
  readonly required: boolean;
  /** Allowed values; empty if any value is allowed. */
  readonly enum: readonly string[];
  readonly listType?: 'atomic' | 'set' | 'map';
  /** Fields that together identify an element of a list of type `map`. */
  readonly listMapKeys: readonly string[];
  readonly mapType?: 'atomic' | 'granular';
  /** Field by which strategic merge patches identify an element. */
  readonly patchMergeKey?: string;
  /** Any of `merge`, `replace` and `retainKeys`. */
  readonly patchStrategy: readonly string[];
  /** The default in the OpenAPI schema, used to complete list map keys. Objects are defaulted by `applyDefaults`. */
  readonly default?: string | number | bigint | boolean;
  /** Whether the schema's default is the zero value. */
  readonly always: boolean;
  /** Whether upstream writes the field even when it is empty. */
  readonly written: boolean;
  /** Whether upstream omits `""`, 0 and false (`omitempty` on a field that is not a pointer). */
  readonly omitsZero: boolean;
  /** Whether upstream writes null when the field is not set. Here such a list is empty, and anything else absent. */
  readonly writesNull?: boolean;
  /** The embedded Go structs that declare the field, as `RuleWithOperations.Rule`. Type errors name them. */
  readonly embeddedIn?: string;
}

export interface ObjectNode {
  readonly type: 'object';
  /** Name of the definition, as `io.k8s.api.core.v1.PodSpec`. */
  readonly definition: string;
  readonly mapType?: 'atomic' | 'granular';
  /**
   * Whether unknown fields are preserved, which the schema of a custom resource can ask for.
   * @default false
   */
  readonly isOpen?: boolean;
  /** Built on first access, because definitions can refer to each other cyclically. */
  readonly fields: ReadonlyMap<string, Field>;
  /** The subset of `fields` that upstream always writes. */
  readonly alwaysWritten: readonly Field[];
}

export interface MapNode {
  readonly type: 'map';
  readonly values: SchemaNode;
}

export interface ArrayNode {
  readonly type: 'array';
  readonly items: SchemaNode;
}

export interface IntegerNode {
  readonly type: 'integer';
  readonly format: 'int32' | 'int64';
}

/** `bytes` is a base64 string. */
export interface ScalarNode {
  readonly type: 'string' | 'number' | 'boolean' | 'intOrString' | 'quantity' | 'time' | 'microTime' | 'bytes';
}

export interface AnyNode {
  readonly type: 'any';
  /** The definition that OpenAPI documents refer to; undefined for an arbitrary object. */
  readonly definition?: string;
}

export type SchemaNode = ObjectNode | MapNode | ArrayNode | IntegerNode | ScalarNode | AnyNode;

/** A definition of upstream's OpenAPI document: an object, or a named scalar. */
export interface DefinitionFacts {
  readonly name: string;
  readonly node: SchemaNode;
  /** Undefined unless the definition is a top-level kind. */
  readonly kind?: { readonly group: string; readonly version: string; readonly kind: string };
  /** Whether the kind exists in every group and version, like DeleteOptions. */
  readonly everywhere: boolean;
}
