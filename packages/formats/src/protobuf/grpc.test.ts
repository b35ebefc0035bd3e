import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ByteWriter } from './byte-writer.ts';
import {
  decodeGrpcStatusText,
  encodeGrpcStatusText,
  GrpcMessageReader,
  RefusedGrpcMessage,
  writeGrpcMessage,
} from './grpc.ts';
import { MalformedBytes } from './wire-reader.ts';

function framed(payload: Uint8Array): Buffer {
  const head = Buffer.alloc(5);
  head.writeUInt32BE(payload.length, 1);
  return Buffer.concat([head, payload]);
}

describe('GrpcMessageReader', () => {
  it('finds the same messages across any chunk boundaries', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.uint8Array({ maxLength: 50 })),
        fc.array(fc.integer({ min: 1, max: 20 })),
        (all, cuts) => {
          const bytes = Buffer.concat(all.map(framed));
          const reader = new GrpcMessageReader(100);
          const found: Buffer[] = [];
          let at = 0;
          for (const cut of [...cuts, bytes.length + 1]) {
            reader.push(bytes.subarray(at, at + cut), (message) => found.push(Buffer.from(message)));
            at += cut;
          }
          expect(found).toEqual(all.map((each) => Buffer.from(each)));
          expect(reader.heldBytes).toBe(0);
        },
      ),
    );
  });

  it('rejects compressed, oversized and malformed messages', () => {
    const push = (bytes: Buffer) => () => new GrpcMessageReader(10).push(bytes, () => undefined);
    expect(push(Buffer.from([1, 0, 0, 0, 1, 0]))).toThrow(RefusedGrpcMessage);
    expect(push(framed(Buffer.alloc(11)))).toThrow('grpc: received message larger than max (11 vs. 10)');
    expect(push(Buffer.from([7, 0, 0, 0, 1, 0]))).toThrow(MalformedBytes);
  });
});

describe('a status', () => {
  it.each([
    ['plain text: 1 < 2', 'plain text: 1 < 2'],
    ['100%', '100%25'],
    ['Zeile\nä', 'Zeile%0A%C3%A4'],
  ])('message %j is encoded as %j', (message, encoded) => {
    expect(encodeGrpcStatusText(message)).toBe(encoded);
    expect(decodeGrpcStatusText(encoded)).toBe(message);
  });

  it('message with invalid percent-encoding is kept', () => {
    expect(decodeGrpcStatusText('100%')).toBe('100%');
  });
});

it('writeGrpcMessage frames each message with its own length', () => {
  const writer = new ByteWriter(1);
  const sizes = ['a', 'bc'].map((text) => writeGrpcMessage(writer, (to) => to.string(text)));
  expect([sizes, writer.finish().toString('hex')]).toEqual([[2, 3], '000000000201610000000003026263']);
});
