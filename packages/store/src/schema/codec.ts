import { type ByteReader, ByteWriter, MalformedBytes, readFields } from '@wherry/formats';
import { toBuffer } from './keys.ts';
import type { Bytes, MemberId } from './messages.ts';

/** Encodes one protobuf field. `skip` is true for the default value, which proto3 omits. */
export interface FieldType<V> {
  readonly wire: 0 | 2;
  skip(value: V): boolean;
  write(writer: ByteWriter, value: V, headerFields: HeaderFields): void;
  read(reader: ByteReader): V;
  /** Repeated fields only: appends the values of one occurrence to those already decoded. */
  readonly join?: (before: V | undefined, value: V) => V;
  /** Repeated numbers only: reads the packed encoding, which other encoders use. */
  readonly readPacked?: (reader: ByteReader) => V;
}

/** The fields of etcd's ResponseHeader other than the revision. */
export interface HeaderFields {
  readonly clusterId: number;
  readonly memberId: number;
  readonly term: number;
}

export const NO_HEADER_FIELDS: HeaderFields = { clusterId: 0, memberId: 0, term: 0 };

export interface Codec<T> {
  write(writer: ByteWriter, value: T, headerFields: HeaderFields): void;
  /** @throws MalformedBytes */
  read(reader: ByteReader): T;
}

type Fields<T> = { readonly [K in keyof T]-?: readonly [number, FieldType<Exclude<T[K], undefined>>] };

interface CompiledField {
  readonly name: string;
  readonly number: number;
  readonly tag: number;
  readonly type: FieldType<unknown>;
}

/**
 * Builds a codec from a table of field numbers and types. Unknown fields are skipped, as protobuf requires.
 * @param defaults properties that a decoded value always has
 */
export function message<T extends object>(fields: Fields<T>, defaults: Partial<T>): Codec<T> {
  const compiled: CompiledField[] = Object.entries(fields as Record<string, readonly [number, FieldType<unknown>]>).map(
    ([name, [number, type]]) => ({ name, number, tag: (number << 3) | type.wire, type }),
  );
  compiled.sort((a, b) => a.number - b.number);
  const byNumber: (CompiledField | undefined)[] = [];
  for (const field of compiled) {
    byNumber[field.number] = field;
  }
  return {
    write(writer, value, headerFields) {
      const record = value as Record<string, unknown>;
      for (const { name, tag, type } of compiled) {
        const field = record[name];
        if (field === undefined || type.skip(field)) {
          continue;
        }
        if (type.join === undefined) {
          writer.varint(tag);
        }
        type.write(writer, field, headerFields);
      }
    },
    read(reader) {
      const record: Record<string, unknown> = { ...defaults };
      while (!reader.done) {
        reader.next(reader.end);
        const field = byNumber[reader.field];
        const read = field === undefined ? undefined : readerOf(field.type, reader.wire);
        if (field === undefined || read === undefined) {
          reader.skip(reader.end);
        } else if (field.type.join === undefined) {
          record[field.name] = read(reader);
        } else {
          record[field.name] = field.type.join(record[field.name], read(reader));
        }
      }
      return record as T;
    },
  };
}

function readerOf<V>(type: FieldType<V>, wire: number): ((reader: ByteReader) => V) | undefined {
  return type.wire === wire ? type.read : wire === 2 ? type.readPacked : undefined;
}

export function int<V extends number = number>(): FieldType<V> {
  return {
    wire: 0,
    skip: (value) => value === 0,
    write: (writer, value) => writer.varint(value),
    read: (reader) => reader.varint() as V,
  };
}

/**
 * A revision or limit that clients may set to the extremes of int64 to mean "unbounded". Values beyond ±2^53 are
 * clamped; no revision reaches that, so comparisons are unaffected.
 */
export const bound: FieldType<number> = { ...int(), read: (reader) => reader.varint(true) };

/** A lease ID: any 64-bit integer. */
export function leaseId<V extends number | bigint = number | bigint>(): FieldType<V> {
  return {
    wire: 0,
    skip: (value) => value === 0,
    write: (writer, value) => writer.varint(value),
    read: (reader) => reader.wide() as V,
  };
}

export const memberId: FieldType<MemberId> = leaseId<MemberId>();

export const bool: FieldType<boolean> = {
  wire: 0,
  skip: (value) => !value,
  write: (writer) => writer.u8(1),
  read: (reader) => reader.varint() !== 0,
};

/** Writes bytes or text. Reads a Buffer that is a view into the received data. */
export function bytes<V extends Bytes = Bytes>(): FieldType<V> {
  return {
    wire: 2,
    skip: (value) => value.length === 0,
    write: (writer, value) => writer.sizedBytes(toBuffer(value)),
    read: (reader) => reader.sizedBytes() as Bytes as V,
  };
}

export const text: FieldType<string> = {
  wire: 2,
  skip: (value) => value === '',
  write: (writer, value) => writer.string(value),
  read: (reader) => reader.string(reader.end),
};

/**
 * An enum field.
 * @param names indexed by enum value; names[0] is proto3's default, or undefined if that equals an absent field
 * @param unknown the name for any other value; without it such a value is malformed
 */
export function choice<V extends string>(names: readonly (V | undefined)[], unknown?: V): FieldType<V> {
  return {
    wire: 0,
    skip: (value) => names.indexOf(value) <= 0,
    write: (writer, value) => writer.varint(names.indexOf(value)),
    read: (reader) => {
      const number = reader.varint();
      const name = names[number] ?? (number === 0 ? undefined : unknown);
      if (name === undefined && number !== 0) {
        throw new MalformedBytes(`unknown enum value ${number}`);
      }
      return name as V;
    },
  };
}

/** @param codec a function for recursive messages */
export function nested<V>(codec: Codec<V> | (() => Codec<V>)): FieldType<V> {
  const resolve = typeof codec === 'function' ? codec : () => codec;
  return {
    wire: 2,
    skip: () => false,
    write: (writer, value, headerFields) => {
      const start = writer.beginSized();
      resolve().write(writer, value, headerFields);
      writer.endSized(start);
    },
    read: (reader) => resolve().read(reader.part()),
  };
}

/**
 * A repeated field.
 * @param number the field number, needed here because each item has its own tag
 */
export function list<V>(number: number, item: FieldType<V>): FieldType<readonly V[]> {
  const tag = (number << 3) | item.wire;
  const packed: Pick<FieldType<readonly V[]>, 'readPacked'> = item.wire === 2
    ? {}
    : {
        readPacked: (reader) => {
          const part = reader.part();
          const values: V[] = [];
          while (!part.done) {
            values.push(item.read(part));
          }
          return values;
        },
      };
  return {
    ...packed,
    wire: item.wire,
    skip: (values) => values.length === 0,
    write: (writer, values, headerFields) => {
      for (const value of values) {
        writer.varint(tag);
        item.write(writer, value, headerFields);
      }
    },
    read: (reader) => [item.read(reader)],
    join: (before, one) => {
      if (before === undefined || before.length === 0) {
        return one;
      }
      for (const value of one) {
        (before as V[]).push(value);
      }
      return before;
    },
  };
}

/** etcd's ResponseHeader. Decoded messages keep only its revision. */
export function header<V extends number>(): FieldType<V> {
  return {
    wire: 2,
    skip: () => false,
    write: (writer, revision, headerFields) => {
      const start = writer.beginSized();
      for (const [number, value] of [
        headerFields.clusterId,
        headerFields.memberId,
        revision,
        headerFields.term,
      ].entries()) {
        if (value === 0) {
          continue;
        }
        writer.varint((number + 1) << 3);
        writer.varint(value);
      }
      writer.endSized(start);
    },
    read: (reader) => {
      let revision = 0;
      const part = reader.part();
      readFields(part, (number, wire) => {
        if (number !== 3 || wire !== 0) {
          return false;
        }
        revision = part.varint();
        return true;
      });
      return revision as V;
    },
  };
}

export function encode<T>(codec: Codec<T>, value: T, headerFields: HeaderFields = NO_HEADER_FIELDS): Buffer {
  const writer = new ByteWriter();
  codec.write(writer, value, headerFields);
  return writer.finish();
}
