import { ByteWriter, MalformedBytes } from '@wherry/formats';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { encode } from '../schema/codec.ts';
import { beginFrame, endFrame, FrameReader, requests, responses } from '../schema/frames.ts';
import { rangeRequest } from '../schema/kv-codecs.ts';
import { REQUEST_BYTES_MAX } from '../schema/limits.ts';
import { Member } from '../testing/member.ts';

const member = new Member();
beforeAll(async () => {
  await member.start();
  await member.replica?.leaderKnown();
});
afterAll(() => member.stop());

interface Frame {
  readonly kind: number;
  readonly id: number;
  readonly payload: Uint8Array;
}

function bytesOf({ kind, id, payload }: Frame): Buffer {
  const writer = new ByteWriter();
  const start = beginFrame(writer, kind, id);
  writer.bytes(payload);
  endFrame(writer, start);
  return Buffer.from(writer.finish());
}

const ASKED_LAST = 4_000_000_000;

/**
 * Sends frames, and then a good request.
 * @returns the kind of answer to each id
 */
async function answersTo(frames: readonly Frame[]): Promise<ReadonlyMap<number, number>> {
  const stream = member.connect();
  const heard = new Map<number, number>();
  const last = { kind: requests.range, id: ASKED_LAST, payload: encode(rangeRequest, { key: 'a' }) };
  await new Promise<void>((resolve, reject) => {
    const reader = new FrameReader(2 ** 30, (kind, id) => {
      heard.set(id, kind);
      if (id === ASKED_LAST) {
        resolve();
      }
    });
    stream.on('data', (chunk: Buffer) => reader.push(chunk));
    stream.on('close', () => reject(new Error('the stream was closed')));
    for (const frame of [...frames, last]) {
      stream.write(bytesOf(frame));
    }
  });
  stream.destroy();
  return heard;
}

it('responds to any frame content, and keeps serving', async () => {
  const frame = fc.record<Frame>({
    kind: fc.nat(20),
    id: fc.nat(20),
    payload: fc.uint8Array({ maxLength: 30 }),
  });
  await fc.assert(
    fc.property(fc.array(frame, { maxLength: 8 }), async (frames) => {
      expect((await answersTo(frames)).get(ASKED_LAST)).toBe(responses.ok);
    }),
    { numRuns: 300 },
  );
});

it('refuses an oversized request, and accepts the next', async () => {
  const large = { kind: requests.put, id: 1, payload: Buffer.alloc(REQUEST_BYTES_MAX + 1) };
  const heard = await answersTo([large]);
  expect([heard.get(1), heard.get(ASKED_LAST)]).toEqual([responses.error, responses.ok]);
});

it('splits frames across any chunk boundaries, and refuses an impossible length', async () => {
  const frames = fc.array(
    fc.record<Frame>({ kind: fc.nat(255), id: fc.nat(), payload: fc.uint8Array({ maxLength: 40 }) }),
  );
  await fc.assert(
    fc.property(frames, fc.array(fc.integer({ min: 1, max: 30 }), { minLength: 1 }), (sent, sizes) => {
      const got: Frame[] = [];
      const reader = new FrameReader(100, (kind, id, payload) =>
        got.push({ kind, id, payload: new Uint8Array(payload) }),
      );
      const bytes = Buffer.concat(sent.map(bytesOf));
      for (let at = 0, i = 0; at < bytes.length; i++) {
        const size = sizes[i % sizes.length] ?? 1;
        reader.push(bytes.subarray(at, at + size));
        at += size;
      }
      expect(got).toEqual(sent);
    }),
  );
  for (const length of [0, 4, 101, 2 ** 32 - 1]) {
    const head = Buffer.alloc(4);
    head.writeUInt32BE(length);
    expect(() => new FrameReader(100, () => undefined).push(head)).toThrow(MalformedBytes);
  }
});
