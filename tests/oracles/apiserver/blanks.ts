// What templates leave behind, at random places of a valid object: null, "", [], {} or nothing.
import type { Random } from '@wherry/daemon';
import { type Mutation, mutated } from './mutations.ts';
import { type Schema, Schemas } from './schema.ts';

type Path = Mutation['path'];

interface Place {
  readonly path: Path;
  /** The empty value of the place's type; null if it has none. */
  readonly empty: unknown;
  readonly isPresent: boolean;
}

const BLANKS = [null, '', [], {}];
const EMPTY_BY_TYPE: Readonly<Record<string, unknown>> = { string: '', array: [], object: {} };
/** The other fields of `metadata` identify the object, or are the server's. */
const WRITTEN_METADATA = ['labels', 'annotations', 'ownerReferences'];

export function pick<T>(random: Random, items: readonly T[]): T {
  return items[random.integer(items.length)] as T;
}

/** Draws blanks for the objects of one kind. */
export class Blanks {
  readonly #random: Random;
  readonly #schemas: Schemas;
  readonly #schema: Schema;

  constructor(random: Random, schemas: Schemas, { apiVersion, kind }: { apiVersion: string; kind: string }) {
    this.#random = random;
    this.#schemas = schemas;
    this.#schema = schemas.ofKind(apiVersion, kind);
  }

  /** Mostly of a type that fits, so that it can be stored. */
  draw(object: object): Mutation {
    const random = this.#random;
    const { path, empty } = this.#placeIn(object);
    return { path, value: pick(random, [null, null, null, empty, empty, empty, undefined, pick(random, BLANKS)]) };
  }

  /** As `draw`, but of the place's type, and no null as an item of a list. The others can make kubectl panic. */
  drawFitting(object: object): Mutation {
    const { path, empty } = this.#placeIn(object);
    const blanks = typeof path.at(-1) === 'number' ? [empty ?? undefined] : [null, null, empty];
    return { path, value: pick(this.#random, [...blanks, undefined]) };
  }

  /** A copy with up to `countMax` blanks. */
  scatter(object: object, countMax: number, draw = (each: object) => this.draw(each)): object {
    let result = object;
    for (let left = this.#random.integer(countMax + 1); left > 0; left--) {
      result = mutated(result, draw(result));
    }
    return result;
  }

  /** Mostly that of a value that the object has. */
  #placeIn(object: object): Place {
    const places = [...this.#placesIn(object, this.#schema, [])];
    const present = places.filter(({ isPresent }) => isPresent);
    return pick(this.#random, present.length > 0 && this.#random.next() < 0.85 ? present : places);
  }

  *#placesIn(value: unknown, schema: Schema, path: Path): Generator<Place> {
    if (typeof value !== 'object' || value === null) {
      return;
    }
    const { properties = {}, items = {}, additionalProperties = {} } = this.#schemas.resolve(schema);
    const isList = Array.isArray(value);
    for (const name of new Set([...Object.keys(value), ...(isList ? [] : Object.keys(properties))])) {
      const inner = [...path, isList ? Number(name) : name];
      const innerSchema = isList ? items : (properties[name] ?? additionalProperties);
      if (isWritten(inner)) {
        yield { path: inner, empty: this.#emptyOf(innerSchema), isPresent: name in value };
      }
      yield* this.#placesIn(value[name], innerSchema, inner);
    }
  }

  #emptyOf(schema: Schema): unknown {
    if (Schemas.formOf(schema) !== undefined) {
      return null;
    }
    return EMPTY_BY_TYPE[this.#schemas.resolve(schema).type ?? 'object'] ?? null;
  }
}

function isWritten([first, second]: Path): boolean {
  if (first === 'metadata') {
    return WRITTEN_METADATA.includes(String(second));
  }
  return first !== 'apiVersion' && first !== 'kind';
}

/** Only what leads to the path. Lists stay whole, since their items may have keys or be replaced together. */
export function branchTo(value: unknown, [first, ...rest]: Path): unknown {
  if (typeof first !== 'string' || typeof value !== 'object' || value === null) {
    return value;
  }
  return { [first]: branchTo(value[first], rest) };
}
