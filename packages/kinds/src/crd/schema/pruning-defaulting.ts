// Pruning and defaulting: removes the fields that a structural schema does not specify, and fills in its defaults.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning/algorithm.go;
// k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting/algorithm.go;
// k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta/algorithm.go.
import { decodeObject, facts, type ObjectNode, PROBLEMS_MAX } from '@wherry/api';
import { isObject, type Json, jsonEqual, privateCopy, setOwn } from '@wherry/formats';
import type { StructuralSchema } from './structural.ts';

type MutableObject = Record<string, Json>;
/** A property name, map key or list index. */
type Step = string | number;

/** The fields that every resource has, whether or not its schema specifies them. */
const resourceFields: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata']);

export const metadataNode = ((): ObjectNode => {
  const node = facts.definition('io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta')?.node;
  if (node?.type !== 'object') {
    throw new Error('No facts about ObjectMeta');
  }
  return node;
})();

/**
 * The most that defaults may add to one object, which is also the most that can be stored. Each item of a long list can
 * get a long default.
 */
const DEFAULTS_BYTES_MAX = 3 * 1024 * 1024;

/** 'prune' applies no defaults. */
export type CoercionMode = 'prune and default' | 'prune';

/**
 * Prunes and defaults one object in a single walk. It modifies the object in place, but replaces any part that loses
 * fields: use the returned value.
 */
export class SchemaCoercer {
  /** The paths of the first pruned fields. */
  readonly unknown: string[] = [];
  /** The paths of the fields pruned from the metadata of embedded resources. */
  readonly unknownEmbedded: string[] = [];
  /** The first error: an embedded resource is malformed, or the defaults exceed their limit. */
  error: string | undefined;
  /** Whether anything was pruned or defaulted. */
  changed = false;
  /** Whether the schema has removed a field. */
  hasPruned = false;
  readonly #path: Step[] = [];
  readonly #keepsNulls: boolean;
  #appliesDefaults: boolean;
  #defaultsBytes = 0;

  /** @param nulls 'keep' leaves those that validation refuses: of a field with a type and without a default */
  constructor(mode: CoercionMode = 'prune and default', nulls: 'prune' | 'keep' = 'prune') {
    this.#keepsNulls = nulls === 'keep';
    this.#appliesDefaults = mode === 'prune and default';
  }

  /** Coerces a whole resource. Its apiVersion, kind and metadata are left alone. */
  root(structure: StructuralSchema, object: MutableObject): MutableObject {
    return this.#object(structure, object, true);
  }

  /** Coerces any part of a resource. */
  value(structure: StructuralSchema, value: Json): Json {
    if (typeof value !== 'object' || value === null) {
      return value;
    }
    if (!Array.isArray(value)) {
      return this.#object(structure, value as MutableObject, structure.isEmbedded);
    }
    const { items } = structure;
    if (items === undefined) {
      return value;
    }
    const list = value as Json[];
    for (let position = 0; position < list.length; position += 1) {
      const current = list[position] as Json;
      if (typeof current !== 'object') {
        continue;
      }
      this.#path.push(position);
      const coerced = current === null ? this.#replaceNull(items) : this.value(items, current);
      if (coerced !== undefined && coerced !== current) {
        list[position] = coerced;
      }
      this.#path.pop();
    }
    return list;
  }

  #object(structure: StructuralSchema, object: MutableObject, isResource: boolean): MutableObject {
    const { properties, values, preservesUnknownFields, propertyDefaults } = structure;
    let pruned: Set<string> | undefined;
    for (const name in object) {
      if (isResource && resourceFields.has(name)) {
        continue;
      }
      const child = properties.get(name) ?? values;
      if (child === undefined) {
        if (preservesUnknownFields) {
          continue;
        }
        const isReported = !resourceFields.has(name) || this.#path.length > 0;
        if (isReported && this.unknown.length < PROBLEMS_MAX) {
          this.unknown.push(this.#pathTo(name));
        }
        pruned = (pruned ?? new Set()).add(name);
        continue;
      }
      const current = object[name] as Json;
      if (typeof current !== 'object') {
        continue;
      }
      this.#path.push(name);
      const coerced = current === null && !child.isNullable ? this.#replaceNull(child) : this.value(child, current);
      this.#path.pop();
      if (coerced === undefined) {
        pruned = (pruned ?? new Set()).add(name);
      } else if (coerced !== current) {
        object[name] = coerced;
      }
    }
    const kept = pruned === undefined ? object : this.#without(object, pruned);
    for (const [name, defaultValue] of this.#appliesDefaults ? propertyDefaults : []) {
      if (Object.hasOwn(kept, name)) {
        continue;
      }
      this.changed = true;
      const child = properties.get(name) as StructuralSchema;
      const value = this.#copyOfDefault(defaultValue, name);
      setOwn(kept, name, isResource && resourceFields.has(name) ? value : this.#child(child, name, value));
    }
    if (isResource && this.#path.length > 0) {
      this.#defaultEmbeddedMeta(properties.get('metadata'), kept['metadata']);
      this.#coerceEmbeddedMeta(kept);
    }
    return kept;
  }

  /** The replacement for a null: null if nullable, else the default. Undefined if there is none. */
  #replaceNull(structure: StructuralSchema): Json | undefined {
    if (structure.isNullable) {
      return null;
    }
    if (structure.defaultValue === undefined || !this.#appliesDefaults) {
      return this.#keepsNulls && structure.types.length > 0 ? null : undefined;
    }
    this.changed = true;
    return this.value(structure, this.#copyOfDefault(structure.defaultValue, ''));
  }

  #child(structure: StructuralSchema, name: string, value: Json): Json {
    this.#path.push(name);
    const coerced = this.value(structure, value);
    this.#path.pop();
    return coerced;
  }

  #copyOfDefault(defaultValue: Json, name: string): Json {
    this.#defaultsBytes += name.length + JSON.stringify(defaultValue).length + '"":,'.length;
    if (this.#defaultsBytes > DEFAULTS_BYTES_MAX) {
      this.error ??= `the defaults of its schema add more than ${DEFAULTS_BYTES_MAX} bytes`;
      this.#appliesDefaults = false;
    }
    return privateCopy(defaultValue);
  }

  /** The schema gives metadata its defaults, but does not prune it. */
  #defaultEmbeddedMeta(structure: StructuralSchema | undefined, value: Json | undefined): void {
    if (structure === undefined || !this.#appliesDefaults) {
      return;
    }
    if (Array.isArray(value)) {
      for (const item of value) {
        this.#defaultEmbeddedMeta(structure.items, item);
      }
    }
    if (!isObject(value)) {
      return;
    }
    for (const [name, defaultValue] of structure.propertyDefaults) {
      if (Object.hasOwn(value, name)) {
        continue;
      }
      this.changed = true;
      setOwn(value as MutableObject, name, this.#copyOfDefault(defaultValue, name));
    }
    for (const [name, child] of Object.entries(value)) {
      this.#defaultEmbeddedMeta(structure.properties.get(name), child);
    }
  }

  #coerceEmbeddedMeta(object: MutableObject): void {
    for (const name of ['apiVersion', 'kind']) {
      const value = object[name];
      if (value === undefined || typeof value === 'string') {
        continue;
      }
      this.error ??= `${this.#pathTo(name)}: Invalid value: ${JSON.stringify(value)}: must be a string`;
    }
    const current = object['metadata'];
    if (current === undefined) {
      return;
    }
    const { object: metadata, strictProblems, error } = decodeMetadata(privateCopy(current ?? {}));
    if (error !== undefined) {
      this.error ??= `${this.#pathTo('metadata')}: Invalid value: ${JSON.stringify(current)}: ${error}`;
      return;
    }
    if (this.unknownEmbedded.length < PROBLEMS_MAX) {
      for (const problem of strictProblems) {
        const field = /^unknown field "(.*)"$/s.exec(problem)?.[1] ?? '';
        this.unknownEmbedded.push(`${this.#pathTo('metadata')}.${field}`);
      }
    }
    if (jsonEqual(metadata as Json, current)) {
      return;
    }
    this.changed = true;
    object['metadata'] = metadata as Json;
  }

  #without(object: MutableObject, pruned: ReadonlySet<string>): MutableObject {
    this.changed = true;
    this.hasPruned = true;
    const kept: MutableObject = {};
    for (const name in object) {
      if (!pruned.has(name)) {
        setOwn(kept, name, object[name] as Json);
      }
    }
    return kept;
  }

  #pathTo(name: string): string {
    let text = '';
    for (const step of [...this.#path, name]) {
      if (typeof step === 'number') {
        text += `[${step}]`;
      } else {
        text += text === '' ? step : `.${step}`;
      }
    }
    return text;
  }
}

/** May modify `value`. */
export function decodeMetadata(value: Json): ReturnType<typeof decodeObject> {
  return decodeObject(metadataNode, value, { fieldValidation: 'Strict' });
}
