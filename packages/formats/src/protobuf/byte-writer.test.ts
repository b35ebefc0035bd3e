import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ByteReader } from './byte-reader.ts';
import { ByteWriter } from './byte-writer.ts';
import { varintLength } from './varint.ts';
import { MalformedBytes } from './wire-reader.ts';

describe('ByteWriter and ByteReader', () => {
  it('round-trip every safe integer, including negative ones', async () => {
    await fc.assert(
      fc.property(fc.maxSafeInteger(), (value) => {
        const writer = new ByteWriter(1);
        writer.varint(value);
        const bytes = writer.finish();
        expect(bytes.length).toBe(varintLength(value));
        const reader = new ByteReader(bytes);
        expect(reader.varint()).toBe(value);
        expect(reader.done).toBe(true);
      }),
    );
  });

  it('round-trip every 64-bit integer, as a number where that is exact', async () => {
    await fc.assert(
      fc.property(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }), (value) => {
        const safe = Number.isSafeInteger(Number(value));
        const writer = new ByteWriter(1);
        writer.varint(safe ? Number(value) : value);
        const bytes = writer.finish();
        expect(bytes.length).toBe(varintLength(value));
        expect(new ByteReader(bytes).wide()).toBe(safe ? Number(value) : value);
      }),
    );
  });

  it('refuse to read an unsafe integer as a number, unless clamping is requested', () => {
    const writer = new ByteWriter();
    writer.varint(2n ** 63n - 1n);
    writer.varint(-(2n ** 63n));
    expect(() => new ByteReader(writer.finish()).varint()).toThrow(MalformedBytes);
    const reader = new ByteReader(writer.finish());
    expect([reader.varint(true), reader.varint(true)]).toEqual([Number.MAX_SAFE_INTEGER, -Number.MAX_SAFE_INTEGER]);
  });

  it.each([0, 1, 127, 128, 16_383, 16_384])('fill in the length prefix of a %i-byte part', (size) => {
    const writer = new ByteWriter(4);
    const start = writer.beginSized();
    writer.bytes(Buffer.alloc(size, 7));
    writer.endSized(start);
    writer.u8(9);
    const reader = new ByteReader(writer.finish());
    expect(reader.sizedBytes()).toEqual(Buffer.alloc(size, 7));
    expect(reader.u8()).toBe(9);
  });

  it('refuse to read past the end, or a length beyond the buffer', () => {
    expect(() => new ByteReader(Buffer.from([1]), 1).u8()).toThrow(MalformedBytes);
    expect(() => new ByteReader(Buffer.from([200, 1, 0])).sizedBytes()).toThrow(MalformedBytes);
    expect(() => new ByteReader(Buffer.alloc(11, 0xff)).varint()).toThrow(MalformedBytes);
  });
});
