// Makes a value fit the form of its schema: what is unknown goes, what is missing gets its default.
import { decodeObject, facts, type ObjectNode } from '@wherry/api';
import { type Json, jsonEqual, privateCopy, setOwn } from '@wherry/formats';
import type { StructuralSchema } from './structural.ts';

type Bag = Record<string, Json>;
/** A field, a place in a list, or a key of a map. */
type Step = string | number;

/** What every object has, whatever its schema says. */
const ownFields: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata']);

export const metadataNode = ((): ObjectNode => {
  const node = facts.definition('io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta')?.node;
  if (node?.type !== 'object') throw new Error('No facts about ObjectMeta');
  return node;
})();

/** What defaults may add to one object: each item of a long list can get a long one. No more can be stored. */
const DEFAULTS_BYTES_MAX = 3 * 1024 * 1024;

/** `prune`: what is missing stays so. */
export type CoercionMode = 'prune and default' | 'prune';

/** One walk through an object. Changes it in place; only parts that lose fields are made anew. */
export class SchemaCoercer {
  /** Fields that the schema does not have, as paths. */
  readonly unknown: string[] = [];
  /** The same, of the metadata of embedded objects. */
  readonly unknownEmbedded: string[] = [];
  /** Go's text for metadata that is none. */
  error: string | undefined;
  /** The object is another now. */
  changed = false;
  readonly #path: Step[] = [];
  #fills: boolean;
  #defaultsBytes = 0;

  constructor(mode: CoercionMode = 'prune and default') {
    this.#fills = mode === 'prune and default';
  }

  /** @param object as a whole: its own apiVersion, kind and metadata are left alone */
  root(structure: StructuralSchema, object: Bag): Bag {
    return this.#object(structure, object, true);
  }

  /** @param value any part of an object */
  value(structure: StructuralSchema, value: Json): Json {
    if (typeof value !== 'object' || value === null) return value;
    if (!Array.isArray(value)) return this.#object(structure, value as Bag, structure.isEmbedded);
    const { items } = structure;
    if (items === undefined) return value;
    const list = value as Json[];
    for (let position = 0; position < list.length; position += 1) {
      const given = list[position] as Json;
      if (typeof given !== 'object') continue;
      this.#path.push(position);
      const settled = given === null ? this.#instead(items) : this.value(items, given);
      if (settled !== undefined && settled !== given) list[position] = settled;
      this.#path.pop();
    }
    return list;
  }

  #object(structure: StructuralSchema, object: Bag, isWhole: boolean): Bag {
    const { properties, values, keepsUnknown, presets } = structure;
    let dropped: Set<string> | undefined;
    for (const name in object) {
      if (isWhole && ownFields.has(name)) continue;
      const below = properties.get(name) ?? values;
      if (below === undefined) {
        if (keepsUnknown) continue;
        if (!ownFields.has(name) || this.#path.length > 0) this.unknown.push(this.#pathTo(name));
        dropped = (dropped ?? new Set()).add(name);
        continue;
      }
      const given = object[name] as Json;
      if (typeof given !== 'object') continue;
      this.#path.push(name);
      const settled = given === null && !below.isNullable ? this.#instead(below) : this.value(below, given);
      this.#path.pop();
      if (settled === undefined) dropped = (dropped ?? new Set()).add(name);
      else if (settled !== given) object[name] = settled;
    }
    const kept = dropped === undefined ? object : this.#without(object, dropped);
    for (const [name, preset] of this.#fills ? presets : []) {
      if (Object.hasOwn(kept, name)) continue;
      this.changed = true;
      const below = properties.get(name) as StructuralSchema;
      setOwn(kept, name, this.#defaulted(below, preset, name));
    }
    if (isWhole && this.#path.length > 0) this.#embedded(kept);
    return kept;
  }

  /** What takes the place of a null that may not be; undefined: nothing does. */
  #instead(structure: StructuralSchema): Json | undefined {
    if (structure.isNullable) return null;
    if (structure.preset === undefined || !this.#fills) return undefined;
    this.changed = true;
    return this.#defaulted(structure, structure.preset, '');
  }

  #defaulted(structure: StructuralSchema, preset: Json, name: string): Json {
    this.#defaultsBytes += name.length + JSON.stringify(preset).length + '"":,'.length;
    if (this.#defaultsBytes > DEFAULTS_BYTES_MAX) {
      this.error ??= `the defaults of its schema add more than ${DEFAULTS_BYTES_MAX} bytes`;
      this.#fills = false;
    }
    return this.value(structure, privateCopy(preset));
  }

  #embedded(object: Bag): void {
    for (const name of ['apiVersion', 'kind']) {
      const value = object[name];
      if (value === undefined || typeof value === 'string') continue;
      this.error ??= `${this.#pathTo(name)}: Invalid value: ${JSON.stringify(value)}: must be a string`;
    }
    const given = object['metadata'];
    if (given === undefined) return;
    const { object: metadata, strictProblems, error } = decodeMetadata(privateCopy(given));
    if (error !== undefined) {
      this.error ??= `${this.#pathTo('metadata')}: Invalid value: ${JSON.stringify(given)}: ${error}`;
      return;
    }
    for (const problem of strictProblems) {
      this.unknownEmbedded.push(`${this.#pathTo('metadata')}.${/^unknown field "(.*)"$/.exec(problem)?.[1] ?? ''}`);
    }
    if (jsonEqual(metadata as Json, given)) return;
    this.changed = true;
    object['metadata'] = metadata as Json;
  }

  #without(object: Bag, dropped: ReadonlySet<string>): Bag {
    this.changed = true;
    const kept: Bag = {};
    for (const name in object) if (!dropped.has(name)) setOwn(kept, name, object[name] as Json);
    return kept;
  }

  #pathTo(name: string): string {
    let text = '';
    for (const step of [...this.#path, name]) {
      if (typeof step === 'number') text += `[${step}]`;
      else text += text === '' ? step : `.${step}`;
    }
    return text;
  }
}

/** Takes ownership of the value. */
export function decodeMetadata(value: Json): ReturnType<typeof decodeObject> {
  return decodeObject(metadataNode, value, { fieldValidation: 'Strict' });
}
