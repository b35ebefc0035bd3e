import { MapValue, type Value } from '../values/value.ts';

/** The value of an object literal: `Object{spec: …}`. */
export class ObjectValue extends MapValue {
  readonly #typeName: string;
  readonly #fields: ReadonlyMap<string, Value>;

  constructor(typeName: string, fields: ReadonlyMap<string, Value>) {
    super();
    this.#typeName = typeName;
    this.#fields = fields;
  }

  override get size(): number {
    return this.#fields.size;
  }

  override get(key: Value): Value | undefined {
    return typeof key === 'string' ? this.#fields.get(key) : undefined;
  }

  override keys(): Iterable<Value> {
    return this.#fields.keys();
  }

  override get typeName(): string {
    return this.#typeName;
  }
}
