// `Buffer` for a browser: the npm package, with the methods that the daemons call most on the platform's own code.
// The package converts text byte by byte, copies both operands of a comparison, and has no pool.
import { Buffer as Polyfill } from 'buffer/index.js';

const POOL_BYTES = 8 << 10;

export const Buffer = /* @__PURE__ */ withFastPaths(Polyfill as unknown as BufferConstructor);

function withFastPaths(Buffer: BufferConstructor): BufferConstructor {
  const { prototype, allocUnsafe, byteLength, from } = Buffer;
  const { toString: anyToString, write } = prototype;
  const encoder = new TextEncoder();
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  const isUtf8 = (encoding: unknown): boolean => encoding === undefined || encoding === 'utf8';
  const view = (memory: ArrayBufferLike, offset: number, length: number): Buffer =>
    Reflect.construct(Uint8Array, [memory, offset, length], Buffer);
  const wordsOf = ({ buffer, byteOffset }: Uint8Array): DataView => new DataView(buffer, byteOffset);
  let pool = new ArrayBuffer(0);
  let used = 0;

  Object.assign(Buffer, {
    allocUnsafe(size: number): Buffer {
      if (!(size > 0 && size < POOL_BYTES / 2)) {
        return allocUnsafe(size);
      }
      if (used + size > pool.byteLength) {
        pool = new ArrayBuffer(POOL_BYTES);
        used = 0;
      }
      const buffer = view(pool, used, size);
      // Aligned, as in Node.js.
      used += (size + 7) & ~7;
      return buffer;
    },
    byteLength(value: string, encoding?: BufferEncoding): number {
      if (typeof value !== 'string' || !isUtf8(encoding)) {
        return byteLength(value, encoding);
      }
      return /[\u0080-\uffff]/.test(value) ? encoder.encode(value).length : value.length;
    },
    from(value: unknown, ...rest: unknown[]): Buffer {
      if (typeof value !== 'string' || !isUtf8(rest[0])) {
        return Reflect.apply(from, Buffer, [value, ...rest]);
      }
      const buffer = Buffer.allocUnsafe(Buffer.byteLength(value));
      encoder.encodeInto(value, buffer);
      return buffer;
    },
    compare(one: Uint8Array, other: Uint8Array): number {
      const length = Math.min(one.length, other.length);
      let at = 0;
      // The simulated disk compares whole segments of the store's log with zeros.
      if (length >= POOL_BYTES) {
        const words = wordsOf(one);
        const others = wordsOf(other);
        while (at + 4 <= length && words.getInt32(at, true) === others.getInt32(at, true)) {
          at += 4;
        }
      }
      while (at < length && one[at] === other[at]) {
        at++;
      }
      return Math.sign(at < length ? (one[at] as number) - (other[at] as number) : one.length - other.length);
    },
  });
  Object.assign(prototype, {
    subarray(this: Buffer, start = 0, end = this.length): Buffer {
      const index = (at: number): number => (at < 0 ? Math.max(0, this.length + at) : Math.min(at, this.length));
      return view(this.buffer, this.byteOffset + index(start), Math.max(0, index(end) - index(start)));
    },
    toString(this: Buffer, encoding?: BufferEncoding, start = 0, end = this.length): string {
      if (!isUtf8(encoding)) {
        return anyToString.call(this, encoding, start, end);
      }
      return decoder.decode(this.subarray(Math.max(0, start), Math.max(0, end)));
    },
    write(this: Buffer, text: string, ...rest: unknown[]): number {
      const [offset = 0] = rest;
      if (rest.length > 1 || typeof offset !== 'number') {
        return write.call(this, text, ...rest);
      }
      return encoder.encodeInto(text, this.subarray(offset)).written;
    },
  });
  return Buffer;
}
