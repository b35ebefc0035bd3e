// Protobuf messages by the names, numbers and types of their fields.
import protobuf from 'protobufjs/light.js';

type FieldType = 'string' | 'bool' | 'int64' | 'int32' | 'text-map' | (string & {});
/** `[number, type]`; a type that ends with `[]` is repeated. */
type Fields = Readonly<Record<string, readonly [number, FieldType]>>;
export type Messages = Readonly<Record<string, Fields>>;

export class MessageSet {
  readonly #root = new protobuf.Root();

  constructor(messages: Messages) {
    for (const [name, fields] of Object.entries(messages)) {
      const type = new protobuf.Type(name);
      for (const [field, [number, kind]] of Object.entries(fields)) {
        if (kind === 'text-map') {
          type.add(new protobuf.MapField(field, number, 'string', 'string'));
        } else if (kind.endsWith('[]')) {
          type.add(new protobuf.Field(field, number, kind.slice(0, -2), 'repeated'));
        } else {
          type.add(new protobuf.Field(field, number, kind));
        }
      }
      this.#root.add(type);
    }
    this.#root.resolveAll();
  }

  encode(name: string, value: object): Buffer {
    const type = this.#root.lookupType(name);
    return Buffer.from(type.encode(type.fromObject(value)).finish());
  }

  /** Absent fields get their defaults, except nested messages. */
  decode<T>(name: string, bytes: Uint8Array): T {
    const type = this.#root.lookupType(name);
    return type.toObject(type.decode(bytes), { longs: Number, defaults: true }) as T;
  }
}
